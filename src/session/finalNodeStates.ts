/**
 * Reads each node's state for the run summary. It uses the same declarations as the Node panel and
 * the log grid, so no algorithm needs code of its own.
 */
import type { Json, LayerState, NodeId, NodeView, Presentation } from '../engine/protocol';
import { readLogGrid } from './logs/logGrid';
import type { LogRow } from './logs/logGrid';
import type { RunView } from './types';

/** A summary lists at most this many entries of a log, counted from its end. */
const MAX_LOG_ENTRIES = 100;

export interface FinalLog {
  readonly lastIndex: number;
  /** The listed entries. `term` is a term, ballot or epoch, and null for an empty slot. */
  readonly entries: readonly {
    readonly index: number;
    readonly term: number | null;
    /** The entry's own name, if it has one, such as a zxid. */
    readonly label?: string;
    /** True if this node knows that the entry is committed. */
    readonly committed: boolean;
  }[];
}

export interface FinalNodeState {
  readonly up: boolean;
  readonly role: string;
  /** The Node panel's variables. Those of an embedded protocol have a prefix, as in `raft.votedFor`. */
  readonly variables: { readonly [name: string]: Json };
  /** Absent if the node has no replicated log. */
  readonly log?: FinalLog;
  /** The node's own parameter values; absent if it has none. */
  readonly params?: { readonly [name: string]: Json };
}

function readLog({ lastIndex, snapshotIndex, getEntry }: LogRow): FinalLog {
  const omitted = Math.max(snapshotIndex, lastIndex - MAX_LOG_ENTRIES);
  const entries = Array.from({ length: lastIndex - omitted }, (_, offset) => {
    const index = omitted + offset + 1;
    const { term = null, label, isCommitted = false } = getEntry(index) ?? {};
    return { index, term, ...(label !== undefined && { label }), committed: isCommitted };
  });
  return { lastIndex, entries };
}

function readVariables({ algorithm, world }: RunView, node: NodeView): FinalNodeState['variables'] {
  const { presentation } = algorithm;
  const { variables = presentation.variables, parts = {} } = presentation.kinds?.[node.kind] ?? {};
  const list = (read: Presentation['variables'], state: LayerState, prefix: string) =>
    read(state).map(({ name, value }): [string, Json] => [prefix + name, value]);
  return Object.fromEntries([
    ...list(variables, node.state, ''),
    ...Object.entries(parts).flatMap(([part, layer]) =>
      list(layer.variables, world.part(node.id, part), `${part}.`),
    ),
  ]);
}

/** Returns the state of every node at the playhead. A crashed node has only what is on its disk. */
export function readNodeStates(run: RunView): { readonly [node: NodeId]: FinalNodeState } {
  const rows = readLogGrid(run)?.rows ?? [];
  return Object.fromEntries(
    run.world.ids.map((id) => {
      const node = run.world.node(id);
      const row = rows.find((one) => one.node === id);
      const state: FinalNodeState = {
        up: node.up,
        role: node.role,
        variables: readVariables(run, node),
        ...(row && { log: readLog(row) }),
        ...(node.paramOverrides && { params: node.paramOverrides }),
      };
      return [id, state];
    }),
  );
}
