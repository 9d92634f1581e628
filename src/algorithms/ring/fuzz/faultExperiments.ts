/**
 * Fault experiments for the ring elections. Without acknowledgments, an election can stall but
 * never causes split brain. With acknowledgments, it continues but can cause split brain. Not
 * covered: clock faults (clocks play no role) and disk loss (nothing is stored).
 */
import type { Command, Scenario } from '../../../scenario/types';
import { isLeaderless, leadersNow, ledTogether } from '../../../fuzz/coverage/facts';
import type { Cell } from '../../../fuzz/coverage/types';

/** IDs of the properties that must hold under any fault. */
const ALWAYS = ['G1', 'G5'];

type Params = NonNullable<Scenario['params']>;

/** Five nodes with n5 as the initial leader. */
function five(
  seed: string,
  untilMs: number,
  params: Params,
  commands: readonly Command[],
): Scenario {
  return {
    v: 2,
    algorithm: 'ring',
    nodes: 5,
    seed,
    commands,
    untilMs,
    params,
    initial: { leader: 'n5' },
  };
}

function cell(rest: Omit<Cell, 'algorithm' | 'properties' | 'unbroken'> & Partial<Cell>): Cell {
  return { algorithm: 'ring', properties: ALWAYS, unbroken: ALWAYS, ...rest };
}

/** The leader crashes, and a follower then suspects it. */
const LOST: readonly Command[] = [
  { atMs: [200, 300], do: 'crash', node: 'n5' },
  { atMs: [400, 500], do: 'timeout', node: 'follower' },
];

const REPAIR: Params = { ackWaitMs: 50, restartMs: 600 };

const broken = cell({
  id: 'ring/broken',
  what: 'The election stalls forever, and no node believes it is the coordinator.',
  fault: 'the crashed coordinator cannot be skipped (control: acknowledgments are enabled)',
  scenario: (seed, isFaulty) => five(seed, 4000, isFaulty ? {} : REPAIR, LOST),
  isSeen: (run) => isLeaderless(run) && !ledTogether(run),
});

const lost = cell({
  id: 'ring/loss',
  what: 'A lost message goes undetected, so the election never finishes.',
  fault: 'half of all messages are lost',
  scenario: (seed, isFaulty) => ({
    v: 2,
    algorithm: 'ring',
    nodes: 5,
    seed,
    network: { loss: isFaulty ? 0.5 : 0 },
    untilMs: 900,
  }),
  isSeen: (run) => isLeaderless(run),
});

const torn = cell({
  id: 'ring/partition',
  what: 'Each side skips the nodes it cannot reach, which results in two rings with two coordinators.',
  fault: 'the network is partitioned',
  scenario: (seed, isFaulty) =>
    five(
      seed,
      4000,
      { variant: 'list', pingEveryMs: 300 },
      isFaulty ? [{ atMs: [300, 500], do: 'partition', groups: [['n4', 'n5'], ['rest']] }] : [],
    ),
  isSeen: (run) => leadersNow(run).length > 1,
});

const orphan = cell({
  id: 'ring/winner-dies',
  what: 'No node can win, because the node whose ID eliminated all the others crashed before that ID returned.',
  fault: 'n5 crashes while its ID is circulating (control: no crash)',
  scenario: (seed, isFaulty) => ({
    v: 2,
    algorithm: 'ring',
    nodes: 5,
    seed,
    network: { delayMs: 10 },
    params: { ackWaitMs: 50, pingEveryMs: 10_000 },
    // By this time, the ID of n5 has passed every node but the last.
    commands: isFaulty ? [{ atMs: [41, 49], do: 'crash', node: 'n5' }] : [],
    untilMs: 3000,
  }),
  isSeen: (run) => isLeaderless(run),
});

const hasty = cell({
  id: 'ring/slow-acknowledgement',
  what: 'A node skips all the other nodes and becomes a second coordinator.',
  fault: 'acknowledgments take twice as long as the ACK timeout',
  scenario: (seed, isFaulty) => ({
    ...five(seed, 4000, { variant: 'list', pingEveryMs: 10_000 }, [
      { atMs: [400, 500], do: 'timeout', node: 'n2' },
    ]),
    network: { delayMs: isFaulty ? 50 : 10 },
  }),
  isSeen: (run) => ledTogether(run),
});

/** A scenario in which a PING from n1 reaches n3 only after n3 has started following n4. */
export function askedTooLate(seed: string): Scenario {
  return {
    v: 2,
    algorithm: 'ring',
    nodes: 4,
    seed,
    initial: { leader: 'n3' },
    untilMs: 1500,
    network: { delayMs: [5, 15], links: { 'n1>n3': { delayMs: 400 } } },
    commands: [{ atMs: [990, 999], do: 'timeout', node: 'n4' }],
  };
}

export const cells: readonly Cell[] = [broken, lost, torn, orphan, hasty];
