/**
 * Tests that the legend and the counters on nodes describe what is drawn, for every algorithm and
 * workload.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import type { Scenario } from '../../scenario/types';
import type { Session } from '../../session/types';
import { buildStageScene, createStageSceneCache } from '../buildScene';
import { buildStageLegend } from './buildLegend';
import { formatLegendEntry } from './legendText';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';
import type { StageScene } from '../types';

const translate = (session: Session, key: string): string =>
  session.algorithm.presentation.texts.en[key] ?? key;

function buildSceneAt(session: Session, us: number, cache = createStageSceneCache()): StageScene {
  session.seekUs(us);
  return buildStageScene(
    session,
    createTestViewOptions({ words: (key) => translate(session, key) }),
    cache,
  );
}

function formatTickEntry(
  session: Session,
  scene: StageScene,
  symbol: 'tick' | 'heartbeat' = 'tick',
): string {
  return formatLegendEntry(
    symbol,
    buildStageLegend(scene),
    session.algorithm,
    (key) => (key === 'legend.or' ? ' or ' : key),
    (key) => translate(session, key),
  );
}

/** A workload needs a full mesh. */
const meshAlgorithms = (await Promise.all(algorithmRegistry.map(({ load }) => load())))
  .map(({ algorithm }) => algorithm)
  .filter(({ topology }) => topology?.default === undefined);

describe.each(['payments', 'register', 'orchestrator'])('with the %s workload', (kind) => {
  it.each(meshAlgorithms)('$id labels ticks by message type', async ({ id }) => {
    const session = await createTestSession({ algorithm: id, nodes: 3, workload: { kind } });
    const cache = createStageSceneCache();
    let ticks = 0;
    for (let us = 0; us < 2_500_000; us += 11_000) {
      const scene = buildSceneAt(session, us, cache);
      for (const symbol of ['tick', 'heartbeat'] as const) {
        const marks = scene.messages.filter((one) =>
          symbol === 'heartbeat' ? one.isHeartbeat : one.form === 'tick' && !one.isHeartbeat,
        );
        const types = new Set(marks.map(({ sent }) => session.message(sent).type));
        if (types.size === 0) continue;
        ticks++;
        const names = [...types].join(' or ');
        const suffix = symbol === 'tick' || /heartbeat/i.test(names) ? '' : ' legend.asHeartbeat';
        const expected = types.size > 3 ? `legend.${symbol}` : names + suffix;
        expect(formatTickEntry(session, scene, symbol)).toBe(expected);
        if (symbol === 'heartbeat')
          expect(expected).not.toMatch(/reply|pong|_ack|order|copy|check/i);
      }
    }
    expect(ticks).toBeGreaterThan(0);
  });
});

describe('payments without a leader', () => {
  const createScenario = (customers: number): Partial<Scenario> => ({
    algorithm: 'ring',
    nodes: 3,
    network: { delayMs: 10 },
    workload: { kind: 'payments', customers, elect: false },
  });
  const listSenders = ({ cards }: StageScene) => cards[0]?.rows.map(({ owner }) => owner);

  it('labels the order as an order', async () => {
    const session = await createTestSession(createScenario(1));
    const { messages } = buildSceneAt(session, 205_000);
    expect(messages.map(({ text, word }) => (text || word).replace('(1)', ''))).toEqual([
      'Order',
      'Order',
      'Order',
    ]);
  });

  it('shows three charges in the ledger before any receipt arrives', async () => {
    const session = await createTestSession(createScenario(1));
    expect(listSenders(buildSceneAt(session, 205_000))).toEqual([]);
    expect(listSenders(buildSceneAt(session, 261_000))).toEqual(['n1', 'n2', 'n3']);
  });
});
