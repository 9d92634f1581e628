/**
 * The active pointer tool: `hand` is the default, and `knife` is the Partition tool, which switches
 * off after one cut.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../../engine/protocol';

export type PointerTool = 'hand' | 'knife';

export interface ToolState {
  readonly tool: PointerTool;
  /** The node that the arrow keys are moving. If null, they move focus between nodes. */
  readonly moving: NodeId | null;
}

export type ToolStore = StoreApi<ToolState>;

export function createToolStore(): ToolStore {
  return createStore<ToolState>(() => ({ tool: 'hand', moving: null }));
}

export function selectTool(store: ToolStore, tool: PointerTool): void {
  store.setState({ tool });
}

export function setMovingNode(store: ToolStore, moving: NodeId | null): void {
  store.setState({ moving });
}
