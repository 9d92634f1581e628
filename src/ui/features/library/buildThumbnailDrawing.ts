/** Reduces the cluster view to what is legible in a thumbnail: no text, dots for messages, and a tight crop. */
import { buildStageScene } from '../../../scene/buildScene';
import type { Box, NodeDrawingData, StageScene, StageViewOptions } from '../../../scene/types';
import type { RunView } from '../../../session/types';

export interface ThumbnailDrawing {
  readonly scene: StageScene;
  readonly crop: Box;
}

const VIEW: StageViewOptions = {
  width: 440,
  height: 290,
  messages: 'focus',
  positions: {},
  selected: null,
  gathered: [],
  pickedMessage: null,
  pickedLink: null,
  glide: null,
  stroke: null,
  words: () => '',
};

const MAX_NODE_RADIUS = 26;
/** Node radius as a fraction of the distance between the two closest nodes. */
const NODE_RADIUS_RATIO = 0.33;
/** Space around a node's center that the crop keeps, in node radii. It includes the timer ring. */
const CROP_MARGIN = 1.6;
const MESSAGE_DOT_SIZE = 14;

/**
 * Returns a larger node radius for thumbnails, which have extra space because they show no labels.
 */
function getEnlargedRadius(nodes: readonly NodeDrawingData[]): number {
  const distances = nodes.flatMap((a, at) =>
    nodes.slice(at + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y)),
  );
  return Math.min(MAX_NODE_RADIUS, Math.min(...distances) * NODE_RADIUS_RATIO);
}

function getCrop(nodes: readonly NodeDrawingData[], circle: StageScene['table']): Box {
  const margin = Math.max(...nodes.map(({ radius }) => radius)) * CROP_MARGIN;
  const [xs, ys] = [nodes.map(({ x }) => x), nodes.map(({ y }) => y)];
  // With few nodes, the circle on which they are arranged extends beyond the nodes' bounding box.
  const reach = circle.radius - margin;
  if (reach > 0) ys.push(circle.y - reach, circle.y + reach);
  const [x, y] = [Math.min(...xs) - margin, Math.min(...ys) - margin];
  return { x, y, w: Math.max(...xs) + margin - x, h: Math.max(...ys) + margin - y };
}

export function buildThumbnailDrawing(run: RunView): ThumbnailDrawing {
  const scene = buildStageScene(run, VIEW);
  // Larger nodes would cover the arrowheads of a ring.
  const minRadius = scene.ring.length > 0 ? 0 : getEnlargedRadius(scene.nodes);
  const nodes = scene.nodes.map((node) => ({
    ...node,
    radius: Math.max(node.radius, minRadius),
    label: null,
    plate: null,
    place: 0,
  }));
  const messages = scene.messages.map((message) =>
    message.form === 'pill'
      ? {
          ...message,
          form: 'dot' as const,
          x: message.lineX,
          y: message.lineY,
          w: MESSAGE_DOT_SIZE,
          h: MESSAGE_DOT_SIZE,
        }
      : message,
  );
  return { scene: { ...scene, nodes, messages }, crop: getCrop(nodes, scene.table) };
}
