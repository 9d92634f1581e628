/**
 * Reads the sequence diagram of a few steps from the trace: its lanes, the nodes' status, and the
 * messages that the steps received. Time runs downward, with one row for each step.
 */
import type { MessageStyle, NodeId } from '../../engine/protocol';
import { formatMessageLabel } from '../../narration/formatMessageName';
import { getRunHistory } from '../../narration/runHistoryIndex';
import type { RunView } from '../../session/types';
import { findSendingHandler, getSentMessageAppearance } from '../messages/messageAppearance';
import type { TimelineNodeStatus } from '../timeline/nodeStatusHistory';
import { getNodeStatus } from '../timeline/nodeStatusHistory';

/** A larger cluster gets lanes only for the nodes that are involved. */
const MAX_NODES_ALL_DRAWN = 5;

export interface DiagramStep {
  readonly event: number;
  /** Null for a fault of the network. */
  readonly node: NodeId | null;
}

export type LaneStatus = TimelineNodeStatus | 'paused';

export interface DiagramLane {
  readonly node: NodeId;
  /** The status just before and just after each step. */
  readonly statuses: readonly (readonly [before: LaneStatus, after: LaneStatus])[];
}

export interface DiagramArrow {
  /** The message's index in the trace. */
  readonly sent: number;
  readonly fromLane: number;
  readonly toLane: number;
  /** The step that sent the message or, if that is not listed, the first step after it. */
  readonly fromRow: number;
  readonly isSenderListed: boolean;
  readonly toRow: number;
  readonly isDropped: boolean;
  readonly label: string;
  readonly color: MessageStyle['color'];
}

export interface StepDiagram {
  readonly lanes: readonly DiagramLane[];
  readonly arrows: readonly DiagramArrow[];
}

function readStatus(run: RunView, node: NodeId, events: number): LaneStatus {
  const history = getRunHistory(run);
  const { up, paused, role, belief } = history.node(node);
  if (paused.after(events)) return 'paused';
  return getNodeStatus(run, node, {
    up: up.after(events),
    role: role.after(events),
    belief: belief.after(events).leader,
    leaderships: history.leaderships.after(events).filter((one) => one.node === node).length,
  });
}

/** `steps` are in the order of the run. `named` are nodes that get a lane even without a step. */
export function buildStepDiagram(
  run: RunView,
  steps: readonly DiagramStep[],
  named: readonly NodeId[],
): StepDiagram {
  const { trace, world } = run;
  const received = steps.flatMap(({ event, node }, toRow) => {
    // The step in which a handler failed is not in the trace.
    const sent = event < trace.length ? trace.messageOf(event) : -1;
    if (sent < 0 || trace.sent(sent).to !== node) return [];
    return [{ ...trace.sent(sent), toRow, isDropped: trace.kind(event) === 'drop' }];
  });
  const involved = new Set([
    ...named,
    ...steps.map(({ node }) => node),
    ...received.map(({ from }) => from),
  ]);
  const nodes = world.ids.filter(
    (id) => world.ids.length <= MAX_NODES_ALL_DRAWN || involved.has(id),
  );
  return {
    lanes: nodes.map((node) => ({
      node,
      statuses: steps.map(({ event }) => [
        readStatus(run, node, event),
        readStatus(run, node, event + 1),
      ]),
    })),
    arrows: received.map(({ index, from, to, sentBy, toRow, isDropped }) => {
      const senders = [sentBy, findSendingHandler(run, sentBy)];
      const row = steps.findLastIndex(
        ({ event, node }) => node === from && senders.includes(event),
      );
      const { type, face } = getSentMessageAppearance(run, index);
      return {
        sent: index,
        fromLane: nodes.indexOf(from),
        toLane: nodes.indexOf(to),
        fromRow: row >= 0 ? row : steps.findIndex(({ event }) => event > sentBy),
        isSenderListed: row >= 0,
        toRow,
        isDropped,
        label: formatMessageLabel({ type, face: { shape: face.shape } }),
        color: face.color,
      };
    }),
  };
}
