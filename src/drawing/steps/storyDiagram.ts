/**
 * Adapts the diagram of steps to a story, which lists only the few events that led to an outcome. It
 * draws only the messages that those events receive.
 */
import type { NodeId } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { findSendingHandler, getSentMessageAppearance } from '../messages/messageAppearance';
import type { PlacedRow, StepDiagramLayout, StepMark } from './diagramTypes';
import { getDotRadius, layoutStepDiagram } from './layoutStepDiagram';
import { groupSentMessages } from './stepMessages';
import type { SentGroup, StepMessage } from './stepMessages';

/** A larger cluster gets lanes only for the nodes that are involved. */
const MAX_NODES_ALL_DRAWN = 5;

interface DiagramStep {
  readonly event: number;
  /** Null for a fault of the network. */
  readonly node: NodeId | null;
}

export interface MessageName extends SentGroup {
  /** Set for a message that the row receives, because no row sends it. */
  readonly from?: NodeId;
}

export interface StoryDiagram {
  readonly run: RunView;
  readonly steps: readonly DiagramStep[];
  readonly nodes: readonly NodeId[];
  readonly messages: readonly StepMessage[];
  /** For each step, the names of its arrows. */
  readonly names: readonly (readonly MessageName[])[];
}

/** Each arrow begins and ends at a listed step where it can, even if a disk write or a pause came between. */
function listReceivedMessages(run: RunView, steps: readonly DiagramStep[]): readonly StepMessage[] {
  const { trace } = run;
  const bySent = new Map<number, StepMessage>();
  for (const { event, node } of steps) {
    // The step in which a handler failed is not in the trace.
    const sent = event < trace.length ? trace.messageOf(event) : -1;
    if (sent < 0 || trace.sent(sent).to !== node) continue;
    const record = trace.sent(sent);
    const senders = [record.sentBy, findSendingHandler(run, record.sentBy)];
    const sender = steps.findLast((one) => one.node === record.from && senders.includes(one.event));
    bySent.set(sent, {
      ...record,
      sentBy: sender?.event ?? record.sentBy,
      endedBy: event,
      fate: trace.kind(event) === 'drop' ? record.fate : 'delivered',
      face: getSentMessageAppearance(run, sent).face,
    });
  }
  return [...bySent.values()];
}

/** `steps` are in the order of the run. `named` are nodes that get a lane even without a step. */
export function buildStoryDiagram(
  run: RunView,
  steps: readonly DiagramStep[],
  named: readonly NodeId[],
): StoryDiagram {
  const { ids } = run.world;
  const messages = listReceivedMessages(run, steps);
  const involved = new Set([
    ...named,
    ...steps.map(({ node }) => node),
    ...messages.map(({ from }) => from),
  ]);
  const isSentBy = ({ sentBy, from }: StepMessage, { event, node }: DiagramStep): boolean =>
    sentBy === event && from === node;
  const unsent = messages.filter((message) => !steps.some((step) => isSentBy(message, step)));
  const names = steps.map((step) => [
    ...unsent
      .filter(({ endedBy }) => endedBy === step.event)
      .map((message) => ({ ...groupSentMessages([message])[0]!, from: message.from })),
    // A count would leave out the messages that the story does not draw.
    ...groupSentMessages(messages.filter((message) => isSentBy(message, step))).map((group) => ({
      ...group,
      count: 1,
    })),
  ]);
  const nodes = ids.filter((id) => ids.length <= MAX_NODES_ALL_DRAWN || involved.has(id));
  return { run, steps, nodes, messages, names };
}

/** `places` has an entry for each step. `current` is the index of the step that gets a ring. */
export function layoutStoryDiagram(
  { run, steps, nodes, messages }: StoryDiagram,
  places: readonly Pick<PlacedRow, 'top' | 'y' | 'bottom'>[],
  {
    current,
    ...size
  }: { readonly width: number; readonly height: number; readonly current: number },
): StepDiagramLayout {
  const isTraced = (event: number): boolean => event < run.trace.length;
  const rows = steps.map(({ event }, at) => {
    const events = isTraced(event) ? [event] : [];
    return { ...places[at]!, first: event, until: event + 1, events };
  });
  const focusEvent = steps[current]?.event ?? null;
  const options = { ...size, nodes, until: Infinity, focusEvent };
  const layout = layoutStepDiagram(run, rows, messages, options);
  const failures = steps.flatMap(({ event, node }, at): readonly StepMark[] => {
    const lane = layout.lanes.find((one) => one.node === node);
    if (lane === undefined || isTraced(event)) return [];
    const place = {
      node: lane.node,
      x: lane.x,
      y: rows[at]!.y,
      radius: getDotRadius(layout.pitch),
    };
    return [{ ...place, kind: 'dot', status: 'plain', isFocused: at === current }];
  });
  return { ...layout, marks: [...layout.marks, ...failures] };
}
