/**
 * Moves to the next or previous step in any of the compared runs. It computes ahead as
 * needed, and discards that work if no step is found.
 */
import { getKeyEvents } from '../../../narration/key-events/keyEventList';
import { findMilestoneAfter, findMilestoneBefore } from '../../../narration/steps/milestones';
import { findStepAfter } from '../../../narration/steps/stepList';
import { hasRounds } from '../../../narration/rounds/rounds';
import type { Micros } from '../../../engine/protocol';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import type { Session } from '../../../session/types';
import { completeStep } from '../../state/player/completeStep';
import { findStepBehind } from '../../state/player/stepFinders';
import { notifyNothingAhead } from '../../state/player/notifyNothingAhead';
import type { RunControls } from '../../state/player/runControls';
import { stepToExerciseEnd } from '../../state/player/stepToExerciseEnd';
import type { CombinedSession } from './combinedSession';
import type { GuideReader } from '../../state/stores/guideTypes';

/** How far ahead to search for the next step, in simulated time. */
const SEARCH_US = 60_000_000;
const CHUNK_US = 10_000;

/** Given the current event count, returns the event count to seek to, or null if none is known. */
type EventFinder = (run: Session, events: number) => number | null;

interface RunPosition {
  readonly run: Session;
  readonly event: number;
  readonly us: Micros;
}

const getTimeAfterEvents = ({ trace }: Session, events: number): Micros =>
  events === 0 ? 0 : trace.timeUs(events - 1);

function findPositions(
  runs: readonly Session[],
  find: (run: Session) => number | null,
): RunPosition[] {
  return runs.flatMap((run) => {
    const event = find(run);
    return event === null ? [] : [{ run, event, us: getTimeAfterEvents(run, event) }];
  });
}

/** Returns the earliest match after the playhead in any run, within a minute. */
function findNextPosition({ runs }: CombinedSession, find: EventFinder): RunPosition | null {
  const from = new Map(runs.map((run) => [run, run.playhead.event]));
  const limitUs = Math.max(...runs.map(({ frontier }) => frontier.us)) + SEARCH_US;
  for (;;) {
    const positions = findPositions(runs, (run) => find(run, from.get(run) ?? 0));
    const first = positions.reduce<RunPosition | null>(
      (best, position) => (best === null || position.us < best.us ? position : best),
      null,
    );
    // Another run may have an earlier match that has not been computed yet.
    const wantedUs = first?.us ?? limitUs;
    const behind = runs.filter(
      ({ ended, frontier }) => ended === null && frontier.us < Math.min(wantedUs, limitUs),
    );
    if (behind.length === 0 && first !== null) {
      completeStep(first.run, first.event);
      // The step may have grown past that of another run.
      if (find(first.run, from.get(first.run) ?? 0) !== first.event) continue;
    }
    if (behind.length === 0) return first;
    const earliestUs = Math.min(...behind.map(({ frontier }) => frontier.us));
    for (const run of behind) run.computeTo(Math.min(earliestUs + CHUNK_US, wantedUs), Infinity);
  }
}

/** Returns the latest match before the playhead in any run. */
function findPreviousPosition(
  { runs, playhead: now }: CombinedSession,
  find: EventFinder,
): RunPosition | null {
  const positions = findPositions(runs, (run) => {
    const { event } = run.playhead;
    // If a run's last event happened before the current time, include that event in the backward
    // search.
    return find(run, getTimeAfterEvents(run, event) < now.us ? event + 1 : event);
  });
  return positions.reduce<RunPosition | null>(
    (best, position) => (best === null || position.us > best.us ? position : best),
    null,
  );
}

/** Moves to the end of the longest exercise. A cluster with another timing would never end. */
export function seekToAllAnswers(together: CombinedSession): void {
  const exercises = together.runs.filter(hasRounds);
  for (const run of exercises) stepToExerciseEnd(run);
  together.seekUs(Math.max(...exercises.map(({ playhead }) => playhead.us)));
}

export type PlaybackStepControls = Pick<
  RunControls,
  'storyForward' | 'storyBack' | 'skipForward' | 'skipBack' | 'nextLeader'
>;

/**
 * Creates the step controls for a comparison. `pauseAndMove` pauses, moves the playhead and updates
 * the page. If `everyEvent` returns true, steps also stop at routine events.
 */
export function createComparisonStepControls(
  together: CombinedSession,
  pauseAndMove: (move: () => void) => void,
  everyEvent: () => boolean,
  guide: GuideReader,
): PlaybackStepControls {
  const go = (position: RunPosition | null, notFoundKey: string): void => {
    if (position !== null) together.seekIn(position.run, position.event);
    else notifyNothingAhead(guide, notFoundKey);
  };
  const forward = (find: EventFinder, notFoundKey: string) => (): void =>
    pauseAndMove(() => {
      const frontiers = together.runs.map(({ frontier }) => frontier);
      const next = findNextPosition(together, find);
      const endUs = getRunEndUs(together.scenario) ?? Infinity;
      const position = next !== null && next.us <= endUs ? next : null;
      if (position === null) {
        for (const [index, run] of together.runs.entries()) {
          const frontier = frontiers[index];
          if (frontier !== undefined && run.frontier.us > frontier.us) run.forgetFrom(frontier);
        }
      }
      go(position, notFoundKey);
    });
  const back = (find: EventFinder) => (): void =>
    pauseAndMove(() => go(findPreviousPosition(together, find), ''));
  const story = forward(
    (run, events) => findStepAfter(run, events)?.until ?? null,
    'notice.noStep',
  );
  const storyBefore = back(findStepBehind);
  return {
    storyForward: () => (everyEvent() ? pauseAndMove(() => void together.stepForward()) : story()),
    storyBack: () => (everyEvent() ? pauseAndMove(() => void together.stepBack()) : storyBefore()),
    skipForward: forward(findMilestoneAfter, 'notice.noMilestone'),
    skipBack: back(findMilestoneBefore),
    nextLeader: forward(
      (run, events) => getKeyEvents(run).nextLeaderEstablished(events)?.until ?? null,
      'notice.noNextLeader',
    ),
  };
}
