/**
 * Exports part of a run as a Mermaid sequence diagram, with an arrow for each delivered or dropped
 * message and a note for each key event.
 */
import type { MessageShape } from '../engine/protocol';
import { beatsOf } from '../narration/beats';
import { story } from '../narration/story';
import { looksOfSent } from '../scene/messageLooks';
import { formatMessageLabel } from '../narration/messageName';
import type { RunView } from '../session/types';
import type { Speech } from './speech';

/** `from` is inclusive and `to` is exclusive. */
export interface Stretch {
  readonly from: number;
  readonly to: number;
}

/** Mermaid's default limit on the length of a diagram's source. */
export const MERMAID_MAX = 50_000;

const NOTE_LETTERS = 60;

/**
 * Escapes one line of text with Mermaid's entity codes, such as `#59;`. A colon is safe only before a space: Mermaid
 * takes `style...:x#...;` for CSS and drops the semicolon. A leading `wrap:` would be read as an option.
 */
export function escapeText(text: string): string {
  return text
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/[^\w .,:?()'/+\-\P{ASCII}]|:(?! )/gu, (char) => `#${char.charCodeAt(0)};`)
    .replace(/^((?:no)?wrap):/i, '$1#58;');
}

/** Escapes the text and wraps it into short lines. */
function asNote(text: string): string {
  const lines = text.match(new RegExp(`.{1,${NOTE_LETTERS}}(?= |$)|\\S+`, 'gsu')) ?? [];
  return lines.map(escapeText).join('<br/>');
}

/** Responses are drawn as dashed lines, by convention. */
const ANSWERS: readonly MessageShape[] = ['grant', 'refusal', 'answer'];

export function sequenceOf(
  run: RunView,
  { say, instant }: Speech,
  { from, to }: Stretch,
  all: boolean,
): readonly string[] {
  const { trace, world, scenario } = run;
  const place = new Map(world.ids.map((id, index) => [id, `p${index + 1}`]));
  const lines = ['sequenceDiagram'];
  const title = escapeText(scenario.name ?? '');
  if (title !== '') lines.push(`title: ${title}`);
  for (const [id, name] of place) lines.push(`participant ${name} as ${escapeText(id)}`);
  const ends = [...new Set([place.get(world.ids[0] ?? ''), place.get(world.ids.at(-1) ?? '')])];

  const arrow = (sent: number): void => {
    const message = trace.sent(sent);
    if (!(all || story(run, message, to))) return;
    const looks = looksOfSent(run, sent);
    const word = formatMessageLabel(looks);
    const line = ANSWERS.includes(looks.face.shape) ? '--' : '-';
    const isThere = message.fate === 'delivered';
    const head = isThere ? '>>' : message.endedBy < 0 || message.endedBy >= to ? ')' : 'x';
    lines.push(
      `${place.get(message.from)}${line}${head}${place.get(message.to)}: ${escapeText(word)}`,
    );
  };

  const beats = beatsOf(run).all.filter(({ event }) => event >= from && event < to);
  let told = 0;
  for (let event = from; event < to; event++) {
    const kind = trace.kind(event);
    // A message from a node to itself crosses no link, so the trace has no record of it.
    const sent = trace.messageOf(event);
    if (sent >= 0 && (kind === 'deliver' || kind === 'drop')) arrow(sent);
    for (let beat = beats[told]; beat?.event === event; beat = beats[++told]) {
      lines.push(
        `Note over ${ends.join(',')}: ${asNote(`${instant(beat.us)}: ${say(beat.phrase)}`)}`,
      );
    }
  }
  return lines.map((line, index) => (index === 0 ? line : `    ${line}`));
}
