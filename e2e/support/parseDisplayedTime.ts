/** Reads the times that the page displays: `812.4 ms`, `1 min 12.5 s` or `18:51.8725`. */

/** Matches a displayed time such as `812.4 ms`. The pattern has no capture groups. */
export const DISPLAYED_TIME_PATTERN = /(?:\d+ min )?[\d,.]+ m?s\b|\d+:\d\d(?:\.\d+)?/;

/** Returns the first time in `text` in ms, or null if there is none. */
export function parseFirstDisplayedTimeMs(text: string): number | null {
  const words = DISPLAYED_TIME_PATTERN.exec(text)?.[0].replaceAll(',', '').split(' ') ?? [];
  const minutesMs = words[1] === 'min' ? Number(words[0]) * 60_000 : 0;
  const [digits, unit] = words.slice(-2);
  if (digits === undefined) return null;
  if (unit === 'ms') return minutesMs + Number(digits);
  const seconds = digits.split(':').reduce((sum, part) => 60 * sum + Number(part), 0);
  return minutesMs + Math.round(seconds * 10_000) / 10;
}
