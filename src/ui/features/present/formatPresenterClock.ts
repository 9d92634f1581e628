/**
 * Formats the time of day and the time since the presentation started, as `12:05` or, after an
 * hour, `1:12:05`.
 */
const SECOND_MS = 1000;

export function formatPresenterClock(
  nowMs: number,
  startedMs: number | null,
  language: string,
): { readonly clock: string; readonly since: string } {
  const seconds = Math.max(0, Math.floor((nowMs - (startedMs ?? nowMs)) / SECOND_MS));
  const pad = (value: number): string => String(value).padStart(2, '0');
  const hours = Math.floor(seconds / 3600);
  const minutes = Math.floor(seconds / 60) % 60;
  const head = hours > 0 ? `${hours}:${pad(minutes)}` : String(minutes);
  const clock = new Intl.DateTimeFormat(language, { hour: '2-digit', minute: '2-digit' });
  return { clock: clock.format(nowMs), since: `${head}:${pad(seconds % 60)}` };
}
