/** Decides which captions playback waits for, and for how long. */
import type { TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { formatCaptionText } from '../captions/currentCaption';
import type { Caption } from '../captions/runStepCaption';
import type { KeyEvent } from '../key-events/keyEvent';
import { KEY_EVENT_KINDS } from '../key-events/keyEvent';
import { narrationTexts } from '../narrationTexts';
import { NARRATION_NAMESPACE, formatPhrase, getSharedValues } from '../phraseFormat';
import { PLACEHOLDER, fillTemplate } from '../../lib/textFormats';

const WORDS_PER_MINUTE = { aloud: 150, silent: 300 };

export function getReadingTimeMs(text: string, reading: 'aloud' | 'silent' = 'aloud'): number {
  return ((text.match(/\S+/g)?.length ?? 0) * 60_000) / WORDS_PER_MINUTE[reading];
}

/** The length of a caption on a laptop. */
const MAX_CAPTION_LENGTH = 176;

function findTemplate(run: RunView, key: string): string {
  const [, shared] = key.split(`${NARRATION_NAMESPACE}:`);
  const texts = shared === undefined ? run.algorithm.presentation.texts.en : narrationTexts;
  return texts[shared ?? key] ?? texts[`${shared ?? key}_other`] ?? '';
}

/** Formats a caption well enough to count its words, without the page's translator. */
export function draftCaptionText(run: RunView, caption: Caption): string {
  const shared = getSharedValues(run.algorithm.presentation.texts.en);
  const say = (phrase: TranslatablePhrase): string =>
    formatPhrase(phrase, (key, values) =>
      fillTemplate(findTemplate(run, key), { ...shared, ...values }),
    );
  return formatCaptionText(run, caption, say, MAX_CAPTION_LENGTH);
}

/** In a single sentence, a placeholder counts as one word. */
export function getSkimmingTimeMs(run: RunView, caption: Caption): number {
  if (caption.merged) return getReadingTimeMs(draftCaptionText(run, caption), 'silent');
  const { key, values } = caption.phrase;
  const words = findTemplate(run, key).replaceAll(PLACEHOLDER, 'value');
  // The whole sentence of a violation, a highlight or a command is a value.
  const sentence = values?.['why'] ?? values?.['say'] ?? values?.['detail'] ?? '';
  return getReadingTimeMs(`${words} ${sentence}`, 'silent');
}

/**
 * Returns true if playback should pause so that this event's caption can be read. `previous` is the
 * last event that it paused for. Only the first of consecutive election attempts causes a pause,
 * because a node may retry forever.
 */
export function shouldWaitForCaption(keyEvent: KeyEvent, previous: KeyEvent | null): boolean {
  const { kind, event, priority } = keyEvent;
  if (kind === 'ended' || priority < KEY_EVENT_KINDS.electionOpened.priority) return false;
  if (previous === null) return true;
  if (previous.event === event && previous.kind === kind) return false;
  return !(KEY_EVENT_KINDS[kind].isFrequent && KEY_EVENT_KINDS[previous.kind].isFrequent);
}
