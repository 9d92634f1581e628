/** At most one leader is active. The variants claim this under very different assumptions. */
import type { NodeView, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import type { Outcome } from '../../../properties/defineProperty';
import { describeLongestPause, describeWipe } from '../../../properties/describeFaults';
import { createRewindableValue } from '../../../properties/rewindableState';
import type { FaultStats } from '../../../properties/types';
import type { MajorityState, Params, WatchState } from '../protocol/types';
import { isAnnounceRun, isMajorityRun } from './variants';

function hasOneActiveLeader(world: WorldView, canAct: (node: NodeView) => boolean): Outcome {
  const nodes = world.candidates.filter((id) => {
    const node = world.node(id);
    return node.up && !node.paused && node.belief.leader === id && canAct(node);
  });
  const [first, second] = nodes;
  if (first === undefined || second === undefined) return true;
  return { why: `${formatNode(first)} and ${formatNode(second)} are both active leaders`, nodes };
}

const describeDrift = ({ slowestPpm, fastestPpm }: FaultStats): string =>
  slowestPpm === fastestPpm ? '' : 'the clocks ran at different rates';

/** Names a reason why a live node may have been silent for a whole timeout. */
function describeFalseSilence(faults: FaultStats, { replyWaitUs }: Params): string {
  if (faults.partitions > 0)
    return faults.wasDivided ? 'the network was partitioned' : 'a network link was down';
  if (faults.lost + faults.blocked > 0) return 'a message was lost';
  if (faults.timersForced + faults.byHand > 0) return 'an event was controlled manually';
  if (faults.longestPause !== null) return describeLongestPause(faults);
  if (2 * faults.delayUsMax >= replyWaitUs) return 'a message took half the reply timeout or more';
  return 2 * faults.delayUsMax * (faults.fastestPpm / 1e6) >= replyWaitUs
    ? 'a fast clock shortened the reply timeout'
    : '';
}

/** True if every live node follows the highest one, and has heard from the next higher one. */
function isChainIntact(nodes: readonly NodeView[]): boolean {
  const chain = nodes.filter(({ up }) => up).sort((a, b) => a.priority - b.priority);
  return chain.every(({ state }, place) => {
    const { watches, reply, leader } = state as WatchState;
    return (
      watches === (chain[place + 1]?.id ?? null) && reply === 'none' && leader === chain.at(-1)?.id
    );
  });
}

export const oneLeader = defineProperty({
  id: 'oneLeader',
  kind: 'IF',
  claim: 'At most one leader is active at any time.',
  assumes:
    'Every live node replies before the timeout, no node restarts, and an initial leader has the highest ID.',
  source: 'UIUC CS 425, Leader Election, safety',
  appliesTo: isAnnounceRun,
  memory: ({ candidates }) => ({
    candidates,
    isChecking: createRewindableValue(false),
    startsBelowHighest: createRewindableValue(false),
  }),
  holds({ event, node, world }, { candidates, isChecking, startsBelowHighest }, facts) {
    // The fuzzer also starts checkers in mid-run, when earlier false suspicions may still have effects.
    isChecking.now ||= event.us === 0 || isChainIntact(candidates.map(world.node));
    if (!isChecking.now) return true;
    const leader = event.kind === 'start' && node !== null ? world.node(node).belief.leader : null;
    if (
      leader !== null &&
      world.candidates
        .map(world.node)
        .some(({ up, priority }) => up && priority > world.node(leader).priority)
    )
      startsBelowHighest.now = true;
    return facts.length === 0 || hasOneActiveLeader(world, ({ id }) => candidates.includes(id));
  },
  findUnmetAssumption({ isChecking, startsBelowHighest }, faults, world) {
    if (startsBelowHighest.now) return 'the initial leader did not have the highest ID';
    if (world.us > 0 && !isChecking.now) return 'the nodes had not recovered from earlier faults';
    return (
      describeFalseSilence(faults, world.params as Params) ||
      (faults.restarts > 0 ? 'a node restarted' : '')
    );
  },
});

const hasLease = ({ state, clock }: NodeView): boolean =>
  clock.localUs < ((state as MajorityState).leaseUntilUs ?? Infinity);

export const oneActiveLeader = defineProperty({
  id: 'oneActiveLeader',
  claim: 'At most one leader has a valid lease at any time, even in a partition.',
  assumes: 'No disk loses its data, and all clocks run at the same rate.',
  unless: (faults, { candidates }) => describeWipe(faults, candidates) || describeDrift(faults),
  source: 'Conclave’s lease rule',
  appliesTo: isMajorityRun,
  holds: ({ world }, _memory, facts) => facts.length === 0 || hasOneActiveLeader(world, hasLease),
});
