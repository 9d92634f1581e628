/** The keys of a scenario that describe its run and do not affect it. They may be false of any other run. */
import type { Scenario } from './types';

const TEXT_KEYS: readonly string[] = [
  'name',
  'about',
  'notes',
  'point',
  'watch',
  'comments',
] satisfies (keyof Scenario)[];

export const isTextKey = (key: string): boolean => TEXT_KEYS.includes(key);

/** The other keys keep their order, so the result can be serialized and compared. */
export const omitTexts = (scenario: Scenario): Scenario =>
  Object.fromEntries(
    Object.entries(scenario).filter(([key]) => !isTextKey(key)),
  ) as unknown as Scenario;
