/**
 * Computes the bounding boxes of the labels, nodes and messages in the cluster view. Tests use the
 * boxes to detect overlaps, clipping, and text or click targets that are too small.
 */
import type { NodeId } from '../../engine/protocol';
import { getExclusiveHitRadius } from '../hitTest';
import { MESSAGE_PILL_FONT_PX } from '../messages/messagePillSizes';
import type { LabelPartBox } from '../nodes/nodeLabelLayout';
import { getNodeLabelBoxes } from '../nodes/nodeLabelLayout';
import type { Box, StageScene } from '../types';

export interface SceneElementBox extends Box {
  readonly what: LabelPartBox['what'] | 'node' | 'pill';
  readonly of: string;
  /** Font size, or 0 for an element that is not text. */
  readonly fontPx: number;
}

export interface SceneBoundingBoxes {
  readonly boxes: readonly SceneElementBox[];
  /** For each node, the diameter of the area in which a click selects only that node, in px. */
  readonly hits: readonly { readonly node: NodeId; readonly diameter: number }[];
}

/**
 * Returns the bounding box of every element in the cluster view that must not be covered or
 * clipped.
 */
export function getSceneBoundingBoxes(scene: StageScene): SceneBoundingBoxes {
  const boxes: SceneElementBox[] = [];
  for (const node of scene.nodes) {
    boxes.push({
      what: 'node',
      of: node.id,
      fontPx: 0,
      x: node.x - node.radius,
      y: node.y - node.radius,
      w: node.radius * 2,
      h: node.radius * 2,
    });
    boxes.push(...getNodeLabelBoxes(node));
  }
  for (const mark of scene.messages) {
    if (mark.form !== 'pill') continue;
    boxes.push({
      what: 'pill',
      of: mark.name,
      fontPx: MESSAGE_PILL_FONT_PX,
      x: mark.x - mark.w / 2,
      y: mark.y - mark.h / 2,
      w: mark.w,
      h: mark.h,
    });
  }
  const hits = scene.nodes.map((node) => ({
    node: node.id,
    diameter: 2 * getExclusiveHitRadius(scene, node.id),
  }));
  return { boxes, hits };
}
