/**
 * Moves a node with the keyboard: arrow keys move it, Shift increases the step, Enter confirms and
 * Escape cancels. Losing focus also confirms. Positions are view state and can be undone.
 */
import type { NodeId } from '../../../engine/protocol';
import { insideStage, positionAt } from '../../../scene/positions';
import { wholePoint } from '../../../scene/zoom';
import { moveByKey } from '../stores/toolStore';
import { placeNode } from '../stores/viewStore';
import type { App } from '../context/app';

/** The minimum distance between a moved node and the edge of the cluster view. */
export const EDGE_MARGIN = 48;

/** The distance per key press in unzoomed px, without and with Shift. */
const STEP_PX = 8;
const LONG_STEP_PX = 48;

const WAYS: { readonly [key: string]: readonly [number, number] } = {
  ArrowRight: [1, 0],
  ArrowLeft: [-1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** Focuses the node's button. The move lasts as long as the button has focus. */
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

/** Returns true if the key was handled as part of the current move. */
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

/** Keeps the new position if `shouldCommit` is set, and restores the old one otherwise. */
export function endMove({ controls, stores, hands }: App, stays: boolean): void {
  const was = hands.before;
  hands.before = null;
  moveByKey(stores.tool, null);
  if (was === null || was === stores.view.getState().positions) return;
  if (stays) controls.nodeMoved();
  else stores.view.setState({ positions: was });
}

/** Restores the default position of a node, or of all nodes if `node` is null. */
export function putBack({ controls, stores }: App, node: NodeId | null): void {
  const { positions } = stores.view.getState();
  const kept = Object.entries(positions).filter(([id]) => node !== null && id !== node);
  stores.view.setState({ positions: Object.fromEntries(kept) });
  controls.nodeMoved();
}
