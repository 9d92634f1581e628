/**
 * Moving a node by keys: arrows shift it, Shift for more, Enter leaves it there, Escape puts it back.
 * Whatever else takes the focus ends the move where it stands. The positions are the view's; undo knows them.
 */
import type { NodeId } from '../../../engine/protocol';
import { insideStage, positionAt } from '../../../scene/positions';
import { wholePoint } from '../../../scene/zoom';
import { moveByKey } from '../stores/toolStore';
import { placeNode } from '../stores/viewStore';
import type { App } from '../context/app';

/** How near to the edge of the stage a node can be dragged, px. */
export const EDGE_MARGIN = 48;

/** How far a press of an arrow moves a node, px of the whole picture; with Shift. */
const STEP_PX = 8;
const LONG_STEP_PX = 48;

const WAYS: { readonly [key: string]: readonly [number, number] } = {
  ArrowRight: [1, 0],
  ArrowLeft: [-1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** Takes a node in hand; its button gets the focus and keeps it while the move lasts. */
export function startMove(app: App, node: NodeId): void {
  const { stores, hands } = app;
  const button = hands.port?.nodeElement(node) ?? null;
  if (button === null) return;
  hands.before = stores.view.getState().positions;
  hands.reached = null;
  moveByKey(stores.tool, node);
  button.focus();
  button.addEventListener('focusout', () => endMove(app, true), { once: true });
}

/** True if the key belongs to the move under way. */
export function moveKey(app: App, node: NodeId, key: string, shift: boolean): boolean {
  if (app.stores.tool.getState().moving !== node) return false;
  const way = WAYS[key];
  if (way !== undefined) nudge(app, node, way, shift ? LONG_STEP_PX : STEP_PX);
  else if (key === 'Enter' || key === 'Escape') endMove(app, key === 'Enter');
  else return false;
  return true;
}

function nudge(
  { stores, hands }: App,
  node: NodeId,
  [dx, dy]: readonly [number, number],
  by: number,
): void {
  const { port } = hands;
  const mark = port?.scene()?.nodes.find(({ id }) => id === node);
  if (port === null || mark === undefined) return;
  const { x, y } = hands.reached ?? wholePoint(mark, stores.view.getState().zoom);
  const to = insideStage({ x: x + dx * by, y: y + dy * by }, port.size(), EDGE_MARGIN);
  hands.reached = to;
  placeNode(stores.view, node, positionAt(to, port.size(), EDGE_MARGIN));
}

/** The move is over: the node stays where it is, or goes back. */
export function endMove({ controls, stores, hands }: App, stays: boolean): void {
  const was = hands.before;
  hands.before = null;
  moveByKey(stores.tool, null);
  if (was === null || was === stores.view.getState().positions) return;
  if (stays) controls.nodeMoved();
  else stores.view.setState({ positions: was });
}

/** Gives a node, or all of them, the position of the algorithm's own picture again. */
export function putBack({ controls, stores }: App, node: NodeId | null): void {
  const { positions } = stores.view.getState();
  const kept = Object.entries(positions).filter(([id]) => node !== null && id !== node);
  stores.view.setState({ positions: Object.fromEntries(kept) });
  controls.nodeMoved();
}
