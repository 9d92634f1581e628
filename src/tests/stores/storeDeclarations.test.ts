/** Reads what each coordination service declares for its picture, in the library's scenarios. */
import { describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../../algorithms/registry';
import { parseScenarioOrThrow } from '../../algorithms/shared/testing/serviceTestRun';
import { createTestSession } from '../../drawing/testing/fixtures';
import type { Countdown, RecordText } from '../../engine/protocol';
import { fillTemplate } from '../../lib/textFormats';
import { getRemainingUs } from '../../narration/timerRemainingTime';
import { getAlgorithmPresets } from '../../scenario/library/loadAlgorithmPresets';
import type { Session } from '../../session/types';

async function listPresets(algorithm: string) {
  const loaded = (await loadAlgorithm(algorithm))!;
  return getAlgorithmPresets(loaded).map(({ id, scenario }) => ({
    id,
    scenario: parseScenarioOrThrow(scenario, loaded),
  }));
}

/** Returns the card and the beliefs as lines of text. A missing text throws. */
function readPicture({ algorithm: { presentation }, world, playhead }: Session): string {
  const say = (text: RecordText | undefined) =>
    typeof text === 'object' ? fillTemplate(presentation.texts.en[text.key]!, text.values) : text;
  const readBar = (bar: Countdown | undefined) => {
    const us = (bar && getRemainingUs(world, playhead.us, bar.until)) ?? 0;
    return us > 0 ? `${Math.round(us / 1000)} ms${bar?.isUngranted ? ' hatched' : ''}` : undefined;
  };
  const { card, leader } = presentation.store!(world);
  const rows = card.rows.map(({ name, note, owner, status, valueNote, countdown, value }) => [
    ...[say(name), say(note), owner, status !== 'waiting' && status.toUpperCase()],
    ...[say(valueNote), readBar(countdown) ?? say(value)],
  ]);
  const beliefs = world.ids
    .map(world.node)
    .flatMap(({ id, up, state }) =>
      (up ? presentation.decorations(state, world, id) : [])
        .filter((one) => one.kind === 'belief')
        .map(({ title, note, countdown }) => [id, say(title), say(note), readBar(countdown)]),
    );
  const heading = [leader, say(card.unavailable), rows.length === 0 && say(card.whenEmpty)];
  return [heading, ...rows, ...beliefs].map((line) => line.filter(Boolean).join(' | ')).join('\n');
}

async function readPreset(algorithm: string, id: string, ms: number): Promise<string> {
  const preset = (await listPresets(algorithm)).find((one) => one.id === id)!;
  const session = await createTestSession(preset.scenario);
  session.seekUs(ms * 1000);
  return readPicture(session);
}

describe('a store’s picture', () => {
  it('keeps a crashed leader’s znode until its session expires', async () => {
    expect(await readPreset('zookeeper', 'typical', 1452)).toMatchInlineSnapshot(`
      "s1
      0000 | lowest | n4 | LEADING | 148 ms
      0001 | n5 | 548 ms
      0002 | n2 | 548 ms
      0003 | n1 | 548 ms
      0004 | n3 | 548 ms
      n1 | watches 0002
      n2 | watches 0001
      n3 | watches 0003
      n5 | Next in line | watches 0000"
    `);
  });

  it('keeps a deleted record while its owner believes in it', async () => {
    expect(await readPreset('zookeeper', 'stubborn', 1550)).toMatchInlineSnapshot(`
      "s1
      0000 | deleted | n4 | DELETED | expired
      0001 | lowest | n5 | LEADING | 550 ms
      0002 | n2 | 550 ms
      0003 | n1 | 550 ms
      0004 | n3 | 550 ms
      n1 | watches 0002
      n2 | Next in line | watches 0001
      n3 | watches 0003
      n4 | Old leader | believes it still has | 97 ms hatched
      n5 | renews its session"
    `);
    expect(await readPreset('etcd', 'pause', 12_500)).toMatchInlineSnapshot(`
      "s1
      key 1 | deleted | n1 | DELETED | expired
      key 2 | leader key | n2 | LEADING | 2730 ms
      key 3 | n3 | 2730 ms
      n1 | Old leader | no longer renews
      n2 | renews its lease
      n3 | Next in line | watches key 2"
    `);
    expect(await readPreset('consul', 'drift', 4300)).toMatchInlineSnapshot(`
      "s1
      Lock | n2 | LEADING | LockIndex 2 | held by session 1
      session 1 | has lock | n2 | 948 ms
      session 2 | deleted | n1 | DELETED | expired
      session 3 | n3 | 967 ms
      n1 | Old leader | believes it still has | 422 ms hatched
      n2 | renews its session
      n3 | watches the lock"
    `);
  });

  it('shows the lock-delay, and a client in jeopardy', async () => {
    expect(await readPreset('chubby', 'cut-off', 4000)).toMatchInlineSnapshot(`
      "n1
      Master | by majority | n1 | 370 ms
      Lock | lock-delay | 1664 ms
      session 1 | deleted | c1 | DELETED | expired
      session 2 | c2 | 479 ms
      c1 | In jeopardy | grace period left | 3245 ms
      c2 | watches the lock"
    `);
  });

  it('gives Kubernetes’ candidates the bars', async () => {
    expect(await readPreset('kubernetes', 'pause', 7000)).toMatchInlineSnapshot(`
      "s1
      version 19 | n1 | LEADING | 1
      n1 | must renew within | 1960 ms
      n2 | believes it still has
      n3 | Saw version 18 | may take over in | 2978 ms"
    `);
  });

  it.each(['zookeeper', 'etcd', 'consul'])('says why %s cannot commit', async (algorithm) => {
    const session = await createTestSession({
      algorithm,
      nodes: 2,
      seed: '7',
      params: { replicas: 3 },
      commands: [
        { atMs: 20_000, do: 'crash', node: 'store-leader' },
        { atMs: 20_010, do: 'partition', groups: [['s1'], ['s2'], ['rest']] },
        ...['s1', 's2', 's3'].map((node) => ({ atMs: 20_020, do: 'crash', node }) as const),
      ],
    });
    const headings = [19_999, 20_001, 20_011, 20_021].map((ms) => {
      session.seekUs(ms * 1000);
      return readPicture(session).split('\n')[0];
    });
    expect(headings).toEqual([
      expect.stringMatching(/^s\d$/),
      'Electing',
      'No quorum',
      'Down | The records are on disk',
    ]);
  });
});

describe('in every library scenario', { tags: ['full'] }, () => {
  it.each(['zookeeper', 'etcd', 'consul', 'kubernetes', 'chubby'])(
    '%s crowns the true leader’s row, and has every text',
    async (id) => {
      let crowned = 0;
      for (const preset of await listPresets(id)) {
        const session = await createTestSession(preset.scenario);
        const { presentation, authority, listLockClaims } = session.algorithm;
        if (presentation.store === undefined) continue;
        while (session.playhead.event < 1500 && session.stepForward()) {
          if (session.playhead.event % 7 !== 0) continue;
          const { world } = session;
          const { leader, card } = presentation.store(world);
          const picture = `${preset.id} at ${world.us}\n${readPicture(session)}`;
          expect(picture).not.toContain('{{');
          expect(new Set(card.rows.map((row) => row.id)).size, picture).toBe(card.rows.length);
          const holder = listLockClaims
            ? listLockClaims(world, leader)?.find((one) => one.isGranted)?.node
            : authority(world)?.leader;
          if (holder === undefined || card.rows.length === 0) continue;
          const leading = card.rows.filter(({ status }) => status === 'leading');
          expect(
            leading.map(({ owner }) => owner),
            picture,
          ).toEqual([holder]);
          crowned += 1;
        }
      }
      expect(crowned).toBeGreaterThan(200);
    },
  );
});
