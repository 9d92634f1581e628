/** Finds the stops of a presented run or comparison, and plays to them. */
import { hasOwnSteps } from '../../../comments/iterateStops';
import { getStopSearchEndUs } from '../../../comments/listStops';
import { MAX_LABELED_CLUSTERS } from '../../../drawing/leader-bar/comparisonSummary';
import type { Micros } from '../../../engine/protocol';
import { countStartupEvents } from '../../../lib/countStartupEvents';
import { findFirst } from '../../../lib/collections/findFirst';
import { getKeyEvents } from '../../../narration/key-events/keyEventList';
import { paceMove } from '../../../narration/pacing/movePacing';
import { isToldInRounds } from '../../../narration/steps/chapters';
import { iterateImportantSteps } from '../../../narration/steps/importantSteps';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import { shareInstant } from '../../../session/matchPosition';
import { listPlayedMoves } from '../../../session/moves/playedMoves';
import { getSettleUs } from '../../../session/settleTime';
import { seekSessionToPosition } from '../../../session/seekSessionToPosition';
import type { CommandRecord, Playhead, Session } from '../../../session/types';
import { comparePositions, isAfter } from '../../../measure/positions';
import { toPosition } from '../../state/player/stepFinders';
import type { App } from '../../state/context/appContext';
import { completeStep } from '../../state/player/completeStep';
import { CombinedSession } from '../compare/combinedSession';
import { isMereStart, iteratePresentedStops } from './presentedSteps';

const MAX_SEARCH_EVENTS = 60_000;
const SEARCH_STEP_US = 1000;

export const getRuns = (session: Session): readonly Session[] =>
  session instanceof CombinedSession ? session.runs : [session];

export const hasCaptions = (session: Session): boolean =>
  getRuns(session).length <= MAX_LABELED_CLUSTERS || isToldInRounds(session);

/** A stop may say where its news is, which can be before its end. */
type Stop = Playhead & { readonly toldAt?: number };

/** Returns the nearest stop in the direction `by` that matches. */
function findStop(app: App, by: 1 | -1, matches: (stop: Playhead) => boolean): Stop | undefined {
  const { session } = app;
  const runs = getRuns(session);
  if (runs.length === 1)
    return findFirst(
      iteratePresentedStops(app, session.playhead.event, by),
      (stop) => !isMereStart(stop) && matches(stop),
    );
  // Compared clusters stop after all events of an instant, or after a move that all of them make.
  const toStop = ({ us }: { readonly us: Micros }): Playhead => ({
    us,
    event: session.trace.countAt(us),
  });
  const iterateMoments = (run: Session): Iterable<{ readonly us: Micros }> => {
    if (hasCaptions(session))
      return iterateImportantSteps(
        run,
        run.trace.countAt(session.playhead.us - Math.max(0, by)),
        by,
      );
    // Without captions, only a change of status shows.
    const outcomes = run.commands.flatMap(({ outcome }) => outcome ?? []);
    return [...run.statusChanges, ...outcomes].sort((a, b) => by * (a.us - b.us));
  };
  const moves = listPlayedMoves(session)
    .map(({ until }) => toPosition(session, until))
    .filter((move) => matches(move) && isShared(session, move.us));
  return runs
    .flatMap((run) => findFirst(iterateMoments(run), (one) => matches(toStop(one))) ?? [])
    .map(toStop)
    .concat(moves)
    .sort((a, b) => by * comparePositions(a, b))[0];
}

function isShared(session: Session, us: Micros): boolean {
  const [first, ...others] = getRuns(session);
  return others.every((run) => shareInstant(first!, run, us));
}

/** After a fault, the rest of its instant is no stop of its own where stops are whole instants. */
function isAhead(session: Session, stop: Playhead): boolean {
  const { playhead } = session;
  const isByTime = playhead.us > 0 && (isToldInRounds(session) || getRuns(session).length > 1);
  const isPassed = ({ outcome }: CommandRecord): boolean =>
    outcome !== null && playhead.event <= outcome.event && outcome.event < stop.event;
  if (isByTime) return playhead.us < stop.us || session.commands.some(isPassed);
  // The user's fault has its caption already, even if its key event includes later events.
  const isTold =
    getRuns(session).length === 1 &&
    session.commands.some(
      ({ origin, outcome }) => origin === 'hand' && outcome?.event === playhead.event - 1,
    ) &&
    getKeyEvents(session).all.some(
      ({ event, until }) => event < playhead.event && until === stop.event,
    );
  return !isTold && isAfter(stop, playhead);
}

