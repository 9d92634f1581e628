/** Reads and validates the terms, epochs or ballots in a scenario's initial state. */
import type { InitialState, InitialStateProblem, NodeId } from '../../engine/protocol';
import { getOwnProperty } from '../../lib/getOwnProperty';

/** Returns the term that the scenario states for a node, if any. */
export function getStatedTerm({ terms }: InitialState, node: NodeId | null): number | undefined {
  return node === null ? undefined : getOwnProperty(terms ?? {}, node);
}

/** Returns the term of the last entry in a node's initial log, or 0 if the log is empty. */
export function getLastLogTerm({ logs }: InitialState, node: NodeId): number {
  return getOwnProperty(logs, node)?.at(-1) ?? 0;
}

/**
 * Reports each node whose stated term is lower than that of its last log entry, and a leader whose
 * stated term is lower than `leaderMinimum`. `word` is the algorithm's name for a term.
 */
export function findTermsBelowLogs(
  initial: InitialState,
  all: readonly NodeId[],
  leaderMinimum: number,
  word: 'term' | 'epoch' | 'ballot',
): InitialStateProblem[] {
  return all.flatMap((node) => {
    const isLeader = node === initial.leader;
    const minimum = isLeader ? leaderMinimum : getLastLogTerm(initial, node);
    const term = getStatedTerm(initial, node) ?? minimum;
    if (term >= minimum) return [];
    const problem = isLeader
      ? `With these logs, ${node} cannot be the leader in ${word} ${term}.`
      : `${node} has ${word} ${term}, but its log has an entry from ${word} ${minimum}.`;
    return [{ path: ['terms', node], problem, hint: `Use ${minimum} or higher.` }];
  });
}

/** Rejects `votedFor`, for algorithms that do not store a vote. */
export function rejectInitialVotes({ votedFor }: InitialState): InitialStateProblem[] {
  const problem = 'This algorithm does not store votes on disk.';
  return votedFor ? [{ path: ['votedFor'], problem, hint: 'Remove "votedFor".' }] : [];
}
