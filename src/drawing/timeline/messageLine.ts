/**
 * Builds the line that represents one message on the timeline. The line ends midway if the message
 * is lost, and at the partition if it is blocked. The line of an in-flight message ends at the
 * latest simulated time.
 */
import type { TimelineMessageIndex } from './messageIndex';
import type { TimelineMessageClassifier } from './messageClassifier';
import type { TimelineMessageLine, MessageLineEnd, TimelinePlotArea } from './types';
import type { RunView } from '../../session/types';
import { DEFAULT_LINK_CUT_FRACTION } from '../network/partitionGapGeometry';
import type { CutLinksChange } from '../messages/messageProgress';
import { computeMessageProgress } from '../messages/messageProgress';

interface Sources {
  readonly run: RunView;
  readonly index: TimelineMessageIndex;
  readonly kinds: TimelineMessageClassifier;
}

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

export function buildTimelineMessageLine(
  from: Sources,
  plot: TimelinePlotArea,
  sent: number,
  changes: readonly CutLinksChange[],
): TimelineMessageLine {
  const { index, kinds } = from;
  const { left, right, top, rowPx, window } = plot;
  const x = (us: number): number => left + ((us - window.fromUs) / window.spanUs) * (right - left);
  const y1 = top + ((index.from[sent] as number) + 0.5) * rowPx;
  const y = top + ((index.to[sent] as number) + 0.5) * rowPx;
  const { end, share, kneeUs, endUs, waitsUs } = getLineEnding(from, sent, changes);
  return {
    sent,
    x1: x(index.sentUs[sent] as number),
    y1,
    kneeX: x(kneeUs),
    x2: x(endUs),
    y2: y1 + (y - y1) * share,
    waitsX: x(waitsUs),
    kind: kinds.kind(sent),
    end,
  };
}

function getLineEnding(
  from: Sources,
  sent: number,
  changes: readonly CutLinksChange[],
): LineEnding {
  const { run, index } = from;
  const at = index.end[sent] as number;
  const arrivalEvent = index.arrived[sent] as number;
  const createEnding = (end: MessageLineEnd, share: number, us: number): LineEnding => ({
    end,
    share,
    kneeUs: us,
    endUs: us,
    waitsUs: us,
  });
  if (at < 0 && arrivalEvent < 0) return getInFlightEnding(from, sent);
  if (arrivalEvent >= 0) {
    const arrivalUs = run.trace.timeUs(arrivalEvent);
    const waitsUs = at < 0 ? run.frontier.us : run.trace.timeUs(at);
    const fate = index.fate(sent);
    const end = fate === 'waiting' || fate === 'delivered' ? fate : 'down';
    return { ...createEnding(end, 1, arrivalUs), waitsUs };
  }
  const us = run.trace.timeUs(at);
  switch (index.fate(sent)) {
    case 'delivered':
      return createEnding('delivered', 1, us);
    case 'lost':
      return createEnding('lost', DEFAULT_LINK_CUT_FRACTION, us);
    case 'crashed':
      return createEnding('down', UNDELIVERED_FRACTION, us);
    case 'blocked':
      return createEnding('blocked', UNDELIVERED_FRACTION, us);
    case 'cut':
      return getCutEnding(from, sent, us, changes);
    default: {
      const sentUs = index.sentUs[sent] as number;
      const durationUs = Math.max(1, run.trace.sent(sent).dueUs - sentUs);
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
  { index, run }: Sources,
  sent: number,
  endUs: number,
  changes: readonly CutLinksChange[],
): LineEnding {
  const { from, to, sentUs, dueUs } = run.trace.sent(sent);
  const transit = {
    from,
    to,
    sentUs,
    arrivesUs: Math.max(dueUs, endUs),
    partitionLineAt: DEFAULT_LINK_CUT_FRACTION,
  };
  const { share } = computeMessageProgress(transit, endUs, changes);
  const isPast = share > DEFAULT_LINK_CUT_FRACTION;
  const started = index.sentUs[sent] as number;
  const kneeUs = isPast ? endUs : started + (endUs - started) * DEFAULT_LINK_CUT_FRACTION;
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
function getInFlightEnding({ run, index }: Sources, sent: number): LineEnding {
  const sentUs = index.sentUs[sent] as number;
  const nowUs = run.frontier.us;
  const durationUs = Math.max(1, run.trace.sent(sent).dueUs - sentUs);
  const { from, to } = run.trace.sent(sent);
  const isCut = !run.world.linked(from, to);
  const share = Math.min(
    isCut ? DEFAULT_LINK_CUT_FRACTION : UNDELIVERED_FRACTION + 0.08,
    Math.max(0, (nowUs - sentUs) / durationUs),
  );
  const kneeUs = Math.min(nowUs, sentUs + share * durationUs);
  return { end: 'flying', share, kneeUs, endUs: nowUs, waitsUs: nowUs };
}
