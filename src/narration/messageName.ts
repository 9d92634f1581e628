/** How a message is named wherever it is drawn or listed. */
import type { MessageFace } from '../engine/protocol';

interface Named {
  readonly type: string;
  readonly face: Pick<MessageFace, 'carries' | 'shape'>;
}

/** The real name with the key field, if there is one: `RequestVote`, `ELECTION(17)`. */
export function formatMessageName({ type, face: { carries } }: Named): string {
  return carries === undefined ? type : `${type}(${carries})`;
}

/** The name for lists and diagrams, which have no outline to tell a refusal from a grant. */
export function formatMessageLabel(message: Named): string {
  const name = formatMessageName(message);
  return message.face.shape === 'refusal' ? `${name} (rejected)` : name;
}
