/**
 * Finds the same place in two compared runs. Time alone cannot, because held moves, a round, or a
 * step and the fault that is injected there share one instant.
 */
import type { Micros } from '../engine/protocol';
import { areBugTwins } from '../scenario/bugSettings';
import type { Playhead, RunView, Session } from './types';

/** Returns the instant's first event, the event of each of its commands, and its end. */
function splitInstant(run: Session, us: Micros): readonly number[] {
  run.computeTo(us, Infinity);
  const [first, end] = [run.trace.countAt(us - 1), run.trace.countAt(us)];
  const bounds = [first];
  for (let event = first; event < end; event++)
    if (run.trace.kind(event) === 'command') bounds.push(event);
  return [...bounds, end];
}

/** Returns how many commands of the instant precede a position, and how many events follow the last, or Infinity for all. */
function locate(bounds: readonly number[], event: number): readonly [number, number] {
  const commands = bounds.slice(1, -1).filter((bound) => bound < event).length;
  return [commands, event < bounds[commands + 1]! ? event - bounds[commands]! : Infinity];
}

const hasSameAlgorithm = ({ scenario: a }: RunView, { scenario: b }: RunView): boolean =>
  a.algorithm === b.algorithm && a.params?.['variant'] === b.params?.['variant'];

/** True if the runs are matched within the instant. Others share only their clock. */
export const shareInstant = (a: Session, b: Session, us: Micros): boolean =>
  hasSameAlgorithm(a, b) && splitInstant(a, us).length === splitInstant(b, us).length;

/** Moves `run` past the commands that `leading` has executed. A bug's twin also follows it from event to event. */
export function seekToMatch(run: Session, leading: Session): void {
  const { event, us } = leading.playhead;
  if (!shareInstant(run, leading, us)) return run.seekUs(us);
  const [commands, events] = locate(splitInstant(leading, us), event);
  const bounds = splitInstant(run, us);
  const offset = areBugTwins(run.scenario, leading.scenario) ? events : Infinity;
  const match = Math.min(bounds[commands]! + offset, bounds[commands + 1]!);
  // The clock reaches an instant only with its first event.
  const least = us > 0 ? Math.min(bounds[0]! + 1, bounds.at(-1)!) : 0;
  if (match === bounds.at(-1)) run.seekUs(us);
  else run.seekEvent(Math.max(match, least));
}

export interface RunPosition extends Playhead {
  readonly run: Session;
}

/** Orders positions in different runs. Returns 0 for the same place. */
export function compareRunPositions(a: RunPosition, b: RunPosition): number {
  if (a.us !== b.us || !shareInstant(a.run, b.run, a.us)) return a.us - b.us;
  const [one, other] = [a, b].map(({ run, event, us }) => locate(splitInstant(run, us), event));
  return one![0] - other![0] || Number(one![1] > other![1]) - Number(one![1] < other![1]);
}
