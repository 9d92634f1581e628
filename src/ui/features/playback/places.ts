/** Parses and validates the event number typed into the Go to dialog. */
import { figureIn } from '../../../scenario/figure';

/** Seeking further than this beyond the computed events would block the page. */
const AHEAD_EVENTS = 20_000;

export function mostEvent(known: number): number {
  return known + AHEAD_EVENTS;
}

/** Returns null if the text is not a valid event number or is too far ahead. */
export function eventIn(text: string, known: number): number | null {
  const event = figureIn(text);
  const fits = event !== null && Number.isInteger(event) && event >= 0;
  if (!fits || event > mostEvent(known)) return null;
  return event;
}
