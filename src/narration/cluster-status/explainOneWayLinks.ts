/** Explains an outcome by links that work in only one direction. Unlike the status, it loads on first use. */
import type { NodeId } from '../../engine/protocol';
import { formatNode } from '../../lib/nodeNames';
import { needsQuorum } from '../../measure/clusterStatus';
import type { RunRange } from '../../measure/statusHistory';
import type { RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';
import { describeOneWayLinks } from './oneWayLinks';

/** True if a node that it cannot hear has just received its heartbeat. Not every leader sends any. */
function sendsUnansweredHeartbeats(run: RunView, node: NodeId, events: number): boolean {
  const { trace } = run;
  const { detectionUs } = run.algorithm.presentation.periods(run.world.node(node).params);
  const first = trace.countAt(trace.timeUs(events - 1) - detectionUs);
  for (let event = events - 1; event >= first; event--) {
    const sent = trace.kind(event) === 'deliver' ? trace.messageOf(event) : -1;
    if (sent < 0 || !trace.isRoutine(sent)) continue;
    const { from, to, sentBy } = trace.sent(sent);
    if (from === node && !getRunHistory(run).canSend(to, node, sentBy)) return true;
  }
  return false;
}

/** Returns a sentence about the node's links, or an empty one if it reaches the same nodes that it hears. */
export function explainOneWayLinks(
  run: RunView,
  node: NodeId,
  events: number,
  effect = '',
): string {
  const links = describeOneWayLinks(run, node, events);
  if (links === null) return '';
  const history = getRunHistory(run);
  const isFollowed = run.world.candidates.every((id) => {
    const { up, belief } = history.node(id);
    return (
      !up.after(events) ||
      (belief.after(events).leader === node && history.canSend(node, id, events))
    );
  });
  const blocks = isFollowed && sendsUnansweredHeartbeats(run, node, events);
  return `${formatNode(node, 'Node')} ${links}${blocks ? ', so its heartbeats prevent an election' : effect}.`;
}

/**
 * Explains the node whose links with all other live nodes work in only one direction in the election
 * `range`, or returns ''.
 */
export function explainOneWayNode(run: RunView, { from, to }: RunRange): string {
  const events = to.event;
  const history = getRunHistory(run);
  const live = run.world.candidates.filter((id) => history.node(id).up.after(events));
  const isOneWay = (a: NodeId, b: NodeId): boolean =>
    a === b || history.canSend(a, b, events) !== history.canSend(b, a, events);
  const node = live.find((a) => live.every((b) => isOneWay(a, b)));
  if (node === undefined) return '';
  const isDeaf = (event: number): boolean =>
    live.every((id) => id === node || !history.canSend(id, node, event));
  const attempts = history
    .factsIn(from.event, events)
    .filter((one) => one.fact === 'attempt' && one.node === node && isDeaf(one.event));
  const isDisrupting = attempts.length > 1 && isDeaf(events) && needsQuorum(run.algorithm);
  return explainOneWayLinks(
    run,
    node,
    events,
    isDisrupting ? ', so it keeps starting elections that it cannot win' : '',
  );
}
