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

const listOwners = ({ cards }: StageScene, status: string) =>
  cards[0]!.rows.filter((row) => row.status === status).map(({ owner }) => owner);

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
    "%s, %s: fills the crowns of those that can act, and strikes through the old leader's record",
    async (...at) => {
      const [algorithm, preset, ms] = at;
      const scene = buildSceneAt(await loadPresetSession(algorithm, preset), ms);
      const crowns = scene.nodes.filter(({ glyph }) => glyph === 'crown');
      const [named, old] = [true, false].map((leads) =>
        crowns.find(({ id }) => listOwners(scene, 'leading').includes(id) === leads),
      );
      // Kubernetes overwrites its only record.
      expect(listOwners(scene, 'deleted')).toEqual(algorithm === 'kubernetes' ? [] : [old?.id]);
      expect([crowns.length, named?.seated, old?.seated]).toEqual([2, true, preset !== 'pause']);
      expect(named?.label?.statement?.bar?.isUngranted).not.toBe(true);
      expect(old?.label?.statement?.bar?.isUngranted).toBe(true);
      expect(buildStageLegend(scene).legend).toEqual(
        expect.arrayContaining([
          'bar',
          'barUngranted',
          ...(preset === 'pause' ? ['leader', 'claims'] : []),
        ]),
      );
    },
  );

  it('freezes the bar of a paused leader, and aligns its label with the node', async () => {
    const session = await loadPresetSession('etcd', 'pause');
    const [early, late] = [6000, 8705].map((ms) =>
      getNodeLabelBoxes(buildSceneAt(session, ms).nodes.find(({ paused }) => paused)!),
    );
    expect(late!.map(({ text, bar }) => bar?.value ?? text)).toEqual([
      'Paused leader',
      'believes it still has',
      '2.1 s',
    ]);
    expect(early![2]!.bar).toEqual(late![2]!.bar);
    expect(new Set(late!.map(({ x, w }) => Math.round(x + w))).size).toBe(1);
  });

  it('chubby: crowns only the lock holder, and shows its session as deleted once the lock moves', async () => {
    const session = await loadPresetSession('chubby', 'cut-off');
    const findNode = ({ nodes }: StageScene, id: string) => nodes.find((node) => node.id === id)!;
    const before = buildSceneAt(session, 1900);
    expect([findNode(before, 'c1').glyph, listOwners(before, 'leading')]).toEqual([
      'crown',
      ['c1'],
    ]);
    expect(before.nodes.filter(({ seated }) => seated).map(({ id }) => id)).toEqual(['c1']);
    expect(findNode(before, 'n1').glyph).toBe('keeps');
    // While its Chubby session is in jeopardy (its lease has expired locally), the client still
    // trusts a lock that another client now holds.
    const after = buildSceneAt(session, 5900);
    expect(listOwners(after, 'deleted')).toEqual(['c1']);
    expect(findNode(after, 'c1').label?.statement).toMatchObject({
      isAlarm: true,
      bar: { isUngranted: false },
    });
    expect([findNode(after, 'c2').glyph, listOwners(after, 'leading')]).toEqual(['crown', ['c2']]);
  });
});

describe('a queue of candidates', () => {
  it.each(['zookeeper', 'etcd'])('is drawn in order in %s', async (algorithm) => {
    const scene = buildSceneAt(await createTestSession({ algorithm, nodes: 8, seed: '7' }), 19_000);
    const queued = scene.nodes.filter(({ candidate }) => candidate).toSorted((a, b) => a.y - b.y);
    expect(queued).toHaveLength(8);
    expect(queued.map(({ id }) => id)).toEqual([
      ...listOwners(scene, 'leading'),
      ...listOwners(scene, 'waiting'),
    ]);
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
