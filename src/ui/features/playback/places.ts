/** What a person types as a number of events, read. Pure. */
import { figureIn } from '../../../scenario/figure';

/** As far beyond what is known one may go by events: further would make the page wait. */
const AHEAD_EVENTS = 20_000;

/** The last event one may go to while so many are known. */
export function mostEvent(known: number): number {
  return known + AHEAD_EVENTS;
}

/** A number of events handled; null if it is none or too far on. */
export function eventIn(text: string, known: number): number | null {
  const event = figureIn(text);
  const fits = event !== null && Number.isInteger(event) && event >= 0;
  if (!fits || event > mostEvent(known)) return null;
  return event;
}
