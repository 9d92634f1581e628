/** Properties that apply only to some runs, such as those of one variant. */
import type { Checker, Property, CheckerRunInfo } from './types';

/**
 * A checker for a property that does not apply to the run. It is never called, and the property is
 * not listed in the results.
 */
export const NO_OP_CHECKER: Checker = {
  see: () => null,
  occurred: () => false,
  mark: () => null,
  rewind: () => undefined,
};

export function checkPropertyOnlyIf(
  appliesTo: (run: CheckerRunInfo) => boolean,
  property: Property,
): Property {
  return { ...property, start: (run) => (appliesTo(run) ? property.start(run) : NO_OP_CHECKER) };
}
