/** The display name of an algorithm. */
import i18next from 'i18next';
import type { App } from './appContext';

/** A user's program is the only algorithm that is not in the list. */
export const getAlgorithmName = (algorithms: App['algorithms'], id: string): string =>
  algorithms.find((one) => one.id === id)?.name ?? i18next.t('title.program');
