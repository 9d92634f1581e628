/** Selects the messages that a figure of steps draws, and groups those that each step sends. */
import type { MessageStyle, SentMessageRecord } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { formatMessageName, isRejection } from '../../narration/formatMessageName';
import { isReplyShape } from '../../narration/rounds/roundSummary';
import type { RunStep } from '../../narration/steps/stepList';
import { listEventMessages } from '../../narration/steps/traffic';
import type { RunView } from '../../session/types';
import { getSentMessageAppearance } from '../messages/messageAppearance';

export interface StepMessage extends SentMessageRecord {
  readonly face: MessageStyle;
}

/** The messages of one name that a step sends. */
export interface SentGroup {
  readonly name: string;
  readonly count: number;
  /** How many of them are known to be lost. */
  readonly lost: number;
  readonly color: MessageStyle['color'];
  readonly shape: MessageStyle['shape'];
  readonly isReply: boolean;
  readonly isRejected: boolean;
}

/**
 * Lists the messages that the events receive or send, in sending order. A routine message is left out
 * unless it causes one of the events, a leader sends it, or sending it is all that its event does.
 */
export function listStepMessages(run: RunView, events: readonly number[]): readonly StepMessage[] {
  const { trace } = run;
  const received = new Set(events.map((event) => trace.messageOf(event)));
  const all = events.flatMap((event) => listEventMessages(run, event));
  // A routine request also causes the event that receives its reply.
  const relays = new Set(all.filter((one) => received.has(one.index)).map((one) => one.sentBy));
  return [...new Map(all.map((one) => [one.index, one]))]
    .sort(([a], [b]) => a - b)
    .flatMap(([sent, record]) => {
      const { face, routine } = getSentMessageAppearance(run, sent);
      const isDrawn =
        !routine ||
        face.shape === 'refusal' ||
        face.color === 'lead' ||
        received.has(sent) ||
        relays.has(record.endedBy) ||
        !trace.isNotable(record.sentBy);
      return isDrawn ? [{ face, ...record }] : [];
    });
}

/** In a large cluster, messages that differ only in what they carry share a name. */
const MAX_NAMES_OF_A_TYPE = 3;

/** Groups the messages that one step sends by their name. Losses count up to the event count `until`. */
export function groupSentMessages(
  messages: readonly StepMessage[],
  until = 0,
): readonly SentGroup[] {
  const byType = groupBy(
    messages,
    ({ type, face }) => `${type} ${isReplyShape(face.shape) && face.shape}`,
  );
  return [...byType.values()].flatMap((ofType) => {
    const named = groupBy(ofType, formatMessageName);
    const groups = named.size > MAX_NAMES_OF_A_TYPE ? [[ofType[0]!.type, ofType] as const] : named;
    return [...groups].map(([name, all]) => {
      const { face } = all[0]!;
      const { color, shape } = face;
      const ended = all.filter(({ endedBy }) => endedBy >= 0 && endedBy < until);
      return {
        name,
        count: all.length,
        lost: ended.filter(({ fate }) => fate !== 'delivered').length,
        color,
        shape,
        isReply: isReplyShape(shape),
        isRejected: isRejection(face),
      };
    });
  });
}

/** Returns what each step sends, by its first event. */
export function groupSentByStep(
  steps: readonly Pick<RunStep, 'first' | 'events'>[],
  messages: readonly StepMessage[],
  until: number,
): ReadonlyMap<number, readonly SentGroup[]> {
  const bySender = groupBy(messages, ({ sentBy }) => sentBy);
  const listSent = (event: number): readonly StepMessage[] => bySender.get(event) ?? [];
  return new Map(
    steps.map(({ first, events }) => [first, groupSentMessages(events.flatMap(listSent), until)]),
  );
}
