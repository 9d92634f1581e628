/**
 * The replicated state machine, a key-value store. All servers apply the same commands in the same
 * order, so their stores agree up to the last applied entry (Raft §2 and §5.3).
 */
import { getListItem } from '../../../lib/collections/persistentList';
import type { KeyValueStore, RaftState } from './types';

/** Committed entries are applied immediately, because applying takes no simulated time. */
export function commitAndApplyUpTo(s: RaftState, index: number): void {
  s.commitIndex = index;
  for (let i = s.lastApplied; i < index; i++) {
    const command = getListItem(s.stable.log, i)?.command ?? null;
    if (command !== null) s.machine = applyCommand(s.machine, command);
  }
  s.lastApplied = index;
}

/** Returns the store after a JSON command. Only `put` changes it. */
function applyCommand(machine: KeyValueStore, command: string): KeyValueStore {
  const op = JSON.parse(command) as { readonly put?: readonly [string, string] };
  return op.put === undefined ? machine : { ...machine, [op.put[0]]: op.put[1] };
}
