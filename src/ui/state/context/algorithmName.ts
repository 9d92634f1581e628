/**
 * The display name of a scenario's algorithm.
 * It depends on the parameters too, so do not look a name up by the algorithm's ID.
 */
import i18next from 'i18next';
import { getEntryOf } from '../../../scenario/library/algorithmEntries';
import type { Scenario } from '../../../scenario/types';

export const getAlgorithmName = (scenario: Scenario): string =>
  scenario.program === undefined ? getEntryOf(scenario).name : i18next.t('title.program');
