/**
 * The breakpoints of a stage: which there are and which are on. They stay while the page is open,
 * whatever run is opened in it; those that name what a run has not are left aside by it.
 */
import type { StoreApi } from 'zustand/vanilla';
import { createStore } from 'zustand/vanilla';
import type { Condition } from '../../../session/conditions';

export interface Breakpoint {
  readonly stop: Condition;
  readonly on: boolean;
  /** Made by hand: can be taken away again. */
  readonly own: boolean;
}

export type StopStore = StoreApi<{ readonly list: readonly Breakpoint[] }>;

/** Empty until someone looks at it: what there is to wait for loads with the sheet. */
export function createStops(): StopStore {
  return createStore(() => ({ list: [] }));
}

/** Equal for conditions that say the same in the same order. */
export const stopKey = (stop: Condition): string => JSON.stringify(stop);

/** Adds one and switches it on; one that is there already is switched on. */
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
