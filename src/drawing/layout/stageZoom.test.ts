/**
 * Tests that zooming keeps the point under the pointer fixed, stays within bounds, and keeps the
 * text size.
 */
import { describe, expect, it } from 'vitest';
import { buildStageScene } from '../buildScene';
import { toUnzoomedPoint } from './stageZoom';
import { getSceneBoundingBoxes } from '../testing/boundingBoxes';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';
import type { StageZoom } from '../types';
import { MAX_STAGE_ZOOM, clampZoom, panStage, zoomAroundPoint, getZoomStep } from './stageZoom';

const STAGE = { width: 920, height: 520 };
const POINT = { x: 500, y: 300 };

async function buildZoomedScene(nodes: number, zoom: StageZoom | null) {
  const session = await createTestSession({ nodes });
  session.seekUs(900_000);
  return buildStageScene(session, createTestViewOptions({ ...STAGE, zoom }));
}

describe('zoomAroundPoint', () => {
  it('keeps the point under the pointer fixed when zooming in and out', () => {
    const before = toUnzoomedPoint(POINT, null);
    let zoom = zoomAroundPoint(null, 1.7, POINT, STAGE);
    zoom = zoomAroundPoint(zoom, 1.4, POINT, STAGE);
    expect(toUnzoomedPoint(POINT, zoom).x).toBeCloseTo(before.x);
    expect(toUnzoomedPoint(POINT, zoom).y).toBeCloseTo(before.y);
    zoom = zoomAroundPoint(zoom, 0.8, POINT, STAGE);
    expect(toUnzoomedPoint(POINT, zoom).x).toBeCloseTo(before.x);
  });

  it('limits the scale to between 1 and 6', () => {
    expect(zoomAroundPoint(null, 100, POINT, STAGE)?.scale).toBe(MAX_STAGE_ZOOM);
    expect(zoomAroundPoint({ scale: 2, x: 10, y: 10 }, 0.1, POINT, STAGE)).toBeNull();
    expect(zoomAroundPoint(null, 0.5, POINT, STAGE)).toBeNull();
  });

  it('never pans beyond the scene', () => {
    expect(clampZoom({ scale: 2, x: -50, y: 9999 }, STAGE)).toEqual({ scale: 2, x: 0, y: 520 });
    expect(panStage({ scale: 2, x: 900, y: 100 }, -500, 20, STAGE)).toEqual({
      scale: 2,
      x: 920,
      y: 80,
    });
  });
});

describe('zoomed scene', () => {
  it('scales node positions and the cluster circle exactly', async () => {
    const zoom = { scale: 2.5, x: 300, y: 120 };
    const [unzoomed, zoomedIn] = [await buildZoomedScene(5, null), await buildZoomedScene(5, zoom)];
    unzoomed.nodes.forEach((node, index) => {
      expect(zoomedIn.nodes[index]!.x).toBeCloseTo(node.x * 2.5 - 300);
      expect(zoomedIn.nodes[index]!.y).toBeCloseTo(node.y * 2.5 - 120);
    });
    expect(zoomedIn.table.radius).toBeCloseTo(unzoomed.table.radius * 2.5);
    expect(zoomedIn.table.x).toBeCloseTo(unzoomed.table.x * 2.5 - 300);
  });

  it('labels every node of a large cluster at the normal font size', async () => {
    const zoomedIn = await buildZoomedScene(50, { scale: 4, x: 0, y: 0 });
    expect(zoomedIn.nodes.every(({ label }) => label !== null)).toBe(true);
    for (const { fontPx, what } of getSceneBoundingBoxes(zoomedIn).boxes) {
      if (fontPx > 0) expect(fontPx, what).toBeGreaterThanOrEqual(13);
    }
    for (const { diameter } of getSceneBoundingBoxes(zoomedIn).hits)
      expect(diameter).toBeGreaterThan(60);
  });

  it('moves labels only at a few zoom steps', async () => {
    const steps = new Set<number>();
    for (let scale = 1; scale <= MAX_STAGE_ZOOM; scale += 0.01) steps.add(getZoomStep(scale));
    expect(steps.size).toBeLessThanOrEqual(11);
    const offsets = async (scale: number) =>
      (await buildZoomedScene(9, { scale, x: 0, y: 0 })).nodes.map(({ x, y, label }) => [
        Math.round((label?.box.x ?? 0) - x),
        Math.round((label?.box.y ?? 0) - y),
      ]);
    expect(await offsets(2.15)).toEqual(await offsets(2.4));
  });
});
