/** The `highest-id` variant: its cost, its recovery, and what its scenarios say. */
import { describe, expect, it } from 'vitest';
import { selectAlgorithmVariant } from '../../../engine/algorithmVariants';
import { explainLeadershipStatus } from '../../../narration/cluster-status/explainLeadershipStatus';
import { listViolationSteps } from '../../../narration/violations/violationSteps';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';
import type { Command } from '../../../engine/protocol';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import { didStepApplyRule } from '../../shared/stepPredicates';
import { algorithm } from '../index';
import type { RingTestRun } from './runScenario';
import { validateAndStartScenario } from './runScenario';

const NODES = [3, 32, 5, 80, 6, 12];
const HIGHEST_ID = { variant: 'highest-id' };
const CHANG_ROBERTS = { initiators: 'first', ackWaitMs: 50, restartMs: 2000, staggerPings: true };

const start = (params: object, commands: readonly Command[] = []): RingTestRun =>
  validateAndStartScenario({
    v: 2,
    algorithm: 'ring',
    nodes: NODES,
    network: { fifo: true },
    params,
    commands,
  });

const startPreset = (id: string): RingTestRun =>
  validateAndStartScenario(getAlgorithmPresets(algorithm).find((one) => one.id === id)?.scenario);

const listLeaders = (run: RingTestRun) => [...new Set(run.beliefs())];

const listNodesApplying = ({ steps }: RingTestRun, rule: string) =>
  steps.filter((step) => didStepApplyRule(step, rule)).map(({ node }) => node);

describe('highest-id', () => {
  it('takes 2n messages from any initiator, with or without ACKs', () => {
    for (const initiator of NODES) {
      for (const ackWaitMs of [50, null]) {
        const run = start({ ...HIGHEST_ID, initiators: [initiator], ackWaitMs }).to(3000);
        expect(run.counts()).toEqual({ ELECTION: 6, ELECTED: 6 });
        expect(listLeaders(run)).toEqual(['80']);
      }
    }
  });

  it('elects the highest live ID, whichever node crashes at whichever hop', () => {
    for (const node of NODES.map(String)) {
      for (let atMs = 1; atMs < 130; atMs += 10) {
        const run = start(HIGHEST_ID, [{ atMs, do: 'crash', node }]).to(3000);
        expect(listLeaders(run), `${node} at ${atMs}`).toEqual([node === '80' ? '32' : '80']);
      }
    }
  });

  it('elects a leader among nodes that the first election never reaches', () => {
    const run = start(HIGHEST_ID, [{ atMs: 1, do: 'partition', groups: [['3', '32'], ['rest']] }]);
    expect(listLeaders(run.to(3000))).toEqual(['32', '80']);
  });

  it('draws a closed ring on the side that has skipped the partition, until it heals', () => {
    const run = startPreset('partition-and-heal');
    const getSuccessorAt = (ms: number) =>
      algorithm.presentation.ring?.next?.(run.to(ms).state('5'), run.kernel.view, '5');
    expect([150, 1400, 1600].map(getSuccessorAt)).toEqual(['80', '3', '80']);
  });

  it('explains a stall with the faulty step of any leaderless node', async () => {
    const run = await runScenarioDocument({
      algorithm: 'ring',
      nodes: 3,
      params: HIGHEST_ID,
      bug: 'dead-node-not-skipped',
      commands: [{ atMs: 0, do: 'crash', node: 'n1' }],
      untilMs: 4001,
    });
    const { breach } = run.findings().find(({ id }) => id === 'G6')!;
    expect(listViolationSteps(run, breach!).map(({ kind }) => kind)).toContain('bug');
  });

  it('does not call the initiator a candidate', async () => {
    const run = await runScenarioDocument({
      algorithm: 'ring',
      nodes: NODES,
      params: HIGHEST_ID,
      untilMs: 100,
    });
    run.seekUs(20_000);
    expect(explainLeadershipStatus(run)).toMatchObject({
      key: 'awaits.initiators',
      values: { nodes: '3' },
    });
  });

  it('expects a single node to stall while its messages to itself are blocked', async () => {
    const run = await runScenarioDocument({
      algorithm: 'ring',
      nodes: 1,
      params: HIGHEST_ID,
      commands: [
        { atMs: 1, do: 'block', types: ['ELECTION'] },
        { atMs: 2, do: 'timeout', node: 'n1' },
      ],
      untilMs: 5000,
    });
    expect(run.findings().find(({ id }) => id === 'G6')?.verdict).toBe('lesson');
  });

  it('does not mistake a restarted initiator’s attempt for its first', () => {
    const run = start(HIGHEST_ID, [
      { atMs: 300, do: 'crash', node: '3' },
      { atMs: 400, do: 'restart', node: '3' },
    ]);
    expect(listLeaders(run.to(600))).toEqual(['80']);
  });
});

