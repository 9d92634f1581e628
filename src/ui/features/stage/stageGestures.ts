/**
 * The app's response to each stage gesture: selecting, opening toolbars, cards and menus, moving
 * nodes and partitioning the network.
 */
import type { NodeId } from '../../../engine/protocol';
import { deedOf, strokeMark } from '../../../scene/stroke';
import { positionAt } from '../../../scene/positions';
import type { Point, Scene, SceneView } from '../../../scene/types';
import { wholePoint } from '../../../scene/zoom';
import { closeActs, openActs } from '../../state/stores/actStore';
import { selectMessage, selectNode } from '../../state/stores/selectionStore';
import { holdTool } from '../../state/stores/toolStore';
import { placeNode } from '../../state/stores/viewStore';
import type { App } from '../../state/context/app';
import type { StageGestures, Under } from './pointer';
import { PointerMachine } from './pointer';
import { EDGE_MARGIN } from '../../state/actions/moveGestures';
import { closeIn, needsCloser, pan, pinch } from '../../state/actions/zoomGestures';

/** With more nodes than this, an ambiguous tap zooms in instead of selecting. */
const EASY_FOR_A_FINGER = 15;

/** The node whose toolbar is open, and whether it was opened by keyboard. */
export interface OpenToolbar {
  readonly node: NodeId;
  readonly byKey: boolean;
}

export interface GesturesPort {
  readonly size: () => Pick<SceneView, 'width' | 'height' | 'reserveRight'>;
  readonly scene: () => Scene | null;
  readonly openToolbar: (open: OpenToolbar | null) => void;
  readonly stroke: (points: readonly Point[] | null) => void;
}

/** Cuts the links that the stroke crosses and turns the Partition tool off. */
function finishStroke(
  { session, controls, stores }: App,
  scene: Scene | null,
  points: readonly Point[],
): void {
  if (scene === null) return;
  const positions = new Map<NodeId, Point>(scene.nodes.map((node) => [node.id, node]));
  const deed = deedOf(session.world, strokeMark(session.world, positions, points));
  if (deed === null) return;
  holdTool(stores.tool, 'hand');
  controls.act(deed);
}

/**
 * Returns a handler that opens the target's toolbar or card, or its action menu if `fullMenu` is
 * set.
 */
function opening(app: App, { openToolbar }: GesturesPort) {
  return (what: Under, at: Point, whole: boolean): void => {
    openToolbar(null);
    closeActs(app.stores.acts);
    switch (what.of) {
      case 'node':
        selectNode(app.stores.selection, what.node);
        if (whole) openActs(app.stores.acts, { of: 'node', node: what.node }, false);
        else openToolbar({ node: what.node, byKey: false });
        return;
      case 'message':
        selectMessage(app.stores.selection, what.sent);
        return;
      case 'link': {
        const ends: readonly NodeId[] = [what.a, what.b];
        const [from = what.a, to = what.b] = app.session.world.ids.filter((id) =>
          ends.includes(id),
        );
        selectNode(app.stores.selection, null);
        openActs(app.stores.acts, { of: 'link', from, to }, false, null, at);
        return;
      }
      case 'ground':
        selectNode(app.stores.selection, null);
        if (whole) openActs(app.stores.acts, { of: 'network' }, false, null, at);
    }
  };
}

/** Handlers for the gestures that only change the view: moving nodes, panning and pinching. */
function looking(
  app: App,
  port: GesturesPort,
): Pick<StageGestures, 'moveNode' | 'dropNode' | 'pans' | 'pan' | 'pinch'> {
  /** Node positions before the current drag, or null if no drag is in progress. */
  let before: SceneView['positions'] | null = null;
  const away = (): void => {
    port.openToolbar(null);
    closeActs(app.stores.acts);
  };
  return {
    moveNode: (node, to) => {
      away();
      const { positions, zoom } = app.stores.view.getState();
      before ??= positions;
      placeNode(app.stores.view, node, positionAt(wholePoint(to, zoom), port.size(), EDGE_MARGIN));
    },
    dropNode: (stays) => {
      if (stays) app.controls.nodeMoved();
      else if (before !== null) app.stores.view.setState({ positions: before });
      before = null;
    },
    pans: () => app.stores.view.getState().zoom !== null,
    pan: (dx, dy) => {
      away();
      pan(app, dx, dy);
    },
    pinch: (from, to) => {
      away();
      pinch(app, from, to);
    },
  };
}

export function pointerOf(app: App, port: GesturesPort): PointerMachine {
  const open = opening(app, port);
  return new PointerMachine({
    scene: port.scene,
    press: (what, at, touch) => {
      const scene = port.scene();
      const crowd = touch && scene !== null && scene.nodes.length > EASY_FOR_A_FINGER;
      if (crowd && needsCloser(app, scene, at)) closeIn(app, at);
      else open(what, at, false);
    },
    menu: (what, at) => open(what, at, true),
    ...looking(app, port),
    stroke: port.stroke,
    cut: (points) => finishStroke(app, port.scene(), points),
  });
}
