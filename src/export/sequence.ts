/**
 * A stretch of a run as a sequence diagram for Mermaid: an arrow for each message where it ends, a note for each beat.
 */
import type { MessageShape } from '../engine/protocol';
import { beatsOf } from '../narration/beats';
import { story } from '../narration/story';
import { looksOfSent } from '../scene/messageLooks';
import type { RunView } from '../session/types';
import type { Speech } from './speech';

/** Numbers of events: from one up to, not with, another. */
export interface Stretch {
  readonly from: number;
  readonly to: number;
}

/** Mermaid draws no longer text than this unless it is told to. */
export const MERMAID_MAX = 50_000;

/** Letters of a note in one line. */
const NOTE_LETTERS = 60;

/**
 * A text that Mermaid takes for nothing but text: what could be a word or a sign of its own is written as a number.
 * A line has no break in it.
 */
export function asText(text: string): string {
  const letters = Array.from(text.replace(/\s+/g, ' ').trim());
  return letters
    .map((letter) =>
      /[A-Za-z0-9 .,:?()'_/+-]|[^\0-\x7F]/.test(letter) ? letter : `#${letter.codePointAt(0)};`,
    )
    .join('')
    .replace(/^((?:no)?wrap):/i, '$1#58;');
}

/** The same in lines that are not too long. */
function asNote(text: string): string {
  const lines = text.match(new RegExp(`.{1,${NOTE_LETTERS}}(?= |$)|\\S+`, 'gsu')) ?? [];
  return lines.map(asText).join('<br/>');
}

/** An answer is a broken line, as everywhere. */
const ANSWERS: readonly MessageShape[] = ['grant', 'refusal', 'answer'];

export function sequenceOf(
  run: RunView,
  { say, words, instant }: Speech,
  { from, to }: Stretch,
  all: boolean,
): readonly string[] {
  const { trace, world, scenario } = run;
  const place = new Map(world.ids.map((id, index) => [id, `p${index + 1}`]));
  const lines = ['sequenceDiagram'];
  if (scenario.name !== undefined) lines.push(`title: ${asText(scenario.name)}`);
  for (const [id, name] of place) lines.push(`participant ${name} as ${asText(id)}`);
  const ends = [...new Set([place.get(world.ids[0] ?? ''), place.get(world.ids.at(-1) ?? '')])];

  const arrow = (sent: number): void => {
    const message = trace.sent(sent);
    if (message.from === message.to || !(all || story(run, message, to))) return;
    const { face } = looksOfSent(run, sent);
    const word = face.word === '' ? message.type : words(face.word);
    const line = ANSWERS.includes(face.shape) ? '--' : '-';
    const isThere = message.fate === 'delivered';
    const head = isThere ? '>>' : message.endedBy < 0 || message.endedBy >= to ? ')' : 'x';
    lines.push(`${place.get(message.from)}${line}${head}${place.get(message.to)}: ${asText(word)}`);
  };

  const beats = beatsOf(run).all.filter(({ event }) => event >= from && event < to);
  let told = 0;
  for (let event = from; event < to; event++) {
    const kind = trace.kind(event);
    if (kind === 'deliver' || kind === 'drop') arrow(trace.messageOf(event));
    for (let beat = beats[told]; beat?.event === event; beat = beats[++told]) {
      lines.push(
        `Note over ${ends.join(',')}: ${asNote(`${instant(beat.us)}: ${say(beat.phrase)}`)}`,
      );
    }
  }
  return lines.map((line, index) => (index === 0 ? line : `    ${line}`));
}
