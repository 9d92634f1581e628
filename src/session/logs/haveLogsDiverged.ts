/** Decides whether the servers' logs differ enough to show them. */
import type { LogGrid } from './logGrid';
import type { RunView } from '../types';

/**
 * True if two logs differ by more than ordinary replication lag: they conflict, or one is shorter
 * and its server is down, paused or cut off from the other.
 */
export function haveLogsDiverged({ rows, lastIndex }: LogGrid, world: RunView['world']): boolean {
  const longest = rows.find((row) => row.lastIndex === lastIndex);
  if (longest === undefined) return false;
  return rows.some(({ node, isUp, lastIndex: end, getEntry }) => {
    const own = getEntry(end);
    const other = longest.getEntry(end);
    if (own && other && (own.label ?? own.term) !== (other.label ?? other.term)) return true;
    const isConnected = world.linked(longest.node, node) && world.linked(node, longest.node);
    return end < lastIndex && (!isUp || !longest.isUp || world.node(node).paused || !isConnected);
  });
}
