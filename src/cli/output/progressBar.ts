/** The progress bar of long jobs. It is drawn only on a terminal. */
import type { CliIo } from '../stdioAndFileAccess';
import { formatNumber } from './terminalFormatting';

const BAR_WIDTH = 20;
const REDRAW_MS = 100;
const WARM_UP_MS = 5000;

function formatDuration(ms: number): string {
  const seconds = Math.ceil(ms / 1000);
  if (seconds < 60) return `${seconds}s`;
  const minutes = Math.floor(seconds / 60);
  return minutes < 60
    ? `${minutes}m ${seconds % 60}s`
    : `${Math.floor(minutes / 60)}h ${minutes % 60}m`;
}

export function formatProgressBar(
  done: number,
  total: number,
  unit: string,
  elapsedMs: number,
): string {
  const bar = '#'.repeat(Math.floor((BAR_WIDTH * done) / total)).padEnd(BAR_WIDTH, '-');
  // The first runs are slow while the workers start, so an early estimate would be far too high.
  const canEstimate = done > 0 && (done >= total / 10 || elapsedMs >= WARM_UP_MS);
  const left = canEstimate
    ? `, about ${formatDuration((elapsedMs * (total - done)) / done)} left`
    : '';
  return `[${bar}] ${formatNumber(done)}/${formatNumber(total)} ${unit}${left}`;
}

/** Draws an empty bar and returns a function that sets how much is done, by default one more. The bar is erased when it is full. */
export function startProgressBar(io: CliIo, total: number, unit: string): (done?: number) => void {
  const { terminal } = io;
  if (terminal === undefined || total === 0) return () => undefined;
  const startMs = performance.now();
  let drawnMs = -Infinity;
  let done = 0;
  terminal.setStatus(formatProgressBar(0, total, unit, 0));
  return (count = done + 1) => {
    done = count;
    const nowMs = performance.now();
    if (done >= total) terminal.setStatus('');
    else if (nowMs - drawnMs >= REDRAW_MS) {
      drawnMs = nowMs;
      terminal.setStatus(formatProgressBar(done, total, unit, nowMs - startMs));
    }
  };
}
