/** Collects the sentences that Conclave generates about a run, as the page and the CLI word them. */
import { createExportTextFormatter } from '../exportTextFormatter';
import { formatCaptionText, getCurrentCaption } from '../../narration/captions/currentCaption';
import { getKeyEventCaption } from '../../narration/captions/keyEventCaption';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import { hasRounds } from '../../narration/rounds/rounds';
import { summarizeRound } from '../../narration/rounds/roundSummary';
import { summarizeRounds } from '../../narration/testing/summarizeRounds';
import { describeEvent } from '../../narration/captions/stepCaptions';
import { describeCommandOutcome } from '../../session/commands/describeCommand';
import type { Session } from '../../session/types';

const CAPTION_LENGTH = 176;
const PHONE_CAPTION_LENGTH = 116;

/** Only the first `maxEvents` events get a caption. Moves the playhead. */
export function listGeneratedTexts(run: Session, maxEvents: number): readonly string[] {
  const { say } = createExportTextFormatter(run);
  const texts = run.commands.map((record) => describeCommandOutcome(run, record));
  texts.push(...run.findings().map(({ why }) => why));
  for (const keyEvent of getKeyEvents(run).all) {
    const { phrase, more } = getKeyEventCaption(run, keyEvent);
    texts.push(say(phrase), more === null ? '' : say(more));
  }
  for (const { number, summary } of hasRounds(run) ? summarizeRounds(run, say) : [])
    texts.push(
      summary,
      summarizeRound(run, number, say, { maxLength: PHONE_CAPTION_LENGTH }).summary,
    );
  for (let event = 0; event < Math.min(run.trace.length, maxEvents); event++) {
    run.seekEvent(event + 1);
    texts.push(say(describeEvent(run, event)));
    const caption = getCurrentCaption(run, false, 'auto');
    if (caption !== null) texts.push(formatCaptionText(run, caption, say, CAPTION_LENGTH));
  }
  return [...new Set(texts)].filter((text) => text !== '');
}
