/**
 * Tests that the full legend explains every unlabeled symbol drawn in common cluster states.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { buildStageLegend } from '../../../drawing/legend/buildLegend';
import { buildStageScene } from '../../../drawing/buildScene';
import { getNodeLabelBoxes } from '../../../drawing/nodes/nodeLabelLayout';
import { createTestSession, createTestViewOptions } from '../../../drawing/testing/fixtures';
import type { Algorithm, Command } from '../../../engine/protocol';
import type { LegendKey } from '../../../drawing/legend/legendSymbolIds';
import { formatLegendEntry, omitRepeatedMessage } from '../../../drawing/legend/legendText';
import type { StageScene, StageViewOptions } from '../../../drawing/types';
import { legendTexts } from '../../../i18n/en/legend';
import { fillTemplate } from '../../../lib/textFormats';

const CRASH: Command = { atMs: 2000, do: 'crash', node: 'leader' };
const PARTITION: Command = { atMs: 2000, do: 'partition', groups: [['leader', 'any'], ['rest']] };
const CUT: Command = { atMs: 2000, do: 'cut', from: 'n1', to: 'n3', oneWay: true };
const PAUSE: Command = { atMs: 2000, do: 'pause', node: 'any' };

const texts: { readonly [key: string]: string } = legendTexts;

function getEntryLabel(key: LegendKey, scene: StageScene, algorithm: Algorithm): string {
  const page: StageViewOptions['words'] = (id, values = {}) =>
    fillTemplate(texts[`${id}_${algorithm.leadershipRule}`] ?? texts[id] ?? '', values);
  return formatLegendEntry(
    key,
    buildStageLegend(scene),
    algorithm,
    page,
    (id) => algorithm.presentation.texts.en[id] ?? id,
  );
}

/** Returns the legend key of every symbol in the cluster drawing. */
function getDrawnMarks(scene: StageScene): Set<string> {
  const marks = new Set<string>();
  for (const node of scene.nodes) {
    if (!node.up) marks.add('crashed');
    if (node.paused) marks.add('paused');
    if (node.glyph === 'crown') {
      const how = node.seated ? 'leader' : node.elected ? 'elected' : 'claims';
      marks.add(node.split ? 'split' : how);
    }
    if (node.glyph === 'hand') marks.add('asking');
    const { ring } = node;
    if (ring?.kind === 'voters') marks.add(ring.crowd ? 'notch' : 'votes');
    if (ring?.kind === 'window') marks.add('window');
    if (ring?.kind === 'countdown') marks.add('countdown');
    for (const { what, isShort } of getNodeLabelBoxes(node)) {
      if (what === 'tally' && isShort) marks.add(ring?.kind === 'voters' ? 'tally' : 'agreed');
      if (what === 'cells') marks.add('cells');
    }
  }
  for (const { form, shape, word, isHeartbeat } of scene.messages) {
    // A message that is drawn with its name needs no legend entry.
    if (form !== 'pill' || word !== '')
      marks.add(isHeartbeat ? 'heartbeat' : form === 'tick' ? 'tick' : shape);
  }
  for (const { kind } of scene.breaks) marks.add(kind === 'loss' ? 'lost' : 'broken');
  for (const { kind } of scene.ties) marks.add(kind);
  if (scene.partitionGap) marks.add('partition');
  for (const { state, crossesPartition } of scene.links) {
    if (state === 'oneWay') marks.add('oneWay');
    if (state === 'cut' && !crossesPartition) marks.add('cut');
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
    ['partitioned', 5, [PARTITION]],
    ['cut one way', 5, [CUT]],
    ['paused', 5, [PAUSE]],
  ] as const)('explains every mark %s with %i nodes', async (_, nodes, commands) => {
    const session = await createTestSession({ algorithm, nodes, seed: '3', commands });
    for (let us = 1_990_000; us < 2_600_000; us += 7000) {
      session.seekUs(us);
      const scene = buildStageScene(session, createTestViewOptions());
      const marks = getDrawnMarks(scene);
      for (const mark of marks) expect(buildStageLegend(scene).legend).toContain(mark);
      for (const key of buildStageLegend(scene).legend)
        expect(getEntryLabel(key, scene, session.algorithm), key).not.toBe('');
    }
  });
});

it('calls a partitioned leader stale as soon as it cannot act', async () => {
  const session = await createTestSession({
    algorithm: 'raft',
    nodes: 5,
    seed: '3',
    commands: [PARTITION],
  });
  const getLabelAt = (us: number): string => {
    session.seekUs(us);
    return getEntryLabel(
      'claims',
      buildStageScene(session, createTestViewOptions()),
      session.algorithm,
    );
  };
  for (const us of [2_010_000, 4_000_000]) expect(getLabelAt(us)).toMatch(/^stale leader/);
});

it('lists a message once if it is drawn both as a heart and as a pill', () => {
  const tick = { icon: { of: 'heartbeat' }, text: 'AppendEntries or Order' } as const;
  const repeated = { icon: { of: 'routine' }, text: 'AppendEntries' } as const;
  const other = { ...repeated, text: 'PING' } as const;
  expect(omitRepeatedMessage([tick, repeated])).toEqual([tick]);
  expect(omitRepeatedMessage([tick, other])).toEqual([tick, other]);
});
