/**
 * The breakpoints of a cluster view. They persist across runs while the page is open. A breakpoint
 * that refers to something missing from the current run is ignored.
 */
import type { StoreApi } from 'zustand/vanilla';
import { createStore } from 'zustand/vanilla';
import type { Condition } from '../../../session/conditions';

export interface Breakpoint {
  readonly stop: Condition;
  readonly on: boolean;
  /** Only breakpoints added by the user can be removed. */
  readonly own: boolean;
}

export type StopStore = StoreApi<{ readonly list: readonly Breakpoint[] }>;

/** Starts empty, because the default breakpoints load with their dialog. */
export function createStops(): StopStore {
  return createStore(() => ({ list: [] }));
}

/** Two conditions have the same key if they have the same fields in the same order. */
export const stopKey = (stop: Condition): string => JSON.stringify(stop);

/** Adds an enabled breakpoint, or enables it if it already exists. */
export function addStop(stops: StopStore, stop: Condition): void {
  const key = stopKey(stop);
  stops.setState(({ list }) => {
    const isKnown = list.some((one) => stopKey(one.stop) === key);
    return isKnown
      ? { list: list.map((one) => (stopKey(one.stop) === key ? { ...one, on: true } : one)) }
      : { list: [...list, { stop, on: true, own: true }] };
  });
}

export function switchStop(stops: StopStore, stop: Condition, on: boolean): void {
  stops.setState(({ list }) => ({
    list: list.map((one) => (one.stop === stop ? { ...one, on } : one)),
  }));
}

export function removeStop(stops: StopStore, stop: Condition): void {
  stops.setState(({ list }) => ({ list: list.filter((one) => one.stop !== stop) }));
}
