/**
 * Exports part of a run as a Mermaid sequence diagram, with an arrow for each delivered or dropped
 * message and a note for each key event.
 */
import type { MessageShape } from '../engine/protocol';
import { getKeyEvents } from '../narration/key-events/keyEventList';
import { isNotableMessage } from '../narration/key-events/notableEvents';
import { getSentMessageAppearance } from '../drawing/messages/messageAppearance';
import { formatMessageLabel } from '../narration/formatMessageName';
import type { RunView } from '../session/types';
import { formatBugLabel } from './bugLabel';
import type { ExportTextFormatter } from './exportTextFormatter';
import { formatTimedSentence } from '../narration/phraseFormat';

/** `from` is inclusive and `to` is exclusive. */
export interface EventIndexRange {
  readonly from: number;
  readonly to: number;
}

/** Mermaid's default limit on the length of a diagram's source. */
export const MERMAID_MAX_CHARACTERS = 50_000;

const NOTE_LINE_LENGTH = 60;

/**
 * Escapes one line of text with Mermaid's entity codes, such as `#59;`. Colons are escaped unless a
 * space follows, because Mermaid misreads `style...:x#...;` as CSS. A leading `wrap:` is escaped
 * because Mermaid reads it as an option.
 */
export function escapeMermaidText(text: string): string {
  return text
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/[^\w .,:?()'/+\-\P{ASCII}]|:(?! )/gu, (char) => `#${char.charCodeAt(0)};`)
    .replace(/^((?:no)?wrap):/i, '$1#58;');
}

/** Escapes the text and wraps it into short lines. */
function formatNote(text: string): string {
  const lines = text.match(new RegExp(`.{1,${NOTE_LINE_LENGTH}}(?= |$)|\\S+`, 'gsu')) ?? [];
  return lines.map(escapeMermaidText).join('<br/>');
}

/** Responses are drawn as dashed lines, by convention. */
const RESPONSE_SHAPES: readonly MessageShape[] = ['grant', 'refusal', 'answer'];

export function formatMermaidDiagram(
  run: RunView,
  { say, instant }: ExportTextFormatter,
  { from, to }: EventIndexRange,
  all: boolean,
): readonly string[] {
  const { trace, world, scenario } = run;
  const participants = new Map(world.ids.map((id, index) => [id, `p${index + 1}`]));
  const lines = ['sequenceDiagram'];
  const title = escapeMermaidText(
    [scenario.name ?? '', formatBugLabel(run)].filter((part) => part !== '').join('. '),
  );
  if (title !== '') lines.push(`title: ${title}`);
  for (const [id, name] of participants)
    lines.push(`participant ${name} as ${escapeMermaidText(id)}`);
  const ends = [
    ...new Set([participants.get(world.ids[0] ?? ''), participants.get(world.ids.at(-1) ?? '')]),
  ];

  const arrow = (sent: number): void => {
    const message = trace.sent(sent);
    if (!(all || isNotableMessage(run, message, to))) return;
    const appearance = getSentMessageAppearance(run, sent);
    const label = formatMessageLabel(appearance);
    const line = RESPONSE_SHAPES.includes(appearance.face.shape) ? '--' : '-';
    const isDelivered = message.fate === 'delivered';
    const head = isDelivered ? '>>' : message.endedBy < 0 || message.endedBy >= to ? ')' : 'x';
    lines.push(
      `${participants.get(message.from)}${line}${head}${participants.get(message.to)}: ${escapeMermaidText(label)}`,
    );
  };

  const keyEvents = getKeyEvents(run).all.filter(({ event }) => event >= from && event < to);
  let nextKeyEvent = 0;
  for (let event = from; event < to; event++) {
    const kind = trace.kind(event);
    // The trace has no record of a message that a node sends to itself, because that message never
    // crosses the network.
    const sent = trace.messageOf(event);
    if (sent >= 0 && (kind === 'deliver' || kind === 'drop')) arrow(sent);
    for (
      let keyEvent = keyEvents[nextKeyEvent];
      keyEvent?.event === event;
      keyEvent = keyEvents[++nextKeyEvent]
    ) {
      lines.push(
        `Note over ${ends.join(',')}: ${formatNote(formatTimedSentence(instant(keyEvent.us), say(keyEvent.phrase)))}`,
      );
    }
  }
  return lines.map((line, index) => (index === 0 ? line : `    ${line}`));
}
