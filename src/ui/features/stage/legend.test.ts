/**
 * Tests that in common states the legend explains every mark and fits on two lines on a desktop.
 */
import { describe, expect, it } from 'vitest';
import { buildLegend } from '../../../scene/legend';
import { buildScene } from '../../../scene/buildScene';
import { estimateTextWidth } from '../../../scene/fontMetrics';
import { createTestSession, createTestViewOptions } from '../../../scene/testing/fixtures';
import type { Algorithm } from '../../../engine/protocol';
import type { LegendKey } from '../../../scene/legendKey';
import { formatLegendEntry } from '../../../scene/legendText';
import { fillTemplate } from '../../../narration/testing/testTranslator';
import type { Scene, SceneViewOptions } from '../../../scene/types';
import type { Command } from '../../../scenario/types';
import { legendTexts } from '../../../i18n/en/legend';
import { isFullTestRun } from '../../../lib/testing/testDepth';

const TEXT_PX = 14;
/** Widths of the icon, the gap before its label and the gap between entries. */
const ICON_PX = 28;
const ICON_GAP_PX = 4;
const ENTRY_GAP_PX = 12;
/** A 1280 px page minus its margins. */
const DESKTOP_WIDTH_PX = 1280 - 48;

/**
 * These entries come last and are self-explanatory, so they may be hidden when the legend is full.
 */
const SELF_EXPLANATORY_KEYS: readonly string[] = [
  'asking',
  'waiting',
  'crashed',
  'paused',
  'routine',
  'tick',
];

const CRASH: Command = { atMs: 2000, do: 'crash', node: 'leader' };
const PARTITION: Command = { atMs: 2000, do: 'partition', groups: [['leader', 'any'], ['rest']] };
const CUT: Command = { atMs: 2000, do: 'cut', from: 'n1', to: 'n3', oneWay: true };
const PAUSE: Command = { atMs: 2000, do: 'pause', node: 'any' };

const texts: { readonly [key: string]: string } = legendTexts;

function getEntryLabel(key: LegendKey, scene: Scene, algorithm: Algorithm): string {
  const page: SceneViewOptions['words'] = (id, values = {}) =>
    fillTemplate(texts[`${id}_${algorithm.leadershipRule}`] ?? texts[id] ?? '', values);
  return formatLegendEntry(
    key,
    buildLegend(scene),
    algorithm,
    page,
    (id) => algorithm.presentation.texts.en[id] ?? id,
  );
}

/** Returns the legend key of every mark in the scene. */
function getDrawnMarks(scene: Scene): Set<string> {
  const marks = new Set<string>();
  for (const node of scene.nodes) {
    if (!node.up) marks.add('crashed');
    if (node.paused) marks.add('paused');
    if (node.glyph === 'crown') {
      const how = node.seated ? 'leader' : node.elected ? 'elected' : 'claims';
      marks.add(node.split ? 'split' : how);
    }
    if (node.glyph === 'hand') marks.add('asking');
    const { ring, label } = node;
    if (ring?.kind === 'voters') marks.add(ring.crowd ? 'notch' : 'votes');
    if (ring?.kind === 'window') marks.add('window');
    if (ring?.kind === 'countdown') {
      marks.add(ring.racing ? 'race' : 'countdown');
      if (ring.racing && ring.first) marks.add('first');
    }
    if (label?.flag?.leader === null) marks.add('unknown');
    else if (label?.flag) marks.add(label.flag.differs ? 'flag' : 'belief');
    if (label?.tally) marks.add(ring?.kind === 'voters' ? 'tally' : 'agreed');
    if (node.pulse > 0) marks.add('pulse');
    if (label?.cells) marks.add('cells');
  }
  for (const { form, shape, word } of scene.messages) {
    // A pill that shows its message name needs no legend entry.
    if (form !== 'pill' || word !== '') marks.add(form === 'tick' ? 'tick' : shape);
  }
  for (const { kind } of scene.breaks) marks.add(kind === 'loss' ? 'lost' : 'broken');
  if (scene.tear) marks.add('tear');
  for (const { state, torn } of scene.links) {
    if (state === 'oneWay') marks.add('oneWay');
    if (state === 'cut' && !torn) marks.add('cut');
  }
  return marks;
}

describe.each(['raft', 'bully', 'ring'])('the legend of %s', (algorithm) => {
  it.each([
    ['at rest', 5, []],
    ['at rest', 25, []],
    ['in an election', 5, [CRASH]],
    ['in an election', 9, [CRASH]],
    ['in an election', 25, [CRASH]],
    ['torn', 5, [PARTITION]],
    ['cut one way', 5, [CUT]],
    ['paused', 5, [PAUSE]],
  ] as const)('explains every mark %s with %i nodes, on two lines', async (_, nodes, commands) => {
    const session = await createTestSession({ algorithm, nodes, seed: '3', commands });
    for (let us = 1_990_000; us < 2_600_000; us += isFullTestRun ? 7000 : 21_000) {
      session.seekUs(us);
      const scene = buildScene(session, createTestViewOptions());
      const marks = getDrawnMarks(scene);
      for (const mark of marks) expect(buildLegend(scene).legend).toContain(mark);
      let lines = 1;
      let lineWidth = 0;
      for (const key of buildLegend(scene).legend) {
        if (SELF_EXPLANATORY_KEYS.includes(key)) continue;
        const words = getEntryLabel(key, scene, session.algorithm);
        expect(words, key).not.toBe('');
        const initial = buildLegend(scene).legendInitials[key] ?? '';
        const drawing = initial === '' ? ICON_PX : ICON_PX + 10;
        const entry = drawing + ICON_GAP_PX + estimateTextWidth(words, TEXT_PX);
        if (lineWidth + entry > DESKTOP_WIDTH_PX) {
          lines++;
          lineWidth = 0;
        }
        lineWidth += entry + ENTRY_GAP_PX;
      }
      expect(lines, buildLegend(scene).legend.join(' ')).toBeLessThanOrEqual(2);
    }
  });
});
