/** The state of the action menu for a node, link or message. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../../engine/protocol';

/**
 * The target of an action. If `role` is set, the command names that role (such as the leader)
 * instead of a node ID.
 */
export type ActionTarget =
  | { readonly of: 'node'; readonly node: NodeId; readonly role?: 'leader' | 'store-leader' }
  | { readonly of: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly of: 'message'; readonly sent: number }
  | { readonly of: 'network' };

export interface ActionMenuState {
  readonly subject: ActionTarget | null;
  /** The ID of the action whose choices are open, or null to show the list of actions. */
  readonly act: string | null;
  /**
   * The pointer position at which the menu was opened, or null if it was not opened by pointer.
   * Used to place the menu if its target has no position.
   */
  readonly at: { readonly x: number; readonly y: number } | null;
  /**
   * Whether the menu was opened by keyboard. If so, it focuses its first item and restores focus on
   * close.
   */
  readonly byKey: boolean;
  /** The target of the Network settings dialog. */
  readonly rulesOf: ActionTarget;
}

export type ActionMenuStore = StoreApi<ActionMenuState>;

export function createActionMenuStore(): ActionMenuStore {
  return createStore<ActionMenuState>(() => ({
    subject: null,
    act: null,
    at: null,
    byKey: false,
    rulesOf: { of: 'network' },
  }));
}

/**
 * Opens the menu for a target, at the choices of `act` if given. The menu keeps its position while
 * the target stays the same.
 */
export function openActionMenu(
  store: ActionMenuStore,
  subject: ActionTarget,
  byKey: boolean,
  act: string | null = null,
  at: ActionMenuState['at'] = null,
): void {
  store.setState((old) => ({
    subject,
    byKey,
    act,
    at: old.subject === subject ? old.at : at,
  }));
}

export function closeActionMenu(store: ActionMenuStore): void {
  store.setState({ subject: null, act: null, at: null });
}
