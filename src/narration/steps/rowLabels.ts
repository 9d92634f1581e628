/** Writes the times of rows and the texts of bands, for the page, pictures and the CLI. */
import type { Micros } from '../../engine/protocol';
import { formatDuration } from '../../lib/textFormats';
import type { RunView } from '../../session/types';
import { ROUND_US, getRoundNumber, hasRounds } from '../rounds/rounds';
import type { RunStep } from './stepList';
import { countBandTraffic, findLastFault } from './stepRows';
import type { Band, BandTraffic } from './stepRows';

export const groupDigits = (count: number): string =>
  String(count).replaceAll(/\B(?=(?:\d{3})+(?:\.|$))/g, ',');

/** Whole milliseconds, unless messages are too fast for that. */
function roundToMs({ delayUs }: RunView, us: Micros): number {
  const unitUs = delayUs.mean >= 3000 ? 1000 : 100;
  return (Math.round(us / unitUs) * unitUs) / 1000;
}

export const formatSpan = (run: RunView, us: Micros): string => formatDuration(roundToMs(run, us));

/** Steps follow each other within milliseconds, even after a wait of many seconds, so all have that unit. */
const formatStepSpan = (run: RunView, us: Micros): string =>
  `${groupDigits(roundToMs(run, us))} ms`;

/** Returns "+140 ms" after a fault, "at 500 ms" before any and for a fault itself, or "Round 2". */
export function formatStepTime(run: RunView, { first, us, isCommand }: RunStep): string {
  if (hasRounds(run)) return `Round ${getRoundNumber(us)}`;
  if (isCommand) return `at ${formatSpan(run, us)}`;
  const fault = findLastFault(run, first);
  return `${fault === null ? 'at ' : '+'}${formatStepSpan(run, us - (fault?.us ?? 0))}`;
}

export function formatWait(run: RunView, { waitUs }: Band): string {
  if (!hasRounds(run)) return `${formatSpan(run, waitUs)} pass`;
  const rounds = Math.max(1, Math.floor(waitUs / ROUND_US) - 1);
  return rounds === 1 ? '1 round passes' : `${rounds} rounds pass`;
}

/** Returns what follows the name of `count` messages: " × 4, 3 lost", " lost" or nothing. */
export function formatCopies({ count, lost }: Pick<BandTraffic, 'count' | 'lost'>): string {
  if (count > 1) return ` × ${count}${formatLosses(count, lost)}`;
  return lost ? ' lost' : '';
}

const formatLosses = (count: number, lost: number | null): string =>
  lost ? `, ${lost === count ? 'all' : lost} lost` : '';

/** Returns "PING × 4, all lost" or "124 routine messages". Empty if the band sends nothing. */
export function formatBandTraffic(run: RunView, band: Band): string {
  const { count, type, lost } = countBandTraffic(run, band);
  if (count === 0) return '';
  if (type) return type + formatCopies({ count, lost });
  return `${groupDigits(count)} routine messages${formatLosses(count, lost)}`;
}
