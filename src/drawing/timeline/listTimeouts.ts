/** Replays a time range, and lists when each timer was set, when it was due and how it ended. */
import type { Micros, NodeId, TimerView } from '../../engine/protocol';
import { getRunHistory } from '../../narration/runHistoryIndex';
import type { RunView } from '../../session/types';

export interface Timeout extends TimerView {
  readonly node: NodeId;
  dueUs: Micros;
  /** When the timer fired or was reset or canceled, or else the end of the replay. */
  endUs: Micros;
  /** `routine` is a firing that changes nothing, such as a heartbeat timer's. `forced` is before the deadline. */
  end: 'expired' | 'forced' | 'routine' | 'canceled' | 'running';
  /**
   * True if it was running when a timer of its name expired, or when the simulation stopped. A timer
   * that a notable event set also counts if it was canceled, and not restarted, in the meantime.
   */
  isInRace: boolean;
  /** True if it expired, and no timer of its name had done so while it ran. */
  isFirst: boolean;
}

/** A longer range is too slow to replay, and its bars would be too short to see. */
const MAX_EVENTS = 200_000;

const isSameTimer = (a: TimerView, b: Pick<TimerView, 'part' | 'name' | 'key'>): boolean =>
  a.part === b.part && a.name === b.name && a.key === b.key;

/** Returns nothing if the range has too many events. */
export function listTimeouts(run: RunView, fromUs: Micros, toUs: Micros): readonly Timeout[] {
  const { trace, frontier } = run;
  const [first, until] = [Math.max(0, trace.countAt(fromUs - 1) - 1), trace.countAt(toUs)];
  if (until - first > MAX_EVENTS) return [];
  const history = getRunHistory(run);
  const all: Timeout[] = [];
  const notable = new Set<Timeout>();
  const running = new Map<NodeId, Timeout[]>();
  const listRunning = (): Timeout[] => [...running.values()].flat();
  const endUs = Math.min(toUs, frontier.us);
  for (let event = first; event < until; event++) {
    const { world, event: record } = run.step(event);
    const { us, actor, timer } = record;
    // A timer that sets itself to 0 only lets the messages of this instant go first.
    const isDeferred = (one: Timeout): boolean =>
      world.node(one.node).timers.some((view) => isSameTimer(one, view) && view.dueUs === us);
    const fired =
      timer && running.get(actor!)?.find((one) => isSameTimer(one, timer) && !isDeferred(one));
    if (fired) {
      notable.delete(fired);
      const end = !trace.isNotable(event) ? 'routine' : us < fired.dueUs ? 'forced' : 'expired';
      Object.assign(fired, { end, endUs: us, isFirst: end === 'expired' && !fired.isInRace });
      for (const one of end === 'expired' ? [...listRunning(), ...notable] : [])
        one.isInRace ||=
          one.name === fired.name && one.part === fired.part && one.endUs > fired.setUs;
    }
    // A command, or an event such as a crash, can also change the timers of other nodes.
    const isLocal = actor !== null && event > first && !history.hasFacts(event);
    for (const node of isLocal ? [actor] : world.ids) {
      const before = running.get(node)?.filter((one) => one !== fired) ?? [];
      const after = world.node(node).timers.flatMap((view) => {
        const same = before.find((one) => isSameTimer(one, view));
        // A timer that is forced or deferred is due at once, but its timeout keeps the real deadline.
        if (view.dueUs === us && (event > first || us === 0)) return same ?? [];
        if (same?.setUs === view.setUs) return Object.assign(same, { dueUs: view.dueUs });
        const added: Timeout = {
          ...view,
          node,
          endUs,
          end: 'running',
          isInRace: false,
          isFirst: false,
        };
        if (view.setUs === us && trace.isNotable(event)) notable.add(added);
        all.push(added);
        return added;
      });
      for (const one of before.filter((old) => !after.includes(old))) {
        Object.assign(one, { end: 'canceled', endUs: us });
        if (after.some((next) => isSameTimer(one, next))) notable.delete(one);
      }
      running.set(node, after);
    }
  }
  if (frontier.us < toUs) for (const one of listRunning()) one.isInRace ||= isTimeout(run, one);
  return all.filter((one) => one.endUs >= fromUs && (one.isInRace || isTimeout(run, one)));
}

/** Other timers, such as a heartbeat timer, are listed only if they take part in a race. */
function isTimeout({ algorithm }: RunView, { name }: TimerView): boolean {
  const wait = algorithm.presentation.waits[name];
  if (algorithm.program !== undefined) return true;
  return Boolean(wait && (wait.arc || wait.detection || wait.awaitsReply || wait.deadlineRule));
}
