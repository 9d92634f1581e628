/** The user's selection: one node, one message, or a group of nodes to cut off. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../../engine/protocol';

export interface SelectionState {
  readonly node: NodeId | null;
  /** Counts the user's selections of a node. Each asks why the node is in its role. */
  readonly picks: number;
  /** The nodes that the next partition cuts off, in the order of selection. */
  readonly partitionGroup: readonly NodeId[];
  /**
   * The index of the selected message among all sent messages, or null if no message is selected.
   */
  readonly message: number | null;
  /**
   * The index, among all sent messages, of the message being hovered in a list. Null if none is
   * hovered.
   */
  readonly pointed: number | null;
  /** Whether the message was selected by keyboard, in which case its card takes focus. */
  readonly byKey: boolean;
}

export type SelectionStore = StoreApi<SelectionState>;

export function createSelectionStore(): SelectionStore {
  return createStore<SelectionState>(() => ({
    node: null,
    picks: 0,
    partitionGroup: [],
    message: null,
    pointed: null,
    byKey: false,
  }));
}

/** Selects a node for the user, and deselects any message. */
export function selectNode(selection: SelectionStore, node: NodeId | null): void {
  selection.setState(({ picks }) => ({ node, picks: node ? picks + 1 : picks, message: null }));
}

/** Selects a message and deselects any node. */
export function selectMessage(selection: SelectionStore, message: number | null): void {
  selection.setState({ node: null, message, byKey: false });
}

export function toggleInPartitionGroup(selection: SelectionStore, node: NodeId): void {
  selection.setState(({ partitionGroup }) => ({
    partitionGroup: partitionGroup.includes(node)
      ? partitionGroup.filter((id) => id !== node)
      : [...partitionGroup, node],
  }));
}

export function clearSelection(selection: SelectionStore): void {
  selection.setState({ node: null, partitionGroup: [], message: null, pointed: null });
}
