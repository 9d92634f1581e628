/** Plays a scenario to its highlight by its schedule. Loads when the first such scenario plays. */
import type { Micros } from '../../../engine/protocol';
import { getPlaybackCaption } from '../../../narration/captions/playbackCaption';
import type { ScheduledMove } from '../../../narration/pacing/scenarioSchedule';
import { getCaptionMs, scheduleScenario } from '../../../narration/pacing/scenarioSchedule';
import { createSession } from '../../../session/createSession';
import { findHighlightEvent } from '../../../session/goals/findHighlightEvent';
import type { RunView, Session } from '../../../session/types';
import type { PlayerStore } from '../stores/playerStore';
import { roundSpeedForDisplay } from './playbackSpeed';

const MAX_EVENTS = 10_000;
const EVENTS_PER_BATCH = 50;
const RECHECK_MS = 250;

/** Plays one frame. Returns false, and does nothing, where the run has no schedule. */
export type ScheduledPlayback = (elapsedMs: number) => boolean;

const identifyCommands = ({ commands }: RunView): string =>
  JSON.stringify(commands.map(({ command }) => command));

/** Simulates a copy, because the page's run must not be computed ahead. A run that has left its script gets no moves. */
function rehearse(original: RunView): readonly ScheduledMove[] {
  const run = createSession(original.scenario, original.algorithm);
  if (identifyCommands(run) !== identifyCommands(original)) return [];
  let isOver = false;
  while (!isOver && findHighlightEvent(run) < 0 && run.trace.length < MAX_EVENTS)
    isOver = run.computeTo(Number.MAX_SAFE_INTEGER, EVENTS_PER_BATCH);
  const highlight = findHighlightEvent(run);
  return highlight < 0 ? [] : scheduleScenario(run, highlight);
}

/** Returns the share of a move's duration after which it shows `us`. */
function findShare({ getUs }: ScheduledMove, us: Micros): number {
  let share = 0;
  for (let step = 0.5; step > 1e-4; step /= 2) if (getUs(share + step) < us) share += step;
  return share;
}

export function createScheduledPlayback(
  session: Session,
  player: PlayerStore,
  advanceTo: Session['advanceTo'],
): ScheduledPlayback {
  let schedule: { readonly revision: number; readonly moves: readonly ScheduledMove[] } | undefined;
  let last:
    | { readonly move: ScheduledMove; readonly us: Micros; readonly share: number }
    | undefined;
  /** The reading time that the caption still needs. */
  let unreadMs = 0;
  const show = (caption: ScheduledMove['from'], waitMs: number): void => {
    unreadMs = getCaptionMs(session, caption) - waitMs;
    const mainStep = { ...caption, revision: session.revision, event: caption.event - 1 };
    const readingPause = waitMs > 0 ? { ms: waitMs } : null;
    player.setState(({ tick }) => ({ mainStep, readingPause, tick: tick + 1 }));
  };
  /** A long move has time to say what the cluster is doing, such as waiting for a lease. */
  const describePresent = (leftMs: number): void => {
    const { phrase } = getPlaybackCaption(session, session.playhead.us, 0);
    const shown = player.getState().mainStep?.phrase;
    if (phrase.key !== shown?.key && getCaptionMs(session, { phrase }) <= leftMs)
      show({ ...session.playhead, phrase }, 0);
    else unreadMs = RECHECK_MS;
  };
  return (elapsedMs) => {
    const { revision } = session;
    const { event, us } = session.playhead;
    if (schedule?.revision !== revision) schedule = { revision, moves: rehearse(session) };
    const move = schedule.moves.find(({ to }) => event < to.event);
    if (move === undefined) return false;
    const { from, to, waitMs, durationMs } = move;
    if (last?.move !== move || last.us !== us || player.getState().mainStep === null) {
      // Playback waits only where it has arrived by itself, not after a seek or Play.
      show(from, last?.move.to.event === event ? waitMs : 0);
      const msPerSecond = roundSpeedForDisplay((to.us - from.us) / durationMs);
      player.setState({ auto: { msPerSecond, why: 'default' } });
      last = { move, us, share: findShare(move, us) };
      return true;
    }
    const share = last.share + elapsedMs / durationMs;
    const targetUs = Math.max(us, move.getUs(share));
    // A key event is complete only once its whole instant has been simulated.
    session.computeTo(targetUs, MAX_EVENTS);
    if (share >= 1 || targetUs < to.us) advanceTo(targetUs, to.event - event);
    last = { move, share, us: session.playhead.us };
    unreadMs -= elapsedMs;
    if (unreadMs <= 0) describePresent((1 - share) * durationMs);
    return true;
  };
}
