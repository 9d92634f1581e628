/**
 * Tests that in common states the legend explains every mark and fits on two lines on a desktop.
 */
import { describe, expect, it } from 'vitest';
import { legendOf } from '../../../scene/legend';
import { buildScene } from '../../../scene/buildScene';
import { textWidth } from '../../../scene/fontMetrics';
import { sessionOf, viewOf } from '../../../scene/testing/runs';
import type { Algorithm } from '../../../engine/protocol';
import type { LegendKey } from '../../../scene/legendKey';
import { entryWords } from '../../../scene/legendWords';
import { fill } from '../../../narration/testing/plainly';
import type { Scene, SceneView } from '../../../scene/types';
import type { Command } from '../../../scenario/types';
import { legendTexts } from '../../../i18n/en/legend';
import { isWhole } from '../../../lib/testing/amount';

const TEXT_PX = 14;
/** Widths of the icon, the gap before its label and the gap between entries. */
const DRAWING = 28;
const GAP = 4;
const BETWEEN = 12;
/** A 1280 px page minus its margins. */
const DESK = 1280 - 48;

/**
 * These entries come last and are self-explanatory, so they may be hidden when the legend is full.
 */
const PLAIN: readonly string[] = ['asking', 'waiting', 'crashed', 'paused', 'routine', 'tick'];

const CRASH: Command = { atMs: 2000, do: 'crash', node: 'leader' };
const TEAR: Command = { atMs: 2000, do: 'partition', groups: [['leader', 'any'], ['rest']] };
const CUT: Command = { atMs: 2000, do: 'cut', from: 'n1', to: 'n3', oneWay: true };
const HOLD: Command = { atMs: 2000, do: 'pause', node: 'any' };

const texts: { readonly [key: string]: string } = legendTexts;

function wordsOf(key: LegendKey, scene: Scene, algorithm: Algorithm): string {
  const page: SceneView['words'] = (id, values = {}) =>
    fill(texts[`${id}_${algorithm.mandate}`] ?? texts[id] ?? '', values);
  return entryWords(
    key,
    legendOf(scene),
    algorithm,
    page,
    (id) => algorithm.face.texts.en[id] ?? id,
  );
}

/** Returns the legend key of every mark in the scene. */
function marksOf(scene: Scene): Set<string> {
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
    ['torn', 5, [TEAR]],
    ['cut one way', 5, [CUT]],
    ['paused', 5, [HOLD]],
  ] as const)('explains every mark %s with %i nodes, on two lines', async (_, nodes, commands) => {
    const session = await sessionOf({ algorithm, nodes, seed: '3', commands });
    for (let us = 1_990_000; us < 2_600_000; us += isWhole ? 7000 : 21_000) {
      session.seekUs(us);
      const scene = buildScene(session, viewOf());
      const marks = marksOf(scene);
      for (const mark of marks) expect(legendOf(scene).legend).toContain(mark);
      let lines = 1;
      let wide = 0;
      for (const key of legendOf(scene).legend) {
        if (PLAIN.includes(key)) continue;
        const words = wordsOf(key, scene, session.algorithm);
        expect(words, key).not.toBe('');
        const initial = legendOf(scene).legendInitials[key] ?? '';
        const drawing = initial === '' ? DRAWING : DRAWING + 10;
        const entry = drawing + GAP + textWidth(words, TEXT_PX);
        if (wide + entry > DESK) {
          lines++;
          wide = 0;
        }
        wide += entry + BETWEEN;
      }
      expect(lines, legendOf(scene).legend.join(' ')).toBeLessThanOrEqual(2);
    }
  });
});
