/** Plays the library's scenarios at automatic speed on a fake clock, and times the way to their highlights. */
import { expect, it, vi } from 'vitest';
import { enableScenarioHighlights } from '../../../narration/key-events/scenarioHighlight';
import { getSkimmingTimeMs } from '../../../narration/pacing/captionReadingTime';
import { loadProperties } from '../../../properties/registry';
import { loadScenarioLibrary } from '../../../scenario/library/scenarioLibrary';
import { createSession } from '../../../session/createSession';
import { findHighlightEvent } from '../../../session/goals/findHighlightEvent';
import { playOnFakeClock } from '../testing/playOnFakeClock';

enableScenarioHighlights(findHighlightEvent);

const FRAME_SECONDS = 0.05;
/** The target is 20 seconds, which the captions of faults and main steps may exceed a little. */
const MAX_SECONDS = 25;
const library = await loadScenarioLibrary();

async function startScenario(id: string) {
  const loaded = library.find((entry) => entry.id === id)!.load();
  if (!loaded.ok) throw new Error(`${id} is invalid`);
  const { scenario, algorithm } = loaded.value;
  await loadProperties(algorithm);
  const playback = playOnFakeClock(createSession(scenario, algorithm));
  const { session, player, play } = playback;
  play(FRAME_SECONDS);
  await vi.dynamicImportSettled();
  const hasArrived = (): boolean =>
    findHighlightEvent(session) >= 0 && findHighlightEvent(session) < session.playhead.event;
  /** Returns the seconds until the highlight, or the next of its steps. */
  const playToPause = (): number => {
    let seconds = 0;
    player.setState({ playing: true });
    for (; player.getState().playing && !hasArrived() && seconds < 60; seconds += FRAME_SECONDS)
      play(FRAME_SECONDS);
    return seconds;
  };
  return { ...playback, hasArrived, playToPause };
}

it.for(library.map(({ id }) => id))(
  '%s reaches its highlight in time',
  { tags: ['full'] },
  async (id) => {
    const { session, hasArrived, playToPause, sentences } = await startScenario(id);
    const seconds = [id, ...(session.scenario.point?.steps ?? [])].map(playToPause);
    expect(Math.max(...seconds)).toBeLessThan(MAX_SECONDS);
    expect(hasArrived()).toBe(true);
    // The first sentence is shown while the schedule loads.
    const scheduled = sentences[1]?.phrase.key.endsWith('scenarioBegins') ? sentences.slice(1) : [];
    const rushed = scheduled.filter(
      (one, at) =>
        (scheduled[at + 1]?.fromMs ?? Infinity) - one.fromMs <
        0.9 * getSkimmingTimeMs(session, one),
    );
    expect(rushed).toEqual([]);
  },
);

it.each([
  ['etcd/typical', /crashLeader .*LE1.*EL3/],
  ['chubby/typical', /crashLeader .*PR1.*EL1.*VR2.*VO3/],
])('hurries through the set-up of %s, tells its failover and pauses', async (id, story) => {
  const { playToPause, shown, player, play } = await startScenario(id);
  playToPause();
  expect(shown.find(({ key }) => key.endsWith('crashLeader'))?.fromMs).toBeLessThan(4500);
  expect(shown.map(({ key }) => key).join(' ')).toMatch(story);
  play(0.2);
  expect(player.getState().playing).toBe(false);
});

it('continues from where the user seeks', async () => {
  const { session, play, playToPause, hasArrived } = await startScenario('etcd/typical');
  play(3);
  const { us } = session.playhead;
  playToPause();
  session.seekUs(us);
  expect(playToPause()).toBeLessThan(18);
  expect(hasArrived()).toBe(true);
});

it('leaves the schedule when the user acts', async () => {
  const { session, play, player, getCaption } = await startScenario('raft/leader-crashes');
  play(1);
  session.act({ do: 'crash', node: 'n1' });
  play(0.2);
  expect(player.getState().held).toMatchObject({ caption: { keyEvent: { node: 'n1' } } });
  expect(getCaption().keyEvent?.kind).toBe('crash');
});
