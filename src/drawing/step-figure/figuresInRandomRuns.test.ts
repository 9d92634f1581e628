/**
 * Checks the figure of each step against the trace, in random runs of every algorithm and workload.
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { generateFuzzTrial } from '../../fuzz/generateTrial';
import { listSeeds } from '../../lib/testing/testDepth';
import { listSteps } from '../../narration/steps/stepList';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
} from '../../session/testing/runScenarioDocument';
import type { RunView, Session } from '../../session/types';
import { buildStageScene, createStageSceneCache } from '../buildScene';
import { distance, distanceToBox, doBoxesOverlap, isBoxWithinBounds } from '../geometry';
import { createTestViewOptions } from '../testing/fixtures';
import type { StageScene } from '../types';
import { listFigureObstacles } from './addStepFigure';

const EVENTS = 900;
const STEPS = 24;
const SIZES = [
  { width: 920, height: 530 },
  { width: 390, height: 360 },
];

/** Reads the fate from the messages in flight and the past events, and not from the trace's records. */
function findKnownFate(run: RunView, sent: number) {
  const { trace, playhead, commands } = run;
  const isDropped = commands.some(
    ({ command, outcome }) =>
      command.do === 'drop' && outcome?.message === sent && outcome.event < playhead.event,
  );
  if (!isDropped && run.flights().some((flight) => flight.sent === sent)) return 'flying';
  for (let event = trace.sent(sent).sentBy; event < playhead.event; event++)
    if (trace.messageOf(event) === sent && trace.kind(event) === 'deliver') return 'delivered';
  return 'lost';
}

function checkArrows(run: RunView, { stepFigure, nodes, figures, width }: StageScene) {
  const { arrows, labels } = stepFigure!;
  const all = arrows.flatMap(({ sent }) => sent);
  expect(new Set(all).size).toBe(all.length);
  for (const { sent, from, to, fate, start, end, rest, weight } of arrows) {
    const record = run.trace.sent(sent[0]!);
    expect(record).toMatchObject({ from, to });
    for (const one of sent) {
      expect(run.trace.sent(one).sentBy).toBeLessThan(run.playhead.event);
      expect([run.trace.typeOf(one), fate]).toEqual([record.type, findKnownFate(run, one)]);
    }
    if (fate === 'flying') expect(rest === null).toBe(run.world.linked(from, to));
    // A declared layout has lanes of its own.
    const reaches = (id: string, at: typeof start) =>
      nodes.some((node) => node.id === id && distance(node, at) < 2 * node.radius + 16);
    if (!figures)
      expect([reaches(from, start), reaches(to, rest?.end ?? end)]).toEqual([true, true]);
    if (weight !== 'main') continue;
    const names = labels.map(({ text }) => text.split(/[( ]/)[0]);
    // On a phone, a service's cards can leave no place that is as wide as a long name.
    const { initial } =
      run.algorithm.presentation.messages[record.type]?.(run.message(sent[0]!)) ?? {};
    const isCramped = width < 400 && figures !== undefined && record.type.length > 15;
    const shortNames = isCramped ? [record.type.split('/').at(-1), initial] : [];
    expect(names).toContain(shortNames.find((name) => names.includes(name)) ?? record.type);
  }
  for (const { text, sent } of labels) {
    expect(all).toEqual(expect.arrayContaining([...sent]));
    expect(Number(/× (\d+)$/.exec(text)?.[1] ?? sent.length)).toBe(sent.length);
  }
}

function listCoveringLabels(scene: StageScene) {
  const { labels } = scene.stepFigure!;
  const obstacles = listFigureObstacles(scene);
  return labels.filter(
    (label, at) =>
      !isBoxWithinBounds(label, scene.width, scene.height) ||
      scene.nodes.some((node) => distanceToBox(node, label) < node.radius) ||
      [...obstacles, ...labels.slice(0, at)].some((box) => doBoxesOverlap(box, label)),
  );
}

async function checkRun(scenario: object, seed: number) {
  const size = SIZES[seed % SIZES.length]!;
  const view = createTestViewOptions({ ...size, resting: { of: 'step' } });
  const [whole, stepped] = await Promise.all([0, 1].map(() => openScenarioDocument(scenario)));
  whole!.seekEvent(EVENTS);
  const all = listSteps(whole!);
  const steps = all.filter((_, at) => (at + seed) % Math.ceil(all.length / STEPS) === 0);
  const draw = (run: Session, until: number, cache = createStageSceneCache()) => {
    run.seekEvent(until);
    return buildStageScene(run, view, cache);
  };
  // One run has not been simulated beyond the step, and the other steps back from its end.
  const cache = createStageSceneCache();
  const forward = steps.map(({ until }) => draw(stepped!, until, cache));
  let arrows = 0;
  for (const [at, { until, events }] of [...steps.entries()].reverse()) {
    const scene = draw(whole!, until);
    expect(scene.stepFigure).toEqual(forward[at]!.stepFigure);
    if (whole!.world.holding.includes('messages')) continue;
    checkArrows(whole!, scene);
    expect(listCoveringLabels(scene)).toEqual([]);
    const strong = scene.stepFigure!.arrows.filter(({ weight }) => weight === 'main');
    for (const { sentBy, endedBy } of strong.map(({ sent }) => whole!.trace.sent(sent[0]!)))
      if (!events.some((event) => ['command', 'written'].includes(whole!.trace.kind(event))))
        expect(events.includes(sentBy) || events.includes(endedBy)).toBe(true);
    arrows += strong.length;
  }
  return arrows;
}

/** In these runs, a long name has no room on a phone. */
const CRAMPED_SEEDS: Record<string, number> = {
  consul: 575_793_677,
  'etcd single-key': 575_793_673,
};

describe.each(await loadAllAlgorithmVariants())('$name', ({ name, algorithm, base }) => {
  it('has figures whose arrows are its messages, named, as far as they are known', async () => {
    let arrows = 0;
    for (const seed of listSeeds(2).concat(CRAMPED_SEEDS[name] ?? [])) {
      const { scenario } = generateFuzzTrial(
        { ...algorithm, variantNames: Object.values(base.params) },
        `figures-${seed}`,
        { disks: true },
      );
      arrows += await checkRun(scenario, seed);
    }
    expect(arrows).toBeGreaterThan(0);
  });
});

it.each(['payments', 'orchestrator', 'register'])('so has the workload %s', async (kind) => {
  for (const seed of listSeeds(2)) {
    const commands = [
      { atMs: 700, do: 'partition', groups: [['leader'], ['rest']] },
      { atMs: 1400, do: 'crash', node: 'leader' },
    ];
    const scenario = {
      algorithm: 'raft',
      nodes: 3,
      seed: String(seed),
      workload: { kind },
      commands,
    };
    expect(await checkRun(scenario, seed)).toBeGreaterThan(0);
  }
});
