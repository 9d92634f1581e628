/**
 * What the caption says of a run at its playhead, and how much of it has room: the same on the page and in all that is taken
 * along.
 */
import type { Phrase, Micros } from '../engine/protocol';
import type { RunView } from '../session/types';
import type { Beat } from './beat';
import { marking } from './beats';
import { captionAt } from './caption';
import { rivalsAfter, rivalsInBrief } from './rivals';
import { fromStart, standing } from './standing';
import { stepSentence } from './stepSentence';
import { isStoryEvent, story } from './story';
import { phrase as plain } from './words';

/** What the caption says now: a sentence and its instant; null for how things stand. */
export interface Spoken {
  readonly phrase: Phrase;
  /** Why, where that is a sentence of its own. */
  readonly more: Phrase | null;
  readonly us: Micros | null;
  /** The beat it tells while playing. */
  readonly beat: Beat | null;
  /** Paused while several nodes believe they lead: who, and why, in full and in brief. */
  readonly rivals: { readonly full: Phrase; readonly brief: Phrase } | null;
  /** Paused: who leads and why, or why nobody does; null where the sentence itself is about that. */
  readonly standing: Phrase | null;
}

/**
 * Playing: the gravest beat of the last moments. Paused: the sentence of the event just handled, or what the
 * scenario says of its point.
 */
export function captionNow(run: RunView, playing: boolean, pace: number | 'auto'): Spoken | null {
  const { event, us } = run.playhead;
  if (playing) return { ...captionAt(run, us, pace), rivals: null, standing: null };
  if (event === 0) return null;
  const point = marking.said?.(run, event) ?? fromStart(run);
  const phrase = point ?? stepSentence(run, event - 1);
  const full = rivalsAfter(run, event);
  const brief = rivalsInBrief(run, event);
  const isSaid = point !== null || /:(rivals|manyLeaders)/.test(phrase.key);
  const rivals = isSaid || full === null || brief === null ? null : { full, brief };
  const isAbout = point !== null || full !== null || makesLeader(run, event - 1);
  const stands = isAbout ? null : standing(run);
  return {
    ...{ phrase, us: run.trace.timeUs(event - 1), beat: null, more: null },
    ...{ rivals, standing: stands },
  };
}

/** True if the node that acted began to lead in this event, or was elected by it: its sentence says so, and why. */
function makesLeader(run: RunView, event: number): boolean {
  const { us, actor } = run.trace.event(event);
  if (run.reigns.some(({ fromEvent, leader }) => fromEvent === event && leader === actor))
    return true;
  return run.selfBeliefs.some(({ node, fromUs }) => node === actor && fromUs === us);
}

/**
 * The words of what is said, with what stands beside it as far as `most` characters allow: the reason, how things
 * stand, or the rivals: in full, in brief, or in place of an event that changed nothing.
 */
export function captionWords(
  run: RunView,
  { phrase, more, rivals, standing: stands }: Spoken,
  say: (phrase: Phrase) => string,
  most: number,
): string {
  const text = say(phrase);
  if (more !== null) {
    const why = say(more);
    return text.length + why.length < most ? `${text} ${why}` : text;
  }
  if (stands !== null) return beside(run, text, say(stands), say(plain('nothingNew')), most);
  if (rivals === null) return text;
  const full = say(rivals.full);
  if (text.length + full.length < most) return `${text} ${full}`;
  if (!isStoryEvent(run, run.playhead.event - 1)) return full;
  const brief = say(rivals.brief);
  return text.length + brief.length < most ? `${text} ${brief}` : text;
}

/**
 * An event of the story stands before how things stand; where both are too long, the first sentence of that is kept, or
 * at least who leads. What only recurs stands behind it, and gives way to it.
 */
function beside(run: RunView, text: string, stands: string, calm: string, most: number): string {
  const [brief = stands] = stands.split(/(?<=\.) (?=[A-Z])/);
  const bare = brief
    .replace(/^(Nobody leads[^:.]*|\S+ leads|\S+ has won[^:]*)(?:[:.]|, because) .*/, '$1.')
    .replace(/^(\S+ still believes it leads)[^:]*, but .*/, '$1.');
  const fits = (all: string): boolean => all.length < most;
  if (!isStoryEvent(run, run.playhead.event - 1)) {
    const isCalm = !run.flights().some((flight) => story(run, flight));
    const without = isCalm && run.world.seats.length > 0 ? [`${stands} ${calm}`, stands] : [stands];
    return [`${stands} ${text}`, ...without, `${brief} ${text}`].find(fits) ?? stands;
  }
  return [stands, brief, bare].map((state) => `${text} ${state}`).find(fits) ?? text;
}
