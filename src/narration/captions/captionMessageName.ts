/** Formats message names for captions. */
import type { AnyMessage } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { formatMessageName } from '../formatMessageName';

/**
 * Returns a message's name for a caption, including its main value if it has one, as in
 * `ELECTION(17)`.
 */
export function formatCaptionMessageName(run: RunView, message: AnyMessage | null): string {
  if (message === null) return '';
  const { type } = message;
  const face = run.algorithm.presentation.messages[type]?.(message);
  if (face === undefined) return type;
  const term = run.algorithm.program === undefined ? null : formatHiddenTerm(message, face.carries);
  if (term === null) return formatMessageName({ type, face });
  return `${type}(${face.carries === undefined ? '' : `${face.carries}, `}${term})`;
}

/** A program's message may have a term that its label omits. In a yes or no, any number may be the term. */
function formatHiddenTerm(message: AnyMessage, label: unknown): string | null {
  const numbers = Object.entries(message).filter(([, value]) => typeof value === 'number');
  const isAnswer = label === 'yes' || label === 'no';
  const field = numbers.find(([name]) => name === 'term') ?? (isAnswer ? numbers[0] : undefined);
  return field === undefined || field[1] === label ? null : `${field[0]}: ${Number(field[1])}`;
}
