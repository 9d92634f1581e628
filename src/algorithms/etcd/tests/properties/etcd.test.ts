/**
 * Checks that the etcd properties hold for the correct implementation and that the checkers detect
 * injected bugs, including in the embedded Raft layer.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { algorithm } from '../../index';
import type { Algorithm, Command, Context, ProtocolLayer } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { runToEnd } from '../../../../session/runToEnd';
import { loadProperties, getLoadedProperties } from '../../../../properties/registry';
import type { PropertyResult } from '../../../../properties/types';
import { applyAlgorithmVariant } from '../../../../engine/algorithmVariants';
import { wrapMessageHandler } from '../../../../fuzz/mutation/mutationHelpers';
import type { ServerState } from '../../protocol/types';
import { getAlgorithmPresets } from '../../../../scenario/library/loadAlgorithmPresets';

beforeAll(() => loadProperties('etcd'), 60_000);

const IDS = ['K1', 'K2', 'K3', 'K4', 'K5', 'K6', 'K7', 'K8', 'K9'];
const RAFT_PROPERTY_IDS = [
  'raft:R1',
  'raft:R2',
  'raft:R3',
  'raft:R4',
  'raft:R5',
  'raft:R6',
  'raft:R7',
].concat(['raft:R8', 'raft:R9', 'raft:R10', 'raft:R11']);

function createScenario(commands: readonly Command[], overrides: Partial<Scenario> = {}): Scenario {
  return {
    v: 2,
    algorithm: 'etcd',
    nodes: 3,
    seed: '7',
    commands,
    untilMs: 11_000,
    params: { ttlMs: 3000, replicas: 3 },
    ...overrides,
  };
}

/** Runs a scenario and returns the results by property ID. */
function checkProperties(
  scenario: Scenario,
  played: Algorithm = algorithm,
): ReadonlyMap<string, PropertyResult> {
  const findings = runToEnd(scenario, played, getLoadedProperties).findings();
  return new Map(findings.map((one) => [one.id, one]));
}

/** Returns etcd with one protocol layer of a node kind changed. */
function withChangedLayer(
  kind: string,
  name: string,
  change: (part: ProtocolLayer) => ProtocolLayer,
  base: Algorithm = algorithm,
): Algorithm {
  const node = base.kinds[kind];
  const part = node?.parts[name];
  if (node === undefined || part === undefined) throw new Error('Protocol layer not found');
  const parts = { ...node.parts, [name]: change(part) };
  return { ...base, kinds: { ...base.kinds, [kind]: { ...node, parts } } };
}

/** Returns a preset's scenario with optional parameter overrides. */
function getPresetScenario(id: string, params: Scenario['params'] = {}): Scenario {
  const example = getAlgorithmPresets(algorithm).find((one) => one.id === id)
    ?.scenario as unknown as Scenario;
  return { ...example, params: { ...example.params, ...params }, untilMs: 13_000 };
}

