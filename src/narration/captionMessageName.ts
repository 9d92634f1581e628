/** Formats message names for captions. */
import type { AnyMessage } from '../engine/protocol';
import type { RunView } from '../session/types';
import { formatMessageName } from './formatMessageName';

/**
 * Returns a message's name for a caption, including its main value if it has one, as in
 * `ELECTION(17)`.
 */
export function formatCaptionMessageName(run: RunView, message: AnyMessage | null): string {
  if (message === null) return '';
  const { type } = message;
  const face = run.algorithm.presentation.messages[type]?.(message);
  return face === undefined ? type : formatMessageName({ type, face });
}
