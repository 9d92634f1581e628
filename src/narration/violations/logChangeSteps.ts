/** Finds the steps that changed a log, for explaining a violation that is about logs. */
import type { ServerLog } from '../../engine/protocol';
import type { RunView } from '../../session/types';

export function findCommitIndex({ lastIndex, snapshotIndex = 0, getEntry }: ServerLog): number {
  let index = lastIndex;
  while (index > snapshotIndex && getEntry(index)?.isCommitted !== true) index--;
  return index;
}

/** Returns the events in which a server's last log entry changed, or a leader committed an entry. */
export function listLogChanges(run: RunView, events: readonly number[]): readonly number[] {
  const { logs } = run.algorithm.presentation;
  if (logs === undefined) return [];
  return events.filter((event) => {
    const { node, part, before, after, world } = run.step(event);
    if (node === null || world.node(node).kind !== logs.kind || part !== logs.part) return false;
    if (before === null || after === null) return false;
    const [old, now] = [logs.read(before), logs.read(after)];
    const { lastIndex } = now;
    if (old.lastIndex !== lastIndex) return true;
    if (lastIndex > 0 && old.getEntry(lastIndex)?.term !== now.getEntry(lastIndex)?.term)
      return true;
    return now.isLeader && findCommitIndex(now) > findCommitIndex(old);
  });
}
