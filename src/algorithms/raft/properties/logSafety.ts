/**
 * Raft's log properties: a leader only appends (R2), and Log Matching (R3). Both check only the
 * entries that a step changed in one log.
 */
import type { RaftLog } from '../protocol/types';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';
import { RAFT_SAFETY_ASSUMPTIONS_TEXT, explainBrokenSafetyAssumption } from './safetyAssumptions';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import {
  getLogEntry,
  isLogEntryCompacted,
  getCommonLogPrefixLength,
  getRaftNodeTransition,
} from './stateAccessors';
import { formatClause } from '../../../lib/nodeNames';

export const leaderAppendOnlyProperty: Property = {
  id: 'R2',
  kind: 'MUST',
  isInternal: true,
  claim: 'Leader Append-Only: a leader never overwrites or deletes entries in its own log.',
  assumes: '',
  source: 'Raft, Figure 3: Leader Append-Only',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () =>
    createStatelessChecker((step) => {
      const transition = getRaftNodeTransition(step);
      if (transition === null) return null;
      const { node, before, after } = transition;
      if (before.role !== 'leader' || after.role !== 'leader') return null;
      if (before.stable.currentTerm !== after.stable.currentTerm) return null;
      const kept = getCommonLogPrefixLength(before.stable.log, after.stable.log);
      if (kept === before.stable.log.length) return null;
      const term = after.stable.currentTerm;
      return createViolation(
        step,
        formatClause`${node} overwrote or deleted its entry ${kept + 1} while it was the leader of term ${term}`,
        [node],
      );
    }),
};

/**
 * The first observation of a log entry: its command, the term of the preceding entry, and the node
 * that stored it.
 */
interface SeenEntry {
  readonly command: string | null;
  readonly prevTerm: number | null;
  readonly node: string;
}

/**
 * Checks Log Matching: entries with the same index and term must have the same command and the same
 * preceding term. By induction, their logs are then identical up to that entry.
 */
export const logMatchingProperty: Property = {
  id: 'R3',
  kind: 'MUST',
  claim:
    'Log Matching: if two logs contain an entry with the same index and term, they are identical up to that entry.',
  assumes: RAFT_SAFETY_ASSUMPTIONS_TEXT,
  unless: explainBrokenSafetyAssumption,
  source: 'Raft, Figure 3: Log Matching',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () => {
    const known = createRewindableMap<string, SeenEntry>();
    const emptyLog: RaftLog = { length: 0, chunks: [] };
    return createStatefulChecker([known], {
      see: (step) => {
        const transition = getRaftNodeTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        const { log } = after.stable;
        const isStartOrRestart = step.event.kind === 'start' || step.event.kind === 'restart';
        const same = getCommonLogPrefixLength(isStartOrRestart ? emptyLog : before.stable.log, log);
        /** Null if the previous entry was compacted, so its term is unknown. */
        let prevTerm: number | null = same === 0 ? 0 : (getLogEntry(log, same)?.term ?? null);
        for (let index = same + 1; index <= log.length; index++) {
          const entry = getLogEntry(log, index);
          if (entry === undefined) {
            if (!isLogEntryCompacted(log, index))
              return createViolation(step, formatClause`${node} has no entry at index ${index}`, [
                node,
              ]);
            prevTerm = null;
            continue;
          }
          const key = `${index} ${entry.term}`;
          const first = known.get(key);
          const isMismatch =
            first !== undefined &&
            (first.command !== entry.command ||
              (prevTerm !== null && first.prevTerm !== null && first.prevTerm !== prevTerm));
          if (first === undefined) known.set(key, { command: entry.command, prevTerm, node });
          if (first !== undefined && isMismatch) {
            const why = formatClause`${node} and ${first.node} both have entry ${index} from term ${entry.term}, but their logs are not identical up to that entry`;
            return createViolation(step, why, [node, first.node]);
          }
          prevTerm = entry.term;
        }
        return null;
      },
    });
  },
};
