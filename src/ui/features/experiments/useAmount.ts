/**
 * Hooks that format an experiment metric's name and values. Times get a unit, and other values are
 * plain numbers.
 */
import { useTranslation } from 'react-i18next';
import { useApp } from '../../state/context/app';
import { number } from '../../../i18n/format';
import { spaceOf } from '../../../i18n/words';
import type { Figure } from './figures';

export function useAmount({ isTime }: Figure): (value: number) => string {
  const { t, i18n } = useTranslation();
  return (value) => {
    if (value === Infinity) return t('many.never');
    if (!isTime) return number(value, value < 1 ? 3 : 1, i18n.language);
    if (value >= 10_000) return `${number(value / 1000, 1, i18n.language)} s`;
    return `${number(value, value < 10 ? 1 : 0, i18n.language)} ms`;
  };
}

/**
 * A workload's metric labels are written to follow a number, so they are adapted here for use as
 * names.
 */
export function useFigureName(): (figure: Figure) => string {
  const { t } = useTranslation();
  const { algorithm } = useApp().session;
  return ({ id, own, isTime }) => {
    if (own === null) return t(`many.figure.${id}`);
    const words = t(`${algorithm.workload?.id}.amount.${own}`, { ns: spaceOf(algorithm) });
    if (isTime) return t('many.figure.time', { words });
    return `${words.slice(0, 1).toUpperCase()}${words.slice(1)}`;
  };
}
