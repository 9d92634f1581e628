/**
 * The breakpoints of a cluster view. They last until the mode ends. A breakpoint that
 * refers to something missing from the current run is ignored.
 */
import type { StoreApi } from 'zustand/vanilla';
import { createStore } from 'zustand/vanilla';
import type { EventCondition } from '../../../session/goals/findMatchingEvents';

export interface Breakpoint {
  readonly stop: EventCondition;
  readonly on: boolean;
  /** Only breakpoints added by the user can be removed. */
  readonly isCustom: boolean;
}

export type BreakpointStore = StoreApi<{ readonly list: readonly Breakpoint[] }>;

/** Starts empty, because the default breakpoints load with their dialog. */
export function createBreakpointStore(): BreakpointStore {
  return createStore(() => ({ list: [] }));
}

/**
 * Returns a breakpoint's identity. Two conditions have the same key if they have the same fields in
 * the same order.
 */
export const getBreakpointKey = (stop: EventCondition): string => JSON.stringify(stop);

/** Adds an enabled breakpoint, or enables it if it already exists. */
export function addBreakpoint(store: BreakpointStore, stop: EventCondition): void {
  const key = getBreakpointKey(stop);
  const { list } = store.getState();
  const known = list.find((one) => getBreakpointKey(one.stop) === key);
  if (known !== undefined) setBreakpointEnabled(store, known.stop, true);
  else store.setState({ list: [...list, { stop, on: true, isCustom: true }] });
}

export function setBreakpointEnabled(
  store: BreakpointStore,
  stop: EventCondition,
  on: boolean,
): void {
  store.setState(({ list }) => ({
    list: list.map((one) => (one.stop === stop ? { ...one, on } : one)),
  }));
}

/** Removes the user's breakpoints, and disables the default ones. */
export function resetBreakpoints(store: BreakpointStore): void {
  store.setState(({ list }) => ({
    list: list.filter(({ isCustom }) => !isCustom).map((one) => ({ ...one, on: false })),
  }));
}

export function removeBreakpoint(store: BreakpointStore, stop: EventCondition): void {
  store.setState(({ list }) => ({ list: list.filter((one) => one.stop !== stop) }));
}
