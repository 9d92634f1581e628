/** The faults that a user can allow in a counterexample search. */

/**
 * `crash` leaves a node down, and `restart` crashes it and starts it again. `delay` covers slow
 * messages and slow disk writes.
 */
export const SEARCH_FAULTS = [
  'crash',
  'restart',
  'partition',
  'loss',
  'duplicate',
  'delay',
  'pause',
  'drift',
] as const;

export type SearchFault = (typeof SEARCH_FAULTS)[number];

/** True if clocks may drift but lease renewals always arrive, so that drift is unlikely to matter. */
export function allowsDriftWithoutLoss(faults: readonly SearchFault[]): boolean {
  return faults.includes('drift') && !faults.includes('partition') && !faults.includes('loss');
}
