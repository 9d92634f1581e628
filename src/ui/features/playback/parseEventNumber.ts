/** Parses and validates the event number typed into the Go to dialog. */
import { parseTypedNumber } from '../../../scenario/parsing/parseTypedNumber';

/** Seeking further than this beyond the computed events would block the page. */
const MAX_EVENTS_AHEAD = 20_000;

export function getMaxSeekableEvent(computedEvents: number): number {
  return computedEvents + MAX_EVENTS_AHEAD;
}

/** Returns null if the text is not a valid event number or is too far ahead. */
export function parseEventNumber(text: string, computedEvents: number): number | null {
  const event = parseTypedNumber(text);
  const fits = event !== null && Number.isInteger(event) && event >= 0;
  if (!fits || event > getMaxSeekableEvent(computedEvents)) return null;
  return event;
}
