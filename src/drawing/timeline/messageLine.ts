/**
 * Builds the line that represents one message on the timeline. The line ends midway if the message
 * is lost, and at the partition if it is blocked. The line of an in-flight message ends at the
 * latest simulated time.
 */
import type { SentMessageRecord } from '../../engine/protocol';
import type {
  TimelineMessageKind,
  TimelineMessageLine,
  MessageLineEnd,
  TimelinePlotArea,
} from './types';
import type { RunView } from '../../session/types';
import { DEFAULT_LINK_CUT_FRACTION } from '../network/partitionGapGeometry';
import type { CutLinksChange } from '../messages/messageProgress';
import { computeMessageProgress, getCutLinksChanges } from '../messages/messageProgress';
import { getSentMessageAppearance } from '../messages/messageAppearance';

/**
 * The end of a message line: the fraction of the distance covered, when the message got there, and
 * when it ended.
 */
interface LineEnding {
  readonly end: MessageLineEnd;
  readonly share: number;
  readonly kneeUs: number;
  readonly endUs: number;
  readonly waitsUs: number;
}

/**
 * The line of an undelivered message covers only this fraction of the distance, so that its end
 * icon does not touch the receiver's row.
 */
const UNDELIVERED_FRACTION = 0.9;

/** Returns the event in which each message entered a busy node's inbox. */
function findArrivals({ trace }: RunView): ReadonlyMap<number, number> {
  const arrivals = new Map<number, number>();
  for (let event = 0; event < trace.length; event++)
    if (trace.kind(event) === 'arrive') arrivals.set(trace.messageOf(event), event);
  return arrivals;
}

export function buildTimelineMessageLines(
  run: RunView,
  { left, right, top, rowPx, window }: TimelinePlotArea,
  messages: readonly SentMessageRecord[],
): readonly TimelineMessageLine[] {
  const x = (us: number): number => left + ((us - window.fromUs) / window.spanUs) * (right - left);
  const y = (node: string): number => top + (run.world.ids.indexOf(node) + 0.5) * rowPx;
  const changes = getCutLinksChanges(run, run.frontier.event);
  const arrivals = findArrivals(run);
  // The first message of a kind decides how all of them are drawn.
  const kinds = new Map<string, TimelineMessageKind>();
  return messages.map((message) => {
    const { index: sent, from, to, sentUs } = message;
    const appearance = getSentMessageAppearance(run, sent);
    const key = `${appearance.type} ${appearance.face.word}`;
    const kind = kinds.get(key) ?? { ...appearance, key };
    kinds.set(key, kind);
    const { end, share, kneeUs, endUs, waitsUs } = getLineEnding(
      run,
      message,
      arrivals.get(sent),
      changes,
    );
    return {
      sent,
      x1: x(sentUs),
      y1: y(from),
      kneeX: x(kneeUs),
      x2: x(endUs),
      y2: y(from) + (y(to) - y(from)) * share,
      waitsX: x(waitsUs),
      kind,
      end,
    };
  });
}

function getLineEnding(
  run: RunView,
  message: SentMessageRecord,
  arrivalEvent: number | undefined,
  changes: readonly CutLinksChange[],
): LineEnding {
  const { sentUs, dueUs, endedBy, endedUs: us, fate } = message;
  const createEnding = (end: MessageLineEnd, share: number, us: number): LineEnding => ({
    end,
    share,
    kneeUs: us,
    endUs: us,
    waitsUs: us,
  });
  if (arrivalEvent !== undefined) {
    const arrivalUs = run.trace.timeUs(arrivalEvent);
    const waitsUs = endedBy < 0 ? run.frontier.us : us;
    const end = fate === 'waiting' || fate === 'delivered' ? fate : 'down';
    return { ...createEnding(end, 1, arrivalUs), waitsUs };
  }
  if (endedBy < 0) return getInFlightEnding(run, message);
  switch (fate) {
    case 'delivered':
      return createEnding('delivered', 1, us);
    case 'lost':
      return createEnding('lost', DEFAULT_LINK_CUT_FRACTION, us);
    case 'crashed':
      return createEnding('down', UNDELIVERED_FRACTION, us);
    case 'blocked':
      return createEnding('blocked', UNDELIVERED_FRACTION, us);
    case 'cut':
      return getCutEnding(message, changes);
    default: {
      const durationUs = Math.max(1, dueUs - sentUs);
      return createEnding(
        'byHand',
        Math.min(UNDELIVERED_FRACTION, Math.max(0.1, (us - sentUs) / durationUs)),
        us,
      );
    }
  }
}

/**
 * Returns where the line of a message dropped by a partition ends. This is at the partition, or
 * near the receiver if the message had already crossed.
 */
function getCutEnding(
  { from, to, sentUs, dueUs, endedUs: endUs }: SentMessageRecord,
  changes: readonly CutLinksChange[],
): LineEnding {
  const transit = {
    from,
    to,
    sentUs,
    arrivesUs: Math.max(dueUs, endUs),
    partitionLineAt: DEFAULT_LINK_CUT_FRACTION,
  };
  const { share } = computeMessageProgress(transit, endUs, changes);
  const isPast = share > DEFAULT_LINK_CUT_FRACTION;
  const kneeUs = isPast ? endUs : sentUs + (endUs - sentUs) * DEFAULT_LINK_CUT_FRACTION;
  return {
    end: isPast ? 'down' : 'partition',
    share: isPast ? UNDELIVERED_FRACTION : DEFAULT_LINK_CUT_FRACTION,
    kneeUs,
    endUs,
    waitsUs: endUs,
  };
}

/**
 * Returns where the line of an in-flight message ends, which is its position at the latest
 * simulated time. A cut link stops the line midway.
 */
function getInFlightEnding(
  run: RunView,
  { from, to, sentUs, dueUs }: SentMessageRecord,
): LineEnding {
  const nowUs = run.frontier.us;
  const durationUs = Math.max(1, dueUs - sentUs);
  const isCut = !run.world.linked(from, to);
  const share = Math.min(
    isCut ? DEFAULT_LINK_CUT_FRACTION : UNDELIVERED_FRACTION + 0.08,
    Math.max(0, (nowUs - sentUs) / durationUs),
  );
  const kneeUs = Math.min(nowUs, sentUs + share * durationUs);
  return { end: 'flying', share, kneeUs, endUs: nowUs, waitsUs: nowUs };
}
