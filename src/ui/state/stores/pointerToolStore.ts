/**
 * The active pointer tool: `hand` is the default, and `knife` is the Partition tool, which switches
 * off after one cut.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../../engine/protocol';

export type PointerTool = 'hand' | 'knife';

export interface PointerToolState {
  readonly tool: PointerTool;
  /** The node that the arrow keys are moving. If null, they move focus between nodes. */
  readonly moving: NodeId | null;
}

export type PointerToolStore = StoreApi<PointerToolState>;

export function createPointerToolStore(): PointerToolStore {
  return createStore<PointerToolState>(() => ({ tool: 'hand', moving: null }));
}

export function selectPointerTool(store: PointerToolStore, tool: PointerTool): void {
  store.setState({ tool });
}

export function setMovingNode(store: PointerToolStore, moving: NodeId | null): void {
  store.setState({ moving });
}
