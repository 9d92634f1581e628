/**
 * Tests that the leader recognized by a coordination service looks different from a stale leader, a
 * lock holder and the service's own master. Also checks that labels fit.
 */
import { describe, expect, it } from 'vitest';
import { buildStageLegend } from './legend/buildLegend';
import { loadAlgorithm, algorithmRegistry } from '../algorithms/registry';
import { validateScenario } from '../scenario/validation/validateScenario';
import type { Session } from '../session/types';
import { buildStageScene } from './buildScene';
import { getNodeLabelBoxes } from './nodes/nodeLabelLayout';
import { createTestSession, createTestViewOptions } from './testing/fixtures';
import type { StageScene } from './types';
import { getAlgorithmPresets } from '../scenario/library/loadAlgorithmPresets';

/** Creates a session from a preset, defaulting to the algorithm's first one. */
async function loadPresetSession(algorithm: string, id?: string): Promise<Session> {
  const loaded = await loadAlgorithm(algorithm);
  const preset = getAlgorithmPresets(loaded!).find((one) => id === undefined || one.id === id);
  if (preset === undefined) throw new Error(`${algorithm} has no such preset`);
  const checked = validateScenario(preset.scenario, loaded!, 'link');
  if (!checked.ok) throw new Error(`${algorithm}/${preset.id} is invalid`);
  return createTestSession(checked.value);
}

function buildSceneAt(session: Session, ms: number): StageScene {
  session.seekUs(ms * 1000);
  const texts = session.algorithm.presentation.texts.en;
  return buildStageScene(session, createTestViewOptions({ words: (key) => texts[key] ?? key }));
}

/**
 * For each coordination service, a scenario and a time (ms) at which two nodes both believe they
 * lead.
 */
const CONFLICTING_LEADER_CASES = [
  ['etcd', 'pause', 10_500],
  ['consul', 'pause', 7400],
  ['zookeeper', 'pause', 2900],
  ['zookeeper', 'stubborn', 1550],
  ['kubernetes', 'pause', 7000],
  ['consul', 'drift', 4300],
] as const;

describe('two nodes that believe they lead', () => {
  it.each(CONFLICTING_LEADER_CASES)(
    "%s, %s: fills the crowns of those that can act, and strikes through the old leader's token",
    async (...at) => {
      const [algorithm, preset, ms] = at;
      const scene = buildSceneAt(await loadPresetSession(algorithm, preset), ms);
      const crowns = scene.nodes.filter(({ glyph }) => glyph === 'crown');
      const [named, old] = [false, true].map((spent) =>
        crowns.find(({ plate }) => plate?.spent === spent),
      );
      expect([crowns.length, named?.seated, old?.seated]).toEqual([2, true, preset !== 'pause']);
      const ring = named?.ring;
      expect(ring?.kind === 'lease' && ring.service !== null && ring.danger === null).toBe(true);
      expect(buildStageLegend(scene).legend).toEqual(
        expect.arrayContaining([
          'spent',
          'lease',
          ...(preset === 'pause' ? ['leader', 'claims'] : []),
        ]),
      );
    },
  );

  it('chubby: shows the lock holder without a crown, and its token as revoked once the lock moves', async () => {
    const session = await loadPresetSession('chubby', 'cut-off');
    const before = buildSceneAt(session, 1900).nodes.find(({ id }) => id === 'c1');
    expect([before?.glyph, before?.plate?.spent]).toEqual(['keeps', false]);
    // While its Chubby session is in jeopardy (its lease has expired locally), the client still
    // trusts a lock that another client now holds.
    const after = buildSceneAt(session, 5900).nodes;
    const old = after.find(({ id }) => id === 'c1');
    expect([old?.plate?.text, old?.plate?.spent]).toEqual(['1', true]);
    expect(old?.ring).toMatchObject({ kind: 'arc', danger: true });
    const next = after.find(({ id }) => id === 'c2');
    expect([next?.glyph, next?.plate?.text, next?.plate?.spent]).toEqual(['keeps', '2', false]);
  });
});

describe('a queue of candidates', () => {
  it.each(['zookeeper', 'etcd'])('is drawn in order and never moves in %s', async (algorithm) => {
    const commands = [{ atMs: 20_000, do: 'crash', node: 'leader' }] as const;
    const session = await createTestSession({ algorithm, nodes: 8, seed: '7', commands });
    const getPositions = (ms: number) => buildSceneAt(session, ms).nodes.map(({ x, y }) => [x, y]);
    const atStart = getPositions(0);
    const queued = buildSceneAt(session, 19_000).nodes.filter(({ place }) => place > 0);
    const places = queued.toSorted((a, b) => a.x - b.x).map(({ place }) => place);
    expect(places).toEqual([2, 3, 4, 5, 6, 7, 8]);
    expect(getPositions(25_000)).toEqual(atStart);
  });
});

describe('node labels', () => {
  it.each(algorithmRegistry)('fit the badge and belief for $id', async ({ id }) => {
    const session = await loadPresetSession(id);
    for (const ms of [500, 1500, 3000]) {
      for (const node of buildSceneAt(session, ms).nodes) {
        const { box } = node.label ?? {};
        for (const { x, w, what } of getNodeLabelBoxes(node)) {
          expect(x + 0.5, `${node.id} ${what}`).toBeGreaterThan(box?.x ?? 0);
          expect(x + w, `${node.id} ${what}`).toBeLessThan((box?.x ?? 0) + (box?.w ?? 0) + 0.5);
        }
      }
    }
  });
});
