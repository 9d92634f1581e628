/**
 * Tests how a leader's supporter count and crown are drawn, and how a node is labeled after voting
 * but before it knows the leader.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { buildStageLegend } from '../legend/buildLegend';
import { describeClusterState } from '../../narration/cluster-status/clusterStateCaptions';
import type { Scenario } from '../../scenario/types';
import type { Session } from '../../session/types';
import { buildStageScene } from '../buildScene';
import { formatVoteTally } from './formatNodeLabelTexts';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';
import type { NodeDrawingData, StageScene } from '../types';

const PARTITIONED: Partial<Scenario> = {
  seed: '3',
  commands: [{ atMs: 1200, do: 'partition', groups: [['leader', 'any'], ['rest']] }],
};

function getCrownedNodes(scene: StageScene): readonly NodeDrawingData[] {
  return scene.nodes.filter(({ glyph }) => glyph === 'crown');
}

const describeLeaders = (scene: StageScene): readonly string[] =>
  getCrownedNodes(scene).map(
    ({ seated, label }) =>
      `${seated ? 'leads' : 'claims'} ${label?.tally ? `${label.tally.have}/${label.tally.need}` : ''}`,
  );

/** Yields the cluster view's drawing data after each event in a time range. */
function* scenesBetween(session: Session, fromUs: number, toUs: number): Generator<StageScene> {
  session.seekUs(toUs);
  const last = session.playhead.event;
  session.seekUs(fromUs);
  for (let event = session.playhead.event; event <= last; event++) {
    session.seekEvent(event);
    yield buildStageScene(session, createTestViewOptions());
  }
}

describe('leader crown', () => {
  it('shows no tally while all nodes are reachable and agree', async () => {
    const session = await createTestSession(PARTITIONED);
    session.seekUs(1_199_000);
    expect(describeLeaders(buildStageScene(session, createTestViewOptions()))).toEqual(['leads ']);
  });

  it('counts a cut-off leader’s supporters out of all nodes in the short form', async () => {
    const session = await createTestSession(PARTITIONED);
    session.seekUs(1_200_000);
    const [leader] = getCrownedNodes(buildStageScene(session, createTestViewOptions()));
    expect([false, true].map((isShort) => formatVoteTally(leader!.label!.tally!, isShort))).toEqual(
      ['2 nodes, needs 3', '2 of 5'],
    );
  });

  it('shows reachable supporters out of the majority needed, except for a newly elected leader', async () => {
    const session = await createTestSession(PARTITIONED);
    session.seekUs(1_200_000);
    const partitioned = buildStageScene(session, createTestViewOptions());
    expect(describeLeaders(partitioned)).toEqual(['claims 2/3']);
    const narrow = createTestViewOptions({ width: 600, height: 400 });
    expect(buildStageLegend(buildStageScene(session, narrow)).legend).toContain('agreed');
    const seen = new Set(
      [...scenesBetween(session, 1_200_000, 1_600_000)].flatMap(describeLeaders),
    );
    expect([...seen].sort((a, b) => (a < b ? -1 : 1))).toEqual(['claims ', 'claims 2/3', 'leads ']);
  });

  it('shows a paused leader as stale, before and after it is replaced', async () => {
    const session = await createTestSession({
      commands: [{ atMs: 1200, do: 'pause', node: 'leader' }],
    });
    for (const us of [1_250_000, 3_000_000]) {
      session.seekUs(us);
      const crowned = getCrownedNodes(buildStageScene(session, createTestViewOptions()));
      expect(crowned.filter(({ stale }) => stale)).toMatchObject([{ paused: true, seated: false }]);
    }
  });

  it('counts the reachable nodes that agree in Bully, and shows split brain', async () => {
    const session = await createTestSession({ ...PARTITIONED, algorithm: 'bully' });
    const seen = new Set(
      [...scenesBetween(session, 1_200_000, 2_400_000)].map((scene) =>
        describeLeaders(scene).join(', '),
      ),
    );
    expect(seen).toContain('leads 1/3, leads 2/2');
    expect(seen).toContain('leads 3/3, leads 2/2');
    session.seekUs(2_400_000);
    const split = buildStageScene(session, createTestViewOptions());
    expect(getCrownedNodes(split).map((node) => node.split)).toEqual([true, true]);
    expect(buildStageLegend(split).legend).toContain('split');
  });
});

