/** Describes a playback speed relative to real time. */
import type { TFunction } from 'i18next';
import { formatNumber, formatTime } from '../../../i18n/formatNumbersAndTimes';
import { roundSpeedForDisplay } from '../../state/player/playbackSpeed';
import { usesMessageDelays } from '../../../i18n/timeUnit';

const REAL_TIME_MS_PER_SECOND = 1000;

/** Returns, for example, "20× slower" for 50 simulated ms per second. */
export function formatSpeed(t: TFunction, msPerSecond: number, language: string): string {
  if (usesMessageDelays(language))
    return t('pace.perSecond', { time: formatTime(msPerSecond * 1000, language) });
  const ratio = msPerSecond / REAL_TIME_MS_PER_SECOND;
  const exact = Math.max(ratio, 1 / ratio);
  const factor = exact < 10 ? Math.round(exact * 10) / 10 : roundSpeedForDisplay(exact);
  if (factor === 1) return t('pace.realTime');
  return t(ratio < 1 ? 'pace.timesSlower' : 'pace.timesFaster', {
    factor: formatNumber(factor, Number.isInteger(factor) ? 0 : 1, language),
  });
}
