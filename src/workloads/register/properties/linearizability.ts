/** REG1: the results that users saw are linearizable in simulation time. */
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import { getListItem, getListLength } from '../../../lib/persistentList';
import { findNonLinearizableReads } from '../../../lib/linearizability';
import type { RegisterOperation } from '../../../lib/linearizability';
import type { RegisterParams, RegisterUserState } from '../protocol/types';
import {
  createRewindableValue,
  createRewindableMap,
  createRewindableList,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type {
  PropertyAssumptionStatus,
  Violation,
  FaultStats,
  Property,
} from '../../../properties/types';
import { readWorkloadParams } from '../../../properties/stepAccessors';
import { describeWipe } from '../../../properties/describeFaults';

/** A finished operation, with its user and the event at which it finished. */
interface CompletedOperation {
  readonly operation: RegisterOperation;
  readonly user: NodeId;
  readonly event: number;
}

interface PendingOperation {
  readonly op: number;
  readonly kind: 'read' | 'write';
  readonly value: number;
  readonly fromUs: Micros;
}

const getWorkloadParams = readWorkloadParams<RegisterParams>;

/** Explains why linearizability is not guaranteed in this run; returns '' if it is. */
function findUnmetAssumption(
  { quorum, reads }: RegisterParams,
  hasUnorderedTokens: boolean,
  faultStats: FaultStats,
): string {
  if (!quorum) return 'this algorithm uses no quorums, so there can be two leaders';
  if (hasUnorderedTokens) return 'the leaders’ fencing tokens did not strictly increase';
  if (reads === 'local') return 'any server may answer a read, even from a stale copy';
  if (reads === 'leader') return 'the leader answers reads without confirming its leadership';
  if (faultStats.wiped.length > 0) return describeWipe(faultStats);
  if (reads !== 'lease') return '';
  if (faultStats.slowestPpm !== faultStats.fastestPpm) return 'clocks drifted';
  return faultStats.byHand > 0 ? 'events were scheduled manually' : '';
}

/** Records the operations that a user's step started and finished. */
function trackOperations(
  step: Step,
  begun: {
    get(user: NodeId): PendingOperation | undefined;
    set(user: NodeId, one: PendingOperation): void;
  },
  done: { push(one: CompletedOperation): void },
): void {
  const { node, event, after, world } = step;
  if (node === null || after === null || world.node(node).kind !== 'user') return;
  const before = step.before as RegisterUserState | null;
  const { open, seen } = after as unknown as RegisterUserState;
  const was = begun.get(node);
  if (was !== undefined && before?.open?.op === was.op && open?.op !== was.op) {
    const last = getListItem(seen, getListLength(seen) - 1);
    const isAnswered = getListLength(seen) > getListLength(before.seen) && last?.to !== null;
    const to = isAnswered ? event.us : null;
    const value = isAnswered ? (last?.value ?? was.value) : was.value;
    const operation = { kind: was.kind, value, from: was.fromUs, to };
    if (isAnswered || was.kind === 'write')
      done.push({ operation, user: node, event: event.number });
  }
  if (open === null || open.op === before?.open?.op) return;
  begun.set(node, { op: open.op, kind: open.kind, value: open.value, fromUs: event.us });
}

export const linearizabilityProperty: Property = {
  id: 'REG1',
  kind: 'IF',
  claim: 'Linearizability: the register behaves like a single copy of the value.',
  assumes:
    'The leader is elected by a majority. It either contacts a majority before each read, or holds a lease while all clocks run at the same rate.',
  source: 'Herlihy and Wing 1990; Gibbons and Korach 1997; Ongaro 2014, 6.4',
  start: (run) => {
    const params = getWorkloadParams(run.params);
    const begun = createRewindableMap<NodeId, PendingOperation>();
    const done = createRewindableList<CompletedOperation>();
    /** Writes whose user crashed while waiting, so their outcome is unknown. */
    const lost = createRewindableList<RegisterOperation>();
    /** The leader for each fencing token, used to detect two leaders with the same token. */
    const leaderOf = createRewindableMap<number, NodeId>();
    const highest = createRewindableValue(0);
    const hasUnorderedTokens = createRewindableValue(false);
    const recordLeader = (node: NodeId, attempt: number): void => {
      const other = leaderOf.get(attempt);
      if (attempt < highest.now || (other !== undefined && other !== node))
        hasUnorderedTokens.now = true;
      leaderOf.set(attempt, node);
      highest.now = Math.max(highest.now, attempt);
    };
    /**
     * The first event that the checker saw. A checker that starts late has missed writes and cannot
     * evaluate the run.
     */
    const first = createRewindableValue<number | null>(null);
    return createStatefulChecker(
      [begun, done, lost, leaderOf, highest, hasUnorderedTokens, first],
      {
        see: (step, facts): null => {
          first.now ??= step.event.number;
          for (const fact of facts) {
            if (fact.fact === 'seated') recordLeader(fact.node, fact.attempt);
            if (fact.fact !== 'crashed') continue;
            const was = begun.get(fact.node);
            if (was?.kind !== 'write') continue;
            lost.push({ kind: 'write', value: was.value, from: was.fromUs, to: null });
          }
          trackOperations(step, begun, done);
          return null;
        },
        judge: (world): Violation | null => {
          if (first.now !== 0) return null;
          const open = world.ids.flatMap((id): RegisterOperation[] => {
            const was = world.node(id).kind === 'user' ? begun.get(id) : undefined;
            if (was?.kind !== 'write') return [];
            return [{ kind: 'write', value: was.value, from: was.fromUs, to: null }];
          });
          const completed = done.items.map(({ operation }) => operation);
          const known = new Set(
            completed.map(({ kind, value }) => (kind === 'write' ? value : -1)),
          );
          const unknown = [...lost.items, ...open].filter(({ value }) => !known.has(value));
          const [index] = findNonLinearizableReads([...completed, ...unknown], 0);
          const staleRead = index === undefined ? undefined : done.items[index];
          if (staleRead === undefined) return null;
          const { operation, user, event } = staleRead;
          const why = `${user} read ${operation.value}, which a single copy of the register could not have returned`;
          return { event, us: operation.to ?? 0, why, nodes: [user] };
        },
        assumed: (faultStats): PropertyAssumptionStatus => {
          const why = findUnmetAssumption(params, hasUnorderedTokens.now, faultStats);
          return { held: why === '', why };
        },
      },
    );
  },
};
