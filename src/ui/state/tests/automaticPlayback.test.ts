/**
 * Plays runs frame by frame, and checks which steps the caption shows and for how long.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { getSkimmingTimeMs } from '../../../narration/pacing/captionReadingTime';
import { getEntryById } from '../../../scenario/library/algorithmEntries';
import { openScenarioDocument } from '../../../session/testing/runScenarioDocument';
import { editScenario } from '../../../scenario/editing/editScenario';
import { playOnFakeClock } from '../testing/playOnFakeClock';

const CRASH = { do: 'crash', node: 'leader' } as const;

const startPlayback = async (document: object) =>
  playOnFakeClock(await openScenarioDocument({ nodes: 5, seed: '7', ...document }));

it.each([
  [{ algorithm: 'bully' }, 'SU1 ER1 OK1 WN1 CO1 PI1'],
  [{ algorithm: 'raft' }, 'E1 RV4 RVR3 AE3 L3'],
  [
    editScenario({ v: 2, algorithm: 'raft', nodes: 5, seed: '7' }, getEntryById('ring')),
    'SU1 HI3 HI2 PA3 HI4 PI1',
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
  [{ algorithm: 'consul' }, 'SE4 LK5 LD1 LK1 BQ4'],
  [{ algorithm: 'kubernetes' }, 'TR6 LE1 TR1'],
  [{ algorithm: 'chubby' }, 'PR1 EL1 VR2 VO3'],
])('keeps a countdown still, then tells how %j hands over', async (document, rules) => {
  const { session, play, listFlashes, sentences } = await startPlayback(document);
  session.seekUs(20e6);
  session.act(CRASH);
  expect(play(40)).toBe(rules);
  expect(listFlashes()).toEqual([]);
  expect(sentences.filter(({ phrase }) => phrase.key === 'narration:heldDown')).toHaveLength(1);
});

it('tells how Chubby’s lock changes hands, without waiting for a minute', async () => {
  const { session, play } = await startPlayback({ algorithm: 'chubby' });
  session.seekUs(20e6);
  session.act({ do: 'crash', node: 'lock:holder' });
  expect(play(25)).toBe('LK6 LK7 CL2');
});

it('tells a handover that comes after thousands of heartbeats', async () => {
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
  expect(sentences.filter(({ phrase }) => phrase.key.endsWith('brokenLesson'))).toHaveLength(1);
  const rushed = sentences.filter(
    (one, at) =>
      (sentences[at + 1]?.fromMs ?? Infinity) - one.fromMs < 0.9 * getSkimmingTimeMs(session, one),
  );
  expect(rushed).toEqual([]);
});

it('shows the cluster at the step while it waits, and reacts to a fault at once', async () => {
  const { session, player, play, getCaption } = await startPlayback({ algorithm: 'raft' });
  play(6);
  expect(player.getState().held?.event).toBe(session.playhead.event);
  session.act({ do: 'crash', node: 'n1' });
  expect(getCaption().keyEvent?.kind).toBe('crash');
  play(0.1);
  expect(player.getState()).toMatchObject({ held: null, readingPause: null });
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
  expect(play(55)).toMatch(/^E1 RV4 RVR3 AE3 L3 E1 RV4 .*RVR3/);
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

it('names all nodes that start at once if playback begins after the first of them', async () => {
  const { session, play, getCaption } = await startPlayback({
    algorithm: 'echo',
    nodes: 3,
    params: { initiators: 'all' },
  });
  session.seekEvent(1);
  expect(session.trace.length).toBe(1);
  play(0.3);
  expect(getCaption().phrase.key).toBe('narration:attemptMany');
});
