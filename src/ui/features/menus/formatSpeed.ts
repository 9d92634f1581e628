/** Describes a playback speed relative to real time. */
import type { TFunction } from 'i18next';
import { formatNumber } from '../../../i18n/formatNumber';
import { roundSpeedForDisplay } from '../../state/player/playbackSpeed';
import type { TimeFormatter } from '../../../i18n/timeFormatter';

const REAL_TIME_MS_PER_SECOND = 1000;

/** Returns, for example, "20× slower" for 50 simulated ms per second. */
export function formatSpeed(t: TFunction, msPerSecond: number, times: TimeFormatter): string {
  if (times.unit !== 'ms') return t('pace.perSecond', { time: times.duration(msPerSecond * 1000) });
  const ratio = msPerSecond / REAL_TIME_MS_PER_SECOND;
  const exact = Math.max(ratio, 1 / ratio);
  const factor = exact < 10 ? Math.round(exact * 10) / 10 : roundSpeedForDisplay(exact);
  if (factor === 1) return t('pace.realTime');
  return t(ratio < 1 ? 'pace.timesSlower' : 'pace.timesFaster', {
    factor: formatNumber(factor, Number.isInteger(factor) ? 0 : 1, 'en'),
  });
}
