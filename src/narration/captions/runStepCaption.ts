/** Builds the caption of a step, which may merge several events. */
import type { Micros, TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import type { KeyEvent } from '../key-events/keyEvent';
import { createNarrationPhrase } from '../phraseFormat';
import { summarizeWithRoundClauses } from '../rounds/roundSummary';
import { iterateNews } from '../steps/news';
import { describeRow, formatRow } from '../steps/rowText';
import type { RunStep } from '../steps/stepList';
import { isOutdated } from './playbackCaption';
import { describeEvent } from './stepCaptions';

interface MergedEvents {
  readonly events: readonly number[];
  /** The event whose own sentence explains this kind of step, if the chapter has not done so yet. */
  readonly example: number | null;
}

export interface Caption {
  readonly phrase: TranslatablePhrase;
  /** A second sentence, shown if it fits: the event's reason or its outcome. */
  readonly more: TranslatablePhrase | null;
  /** The time at which the sentence was true, or null if it describes the present. */
  readonly us: Micros | null;
  /** The key event that the caption describes during playback. */
  readonly keyEvent: KeyEvent | null;
  /** Replaces `phrase` if that is too long. */
  readonly brief?: TranslatablePhrase;
  /** The events whose summary replaces `phrase`, which then describes only one of them. */
  readonly merged?: MergedEvents;
}

export function describeRunStep(run: RunView, { events, first, until, us }: RunStep): Caption {
  const news = [...iterateNews(run, first, 1, until)].filter(({ event }) =>
    events.includes(event - 1),
  );
  const own = news.filter(({ event, phrase }) => phrase.key === describeEvent(run, event - 1).key);
  const outcome = news.findLast(
    (one) =>
      one.importance === 'outcome' && !own.includes(one) && !isOutdated(run, one.keyEvent!, us),
  );
  // A node's later events may outdate the counts in a detail's sentence.
  const isLastOfNode = (event: number): boolean =>
    events.findLast((one) => run.trace.actorOf(one) === run.trace.actorOf(event)) === event;
  const explained = own.find(
    ({ importance, event }) => importance !== 'detail' || isLastOfNode(event - 1),
  );
  const example = explained === undefined ? null : explained.event - 1;
  return {
    phrase: describeEvent(run, example ?? until - 1),
    more: outcome?.phrase ?? null,
    us,
    keyEvent: null,
    ...(events.length > 1 && { merged: { events, example: outcome ? null : example } }),
  };
}

/** Summarizes a merged step like a round, or else like its row. */
export function summarizeStep(
  run: RunView,
  { events, example }: MergedEvents,
  say: (phrase: TranslatablePhrase) => string,
  maxLength: number,
): string {
  const { trace } = run;
  const formatEvents = (some: readonly number[]): string =>
    formatRow(describeRow(run, { events: some }));
  const preferFull = (full: string): string =>
    full.length <= maxLength ? full : `${formatEvents(events)}.`;
  if (trace.kind(events[0]!) === 'command')
    return preferFull(events.map((event) => say(describeEvent(run, event))).join(' '));
  const others = events.filter(
    (event) => example === null || trace.actorOf(event) !== trace.actorOf(example),
  );
  // One node handles several messages, of which the example matters.
  if (others.length === 0) return say(describeEvent(run, example!));
  const summary = summarizeWithRoundClauses(run, events, say, maxLength);
  if (summary !== null || example === null) return summary ?? `${formatEvents(events)}.`;
  // A row is too short to give a reason.
  const sentence = say(describeEvent(run, example));
  const rest = formatEvents(others).replaceAll(/\bNode/g, 'node');
  return preferFull(`${sentence} ${say(createNarrationPhrase('stepAlso', { rest }))}`);
}
