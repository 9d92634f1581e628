/**
 * Fault experiments for the ring elections. Without acknowledgments, an election can stall but
 * never causes split brain. With acknowledgments, it continues but can cause split brain. Not
 * covered: clock faults (clocks play no role) and disk loss (nothing is stored).
 */
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import {
  isLeaderlessAtEndOfRun,
  getSelfDeclaredLeadersAtEnd,
  hadSplitBrain,
} from '../../../fuzz/coverage/finishedRunQueries';
import { defineFaultExperiments } from '../../../fuzz/coverage/defineFaultExperiments';

/** IDs of the properties that must hold under any fault. */
const INVARIANTS = ['G1', 'G5'];

type Params = NonNullable<Scenario['params']>;

const FIVE_NODES = { v: 2, algorithm: 'ring', nodes: 5 } as const;

/** Five nodes with n5 as the initial leader. */
function createScenario(seed: string, params: Params, commands: readonly Command[]): Scenario {
  return { ...FIVE_NODES, seed, commands, untilMs: 4000, params, initial: { leader: 'n5' } };
}

/** The leader crashes, and a follower then suspects it. */
const LEADER_FAILURE: readonly Command[] = [
  { atMs: [200, 300], do: 'crash', node: 'n5' },
  { atMs: [400, 500], do: 'timeout', node: 'follower' },
];

const RECOVERY_PARAMS: Params = { ackWaitMs: 50, restartMs: 600 };

export const faultExperiments = defineFaultExperiments('ring', INVARIANTS, {
  broken: {
    what: 'The election stalls forever, and no node believes it is the coordinator.',
    fault: 'the crashed coordinator cannot be skipped (control: acknowledgments are enabled)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, isFaulty ? {} : RECOVERY_PARAMS, LEADER_FAILURE),
    showsEffect: (run) => isLeaderlessAtEndOfRun(run) && !hadSplitBrain(run),
  },
  loss: {
    what: 'A lost message goes undetected, so the election never finishes.',
    fault: 'half of all messages are lost',
    scenario: (seed, isFaulty) => ({
      ...FIVE_NODES,
      seed,
      network: { loss: isFaulty ? 0.5 : 0 },
      untilMs: 900,
    }),
    showsEffect: isLeaderlessAtEndOfRun,
  },
  partition: {
    what: 'Each side skips the nodes it cannot reach, which results in two rings with two coordinators.',
    fault: 'the network is partitioned',
    scenario: (seed, isFaulty) =>
      createScenario(
        seed,
        { variant: 'list', pingEveryMs: 300 },
        isFaulty ? [{ atMs: [300, 500], do: 'partition', groups: [['n4', 'n5'], ['rest']] }] : [],
      ),
    showsEffect: (run) => getSelfDeclaredLeadersAtEnd(run).length > 1,
  },
  'winner-dies': {
    what: 'No node can win, because the node whose ID eliminated all the others crashed before that ID returned.',
    fault: 'n5 crashes while its ID is circulating (control: no crash)',
    scenario: (seed, isFaulty) => ({
      ...FIVE_NODES,
      seed,
      network: { delayMs: 10 },
      params: { ackWaitMs: 50, pingEveryMs: 10_000 },
      // Crash n5 when its ID has passed every node on the ring except the last one.
      commands: isFaulty ? [{ atMs: [41, 49], do: 'crash', node: 'n5' }] : [],
      untilMs: 3000,
    }),
    showsEffect: isLeaderlessAtEndOfRun,
  },
  'initiator-dies': {
    what: 'No winner is announced, because only the initiator would do that.',
    fault: 'the initiator crashes in mid-election, and retries are off (control: retries are on)',
    scenario: (seed, isFaulty) => ({
      ...FIVE_NODES,
      seed,
      params: { variant: 'highest-id', restartMs: isFaulty ? null : 600 },
      commands: [{ atMs: [16, 24], do: 'crash', node: 'n1' }],
      untilMs: 1500,
    }),
    showsEffect: isLeaderlessAtEndOfRun,
  },
  'slow-acknowledgement': {
    what: 'A node skips all the other nodes and becomes a second coordinator.',
    fault: 'acknowledgments take twice as long as the ACK timeout',
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, { variant: 'list', pingEveryMs: 10_000 }, [
        { atMs: [400, 500], do: 'timeout', node: 'n2' },
      ]),
      network: { delayMs: isFaulty ? 50 : 10 },
    }),
    showsEffect: (run) => hadSplitBrain(run),
  },
});
