/** The register's one property, REG1: the results that users saw are linearizable in simulation time. */
import type { Micros, NodeId, Step } from '../../../engine/protocol';
import { findNonLinearizableReads } from '../../../lib/linearizability';
import type { RegisterOperation } from '../../../lib/linearizability';
import { getListItem, getListLength } from '../../../lib/collections/persistentList';
import { defineProperty } from '../../../properties/defineProperty';
import { describeWipe } from '../../../properties/describeFaults';
import {
  createRewindableList,
  createRewindableMap,
  createRewindableValue,
} from '../../../properties/rewindableState';
import { readWorkloadParams } from '../../../properties/stepAccessors';
import type { CheckerRunInfo } from '../../../properties/types';
import type { Params, UserState } from '../protocol/types';

/** A finished operation, with its user and the event at which it finished. */
interface CompletedOperation {
  readonly operation: RegisterOperation;
  readonly user: NodeId;
  readonly event: number;
}

interface StartedOperation {
  readonly op: number;
  readonly kind: 'read' | 'write';
  readonly value: number;
  readonly fromUs: Micros;
}

const createMemory = ({ params }: CheckerRunInfo) => ({
  params: readWorkloadParams<Params>(params),
  /** The latest operation that each user started. */
  begun: createRewindableMap<NodeId, StartedOperation>(),
  done: createRewindableList<CompletedOperation>(),
  /** Writes whose user crashed while waiting, so their outcome is unknown. */
  lost: createRewindableList<RegisterOperation>(),
  /** The leader for each fencing token, used to detect two leaders with the same token. */
  leaderOf: createRewindableMap<number, NodeId>(),
  highestToken: createRewindableValue(0),
  hasUnorderedTokens: createRewindableValue(false),
  /** The first event that the checker saw. A checker that starts late has missed writes and cannot evaluate the run. */
  firstEvent: createRewindableValue<number | null>(null),
});

type Memory = ReturnType<typeof createMemory>;

function recordLeader(node: NodeId, token: number, memory: Memory): void {
  const { leaderOf, highestToken, hasUnorderedTokens } = memory;
  const other = leaderOf.get(token);
  if (token < highestToken.now || (other !== undefined && other !== node))
    hasUnorderedTokens.now = true;
  leaderOf.set(token, node);
  highestToken.now = Math.max(highestToken.now, token);
}

/** Returns the user's latest operation as a write without a response, or null if it is not a write. */
function findLatestWrite(user: NodeId, { begun }: Memory): RegisterOperation | null {
  const was = begun.get(user);
  if (was?.kind !== 'write') return null;
  return { kind: 'write', value: was.value, from: was.fromUs, to: null };
}

/** Records the operations that a user's step started and finished. */
function trackOperations(step: Step, { begun, done }: Memory): void {
  const { node, event, after, world } = step;
  if (node === null || after === null || world.node(node).kind !== 'user') return;
  const before = step.before as UserState | null;
  const { open, seen } = after as unknown as UserState;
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

const linearizability = defineProperty({
  id: 'REG1',
  kind: 'IF',
  claim: 'Linearizability: the register behaves like a single copy of the value.',
  assumes:
    'The leader is elected by a majority. It either contacts a majority before each read, or holds a lease while all clocks run at the same rate.',
  source: 'Herlihy and Wing 1990; Gibbons and Korach 1997; Ongaro 2014, 6.4',
  rules: ['app:RL6', 'app:RL7'],
  judgesPastEvents: true,
  memory: createMemory,
  holds(step, memory, facts) {
    memory.firstEvent.now ??= step.event.number;
    for (const fact of facts) {
      if (fact.fact === 'seated') recordLeader(fact.node, fact.attempt, memory);
      const write = fact.fact === 'crashed' ? findLatestWrite(fact.node, memory) : null;
      if (write !== null) memory.lost.push(write);
    }
    trackOperations(step, memory);
    return true;
  },
  judge(memory, world) {
    const { firstEvent, done, lost } = memory;
    if (firstEvent.now !== 0) return null;
    const users = world.ids.filter((id) => world.node(id).kind === 'user');
    const open = users.flatMap((id) => findLatestWrite(id, memory) ?? []);
    const completed = done.items.map(({ operation }) => operation);
    // A user that has lost its disk writes the same values again.
    const writes = new Map<string, RegisterOperation>();
    for (const write of [...lost.items, ...open]) writes.set(`${write.value} ${write.from}`, write);
    for (const { kind, value, from } of completed)
      if (kind === 'write') writes.delete(`${value} ${from}`);
    const [index] = findNonLinearizableReads([...completed, ...writes.values()], 0);
    const staleRead = index === undefined ? undefined : done.items[index];
    if (staleRead === undefined) return null;
    const { operation, user, event } = staleRead;
    const why = `${user} read ${operation.value}, which a single copy of the register could not have returned`;
    return { event, us: operation.to ?? 0, why, nodes: [user] };
  },
  findUnmetAssumption({ params: { quorum, reads }, hasUnorderedTokens }, faultStats) {
    if (!quorum) return 'this algorithm uses no quorums, so there can be two leaders';
    if (hasUnorderedTokens.now) return 'the leaders’ fencing tokens did not strictly increase';
    if (reads === 'local') return 'any server may answer a read, even from a stale copy';
    if (reads === 'leader') return 'the leader answers reads without confirming its leadership';
    if (faultStats.wiped.length > 0) return describeWipe(faultStats);
    if (reads !== 'lease') return '';
    if (faultStats.slowestPpm !== faultStats.fastestPpm) return 'clocks drifted';
    return faultStats.byHand > 0 ? 'events were scheduled manually' : '';
  },
});

export const properties = [linearizability];

/** The workload's message types, which the election algorithm's checkers ignore. */
export const messages: readonly string[] = [
  'Write',
  'WriteReply',
  'Read',
  'ReadReply',
  'Redirect',
  'Follow',
  'FollowReply',
  'Copy',
  'CopyReply',
];
