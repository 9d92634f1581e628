/** Says when something was last changed. */
const DAY_MS = 24 * 60 * 60 * 1000;

/** Returns, for example, "yesterday" or "3 days ago". */
export function formatDay(atMs: number, language: string): string {
  const getMidnight = (ms: number): number => new Date(ms).setHours(0, 0, 0, 0);
  const days = Math.round((getMidnight(atMs) - getMidnight(Date.now())) / DAY_MS);
  return new Intl.RelativeTimeFormat(language, { numeric: 'auto' }).format(days, 'day');
}
