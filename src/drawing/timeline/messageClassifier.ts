/**
 * Classifies messages for the timeline, for example as granted or rejected votes. The trace stores
 * only message types, so payloads are recovered by replaying the run.
 */
import type { AnyMessage, MessageStyle } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { getMessageAppearance, getSentMessageAppearance } from '../messages/messageAppearance';
import { formatMessageLabel } from '../../narration/formatMessageName';

/** A kind of message as the user sees it, such as a granted or a rejected vote. */
export interface TimelineMessageKind {
  /** A unique key for this kind of message. */
  readonly key: string;
  readonly type: string;
  readonly face: MessageStyle;
  readonly routine: boolean;
}

export class TimelineMessageClassifier {
  /**
   * All message kinds seen so far, in order. A kind's ID is its index plus 1, because ID 0 means
   * unclassified.
   */
  private readonly all: TimelineMessageKind[] = [];
  private kinds = new Uint8Array(1024);

  constructor(private readonly run: RunView) {}

  /** Returns a message's kind ID, or 0 if it has not been classified. */
  getKindId(sent: number): number {
    return this.kinds[sent] ?? 0;
  }

  kind(sent: number): TimelineMessageKind | null {
    return this.all[this.getKindId(sent) - 1] ?? null;
  }

  /**
   * Returns a message's label. If the label includes a payload value that is not yet known, returns
   * only the message type.
   */
  label(sent: number): string {
    const kind = this.kind(sent);
    if (kind === null) return this.run.trace.sent(sent).type;
    return formatMessageLabel(
      kind.face.carries === undefined ? kind : getSentMessageAppearance(this.run, sent),
    );
  }

  /** Classifies a message by replaying the run to recover its payload. */
  resolve(sent: number): void {
    if (this.getKindId(sent) === 0) this.classify(sent, this.run.message(sent));
  }

  private classify(sent: number, message: AnyMessage): void {
    const { face, routine } = getMessageAppearance(this.run, message);
    const key = `${message.type} ${face.word}`;
    let number = this.all.findIndex((one) => one.key === key) + 1;
    if (number === 0) number = this.all.push({ key, type: message.type, face, routine });
    if (sent >= this.kinds.length) {
      const wider = new Uint8Array(Math.max(sent + 1, this.kinds.length * 2));
      wider.set(this.kinds);
      this.kinds = wider;
    }
    this.kinds[sent] = number;
  }
}
