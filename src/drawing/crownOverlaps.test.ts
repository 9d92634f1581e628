/** Tests that a crown covers no text, neither a node's label nor a message's name. */
import { expect, it } from 'vitest';
import { buildStageScene, createStageSceneCache } from './buildScene';
import { getOverlapArea } from './geometry';
import { getCrownBox } from './layout/nodeSizes';
import { getSceneBoundingBoxes } from './testing/boundingBoxes';
import { createTestSession, createTestViewOptions } from './testing/fixtures';
import type { StageScene } from './types';

function listCoveredTexts(scene: StageScene): readonly string[] {
  const crowns = scene.nodes
    .filter(({ glyph }) => glyph === 'crown')
    .map((node) => getCrownBox(node, node.radius));
  return getSceneBoundingBoxes(scene).boxes.flatMap(({ what, of, fontPx, ...box }) => {
    const text = { ...box, y: box.y + (box.h - fontPx) / 2, h: fontPx };
    return crowns.some((crown) => getOverlapArea(crown, text) > 4) ? `${what} of ${of}` : [];
  });
}

it.each([
  { algorithm: 'bully', nodes: 5, leader: 'n5', width: 390, height: 390 },
  { algorithm: 'bully', nodes: 25, leader: 'n25', width: 390, height: 390 },
  { algorithm: 'raft', nodes: 5, leader: 'n3', width: 920, height: 530 },
  { algorithm: 'raft', nodes: 4, leader: 'n3', width: 1300, height: 760 },
])('in $algorithm with $nodes nodes, $width px wide', async ({ leader, width, height, ...run }) => {
  const session = await createTestSession({
    ...run,
    ...(run.algorithm === 'raft' && { initial: { leader } }),
  });
  const texts = session.algorithm.presentation.texts.en;
  const words = (key: string): string => texts[key] ?? key;
  const view = createTestViewOptions({ width, height, words, messages: 'all' });
  const cache = createStageSceneCache();
  const covered = new Set<string>();
  let crowns = 0;
  for (let us = 0; us < 24_000; us += 600) {
    session.seekUs(us);
    const scene = buildStageScene(session, view, cache);
    if (scene.nodes.some(({ id, glyph }) => id === leader && glyph === 'crown')) crowns++;
    for (const text of listCoveredTexts(scene)) covered.add(text);
  }
  expect(crowns).toBeGreaterThan(0);
  expect([...covered]).toEqual([]);
});
