/** What the `highest-id` variant adds: it recovers from faults (G6), forwards nothing twice (G7) and has an exact cost (G8). */
import { formatNode } from '../../../lib/nodeNames';
import { checkPropertyOnlyIf } from '../../../properties/conditionalProperties';
import { defineProperty } from '../../../properties/defineProperty';
import { createLivenessProperty } from '../../../properties/election/createLivenessProperty';
import type { ClusterStateCheck } from '../../../properties/election/createLivenessProperty';
import { createRewindableMap, createRewindableValue } from '../../../properties/rewindableState';
import type { CheckerRunInfo } from '../../../properties/types';
import type { Params } from '../protocol/types';
import {
  ASSUMPTIONS,
  createTracker,
  findUnmetAssumption,
  hasElectionEnded,
  resetElection,
  track,
} from './electionTracker';
import { getReceivedMessage, getSentMessages } from './stateAccessors';

const isHighestId = ({ params }: CheckerRunInfo): boolean =>
  (params as Params).variant === 'highest-id';

function canRecover(params: object): params is Params & { ackWaitUs: number; restartUs: number } {
  const { variant, ackWaitUs, restartUs } = params as Params;
  return variant === 'highest-id' && ackWaitUs !== null && restartUs !== null;
}

/** Two leaders are allowed, because nothing tells the nodes that a partition has healed. */
const findNodeWithoutLiveLeader: ClusterStateCheck = (live) => {
  const leaders = live.filter(({ id, belief }) => belief.leader === id);
  const leaderless = live.filter(({ belief }) => !leaders.some(({ id }) => id === belief.leader));
  const [lost] = leaderless;
  if (lost === undefined) return null;
  const { leader } = lost.belief;
  const why =
    leader === null
      ? `${formatNode(lost.id)} has no leader after the time limit`
      : `${formatNode(lost.id)} still follows ${formatNode(leader)}, which is not a live leader`;
  return { why, nodes: leaderless.map(({ id }) => id) };
};

/** An election takes two trips, in which no hop or skip takes longer than the ACK timeout. */
const getElectionLimitUs = ({ ackWaitUs }: Params, nodes: number): number =>
  2 * nodes * (ackWaitUs ?? 0);

export const recovers = checkPropertyOnlyIf(
  // A node that retries before its election can finish may never settle.
  ({ params, candidates }) =>
    canRecover(params) && params.restartUs >= candidates.length * params.ackWaitUs,
  createLivenessProperty(
    {
      id: 'G6',
      claim: 'Once faults stop, every live node has a live leader within the time limit.',
      condition: findNodeWithoutLiveLeader,
    },
    {
      source: 'Conclave’s rules for skipping and retrying',
      // The election in progress fails, a ping or the retry timer notices, and the next one succeeds.
      timeLimitUs: (params, { nodes }) =>
        canRecover(params)
          ? params.restartUs +
            params.pingEveryUs +
            params.pingWaitUs +
            2 * getElectionLimitUs(params, nodes)
          : 0,
      maxDelayUs: (params) => {
        const { ackWaitUs, pingWaitUs } = params as Params;
        return (Math.min(ackWaitUs ?? 0, pingWaitUs) - 1) / 2;
      },
    },
  ),
);

/** A node's memory of messages is bounded, so only this many of its latest are checked. */
const RECENT_MESSAGES = 100;

export const forwardsOnce = defineProperty({
  id: 'G7',
  claim: 'No node forwards a message that it has recently received, unless it has restarted since.',
  source: 'Conclave’s rule for duplicates',
  rules: ['HI1'],
  appliesTo: isHighestId,
  memory: () => ({ received: createRewindableMap<string, readonly string[]>() }),
  holds(step, { received }, facts) {
    for (const fact of facts) if (fact.fact === 'crashed') received.delete(fact.node);
    const { node, after } = step;
    const message = getReceivedMessage(step);
    if (node === null || after === null || message === null) return true;
    const { type, initiator, attempt } = message;
    const key = JSON.stringify([type, initiator, attempt]);
    const earlier = received.get(node) ?? [];
    if (getSentMessages(step).length === 0 && initiator !== node) return true;
    if (!earlier.includes(key)) received.set(node, [...earlier, key].slice(-RECENT_MESSAGES));
    else if (getSentMessages(step).length > 0)
      return `${formatNode(node)} forwarded the ${type} message started by ${formatNode(String(initiator))} a second time`;
    return true;
  },
});

export const twoTripsPerInitiator = defineProperty({
  id: 'G8',
  kind: 'IF',
  claim: 'On a ring of n nodes, each initiator causes 2n messages, not counting ACKs and pings.',
  assumes: ASSUMPTIONS,
  source: 'One trip around the ring for ELECTION, and one for ELECTED',
  appliesTo: isHighestId,
  memory: (run) => ({ ...createTracker(run), hasCounted: createRewindableValue(false) }),
  holds(step, memory) {
    track(step, memory);
    const { run, initiators, counts, hasCounted } = memory;
    const n = run.candidates.length;
    if (n === 1 || !hasElectionEnded(memory, step.world)) return true;
    const count = counts.now.election + counts.now.announced;
    const expected = 2 * n * initiators.now.length;
    resetElection(memory);
    // A trip can end early on a broken ring.
    if (
      !step.world.groups.some((group) =>
        run.candidates.every((id) => group.includes(id) && step.world.node(id).up),
      )
    )
      return true;
    hasCounted.now = true;
    return (
      count === expected || {
        why: `the number of messages in an election was ${count} instead of ${expected}`,
        nodes: [],
      }
    );
  },
  findUnmetAssumption,
  occurred: ({ hasCounted }) => hasCounted.now,
});
