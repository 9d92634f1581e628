/**
 * Raft properties about logs: R2 and R3. Both check only the entries that a step changed in one
 * log.
 */
import type { Log } from '../protocol/types';
import { breach, history, remembering, stateless } from '../../../properties/history';
import type { Property } from '../../../properties/types';
import { DURABLE, forgotten } from './durability';
import { isEventful } from './subscription';
import { entryAt, isDropped, sharedLength, stepped } from './view';

export const leaderAppendOnly: Property = {
  id: 'R2',
  kind: 'MUST',
  claim: 'Leader Append-Only: a leader never overwrites or deletes entries in its own log.',
  assumes: '',
  source: 'Raft, Figure 3: Leader Append-Only',
  subscribesTo: isEventful,
  start: () =>
    stateless((step) => {
      const seen = stepped(step);
      if (seen === null) return null;
      const { node, before, after } = seen;
      if (before.role !== 'leader' || after.role !== 'leader') return null;
      if (before.stable.currentTerm !== after.stable.currentTerm) return null;
      const kept = sharedLength(before.stable.log, after.stable.log);
      if (kept === before.stable.log.length) return null;
      const term = after.stable.currentTerm;
      return breach(
        step,
        `${node} overwrote or deleted its entry ${kept + 1} while it was the leader of term ${term}`,
        [node],
      );
    }),
};

/**
 * The command of an entry with a given index and term, the term of the entry before it, and the
 * node that first had it.
 */
interface Known {
  readonly command: string | null;
  readonly prevTerm: number | null;
  readonly node: string;
}

/**
 * Records the command and the previous term for each (index, term). If every log agrees with these
 * records, then by induction logs that share an (index, term) are identical up to that entry.
 */
export const logMatching: Property = {
  id: 'R3',
  kind: 'MUST',
  claim:
    'Log Matching: if two logs contain an entry with the same index and term, they are identical up to that entry.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Raft, Figure 3: Log Matching',
  subscribesTo: isEventful,
  start: () => {
    const known = history<string, Known>();
    const nothing: Log = { length: 0, chunks: [] };
    return remembering([known], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const { node, before, after } = seen;
        const { log } = after.stable;
        const isBirth = step.event.kind === 'start' || step.event.kind === 'restart';
        const same = sharedLength(isBirth ? nothing : before.stable.log, log);
        /** Null if the previous entry was compacted, so its term is unknown. */
        let prevTerm: number | null = same === 0 ? 0 : (entryAt(log, same)?.term ?? null);
        for (let index = same + 1; index <= log.length; index++) {
          const entry = entryAt(log, index);
          if (entry === undefined) {
            if (!isDropped(log, index))
              return breach(step, `${node} has no entry at index ${index}`, [node]);
            prevTerm = null;
            continue;
          }
          const key = `${index} ${entry.term}`;
          const first = known.get(key);
          const isOther =
            first !== undefined &&
            (first.command !== entry.command ||
              (prevTerm !== null && first.prevTerm !== null && first.prevTerm !== prevTerm));
          if (first === undefined) known.set(key, { command: entry.command, prevTerm, node });
          if (first !== undefined && isOther) {
            const why = `${node} and ${first.node} both have entry ${index} from term ${entry.term}, but their logs are not identical up to that entry`;
            return breach(step, why, [node, first.node]);
          }
          prevTerm = entry.term;
        }
        return null;
      },
    });
  },
};
