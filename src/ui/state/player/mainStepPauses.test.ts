/** Plays runs frame by frame, and checks which steps the caption shows and for how long. */
import { expect, it } from 'vitest';
import { getCurrentCaption } from '../../../narration/captions/currentCaption';
import { getSkimmingTimeMs } from '../../../narration/pacing/captionReadingTime';
import type { TranslatablePhrase } from '../../../engine/protocol';
import { getEntryById } from '../../../scenario/library/algorithmEntries';
import { openScenarioDocument } from '../../../session/testing/runScenarioDocument';
import { createFrameLoop } from '../../lib/frameLoop';
import { createRunStores } from '../stores/createRunStores';
import { editScenario } from './editScenario';
import { createPlaybackDriver } from './playbackDriver';

const FRAME_MS = 50;
const READABLE_MS = 2200;
const CRASH = { do: 'crash', node: 'leader' } as const;
const noop = (): void => undefined;

async function startPlayback(document: object) {
  const session = await openScenarioDocument({ nodes: 5, seed: '7', ...document });
  const stores = createRunStores();
  let paint: (wallMs: number) => void = noop;
  let wallMs = 0;
  const frames = createFrameLoop({
    request: (callback) => {
      paint = callback;
      return 1;
    },
    cancel: noop,
    hidden: () => false,
    onVisibility: () => noop,
  });
  createPlaybackDriver({ session, stores, frames, onSettled: noop });
  stores.player.setState({ playing: true });
  frames.invalidate();
  const getCaption = () => {
    const { pace, mainStep } = stores.player.getState();
    return getCurrentCaption(session, true, pace, mainStep)!;
  };
  /** The captions that the page shows, which it updates on ticks. */
  const shown: { readonly key: string; readonly fromMs: number }[] = [];
  /** The same, with an entry for every change of a value. */
  const sentences: { readonly phrase: TranslatablePhrase; readonly fromMs: number }[] = [];
  let lastTick = -1;
  const recordCaption = (phrase: TranslatablePhrase): void => {
    const { key } = phrase;
    const { tick } = stores.player.getState();
    if (tick !== lastTick && key !== shown.at(-1)?.key) shown.push({ key, fromMs: wallMs });
    if (tick !== lastTick && JSON.stringify(phrase) !== JSON.stringify(sentences.at(-1)?.phrase))
      sentences.push({ phrase, fromMs: wallMs });
    lastTick = tick;
  };
  const listFlashes = () =>
    shown.filter(({ fromMs }, at) => (shown[at + 1]?.fromMs ?? Infinity) - fromMs < 1200);
  /** Returns the rules whose captions were shown long enough to read, in order. */
  const play = (seconds: number): string => {
    const shownMs = new Map<string, number>();
    for (let ms = 0; ms < seconds * 1000; ms += FRAME_MS) {
      paint((wallMs += FRAME_MS));
      const { phrase, us } = getCaption();
      recordCaption(phrase);
      const id = `${phrase.key}.${us}`;
      shownMs.set(id, (shownMs.get(id) ?? 0) + FRAME_MS);
    }
    return [...shownMs]
      .filter(([id, ms]) => id.startsWith('say.') && ms >= READABLE_MS)
      .map(([id]) => id.split('.')[1])
      .join(' ');
  };
  return { session, player: stores.player, play, getCaption, shown, listFlashes, sentences };
}

it.each([
  [{ algorithm: 'bully' }, 'SU1 ER1 OK1 WN1 CO1 PI1'],
  [{ algorithm: 'raft' }, 'E1 RV4 RVR3 L3'],
  [
    editScenario({ v: 2, algorithm: 'raft', nodes: 5, seed: '7' }, getEntryById('ring')),
    'SU1 HI3 HI2 PA3 HI4 HI5 PI1',
  ],
  [{ algorithm: 'chubby', params: { clients: 0 } }, 'PR1 EL1 VR2 VO3 RN2 RN1 RN3'],
  [{ algorithm: 'successor-watch' }, 'CK4 LD1 LD2 CK1 CK2'],
])('tells each step of a failover once in %j', async (document, rules) => {
  const { session, play, listFlashes } = await startPlayback(document);
  session.seekUs(5e6);
  expect(session.world.leaderships).toHaveLength(1);
  session.act(CRASH);
  expect(play(45)).toBe(rules);
  expect(listFlashes()).toEqual([]);
  expect(session.world.leaderships).toHaveLength(1);
});

