/**
 * What the page does with each gesture on the stage: selects, opens toolbars, cards and menus, positions
 * nodes, cuts. The gestures themselves are the pointer machine's.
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

/** Up to so many nodes a finger meets each at once. */
const EASY_FOR_A_FINGER = 15;

/** The node whose toolbar is open, and whether a key opened it. */
export interface OpenToolbar {
  readonly node: NodeId;
  readonly byKey: boolean;
}

/** What the gestures need of the stage. */
export interface GesturesPort {
  readonly size: () => Pick<SceneView, 'width' | 'height' | 'reserveRight'>;
  readonly scene: () => Scene | null;
  readonly openToolbar: (open: OpenToolbar | null) => void;
  readonly stroke: (points: readonly Point[] | null) => void;
}

/** Cuts what the stroke crosses and returns to the hand. */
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

/** Opens what belongs to the thing: a toolbar or card, or (`whole`) everything that can be done to it. */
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

/** The part of the gestures that changes how the cluster is looked at. */
function looking(
  app: App,
  port: GesturesPort,
): Pick<StageGestures, 'moveNode' | 'dropNode' | 'pans' | 'pan' | 'pinch'> {
  /** Positions before the drag under way; null while there is none. */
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

/** The pointer machine of a stage, told what the page does with its gestures. */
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
