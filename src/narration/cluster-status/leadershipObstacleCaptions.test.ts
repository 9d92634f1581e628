/**
 * Tests the playback captions that explain what blocks a leader or an election.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../../algorithms/registry';
import type { Algorithm, Command } from '../../engine/protocol';
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import type { Scenario } from '../../scenario/types';
import { createSession } from '../../session/createSession';
import type { Session } from '../../session/types';
import { getCurrentCaption } from '../captions/currentCaption';
import { getPlaybackCaption } from '../captions/playbackCaption';
import { toRoughMs } from '../timerRemainingTime';
import { findWhyRunIsStuck } from './stuckClusterDetection';
import { createTestTranslator } from '../testing/testTranslator';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import { formatPhrase } from '../phraseFormat';
import { getAlgorithmPresets } from '../../scenario/library/loadAlgorithmPresets';
import { findScenarioLibraryEntry } from '../../scenario/library/scenarioLibrary';
import { explainLeadershipStatus } from './explainLeadershipStatus';

const CRASH_LEADER: Command = { atMs: 20_000, do: 'crash', node: 'leader' };

async function openSession(id: string, commands: readonly Command[]): Promise<Session> {
  const algorithm = (await loadAlgorithm(id)) as Algorithm;
  const scenario = { v: 2 as const, algorithm: id, nodes: 5, seed: '7', commands };
  return createSession(scenario, algorithm, 0, () => []);
}

/**
 * Returns the playback caption at a time, using a speed so low that no earlier key event is still
 * shown.
 */
function getCaptionAt(run: Session, ms: number): string {
  run.seekUs(ms * 1000);
  const { phrase } = getPlaybackCaption(run, run.playhead.us, 0.001);
  return formatPhrase(phrase, createTestTranslator(run.algorithm.presentation.texts.en));
}

/**
 * Parses the remaining time in ms from a caption. Returns null if the caption has a different form.
 */
function parseRemainingMs(text: string, prefix: string): number | null {
  const pattern = / blocks all other candidates for about ([\d.]+) (ms|s) more\.$/;
  const [, left, unit] = text.startsWith(prefix) ? (pattern.exec(text) ?? []) : [];
  return left === undefined ? null : Number(left) * (unit === 's' ? 1000 : 1);
}

it('does not give a paused countdown the time of an earlier event', async () => {
  const run = await openSession('raft', []);
  const countdown = { key: 'narration:firstToAsk' };
  run.seekUs(0);
  expect(getCurrentCaption(run, false, 1)).toMatchObject({ us: 0, more: null });
  run.seekUs(100_000);
  expect(getCurrentCaption(run, false, 1)).toMatchObject({ us: null, phrase: countdown });
});

it.each([
  [10, /no node has started an election yet/],
  [1000, /is due to time out first/],
])('forecasts a timeout only if none is forced earlier: forced at %i ms', async (atMs, caption) => {
  const run = await openSession('raft', [{ atMs, do: 'timeout', node: 'n1' }]);
  expect(getCaptionAt(run, 5)).toMatch(caption);
});

it('blames missing votes on a fault only if the candidate cannot win because of it', async () => {
  const explain = async (...faults: readonly Command[]) => {
    const run = await openSession('raft', [
      { atMs: 1, do: 'crash', node: 'n2' },
      ...faults,
      { atMs: 3, do: 'timeout', node: 'n1' },
    ]);
    run.seekUs(4000);
    return getPlaybackCaption(run, 4000, 0.001).phrase;
  };
  expect((await explain()).key).toBe('narration:votes');
  expect(await explain({ atMs: 2, do: 'partition', groups: [['n1'], ['rest']] })).toMatchObject({
    key: 'narration:votesApart',
    values: { others: 'n3, n4 and n5' },
  });
  // Two votes are missing, and no kind of fault holds back more than one.
  const both = await explain(
    { atMs: 2, do: 'pause', node: 'n3' },
    { atMs: 2, do: 'cut', from: 'n1', to: 'n4' },
    { atMs: 2, do: 'cut', from: 'n5', to: 'n1', oneWay: true },
    { atMs: 2, do: 'cut', from: 'n1', to: 'n2' },
  );
  expect(both.key).toBe('narration:votes');
});

describe('a stalled disk', () => {
  const stallDisks = (...node: string[]): Command => ({
    atMs: 1,
    do: 'set',
    disk: { node, stuck: true },
  });

  it('is reported along with the leader', async () => {
    expect(getCaptionAt(await openSession('raft', [stallDisks('n1')]), 2000)).toMatch(
      /^n[2-5] is the leader, but n1 cannot respond because its disk is stalled\.$/,
    );
  });

  it('is blamed instead of the seed when it prevents a majority', async () => {
    const run = await openSession('raft', [stallDisks('n1', 'n2', 'n3')]);
    run.seekUs(5_000_000);
    expect(findWhyRunIsStuck(run)).toMatchObject({ remedy: 'freeDisk', node: 'n1' });
  });
});

