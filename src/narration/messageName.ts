/** Formats message names consistently for every view that draws or lists messages. */
import type { MessageStyle } from '../engine/protocol';

interface StyledMessage {
  readonly type: string;
  readonly face: Pick<MessageStyle, 'carries' | 'shape'>;
}

/**
 * Returns the protocol's name for the message, with its key field if it has one: `RequestVote`,
 * `ELECTION(17)`.
 */
export function formatMessageName({ type, face: { carries } }: StyledMessage): string {
  return carries === undefined ? type : `${type}(${carries})`;
}

/**
 * Returns the message name for lists and diagrams, which cannot show a rejection by shape and so
 * append "(rejected)".
 */
export function formatMessageLabel(message: StyledMessage): string {
  const name = formatMessageName(message);
  return message.face.shape === 'refusal' ? `${name} (rejected)` : name;
}