describe('a winner that is not yet established', () => {
  /** Lists the distinct pairs of crown and status caption, from the first crown on. */
  function listCrownsAndCaptions(session: Session): readonly string[] {
    const seen = new Set<string>();
    for (const scene of scenesBetween(session, 0, 100_000)) {
      const [winner] = getCrownedNodes(scene);
      if (winner === undefined) continue;
      const crown = winner.seated ? 'leads' : winner.elected ? 'elected' : 'claims';
      seen.add(`${crown} ${describeClusterState(session, session.playhead.us).key}`);
    }
    return [...seen];
  }
  const BULLY: Partial<Scenario> = { algorithm: 'bully', nodes: 3, network: { delayMs: 10 } };

  it('leads once a majority has its announcement', async () => {
    expect(listCrownsAndCaptions(await createTestSession(BULLY))).toEqual([
      'elected narration:stateElected',
      'leads narration:stateElected',
      'leads narration:stateAgreed',
    ]);
  });

  it('leads although its announcement to one node is lost', async () => {
    const session = await createTestSession({
      ...BULLY,
      commands: [{ atMs: 0, do: 'block', types: ['COORDINATOR'], to: 'n1' }],
    });
    expect(listCrownsAndCaptions(session)).toEqual([
      'elected narration:stateElected',
      'leads narration:stateAllButOne',
    ]);
  });
});

it('counts only the nodes that a leader can reach along the edges of a graph', async () => {
  const session = await createTestSession({
    algorithm: 'tree',
    nodes: 5,
    topology: { kind: 'line' },
    commands: [{ atMs: 1000, do: 'cut', from: 'n2', to: 'n3' }],
  });
  session.seekUs(1_000_000);
  expect(describeLeaders(buildStageScene(session, createTestViewOptions()))).toEqual(['leads 3/3']);
});

it("shows a leaderless voter's candidate instead of “no leader”", async () => {
  const session = await createTestSession({
    seed: '3',
    commands: [{ atMs: 1200, do: 'crash', node: 'leader' }],
  });
  let voterCount = 0;
  for (const scene of scenesBetween(session, 1_200_000, 1_700_000)) {
    for (const { id, label, belief } of scene.nodes) {
      const chip = label?.chips.find(({ what }) => what === 'backs');
      if (chip === undefined) continue;
      expect(label?.belief, id).toBeNull();
      expect(belief).toBeNull();
      expect(scene.nodes.find((node) => chip.text === `voted for ${node.id}`)?.glyph).toMatch(
        /hand|crown/,
      );
      voterCount++;
    }
  }
  expect(voterCount).toBeGreaterThan(3);
});

it('routes messages around unrelated nodes in a 25-node cluster', async () => {
  const session = await createTestSession({
    nodes: 25,
    seed: '3',
    initial: { leader: 'n25' },
    commands: [{ atMs: 1200, do: 'crash', node: 'n25' }],
  });
  let near = 0;
  for (let us = 1_310_000; us < 1_345_000; us += 1700) {
    session.seekUs(us);
    const { nodes, messages } = buildStageScene(session, createTestViewOptions());
    for (const { x, y, from, to, form } of messages) {
      if (form !== 'dot') continue;
      for (const node of nodes) {
        if (node.id === from || node.id === to) continue;
        const gap = Math.hypot(node.x - x, node.y - y) - node.radius;
        expect(gap, `${from}>${to} and ${node.id}`).toBeGreaterThan(0);
        if (gap < 12) near++;
      }
    }
  }
  expect(near).toBeGreaterThan(5);
});
