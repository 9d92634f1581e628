/**
 * Engine support for workloads: a node's last protocol layer is notified of leader changes and can
 * restart other nodes.
 */
import { describe, expect, it } from 'vitest';
import { Kernel } from '../engine/kernel';
import type { Algorithm, Fact, LeaderBeliefChange, ProtocolLayer } from '../engine/protocol';
import { createTestRunSpec } from '../engine/testing/clusterDriver';
import { loadAlgorithm } from '../algorithms/registry';

interface ProbeState {
  stable: object;
  heard: readonly LeaderBeliefChange[];
  started: number;
  pings: readonly string[];
}

const app: ProtocolLayer<ProbeState, { readonly Knock: object; readonly Answer: object }, 'knock'> =
  {
    plain: true,
    messages: { Knock: {}, Answer: {} },
    timers: ['knock'],
    suspect: '',
    init: () => ({ stable: {}, heard: [], started: 0, pings: [] }),
    copyState: (s) => ({ ...s, stable: { ...s.stable } }),
    onStart: (s, ctx) => {
      s.started += 1;
      ctx.setTimer('knock', 1_000_000);
    },
    onRestart: (s) => {
      s.started += 10;
    },
    onLeads: (s, leads) => {
      s.heard = [...s.heard, leads];
    },
    on: {
      Knock: (_s, _m, ctx) => ctx.reply({ type: 'Answer' }),
      Answer: (s, _m, ctx) => {
        s.pings = [...s.pings, ctx.from];
      },
    },
    timeouts: {
      knock: (_s, ctx) => {
        if (ctx.self !== 'n1') return;
        ctx.send('g1', { type: 'Knock' });
        ctx.spawn('n2', 200_000);
        ctx.spawn('n3', 200_000);
      },
    },
  };

async function createHostAlgorithm(): Promise<Algorithm> {
  const raft = await loadAlgorithm('raft');
  const kind = raft?.kinds[raft.candidates];
  if (raft === null || kind === undefined) throw new Error('Failed to load Raft');
  return {
    ...raft,
    kinds: {
      [raft.candidates]: { parts: { ...kind.parts, app }, order: [...kind.order, 'app'] },
      guest: { parts: { app }, order: ['app'] },
    },
    otherNodes: () => [{ id: 'g1', kind: 'guest' }],
  };
}

async function runProbe(): Promise<{ kernel: Kernel; facts: readonly Fact[]; types: string[] }> {
  const spec = createTestRunSpec(await createHostAlgorithm(), {
    nodes: 3,
    leader: 'n1',
    timers: true,
  });
  const crash = { atMs: 900, do: 'crash', node: 'n2' } as const;
  const kernel = new Kernel({
    ...spec,
    commands: [{ command: crash, atLoUs: 900_000, atHiUs: 900_000, after: 0, key: '0' }],
    untilUs: 2_000_000,
  });
  const facts: Fact[] = [];
  const types: string[] = [];
  kernel.observe({
    trace: null,
    facts,
    onStep: null,
    sends: { add: (_event, type) => types.push(type) },
  });
  while (kernel.step());
  return { kernel, facts, types };
}

const getProbeState = (kernel: Kernel, node: string): ProbeState =>
  kernel.view.part(node, 'app') as unknown as ProbeState;

describe('a workload layer', () => {
  it('is notified of each leader change, with the fencing token', async () => {
    const { kernel } = await runProbe();
    expect(getProbeState(kernel, 'n1').heard[0]).toEqual({ leader: 'n1', mine: true, token: 1 });
    expect(getProbeState(kernel, 'n3').heard[0]).toEqual({ leader: 'n1', mine: false, token: 1 });
  });

  it('starts with its node, and again on each restart', async () => {
    const { kernel } = await runProbe();
    expect(getProbeState(kernel, 'n1').started).toBe(1);
    expect(getProbeState(kernel, 'n2').started).toBe(10);
    expect(getProbeState(kernel, 'g1').started).toBe(1);
  });

  it('exchanges unprefixed messages with layers of the same name on any node', async () => {
    const { kernel, types } = await runProbe();
    expect(getProbeState(kernel, 'n1').pings).toEqual(['g1']);
    expect(types.filter((type) => type === 'Knock' || type === 'Answer')).toEqual([
      'Knock',
      'Answer',
    ]);
  });

  it('restarts a crashed node once, after the delay, and leaves running nodes alone', async () => {
    const { kernel, facts } = await runProbe();
    const up = facts.filter(({ fact }) => fact === 'up');
    expect(up.map((fact) => [fact.us, 'node' in fact ? fact.node : ''])).toEqual([
      [1_200_000, 'n2'],
    ]);
    expect(kernel.view.node('n3').incarnation).toBe(1);
  });
});
