/** Lays out the timeline's messages as arrows. If they are too many, it draws how many each node sends. */
import type { SentMessageRecord } from '../../engine/protocol';
import { countSentUntil } from '../../narration/key-events/notableEvents';
import type { RunView } from '../../session/types';
import { doesSegmentIntersectBox } from '../geometry';
import { getSentMessageAppearance } from '../messages/messageAppearance';
import type { Box } from '../types';
import type { TimelineArrow, TimelineLine, TimelinePlot } from './types';

export const MAX_ARROWS = 4000;
const BIN_WIDTH = 3;
/** A message that is not delivered stops this share of a lane's pitch before its receiver. */
const STOP_SHARE = 0.25;

/** Returns the share of the way to its receiver that a message covers, if it does not get that far. */
function findShare(run: RunView, message: SentMessageRecord): number {
  const { from, to, sentUs, dueUs, endedBy, endedUs, fate } = message;
  if (fate === 'lost' || fate === 'cut') return 0.5;
  if (fate === 'crashed' || fate === 'blocked') return 1;
  // A held message may have been on its way for no time at all.
  if (run.world.holding.includes('messages')) return 0.5;
  const share = ((endedBy < 0 ? run.frontier.us : endedUs) - sentUs) / Math.max(1, dueUs - sentUs);
  return run.world.linked(from, to) ? share : Math.min(0.5, share);
}

/** Returns the arrows in sending order, or null if they are too many. */
export function layoutArrows(run: RunView, plot: TimelinePlot): readonly TimelineArrow[] | null {
  const { trace } = run;
  const { fromUs, toUs, pitch, getX, getY } = plot;
  const messages: SentMessageRecord[] = [];
  for (let sent = 0, end = countSentUntil(run, toUs); sent < end; sent++) {
    const message = trace.sent(sent);
    if (message.from === message.to || (message.endedBy >= 0 && message.endedUs < fromUs)) continue;
    if (messages.push(message) > MAX_ARROWS) return null;
  }
  const inboxUs = new Map<number, number>();
  for (let event = messages[0]?.sentBy ?? trace.length; event < trace.length; event++)
    if (trace.kind(event) === 'arrive') inboxUs.set(trace.messageOf(event), trace.timeUs(event));
  return messages.map((message) => {
    const { index: sent, from, to, sentUs, endedBy, endedUs, fate } = message;
    const lastUs = endedBy < 0 ? run.frontier.us : endedUs;
    const way = getY(to) - getY(from);
    const share =
      fate === 'delivered' || inboxUs.has(sent)
        ? 1
        : Math.min(findShare(run, message), 1 - (STOP_SHARE * pitch) / Math.abs(way));
    return {
      ...getSentMessageAppearance(run, sent),
      sent,
      start: { x: getX(sentUs), y: getY(from) },
      end: { x: getX(inboxUs.get(sent) ?? lastUs), y: getY(from) + share * way },
      handledX: getX(lastUs),
      fate,
    };
  });
}

/** Routine messages are faint, and do not count. */
export const isClearOfArrows = (box: Box, arrows: readonly TimelineArrow[]): boolean =>
  arrows.every(({ start, end, routine }) => routine || !doesSegmentIntersectBox(start, end, box));

/** Returns a histogram above each lane. Heights are square roots, so that an election does not dwarf the heartbeats. */
export function layoutTraffic(run: RunView, plot: TimelinePlot): readonly TimelineLine[] {
  const { fromUs, toUs, pitch, getX, getY } = plot;
  const counts = new Map(run.world.ids.map((node): [string, number[]] => [node, []]));
  const end = countSentUntil(run, toUs);
  let most = 1;
  for (let sent = countSentUntil(run, fromUs - 1); sent < end; sent++) {
    const { from, sentUs } = run.trace.sent(sent);
    const [bins, bin] = [counts.get(from)!, Math.floor((getX(sentUs) - plot.x) / BIN_WIDTH)];
    bins[bin] = (bins[bin] ?? 0) + 1;
    most = Math.max(most, bins[bin]);
  }
  return [...counts].flatMap(([node, bins]) =>
    bins.flatMap((count, bin): TimelineLine => {
      const [x, y] = [plot.x + (bin + 0.5) * BIN_WIDTH, getY(node)];
      const height = Math.min(4, 0.3 * pitch) + 0.4 * pitch * Math.sqrt(count / most);
      return { kind: 'traffic', from: { x, y }, to: { x, y: y - height } };
    }),
  );
}
