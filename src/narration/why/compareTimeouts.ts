/** Says why a candidate was first, by comparing the timeout that made it one with those of the other nodes. */
import { formatNameList } from '../../lib/formatNameList';
import type { RunView } from '../../session/types';
import { hasRounds } from '../rounds/rounds';
import { findTimerSetter } from '../steps/timerSetter';

const MAX_LISTED = 4;

/** Returns '' unless the event is a timeout that other nodes were running with other lengths. */
export function compareTimeouts(run: RunView, event: number): string {
  const { actor, timer, us } = run.trace.event(event);
  if (timer === null || hasRounds(run) || run.step(event).byHand) return '';
  const ownUs = findTimerSetter(run, event)?.timerUs;
  const { world } = run.step(event);
  const others = world.candidates
    .filter((id) => id !== actor && !world.node(id).paused)
    .flatMap((id) => world.node(id).timers.filter(({ name }) => name === timer.name));
  // A timer that only waits for the messages of its last instant has no length.
  const isRandom = others.some(({ setUs, dueUs }) => dueUs > setUs && dueUs - setUs !== ownUs);
  if (ownUs === undefined || !isRandom) return '';
  const left = others.map(({ dueUs }) => Math.round((dueUs - us) / 1000)).sort((a, b) => a - b);
  const list = left.length > MAX_LISTED ? `at least ${left[0]}` : formatNameList(left.map(String));
  return `Its timeout was ${Math.round(ownUs / 1000)} ms, and the others had ${list} ms left.`;
}
