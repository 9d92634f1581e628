/** Builds the caption of a step, which may merge several events. */
import type { Micros, TranslatablePhrase } from '../../engine/protocol';
import { restate } from '../../measure/sidePanels';
import type { RunView } from '../../session/types';
import type { KeyEvent } from '../key-events/keyEvent';
import { HIGHLIGHT_PHRASE_KEY, getKeyEvents } from '../key-events/keyEventList';
import { iterateNews } from '../steps/news';
import { describeRow, formatRow, isRestartMove } from '../steps/rowText';
import type { RowOptions } from '../steps/rowText';
import type { RunStep } from '../steps/stepList';
import type { PhraseFormatter } from '../phraseFormat';
import { isOutdated } from './playbackCaption';
import { describeEvent } from './stepCaptions';

export interface Caption {
  readonly phrase: TranslatablePhrase;
  /** A second sentence, shown if it fits: the event's reason or its outcome. */
  readonly more: TranslatablePhrase | null;
  /** True if `more` makes no sense without the first sentence. */
  readonly isRemark?: true;
  /** The time at which the sentence was true, or null if it describes the present. */
  readonly us: Micros | null;
  /** The key event that the caption describes during playback. */
  readonly keyEvent: KeyEvent | null;
  /** Replaces `phrase` if that is too long. */
  readonly brief?: TranslatablePhrase;
  /** The events whose summary replaces `phrase`, which then describes only one of them. */
  readonly merged?: readonly number[];
}

export function describeRunStep(run: RunView, { events, first, until, us }: RunStep): Caption {
  const news = [...iterateNews(run, first, 1, until)].filter(({ event }) =>
    events.includes(event - 1),
  );
  const highlight = news.find(({ phrase }) => phrase.key === HIGHLIGHT_PHRASE_KEY);
  if (highlight !== undefined)
    return { phrase: highlight.phrase, more: null, us: highlight.us, keyEvent: null };
  const violation = getKeyEvents(run).findNamedViolation(first, until);
  if (violation !== undefined) return { phrase: violation, more: null, us, keyEvent: null };
  const own = news.filter(({ event, phrase }) => phrase.key === describeEvent(run, event - 1).key);
  const outcome = news.findLast(
    (one) =>
      one.importance === 'outcome' && !own.includes(one) && !isOutdated(run, one.keyEvent!, us),
  );
  return {
    phrase: describeEvent(run, events.at(-1)!),
    more: outcome ? restate(run, outcome.phrase, until) : null,
    us,
    keyEvent: null,
    ...(events.length > 1 && !isRestartMove(run, events) && { merged: events }),
  };
}

/** A caption names more nodes than a row, if they fit. */
const MAX_NAMED_NODES = 5;

/** Tells a merged step as its row does, with the rules' reasons if they fit. */
export function summarizeStep(
  run: RunView,
  events: readonly number[],
  say: PhraseFormatter,
  maxLength: number,
): string {
  const format = (options?: RowOptions): string =>
    `${formatRow(describeRow(run, { events }, { ...options, capitals: 1 }))}.`;
  const longer =
    run.trace.kind(events[0]!) === 'command'
      ? [events.map((event) => say(describeEvent(run, event))).join(' ')]
      : [format({ hasReasons: true, maxNamed: MAX_NAMED_NODES }), format({ hasReasons: true })];
  return longer.find(({ length }) => length <= maxLength) ?? format();
}
