/**
 * Tests that a drawn message moves at constant speed, stops at a cut link, continues when the link
 * is restored, and never moves backward.
 */
import { describe, expect, it } from 'vitest';
import { getAlgorithmLibraryEntries } from '../../scenario/library/scenarioLibrary';
import { loadAlgorithmWithWorkload } from '../../scenario/loadWorkload';
import { buildStageScene, createStageSceneCache } from '../buildScene';
import type { CutLinksChange } from './messageProgress';
import { getCutLinksChanges, computeMessageProgress } from './messageProgress';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';

/** All tests share one cache, just as consecutive frames do in the app. */
const cache = createStageSceneCache();

const transit = { from: 'n1', to: 'n2', sentUs: 1000, arrivesUs: 2000, partitionLineAt: 0.5 };
const cutAt = (us: number): CutLinksChange => ({ us, value: new Set(['n1>n2']) });
const healAt = (us: number): CutLinksChange => ({ us, value: new Set() });

describe('computeMessageProgress', () => {
  it('moves at constant speed on a working link', () => {
    expect(computeMessageProgress(transit, 1000, [])).toEqual({ share: 0, held: false });
    expect(computeMessageProgress(transit, 1250, [])).toEqual({ share: 0.25, held: false });
    expect(computeMessageProgress(transit, 2000, []).share).toBe(1);
  });

  it('stops at the gap of a link that is cut before or during the flight', () => {
    for (const us of [500, 1200]) {
      expect(computeMessageProgress(transit, 1400, [cutAt(us)]).share).toBeCloseTo(0.4);
      expect(computeMessageProgress(transit, 1500, [cutAt(us)])).toEqual({
        share: 0.5,
        held: true,
      });
      expect(computeMessageProgress(transit, 1999, [cutAt(us)])).toEqual({
        share: 0.5,
        held: true,
      });
    }
  });

  it('continues to the receiver if it had already passed the gap', () => {
    const past = computeMessageProgress(transit, 1900, [cutAt(1700)]);
    expect(past.share).toBeCloseTo(0.9);
    expect(past.held).toBe(false);
  });

  it('continues after a heal and arrives on time', () => {
    const changes = [cutAt(1100), healAt(1800)];
    expect(computeMessageProgress(transit, 1800, changes).share).toBe(0.5);
    expect(computeMessageProgress(transit, 1900, changes).share).toBeCloseTo(0.75);
    expect(computeMessageProgress(transit, 2000, changes).share).toBeCloseTo(1);
  });

  it('never moves backward through repeated cuts and heals', () => {
    const changes = [cutAt(1050), healAt(1300), cutAt(1350), healAt(1700), cutAt(1950)];
    let last = 0;
    for (let us = 1000; us <= 2000; us += 10) {
      const { share } = computeMessageProgress(transit, us, changes);
      expect(share).toBeGreaterThanOrEqual(last);
      last = share;
    }
  });
});

describe('getCutLinksChanges', () => {
  it('matches the links that are cut at the playhead', async () => {
    const session = await createTestSession({
      commands: [
        { atMs: 100, do: 'partition', groups: [['n1', 'leader'], ['rest']] },
        { atMs: 200, do: 'heal' },
        { atMs: 300, do: 'cut', from: 'n1', to: ['n4', 'any'], oneWay: true },
        { atMs: 400, do: 'join', from: 'n1', to: 'n4', oneWay: true },
      ],
    });
    for (const us of [50_000, 150_000, 250_000, 350_000, 450_000]) {
      session.seekUs(us);
      const cuts = getCutLinksChanges(session, session.playhead.event).at(-1)?.value;
      for (const from of session.world.ids) {
        for (const to of session.world.ids) {
          if (from === to) continue;
          expect(cuts?.has(`${from}>${to}`) ?? false).toBe(!session.world.linked(from, to));
        }
      }
    }
  });
});

describe('cut that selects nodes by role', () => {
  it('does not stop messages between nodes that are still connected', async () => {
    const etcd = await loadAlgorithmWithWorkload('etcd', undefined);
    const loaded = getAlgorithmLibraryEntries(etcd!)
      .find(({ id }) => id === 'etcd/stale-store')
      ?.load();
    if (loaded?.ok !== true) throw new Error('the library has no etcd/stale-store');
    const session = await createTestSession(loaded.value.scenario);
    session.seekUs(8_000_000);
    const delivered = Array.from({ length: session.trace.sends }, (_, sent) =>
      session.trace.sent(sent),
    ).filter(
      ({ fate, sentUs, dueUs, endedUs }) =>
        fate === 'delivered' && sentUs > 5_000_000 && endedUs === dueUs,
    );
    expect(delivered.length).toBeGreaterThan(100);
    for (const { index, endedUs } of delivered) {
      session.seekUs(endedUs - 1);
      const scene = buildStageScene(session, createTestViewOptions({ messages: 'all' }), cache);
      const mark = scene.messages.find(({ sent }) => sent === index);
      expect(mark?.held, `${mark?.name} at ${endedUs} us`).toBe(false);
    }
  });
});