describe.each([
  ['highest-id', HIGHEST_ID],
  ['Chang-Roberts with skipping', CHANG_ROBERTS],
])('%s', (_, params) => {
  it('has one initiator after a crash only if the pings are staggered', () => {
    const countInitiators = (staggerPings: boolean, atMs: number): number => {
      const run = start({ ...params, staggerPings }, [{ atMs, do: 'crash', node: 'leader' }]);
      expect(listLeaders(run.to(4000))).toEqual(['32']);
      return listNodesApplying(run, 'SU1').length;
    };
    expect([500, 700, 900, 1100, 1300].map((atMs) => countInitiators(true, atMs))).toEqual([
      1, 1, 1, 1, 1,
    ]);
    expect(countInitiators(false, 500)).toBeGreaterThan(1);
  });
});

it.each([HIGHEST_ID, CHANG_ROBERTS, { ...CHANG_ROBERTS, variant: 'passive' }, { variant: 'list' }])(
  'the remedy after a healed partition leaves one leader, with %j',
  (variant) => {
    for (const winner of ['max', 'min']) {
      const params = { ...variant, winner };
      const faults: readonly Command[] = [
        { atMs: 500, do: 'partition', groups: [['3', '32'], ['rest']] },
        { atMs: 3000, do: 'heal' },
      ];
      const healed = start(params, faults).to(6000);
      const leaders = listLeaders(healed).map(String);
      expect(leaders).toHaveLength(2);
      const { presentation } = selectAlgorithmVariant(algorithm, params);
      const { remedy, node = '' } =
        presentation.explainSplitBrain?.(healed.kernel.view, leaders) ?? {};
      expect(remedy).toBe('timeout');
      const run = start(params, [...faults, { atMs: 6000, do: 'timeout', node }]).to(6500);
      expect(listLeaders(run)).toEqual([expect.any(String)]);
    }
  },
);

describe('the scenarios of highest-id', () => {
  it('highest-id: only 32 and 80 replace the ID, and 3 announces', () => {
    const run = startPreset('highest-id').to(200);
    expect(listNodesApplying(run, 'HI2')).toEqual(['32', '80']);
    expect(listNodesApplying(run, 'HI4')).toEqual(['3']);
    expect(run.counts()).toEqual({ ELECTION: 6, ELECTED: 6 });
  });

  it('leader-crashes: 3 starts, and 5 skips 80 on both trips', () => {
    const run = startPreset('leader-crashes').to(3000);
    expect(listNodesApplying(run, 'HI1')).toEqual(['3']);
    expect(listNodesApplying(run, 'PA3')).toEqual(['5', '5']);
    expect(listLeaders(run)).toEqual(['32']);
  });

  it('silent-winner: the dead 80 is announced, and 3 tries again', () => {
    const run = startPreset('silent-winner');
    expect(listLeaders(run.to(200))).toEqual(['80']);
    expect(listLeaders(run.to(3000))).toEqual(['32']);
    expect(listNodesApplying(run, 'HI1')).toEqual(['3', '3']);
  });

  it('initiator-crash: 32 discards the message, and the others retry after two seconds', () => {
    const run = startPreset('initiator-crash');
    expect(listLeaders(run.to(2000))).toEqual([null]);
    expect(listNodesApplying(run, 'PA6')).toEqual(['32']);
    expect(listLeaders(run.to(2500))).toEqual(['80']);
    expect(listNodesApplying(run, 'HI7')).toHaveLength(5);
  });

  it('several-initiators: 36 messages elect 80', () => {
    const run = startPreset('several-initiators').to(3000);
    expect(run.counts()).toEqual({ ELECTION: 18, ELECTED: 18 });
    expect(listLeaders(run)).toEqual(['80']);
  });

  it('partition-and-heal: two leaders remain until 3 starts an election', () => {
    const run = startPreset('partition-and-heal');
    expect(listLeaders(run.to(3999))).toEqual(['32', '80']);
    expect(listLeaders(run.to(4200))).toEqual(['80']);
    expect(listNodesApplying(run, 'HI4')).toEqual(['3', '3']);
  });
});
