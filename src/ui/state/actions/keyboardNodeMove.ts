/**
 * Moves a node with the keyboard: arrow keys move it, Shift increases the step, Enter confirms and
 * Escape cancels. Losing focus also confirms. Positions are view state and can be undone.
 */
import type { NodeId } from '../../../engine/protocol';
import { clampToStage, toRelativeStagePosition } from '../../../drawing/layout/nodeLayout';
import { toUnzoomedPoint } from '../../../drawing/layout/stageZoom';
import { setMovingNode } from '../stores/pointerToolStore';
import { setNodePosition } from '../stores/runViewSettingsStore';
import type { App } from '../context/appContext';

/** The minimum distance between a moved node and the edge of the cluster view. */
export const NODE_EDGE_MARGIN_PX = 48;

/** The distance per key press in unzoomed px, without and with Shift. */
const STEP_PX = 8;
const LONG_STEP_PX = 48;

const ARROW_DIRECTIONS: { readonly [key: string]: readonly [number, number] } = {
  ArrowRight: [1, 0],
  ArrowLeft: [-1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** Focuses the node's button. The move lasts as long as the button has focus. */
export function startKeyboardNodeMove(app: App, node: NodeId): void {
  const { stores, gestures } = app;
  const button = gestures.port?.nodeElement(node) ?? null;
  if (button === null) return;
  gestures.positionsBeforeMove = stores.view.getState().positions;
  gestures.movedTo = null;
  setMovingNode(stores.tool, node);
  button.focus();
  button.addEventListener('focusout', () => endKeyboardNodeMove(app, true), { once: true });
}

/** Returns true if the key was handled as part of the current move. */
export function handleNodeMoveKey(app: App, node: NodeId, key: string, shift: boolean): boolean {
  if (app.stores.tool.getState().moving !== node) return false;
  const direction = ARROW_DIRECTIONS[key];
  if (direction !== undefined) nudge(app, node, direction, shift ? LONG_STEP_PX : STEP_PX);
  else if (key === 'Enter' || key === 'Escape') endKeyboardNodeMove(app, key === 'Enter');
  else return false;
  return true;
}

function nudge(
  { stores, gestures }: App,
  node: NodeId,
  [dx, dy]: readonly [number, number],
  by: number,
): void {
  const { port } = gestures;
  const mark = port?.scene()?.nodes.find(({ id }) => id === node);
  if (port === null || mark === undefined) return;
  const { x, y } = gestures.movedTo ?? toUnzoomedPoint(mark, stores.view.getState().zoom);
  const to = clampToStage({ x: x + dx * by, y: y + dy * by }, port.size(), NODE_EDGE_MARGIN_PX);
  gestures.movedTo = to;
  setNodePosition(stores.view, node, toRelativeStagePosition(to, port.size(), NODE_EDGE_MARGIN_PX));
}

/** Keeps the new position if `shouldCommit` is set, and restores the old one otherwise. */
export function endKeyboardNodeMove(
  { controls, stores, gestures }: App,
  shouldCommit: boolean,
): void {
  const previous = gestures.positionsBeforeMove;
  gestures.positionsBeforeMove = null;
  setMovingNode(stores.tool, null);
  if (previous === null || previous === stores.view.getState().positions) return;
  if (shouldCommit) controls.nodeMoved();
  else stores.view.setState({ positions: previous });
}

/** Restores the default position of a node, or of all nodes if `node` is null. */
export function resetNodePosition({ controls, stores }: App, node: NodeId | null): void {
  const { positions } = stores.view.getState();
  const kept = Object.entries(positions).filter(([id]) => node !== null && id !== node);
  stores.view.setState({ positions: Object.fromEntries(kept) });
  controls.nodeMoved();
}