it.each([
  [{ algorithm: 'zookeeper' }, 'EX1 EL4 EL1'],
  [{ algorithm: 'etcd' }, 'LE1 EL3 EL6'],
  [{ algorithm: 'consul' }, 'SE4 LK5 LD1 LK1'],
  [{ algorithm: 'kubernetes' }, 'TR6 LE1'],
  [{ algorithm: 'chubby' }, 'PR1 EL1 VR2 VO3'],
])('keeps a countdown still, then tells how %j hands over', async (document, rules) => {
  const { session, play, listFlashes, sentences } = await startPlayback(document);
  session.seekUs(20e6);
  session.act(CRASH);
  expect(play(40)).toBe(rules);
  expect(listFlashes()).toEqual([]);
  expect(sentences.filter(({ phrase }) => phrase.key === 'narration:heldDown')).toHaveLength(1);
});

it('tells a handover that comes after thousands of heartbeats', { tags: ['full'] }, async () => {
  const { session, play } = await startPlayback({ algorithm: 'etcd', params: { replicas: 3 } });
  session.seekUs(20e6);
  session.act(CRASH);
  const { event } = session.playhead;
  expect(play(60)).toBe('LE1 EL3 EL6');
  expect(session.leadershipPeriods.at(-1)!.fromEvent - event).toBeGreaterThan(2000);
});

it('leaves time to read each caption after a partition of Bully', async () => {
  const { session, play, sentences } = await startPlayback({ algorithm: 'bully' });
  session.seekUs(20e6);
  session.act({ do: 'partition', groups: [['n1', 'n5'], ['rest']] });
  play(60);
  expect(sentences.filter(({ phrase }) => phrase.key.endsWith('brokenLesson'))).toHaveLength(2);
  const rushed = sentences.filter(
    ({ phrase, fromMs }, at) =>
      (sentences[at + 1]?.fromMs ?? Infinity) - fromMs < 0.9 * getSkimmingTimeMs(session, phrase),
  );
  expect(rushed).toEqual([]);
});

it('shows the cluster at the step while it waits, and reacts to a fault at once', async () => {
  const { session, player, play, getCaption } = await startPlayback({ algorithm: 'raft' });
  play(6);
  expect(player.getState().mainStep?.event).toBe(session.playhead.event - 1);
  session.act({ do: 'crash', node: 'n1' });
  expect(getCaption().keyEvent?.kind).toBe('crash');
  play(0.1);
  expect(player.getState()).toMatchObject({ mainStep: null, readingPause: null });
});

it("keeps a fault's caption readable if a main step follows at once", async () => {
  const { session, play, getCaption } = await startPlayback({ algorithm: 'raft' });
  // n5 times out at 155 ms.
  session.seekUs(150_000);
  session.act({ do: 'crash', node: 'n1' });
  play(1.5);
  expect(getCaption().keyEvent?.kind).toBe('crash');
  play(1);
  expect(getCaption().phrase.key).toMatch(/^say\.E1/);
});

it('does not wait at a chosen speed', async () => {
  const { session, player, play } = await startPlayback({ algorithm: 'raft' });
  player.setState({ pace: 50 });
  play(9);
  expect(session.world.leaderships).toHaveLength(1);
});

it('tells the first election and the failover of a scripted scenario', async () => {
  const { play } = await startPlayback({ algorithm: 'raft', commands: [{ ...CRASH, atMs: 400 }] });
  expect(play(55)).toMatch(/^E1 RV4 RVR3 L3 E1 RV4 .*RVR3/);
});

it('says why a replica does not follow the master after a partition heals', async () => {
  const { session, play, shown, listFlashes } = await startPlayback({
    algorithm: 'chubby',
    params: { clients: 0 },
    initial: { leader: 'n1' },
    commands: [{ atMs: 100, do: 'partition', groups: [['n1', 'n2'], ['rest']] }],
  });
  session.seekUs(5e6);
  session.act({ do: 'heal' });
  play(35);
  expect(shown.map(({ key }) => key)).toContain('quiet.word.RENEW');
  expect(listFlashes()).toEqual([]);
});