describe('etcd properties', () => {
  it('hold with their assumptions met across client and Raft failovers', () => {
    const both: readonly Command[] = [
      { atMs: 4000, do: 'act', node: 'leader', action: 'resign' },
      { atMs: 5000, do: 'crash', node: 'store-leader' },
    ];
    for (const commands of [[], both]) {
      const findings = checkProperties(createScenario(commands));
      for (const id of [...IDS, ...RAFT_PROPERTY_IDS]) {
        expect(findings.get(id), id).toMatchObject({ breach: null });
      }
      expect(findings.get('K7')).toMatchObject({ assumed: true });
      expect(findings.get('raft:R11')).toMatchObject({ assumed: true });
    }
  });

  it('K7: reports split brain as an expected violation and names the cause', () => {
    for (const [id, why] of [
      ['pause', 'n1 was paused for 6000 ms'],
      ['drift', 'the application on n2 did not watch session.Done()'],
      ['cut-off', 'messages were lost'],
    ] as const) {
      const verdict = { verdict: 'lesson', assumed: false };
      const finding = checkProperties(getPresetScenario(id)).get('K7');
      expect(finding, id).toMatchObject(verdict);
      expect(finding?.why, id).toContain(why);
    }
  });

  it('K8: reports leading after the session ends as an expected violation, and holds with `careful`', () => {
    expect(checkProperties(getPresetScenario('pause')).get('K8')).toMatchObject({
      verdict: 'lesson',
      assumed: false,
    });
    const careful = checkProperties(getPresetScenario('pause', { careful: true })).get('K8');
    expect(careful).toMatchObject({ verdict: 'holds', assumed: true });
  });

  it('K5: reports leading without a key as an expected violation, and holds with `checkKey`', () => {
    expect(checkProperties(getPresetScenario('drift')).get('K5')).toMatchObject({
      verdict: 'lesson',
      assumed: false,
    });
    expect(checkProperties(getPresetScenario('own-key')).get('K5')).toMatchObject({
      verdict: 'holds',
      assumed: true,
    });
  });
});

describe('bug detection', () => {
  it('K5: detects a candidate that does not check its own key', () => {
    const trusting = withChangedLayer('candidate', 'client', (part) => ({
      ...part,
      on: {
        ...part.on,
        RangeReply: (s, m, ctx) => part.on['RangeReply']?.(s, { ...m, mine: true }, ctx),
      },
    }));
    expect(checkProperties(getPresetScenario('own-key'), trusting).get('K5')).toMatchObject({
      verdict: 'bug',
    });
  });

  it('raft:R6: detects a server that forgets its vote', () => {
    const withoutPersist = (ctx: Context): Context =>
      Object.create(ctx, { persist: { value: () => undefined } }) as Context;
    const forgetful = withChangedLayer('replica', 'raft', (part) => ({
      ...part,
      on: Object.fromEntries(
        Object.entries(part.on).map(([type, handle]) => [
          type,
          (s: never, m: never, ctx: Context) => handle(s, m, withoutPersist(ctx) as never),
        ]),
      ) as ProtocolLayer['on'],
    }));
    const forgets: readonly Command[] = [
      { atMs: 100, do: 'timeout', node: 's1' },
      { atMs: 115, do: 'crash', node: ['s2', 's3'] },
      { atMs: 120, do: 'restart', node: ['s2', 's3'] },
      { atMs: 121, do: 'timeout', node: 's2' },
    ];
    const slow = {
      network: { delayMs: 10 },
      untilMs: 3000,
      params: { ttlMs: 3000, replicas: 3, preVote: false },
    };
    const broken = [...checkProperties(createScenario(forgets, slow), forgetful).values()]
      .filter(({ verdict }) => verdict === 'bug')
      .map(({ id }) => id);
    expect(broken).toContain('raft:R6');
    for (const id of broken) expect(id).toMatch(/^raft:/);
    expect(checkProperties(createScenario(forgets, slow)).get('raft:R6')).toMatchObject({
      verdict: 'holds',
    });
  });
});

it('K12: detects a cut-off server that answers a read from its own copy', () => {
  const preset = getAlgorithmPresets(algorithm).find(({ id }) => id === 'key-three-servers')!;
  const scenario = { ...(preset.scenario as unknown as Scenario), untilMs: 3000 };
  const readsOwnCopy = wrapMessageHandler('Get', () => (state, m, ctx) => {
    const { revision, keys } = (state as ServerState).database;
    ctx.reply({ ...m, type: 'GetReply', revision, value: keys[0]?.value ?? '' } as never);
  });
  const singleKey = applyAlgorithmVariant(algorithm, 'single-key');
  const broken = withChangedLayer('replica', 'store', readsOwnCopy, singleKey);
  expect(checkProperties(scenario).get('K12')?.verdict).toBe('holds');
  expect(checkProperties(scenario, broken).get('K12')?.verdict).toBe('bug');
});
