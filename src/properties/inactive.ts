/** Properties that apply only to some runs, such as those of one variant. */
import type { Checker, Property, RunInfo } from './types';

/** Finds nothing and is not listed. The monitor does not call it. */
export const INACTIVE: Checker = {
  see: () => null,
  occurred: () => false,
  mark: () => null,
  rewind: () => undefined,
};

export function checkOnlyIf(appliesTo: (run: RunInfo) => boolean, property: Property): Property {
  return { ...property, start: (run) => (appliesTo(run) ? property.start(run) : INACTIVE) };
}