describe('unusual conditions under a leader', () => {
  /** Collects the distinct captions of a library scenario, sampled every 10 ms. */
  async function collectCaptions(id: string): Promise<string> {
    const loaded = (await findScenarioLibraryEntry(id))?.load();
    if (loaded?.ok !== true) throw new Error(`There is no scenario ${id}`);
    const run = createSession(loaded.value.scenario, loaded.value.algorithm, 0, () => []);
    const captions = new Set<string>();
    for (let ms = 5; ms < 4000; ms += 10) captions.add(getCaptionAt(run, ms));
    return [...captions].join('\n');
  }

  it.each([
    [
      'raft/learner-joins',
      /n1 is the leader\. n4 is not a member[^]*n1 is the leader\. n4 is a learner/,
    ],
    ['raft/both-majorities', /The membership is changing/],
    ['raft/snapshot-sent', /n5's log is 40 entries behind and needs a snapshot/],
    [
      'raft/forgotten-terms',
      /n2 is the leader\. Its log is missing an entry that n\d has committed/,
    ],
    ['raft/removed-returns', /There is no leader\. n5 does not know that it is no longer a voter/],
    [
      'orchestrator/bad-leader',
      /n1 is the leader, but it is faulty[^]*n2 is the leader\. Some API servers are still stopped/,
    ],
    [
      'payments/twice',
      /n1 believes it is the leader, but it is paused\. When[^]*n2 is the leader, but .* it will try to charge the invoice[^]*has already been paid/,
    ],
    ['register/bottleneck', /n1 is the leader\. Requests are queuing/],
  ])('are reported in %s', async (id, pattern) => {
    expect(await collectCaptions(id)).toMatch(pattern);
  });

  it.each(['orchestrator/respawn', 'register/calm'])('are not reported in %s', async (id) => {
    expect(await collectCaptions(id)).not.toMatch(/leads(\.| and) |is the leader(\.|, but) /);
  });
});

it('reports that a removed node does not know it is no longer a voter', async () => {
  const run = await openSession('raft', [
    { atMs: 1000, do: 'act', node: 'leader', action: 'remove', args: 'n2' },
  ]);
  expect(getCaptionAt(run, 1080)).toMatch(
    /^n\d is the leader\. n2 does not know that it is no longer a voter/,
  );
});

describe('counts down the lease or session of a crashed leader', () => {
  it.each([
    ['kubernetes', 25_000, 'There is no leader because n1 is down, and its lease'],
    ['etcd', 40_000, 'There is no leader because n4 is down, and its lease'],
    ['consul', 30_000, 'There is no leader because n5 is down, and its session'],
    ['zookeeper', 20_300, 'There is no leader because n4 is down, and its session'],
    ['chubby', 21_000, 'There is no master because n2 is down, and its lease'],
  ] as const)('%s', async (id, ms, prefix) => {
    const run = await openSession(id, [CRASH_LEADER]);
    const left = parseRemainingMs(getCaptionAt(run, ms), prefix) ?? 0;
    expect(left, getCaptionAt(run, ms)).toBeGreaterThan(0);
    // The countdown decreases, and no new leader is established long before it ends.
    expect(parseRemainingMs(getCaptionAt(run, ms + left / 2), prefix)).toBeLessThan(left);
    run.seekUs(200e6);
    const next = run.leadershipPeriods.find(({ fromUs }) => fromUs > 20e6);
    expect((next?.fromUs ?? 0) / 1000).toBeGreaterThan(ms + left * 0.7);
  });
});

describe('explains what an election is waiting for', () => {
  it.each([
    [
      'raft',
      'one-way-link',
      2970,
      /n2 needs 3 votes and has only 1\. .* reach n1, n3, n4 and n5, but the replies cannot/,
    ],
    [
      'etcd',
      'fenced',
      344,
      /^There is no leader because the server, s1, has just started and will not/,
    ],
    [
      'etcd',
      'own-key',
      5008,
      /n1’s lease lasts about .*, and the next candidate, n2, is paused\.$/,
    ],
    [
      'chubby',
      'jeopardy-safe',
      5951,
      /After a restart, n1, n2, n3, n4 and n5 cannot vote for about/,
    ],
    [
      'paxos',
      'duel-ends',
      37,
      /^There is no leader yet, but n1 and n2 are proposing\. Ballot 2 .* only n2 accepted it so far\.$/,
    ],
    ['zookeeper-fle', 'longest-log', 247, /^n2 won the vote, and is not the leader until/],
  ] as const)('%s, %s', async (id, preset, ms, expected) => {
    const algorithm = (await loadAlgorithm(id)) as Algorithm;
    const found = getAlgorithmPresets(algorithm).find((one) => one.id === preset);
    const scenario = found?.scenario as unknown as Scenario;
    const run = createSession(
      scenario,
      selectAlgorithmVariant(algorithm, scenario.params),
      0,
      () => [],
    );
    expect(getCaptionAt(run, ms)).toMatch(expected);
  });
});

it('names the missing voters even if they are scheduled to restart', async () => {
  const gone: Command = { atMs: 20_000, do: 'crash', node: ['n1', 'n2', 'n5'] };
  const back: Command = { atMs: 60_000, do: 'restart', node: ['n1', 'n2', 'n5'] };
  const run = await openSession('raft', [gone, back]);
  expect(getCaptionAt(run, 30_000)).toBe(
    'With n1, n2 and n5 down, only 2 of 5 nodes are up. A majority is 3, so there can be no working leader.',
  );
});

it('reports a leader that cannot reach the nodes that renew its lease', async () => {
  const cut: Command = { atMs: 20_000, do: 'partition', groups: [['leader'], ['rest']] };
  const run = await openSession('kubernetes', [{ atMs: 20_000, do: 'crash', node: 's1' }]);
  expect(getCaptionAt(run, 22_000)).toMatch(
    /^n1 still believes that it leads, but it cannot reach s1, so there is no working leader\. Without a renewal, it can be replaced in about 13 s/,
  );
  const partitioned = await openSession('chubby', [cut]);
  expect(getCaptionAt(partitioned, 20_500)).toMatch(
    /^n2 holds its lease for about .* It can reach only 1 of 5 nodes but needs 3 to renew it\./,
  );
});

it('explains during playback why a node starts an election and why it wins', async () => {
  const run = await openSession('raft', [CRASH_LEADER]);
  run.seekUs(21e6);
  const election = run.elections.at(-1);
  const texts = Array.from({ length: 300 }, (_, ms) => {
    run.seekUs((election?.startUs ?? 0) + ms * 1000);
    const { phrase } = getPlaybackCaption(run, run.playhead.us, 'auto');
    return formatPhrase(phrase, createTestTranslator(run.algorithm.presentation.texts.en));
  }).join('\n');
  expect(texts).toMatch(
    /n4 has waited \d+\.\d ms, a random timeout, for a leader, so it votes for itself and starts an election/,
  );
  expect(texts).toMatch(/n4 is elected leader for term 2 with 3 of 5 votes/);
});

it('gives no countdown for a server that has won, but is still writing to disk', async () => {
  const slow: Command = { atMs: 0, do: 'set', disk: { node: 's1', writeMs: 20 } };
  const run = await openSession('consul', [slow]);
  run.seekUs(20e6);
  const ready = run.facts.find((fact) => fact.fact === 'role' && fact.role === 'storeLeader')!;
  expect(getCaptionAt(run, ready.us / 1000 - 100)).toContain('will not be ready');
  expect(getCaptionAt(run, ready.us / 1000 - 1)).not.toContain('will not be ready');
});

it('does not round a short wait up to the steps of a long lease', () => {
  expect([23_000, 1_060_000, 31_600_000].map((us) => toRoughMs(us))).toEqual([23, 1100, 32_000]);
});

it("counts a Kubernetes standby's wait from its next poll, if it has not seen the last renewal", async () => {
  const run = await runScenarioDocument({
    algorithm: 'kubernetes',
    nodes: 2,
    network: { delayMs: 10 },
    params: { leaseDurationMs: 137_000, renewDeadlineMs: 107_000, retryPeriodMs: 26_000 },
    commands: [{ ...CRASH_LEADER, atMs: 105_000 }],
    untilMs: 200_000,
  });
  // n2 polls at 136.2 s, so it waits until 273.2 s.
  const left = [106_000, 136_000, 137_000].map((ms) => parseRemainingMs(getCaptionAt(run, ms), ''));
  expect(left).toEqual([170_000, 140_000, 140_000]);
});

it('forecasts no timeout while timers are held', async () => {
  const run = await openSession('raft', [{ atMs: 1, do: 'hold' }]);
  run.seekUs(5000);
  expect(explainLeadershipStatus(run).key).not.toBe('narration:firstToAsk');
});