/** Simulates as far as the next stop. If there is none, discards what it has simulated. */
export function findStopAhead(app: App): Playhead | undefined {
  const { session } = app;
  const findNext = (): Playhead | undefined => findStop(app, 1, (one) => isAhead(session, one));
  const runs = getRuns(session);
  const frontiers = runs.map(({ frontier }) => frontier);
  const { playhead, commands } = session;
  const endUs = Math.max(...runs.map((run) => getStopSearchEndUs(run, playhead.us)));
  // Steps grow with the distance, so that a long lease takes few of them.
  // They halt at each command, or the leader bar would count a later fault too early.
  const getNextUs = (us: Micros): Micros =>
    Math.min(
      us + SEARCH_STEP_US + Math.floor((us - playhead.us) / 20),
      commands.find((command) => command.us > us)?.us ?? Infinity,
    );
  for (let us = playhead.us; ; us = getNextUs(us)) {
    const isComputed = session.computeTo(Math.min(us, endUs), MAX_SEARCH_EVENTS);
    const stop = findNext();
    if (stop !== undefined && stop.us <= Math.min(us, endUs)) {
      for (const run of runs)
        completeStep(run, runs.length > 1 ? run.trace.countAt(stop.us) : stop.event);
      const whole = findNext();
      // In a comparison, another cluster may have a step before the end of this one.
      if (whole !== undefined && (runs.length === 1 || whole.us <= us)) return whole;
    }
    const events = session.frontier.event - frontiers[0]!.event;
    if (us >= endUs || !isComputed || events > MAX_SEARCH_EVENTS) break;
  }
  for (const [index, run] of runs.entries())
    if (run.frontier.us > frontiers[index]!.us) run.forgetFrom(frontiers[index]!);
  return undefined;
}

export function findStopBehind(app: App): Stop | undefined {
  const { playhead, ended } = app.session;
  // The picture no longer changes after a run has ended.
  const here = { ...playhead, us: Math.min(playhead.us, ended?.us ?? Infinity) };
  return findStop(app, -1, (stop) => isAfter(here, stop));
}

export function isAtStop(app: App): boolean {
  const { us } = app.session.playhead;
  return findStop(app, -1, (stop) => stop.us <= us)?.us === us;
}

/** Returns the time in which every cluster settles. */
export const getQuietUs = (session: Session): Micros =>
  Math.max(...getRuns(session).map(getSettleUs));

/** Returns the position after all events up to `us`, or the end of the run if that comes first. */
export function computePosition(session: Session, wantedUs: Micros): Playhead {
  session.computeTo(wantedUs, Infinity);
  const us = Math.min(wantedUs, getRunEndUs(session.scenario) ?? Infinity);
  return { us, event: session.trace.countAt(us) };
}

/** Nodes take on a scenario's leader, logs and terms only when they start up. */
export function computeStart(session: Session): Playhead {
  // A comparison is about its faults.
  const faultUs = getRuns(session).length > 1 ? (session.commands[0]?.us ?? 0) : 0;
  if (faultUs > 0 && !isToldInRounds(session)) {
    // A fault at a stop shares its instant with that step.
    if (session.playhead.us >= faultUs && isShared(session, faultUs)) {
      const atFault = toPosition(session, session.commands[0]!.outcome?.event ?? 0);
      if (atFault.us === faultUs) return atFault;
    }
    return computePosition(session, Math.min(session.playhead.us, faultUs - 1));
  }
  const all = computePosition(session, 0);
  if (hasOwnSteps(session)) return all;
  return { us: 0, event: session.scenario.initial === undefined ? 0 : countStartupEvents(session) };
}

export function playTo({ session, controls }: App, stop: Playhead, then?: () => void): void {
  controls.animate({
    ...paceMove(getRuns(session), session.playhead.us, stop.us),
    toUs: stop.us,
    arrive() {
      seekToStop(session, stop);
      then?.();
    },
  });
}

export function seekToStop(session: Session, stop: Playhead): void {
  if (session instanceof CombinedSession) session.seekIn(session.first, stop.event, stop.us);
  else seekSessionToPosition(session, stop);
}
