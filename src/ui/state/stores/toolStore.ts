/**
 * The active pointer tool: `hand` is the default, and `knife` is the Partition tool, which switches
 * off after one cut.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../../engine/protocol';

export type Tool = 'hand' | 'knife';

export interface ToolState {
  readonly tool: Tool;
  /** The node that the arrow keys are moving. If null, they move focus between nodes. */
  readonly moving: NodeId | null;
}

export type ToolStore = StoreApi<ToolState>;

export function createTool(): ToolStore {
  return createStore<ToolState>(() => ({ tool: 'hand', moving: null }));
}

export function holdTool(store: ToolStore, tool: Tool): void {
  store.setState({ tool });
}

export function moveByKey(store: ToolStore, moving: NodeId | null): void {
  store.setState({ moving });
}
