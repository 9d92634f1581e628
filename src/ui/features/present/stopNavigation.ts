/** Finds the stops of a presented run or comparison, and plays to them. */
import { MAX_LABELED_CLUSTERS } from '../../../drawing/leader-bar/comparisonSummary';
import type { Micros } from '../../../engine/protocol';
import { seekSessionToPosition } from '../../../lessons';
import { countStartupEvents } from '../../../lib/countStartupEvents';
import { HIGHLIGHT_PHRASE_KEY, getKeyEvents } from '../../../narration/key-events/keyEventList';
import { paceMove } from '../../../narration/pacing/movePacing';
import { listStops, stopsAtRounds } from '../../../narration/pacing/presentationStops';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import { getDetectionUs } from '../../../session/detectionTime';
import type { Playhead, RunView, Session } from '../../../session/types';
import type { App } from '../../state/context/appContext';
import { CombinedSession } from '../compare/combinedSession';

/** A search ends after this many failure detection times, beyond the last command. */
const SEARCHED_DETECTIONS = 20;
const MAX_SEARCH_EVENTS = 60_000;
const SEARCH_STEP_US = 1000;

const getRuns = (session: Session): readonly Session[] =>
  session instanceof CombinedSession ? session.runs : [session];

export const isUntouched = ({ commands }: RunView): boolean =>
  commands.every(({ origin }) => origin !== 'hand');

/** True if the scenario's own steps, such as those of a figure, are the only stops. */
export const hasOwnSteps = (run: RunView): boolean =>
  run.scenario.point?.steps !== undefined && isUntouched(run);

export const hasCaptions = (session: Session): boolean =>
  getRuns(session).length <= MAX_LABELED_CLUSTERS || stopsAtRounds(session);

/** Compared clusters share only their clock, so they stop after all events of an instant. */
function listPositions(session: Session): readonly Playhead[] {
  const runs = getRuns(session);
  if (runs.length === 1)
    return listStops(session).filter(
      ({ phrase }) => !hasOwnSteps(session) || phrase.key === HIGHLIGHT_PHRASE_KEY,
    );
  // Without captions, only a change of status shows.
  const listMoments = (run: Session): readonly { readonly us: Micros }[] =>
    hasCaptions(session)
      ? listStops(run)
      : [...run.statusChanges, ...run.commands.flatMap(({ outcome }) => outcome ?? [])];
  return runs
    .flatMap(listMoments)
    .map(({ us }) => ({ us, event: session.trace.countAt(us) }))
    .sort((a, b) => a.us - b.us);
}

export const isBefore = (a: Playhead, b: Playhead): boolean =>
  a.us < b.us || (a.us === b.us && a.event < b.event);

/** After a fault, the rest of its instant is no stop of its own where stops are whole instants. */
function isAhead(session: Session, stop: Playhead): boolean {
  const { playhead } = session;
  const isByTime = playhead.us > 0 && (stopsAtRounds(session) || getRuns(session).length > 1);
  if (isByTime) return playhead.us < stop.us;
  // The user's fault has its caption already, even if its key event includes later events.
  const isTold =
    getRuns(session).length === 1 &&
    session.commands.some(
      ({ origin, outcome }) => origin === 'hand' && outcome?.event === playhead.event - 1,
    ) &&
    getKeyEvents(session).all.some(
      ({ event, until }) => event < playhead.event && until === stop.event,
    );
  return !isTold && isBefore(playhead, stop);
}

/** Simulates as far as the next stop. If there is none, discards what it has simulated. */
export function findStopAhead(session: Session): Playhead | undefined {
  const runs = getRuns(session);
  const frontiers = runs.map(({ frontier }) => frontier);
  const { playhead, commands, scenario } = session;
  const commandEnds = commands.map(
    ({ command, us }) => us + (command.do === 'pause' ? 1000 * (command.forMs ?? 0) : 0),
  );
  const endUs =
    getRunEndUs(scenario) ??
    Math.max(playhead.us, ...commandEnds) + SEARCHED_DETECTIONS * getQuietUs(session);
  // Steps grow with the distance, so that a long lease takes few of them.
  // They halt at each command, or the leader bar would count a later fault too early.
  const getNextUs = (us: Micros): Micros =>
    Math.min(
      us + SEARCH_STEP_US + Math.floor((us - playhead.us) / 20),
      commands.find((command) => command.us > us)?.us ?? Infinity,
    );
  for (let us = playhead.us; ; us = getNextUs(us)) {
    const isComputed = session.computeTo(Math.min(us, endUs), MAX_SEARCH_EVENTS);
    const stop = listPositions(session).find((one) => isAhead(session, one));
    if (stop !== undefined && stop.us <= Math.min(us, endUs)) return stop;
    const events = session.frontier.event - frontiers[0]!.event;
    if (us >= endUs || !isComputed || events > MAX_SEARCH_EVENTS) break;
  }
  for (const [index, run] of runs.entries())
    if (run.frontier.us > frontiers[index]!.us) run.forgetFrom(frontiers[index]!);
  return undefined;
}

export function findStopBehind(session: Session): Playhead | undefined {
  const { playhead, ended } = session;
  // The picture no longer changes after a run has ended.
  const here = { ...playhead, us: Math.min(playhead.us, ended?.us ?? Infinity) };
  return listPositions(session).findLast((stop) => isBefore(stop, here));
}

export const isAtStop = (session: Session): boolean =>
  listPositions(session).some(({ us }) => us === session.playhead.us);

/** Returns the time in which every cluster would have noticed a failure. */
export const getQuietUs = (session: Session): Micros =>
  Math.ceil(
    Math.max(...getRuns(session).flatMap((run) => [getDetectionUs(run), 10 * run.delayUs.mean])),
  );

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
  if (faultUs > 0 && !stopsAtRounds(session))
    return computePosition(session, Math.min(session.playhead.us, faultUs - 1));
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
  const [first, ...others] = getRuns(session);
  seekSessionToPosition(first!, stop);
  for (const run of others) run.seekUs(stop.us);
}
