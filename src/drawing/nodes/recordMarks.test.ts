/**
 * Tests watch arrows, countdown bars, the record card and a ring's tear on real runs.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import type { Command } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import type { Session } from '../../session/types';
import { buildStageScene } from '../buildScene';
import { distance, distanceToBox, doBoxesOverlap, isBoxWithinBounds } from '../geometry';
import { getNodeLabelBoxes } from './nodeLabelLayout';
import { getSceneBoundingBoxes } from '../testing/boundingBoxes';
import { findLayoutProblems } from '../testing/findLayoutProblems';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';
import type { StageScene } from '../types';
import { getEyeBox } from '../network/watchArrows';
import { fillTemplate } from '../../lib/textFormats';

const LAPTOP = { width: 778, height: 462 };
const PHONE = { width: 390, height: 398 };

const WATCH: Partial<Scenario> = {
  algorithm: 'successor-watch',
  nodes: [12, 3, 80, 5, 32, 6].map((priority) => ({ id: String(priority), priority })),
  commands: [{ atMs: 1000, do: 'crash', node: '80' }],
};
const VOTING: Partial<Scenario> = { algorithm: 'chubby', params: { clients: 0 } };

const split = (...side: string[]): Command[] => [
  { atMs: 3900, do: 'partition', groups: [side, ['rest']] },
];

function draw(run: Session, size = LAPTOP) {
  const { en } = run.algorithm.presentation.texts;
  const words = (key: string, values = {}) => fillTemplate(en[key] ?? key, values);
  return buildStageScene(run, createTestViewOptions({ ...size, words }));
}

async function runUntil(scenario: Partial<Scenario>, ms: number) {
  const run = await createTestSession(scenario);
  run.seekUs(ms * 1000);
  return run;
}

const findNode = ({ nodes }: StageScene, id: string) => nodes.find((node) => node.id === id)!;
const readLabel = (scene: StageScene, id: string) =>
  getNodeLabelBoxes(findNode(scene, id)).map(({ what, text }) => text || what);

it('chains the IDs clockwise from a gap on top, with arrows on the rim', async () => {
  const scene = draw(await runUntil(WATCH, 1440));
  expect(scene.ties.map(({ kind, from, to }) => `${from} ${kind} ${to}`).toSorted()).toEqual([
    '12 watch 32',
    '3 watch 5',
    '32 watchSilent 80',
    '5 watch 6',
    '6 watch 12',
  ]);
  for (const { end } of scene.ties)
    expect(distance(end, scene.table)).toBeCloseTo(scene.table.radius);
  expect(findNode(scene, '3').y).toBeCloseTo(findNode(scene, '80').y);
  expect(findNode(scene, '3').x).toBeGreaterThan(findNode(scene, '80').x);
  expect(readLabel(scene, '80')).toEqual(['Crashed', 'was the leader']);
});

it.each([5, 6])('keeps the labeled messages of %i nodes off the eyes', async (nodes) => {
  const run = await createTestSession({ algorithm: 'successor-watch', nodes });
  let labeled = 0;
  for (let ms = 1; ms < 30; ms++) {
    run.seekUs(ms * 1000);
    const { messages, ties } = draw(run);
    for (const { x, y, w, h } of messages.filter(({ form }) => form === 'pill')) {
      const box = { x: x - w / 2, y: y - h / 2, w, h };
      expect(ties.filter((tie) => doBoxesOverlap(getEyeBox(tie), box))).toEqual([]);
      labeled++;
    }
  }
  expect(labeled).toBeGreaterThan(30);
});

it.each([LAPTOP, { width: 900, height: 500 }])(
  'keeps labels off the arrowheads at $width px',
  async (size) => {
    const { nodes, ties } = draw(await runUntil({ algorithm: 'successor-watch' }, 100), size);
    expect(ties).toHaveLength(4);
    for (const box of nodes.flatMap(getNodeLabelBoxes))
      for (const { end } of ties) expect(distanceToBox(end, box)).toBeGreaterThan(13);
  },
);

it.each([LAPTOP, PHONE])(
  'counts a candidate’s own vote at once, and always names the master, at $width px',
  async (size) => {
    const run = await runUntil(VOTING, 2000);
    const master = run.world.leaderships[0]!.node;
    const labels = Array.from({ length: run.playhead.event }, (_, event) => {
      run.seekEvent(event);
      return { role: run.world.node(master).role, lines: readLabel(draw(run, size), master) };
    });
    expect(labels.find(({ role }) => role === 'candidate')!.lines).toContain('1 vote, needs 3');
    const inOffice = labels.filter(({ role }) => role === 'master').map(({ lines }) => lines);
    expect(inOffice).toContainEqual(['Master', '1 vote, needs 3']);
    expect(inOffice.filter(([title]) => title !== 'Master')).toEqual([]);
  },
);

it('calls a watcher elected once it has a majority of ACKs', async () => {
  const run = await runUntil({ ...WATCH, params: { variant: 'majority' } }, 3000);
  run.seekUs(run.selfBeliefs.find(({ node }) => node === '32')!.fromUs + 1);
  expect(readLabel(draw(run), '32')).toEqual(['Elected', 'epoch 2']);
});

it('counts down to the instant at which the node acts', async () => {
  const run = await runUntil(WATCH, 1440);
  const { value, isLow } = findNode(draw(run), '32').label!.countdown!;
  expect(isLow).toBe(true);
  expect(readLabel(draw(run, PHONE), '32')).toEqual(['Takes over in', 'bar']);
  const dueUs = (1440 + Number.parseInt(value)) * 1000;
  run.seekUs(dueUs - 1000);
  expect(run.world.node('32').belief.leader).not.toBe('32');
  run.seekUs(dueUs + 1);
  expect(run.world.node('32').belief.leader).toBe('32');
  expect(findNode(draw(run), '32').label!.countdown).toBeNull();
});

it('draws a line for each counted vote, and hatches the lease until it is won', async () => {
  const run = await runUntil(VOTING, 4000);
  const won = draw(run).cards[0]!.rows.find(({ status }) => status === 'leading')!;
  const master = run.world.leaderships[0]!.node;
  expect([won.texts[0]!.text, won.bar!.mark.isUngranted]).toEqual([master, false]);
  const scene = Array.from({ length: 60 }, (_, event) => {
    run.seekEvent(event);
    return draw(run);
  }).find((one) => findNode(one, master).label?.tally?.have === 2)!;
  expect(scene.ties.filter(({ kind, to }) => kind === 'vote' && to === master)).toHaveLength(1);
  expect(scene.cards[0]!.rows.at(-1)!.bar!.mark.isUngranted).toBe(true);
});

it('names the master’s announcement, and keeps its first write in the background', async () => {
  const run = await runUntil(VOTING, 4000);
  run.seekUs(run.leadershipPeriods[0]!.fromUs + 2000);
  const { messages } = draw(run);
  expect(messages.filter(({ shape, form }) => shape === 'routine' && form !== 'tick')).toEqual([]);
  expect(messages.map(({ text }) => text)).toContain('RENEW');
});

it.each([LAPTOP, PHONE])('keeps labels, bars and the card apart at $width px', async (size) => {
  for (const nodes of [3, 5, 6, 9]) {
    for (const commands of [[], split('n1', 'n2')]) {
      const scene = draw(await runUntil({ ...VOTING, nodes, commands }, 4000), size);
      const { box } = scene.cards[0]!;
      expect(findLayoutProblems(scene, size.width)).toEqual([]);
      expect(isBoxWithinBounds(box, size.width, size.height)).toBe(true);
      expect(getSceneBoundingBoxes(scene).boxes.filter((one) => doBoxesOverlap(one, box))).toEqual(
        [],
      );
    }
  }
});

it('tears a ring between neighbors, and colors sides that are interleaved', async () => {
  const apart = draw(await runUntil({ algorithm: 'ring', commands: split('n5', 'n1') }, 4000));
  expect([apart.partitionGap?.lines.length, apart.grounds.length]).toEqual([1, 0]);
  const mixed = draw(await runUntil({ algorithm: 'ring', commands: split('n1', 'n3') }, 4000));
  expect([mixed.partitionGap, mixed.grounds.length]).toEqual([null, 5]);
});
