/** What the mouse and the arrow keys act on in the cluster view. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../../engine/protocol';

type HoveredArea = 'partition' | 'cluster' | null;

export interface PointerToolState {
  readonly hovered: HoveredArea;
  /** The node that the arrow keys are moving. If null, they move focus between nodes. */
  readonly moving: NodeId | null;
}

export type PointerToolStore = StoreApi<PointerToolState>;

export function createPointerToolStore(): PointerToolStore {
  return createStore<PointerToolState>(() => ({ hovered: null, moving: null }));
}

export function setHoveredArea(store: PointerToolStore, hovered: HoveredArea): void {
  if (store.getState().hovered !== hovered) store.setState({ hovered });
}

export function setMovingNode(store: PointerToolStore, moving: NodeId | null): void {
  store.setState({ moving });
}
