/**
 * Selects the calls on which a failure depends. A call depends on the sender of its message, on the call that set its
 * timer, on the calls that last changed the variables it read, and after a restart, on the last disk write.
 */
import type { HandlerCall } from './handlerCall';

const MAX_CALLS = 14;
/** A chain of messages is hard to follow with a gap in it, and what happened in an earlier term rarely matters. */
const DISTANCES = { message: 0.4, other: 1, earlierTerm: 1, max: 2.9 } as const;

/** Finds the call that gave the variable its value. A series of like calls, such as a counter's ticks, is skipped. */
function findDefinition(call: HandlerCall, name: string): HandlerCall | null {
  const isRepetition = (other: HandlerCall): boolean =>
    call.fired !== null && other.shape === call.shape;
  return (
    call.previous?.findLast(
      (other) => other.isStart || (other.changed.includes(name) && !isRepetition(other)),
    ) ?? null
  );
}

export function listCauses(call: HandlerCall): readonly HandlerCall[] {
  const { trigger } = call;
  const causes = [
    call.received?.sender,
    call.timerOrigin,
    trigger.kind === 'restart' && call.previous?.findLast((one) => one.persisted === trigger.saved),
    ...call.inputs.map((name) => findDefinition(call, name)),
  ];
  // A start that sends nothing only sets the initial values, which the later steps show.
  return [...new Set(causes)].filter(
    (cause): cause is HandlerCall =>
      !!cause && (cause.trigger.kind !== 'start' || cause.sent.length > 0),
  );
}

/** True if later calls can stand for this one, as in a loop. A message that is counted a second time is still news. */
function isRepeated(call: HandlerCall, selected: ReadonlySet<HandlerCall>): boolean {
  const getMessage = ({ received }: HandlerCall): string => JSON.stringify(received?.message);
  const like = [...selected].filter(
    (one) =>
      one.event > call.event && one.shape === call.shape && getMessage(one) === getMessage(call),
  );
  return like.length > (call.changed.length === 0 ? 0 : 1);
}

export interface Selection {
  /** In the order of the run. */
  readonly calls: readonly HandlerCall[];
  readonly isAbridged: boolean;
}

/** Returns the roots and their nearest causes. */
export function selectCalls(roots: readonly HandlerCall[]): Selection {
  const selected = new Set(roots);
  const distances = new Map<HandlerCall, number>();
  let isAbridged = false;
  const addCauses = (call: HandlerCall, distance: number): void => {
    for (const cause of listCauses(call)) {
      const total =
        distance +
        DISTANCES[cause === call.received?.sender ? 'message' : 'other'] +
        (cause.term === call.term ? 0 : DISTANCES.earlierTerm);
      if (!selected.has(cause))
        distances.set(cause, Math.min(total, distances.get(cause) ?? total));
    }
  };
  for (const root of selected) addCauses(root, 0);
  while (distances.size > 0) {
    const [[call, distance]] = [...distances].sort(
      ([a, x], [b, y]) => x - y || b.event - a.event,
    ) as [[HandlerCall, number]];
    distances.delete(call);
    if (selected.size >= MAX_CALLS || distance > DISTANCES.max) isAbridged = true;
    else if (!isRepeated(call, selected)) {
      selected.add(call);
      addCauses(call, distance);
    }
  }
  return { calls: [...selected].sort((a, b) => a.event - b.event), isAbridged };
}
