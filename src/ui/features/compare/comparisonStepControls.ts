/**
 * Moves to the next or previous step in any of the compared runs. It computes ahead as
 * needed, and discards that work if no step is found.
 */
import { getKeyEvents } from '../../../narration/key-events/keyEventList';
import { findMilestoneAfter, findMilestoneBefore } from '../../../narration/steps/milestones';
import type { ListOptions } from '../../../narration/outcomes/listedSteps';
import { hasRounds } from '../../../narration/rounds/rounds';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import type { RunPosition } from '../../../session/matchPosition';
import { compareRunPositions } from '../../../session/matchPosition';
import type { Playhead, Session } from '../../../session/types';
import { completeStep } from '../../state/player/completeStep';
import {
  createStepFinder,
  findStepBehind,
  getSearchUs,
  toPosition,
} from '../../state/player/stepFinders';
import { notifyNothingAhead } from '../../state/player/notifyNothingAhead';
import type { RunControls } from '../../state/player/runControls';
import { stepToExerciseEnd } from '../../state/player/stepToExerciseEnd';
import type { CombinedSession } from './combinedSession';
import type { GuideReader } from '../../state/stores/guideTypes';

const CHUNK_US = 10_000;

/** Returns a function that finds the run's next position among those simulated so far. */
type FinderFactory = (run: Session) => () => Playhead | null;

/** Returns the earliest match after the playhead in any run, within the time that a search covers. */
function findNextPosition({ runs }: CombinedSession, create: FinderFactory): RunPosition | null {
  const finders = new Map(runs.map((run) => [run, create(run)]));
  const limitUs = Math.max(...runs.map((run) => run.frontier.us + getSearchUs(run)));
  for (;;) {
    const [first] = [...finders]
      .flatMap(([run, find]) => {
        const position = find();
        return position ? { run, event: position.event, us: position.us } : [];
      })
      .sort(compareRunPositions);
    // Another run may have an earlier match that has not been computed yet.
    const wantedUs = first?.us ?? limitUs;
    const behind = runs.filter(
      ({ ended, frontier }) => ended === null && frontier.us < Math.min(wantedUs, limitUs),
    );
    if (behind.length === 0 && first !== undefined) {
      completeStep(first.run, first.event);
      // The step may have grown past that of another run.
      if (finders.get(first.run)!()?.event !== first.event) continue;
    }
    if (behind.length === 0) return first ?? null;
    const earliestUs = Math.min(...behind.map(({ frontier }) => frontier.us));
    for (const run of behind) run.computeTo(Math.min(earliestUs + CHUNK_US, wantedUs), Infinity);
  }
}

/** Returns the latest match before the playhead in any run. */
function findPreviousPosition(
  { runs, playhead: now }: CombinedSession,
  find: (run: Session, events: number) => Playhead,
): RunPosition {
  const positions = runs.map((run) => {
    const { event } = run.playhead;
    // If a run's last event happened before the current time, include that event in the backward
    // search.
    return { ...find(run, toPosition(run, event).us < now.us ? event + 1 : event), run };
  });
  return positions.reduce((best, position) =>
    compareRunPositions(position, best) > 0 ? position : best,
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
 * the page. `getOptions` says which steps the controls stop at.
 */
export function createComparisonStepControls(
  together: CombinedSession,
  pauseAndMove: (move: () => void) => void,
  getOptions: () => ListOptions,
  guide: GuideReader,
): PlaybackStepControls {
  const forward = (create: FinderFactory, notFound: string | readonly Session[]) => (): void =>
    pauseAndMove(() => {
      const frontiers = together.runs.map(({ frontier }) => frontier);
      const next = findNextPosition(together, create);
      if (next !== null && next.us <= (getRunEndUs(together.scenario) ?? Infinity))
        return together.stepTo(next, 1);
      for (const [index, run] of together.runs.entries()) {
        const frontier = frontiers[index];
        if (frontier !== undefined && run.frontier.us > frontier.us) run.forgetFrom(frontier);
      }
      notifyNothingAhead(guide, notFound);
    });
  const forwardTo = (find: (run: Session) => number | null | undefined, notFoundKey: string) =>
    forward(
      (run) => () => {
        const event = find(run);
        return event === null || event === undefined ? null : toPosition(run, event);
      },
      notFoundKey,
    );
  const back = (find: (run: Session, events: number) => Playhead) => (): void =>
    pauseAndMove(() => together.stepTo(findPreviousPosition(together, find), -1));
  const story = forward((run) => createStepFinder(run, getOptions()), together.runs);
  const storyBefore = back((run, events) => findStepBehind(run, events, getOptions()));
  return {
    storyForward: () =>
      getOptions().everyEvent ? pauseAndMove(() => void together.stepForward()) : story(),
    storyBack: () =>
      getOptions().everyEvent ? pauseAndMove(() => void together.stepBack()) : storyBefore(),
    skipForward: forwardTo(
      (run) => findMilestoneAfter(run, run.playhead.event),
      'notice.noMilestone',
    ),
    skipBack: back((run, events) => toPosition(run, findMilestoneBefore(run, events))),
    nextLeader: forwardTo(
      (run) => getKeyEvents(run).nextLeaderEstablished(run.playhead.event)?.until,
      'notice.noNextLeader',
    ),
  };
}
