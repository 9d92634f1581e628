/**
 * Raft's log properties: a leader only appends (R2), and Log Matching (R3). Both check only the
 * entries that a step changed in one log.
 */
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableMap } from '../../../properties/rewindableState';
import { isStartOrRestart } from '../../../properties/stepAccessors';
import { SAFETY_ASSUMPTIONS } from './safetyAssumptions';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import { getCommonPrefixLength, getEntry, getTransition, isCompacted } from './stateAccessors';

export const leaderAppendOnly = defineProperty({
  id: 'R2',
  isInternal: true,
  claim: 'Leader Append-Only: a leader never overwrites or deletes entries in its own log.',
  source: 'Raft, Figure 3: Leader Append-Only',
  isAboutLogs: true,
  subscribesTo: isMoreThanIdleHeartbeat,
  holds(step) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    if (before.role !== 'leader' || after.role !== 'leader') return true;
    if (before.stable.currentTerm !== after.stable.currentTerm) return true;
    const kept = getCommonPrefixLength(before.stable.log, after.stable.log);
    if (kept === before.stable.log.length) return true;
    const term = after.stable.currentTerm;
    return `${formatNode(node)} overwrote or deleted its entry ${kept + 1} while it was the leader of term ${term}`;
  },
});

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
export const logMatching = defineProperty({
  id: 'R3',
  claim:
    'Log Matching: if two logs contain an entry with the same index and term, they are identical up to that entry.',
  ...SAFETY_ASSUMPTIONS,
  source: 'Raft, Figure 3: Log Matching',
  isAboutLogs: true,
  subscribesTo: isMoreThanIdleHeartbeat,
  memory: () => ({ known: createRewindableMap<string, SeenEntry>() }),
  holds(step, { known }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const { log } = after.stable;
    const same = isStartOrRestart(step) ? 0 : getCommonPrefixLength(before.stable.log, log);
    /** Null if the previous entry was compacted, so its term is unknown. */
    let prevTerm: number | null = same === 0 ? 0 : (getEntry(log, same)?.term ?? null);
    for (let index = same + 1; index <= log.length; index++) {
      const entry = getEntry(log, index);
      if (entry === undefined) {
        if (!isCompacted(log, index)) return `${formatNode(node)} has no entry at index ${index}`;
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
        const why = `${formatNode(node)} and ${formatNode(first.node)} both have entry ${index} from term ${entry.term}, but their logs are not identical up to that entry`;
        return { why, nodes: [node, first.node] };
      }
      prevTerm = entry.term;
    }
    return true;
  },
});
