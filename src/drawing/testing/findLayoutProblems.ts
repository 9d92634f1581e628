/** A test helper that finds layout problems in a scene. */
import { distanceToBox, isBoxWithinBounds, doBoxesOverlap } from '../geometry';
import { getSceneBoundingBoxes } from './boundingBoxes';
import { buildJaggedLine } from '../network/partitionGapGeometry';
import { CROWN_REACH } from '../layout/nodeSizes';
import type { StageScene } from '../types';

/**
 * Describes every clipped, overlapping or undersized label, and every node that is hard to click.
 */
export function findLayoutProblems(scene: StageScene, width: number): readonly string[] {
  const { boxes, hits } = getSceneBoundingBoxes(scene);
  const problems: string[] = [];
  const textBoxes = boxes.filter((box) => box.what !== 'node' && box.what !== 'pill');
  for (const box of textBoxes) {
    if (!isBoxWithinBounds(box, width, scene.height))
      problems.push(`${box.what} of ${box.of} is clipped`);
    for (const node of scene.nodes) {
      if (distanceToBox(node, box) < node.radius)
        problems.push(`${box.what} of ${box.of} on ${node.id}`);
    }
    for (const other of textBoxes) {
      if (other.of < box.of && doBoxesOverlap(box, other)) {
        problems.push(`${box.what} of ${box.of} on ${other.what} of ${other.of}`);
      }
    }
    for (const [a, b] of scene.partitionGap?.lines ?? []) {
      const through = buildJaggedLine(a, b, 6, 22).some((point) => distanceToBox(point, box) < 4);
      if (through) problems.push(`the partition gap runs through ${box.what} of ${box.of}`);
    }
  }
  for (const box of boxes) {
    if (box.what !== 'node' && box.fontPx < 13)
      problems.push(`${box.what} of ${box.of} is too small`);
  }
  for (const { id, y, radius, glyph } of scene.nodes) {
    if (glyph === 'crown' && y < radius * CROWN_REACH - 1)
      problems.push(`the crown of ${id} is clipped`);
  }
  for (const hit of hits) if (hit.diameter < 24) problems.push(`${hit.node} is hard to hit`);
  return problems;
}
