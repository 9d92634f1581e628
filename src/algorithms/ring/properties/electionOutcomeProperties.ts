/** Properties G2 and G3: a fault-free ring election has the right winner and finishes in time. */
import type { RingParams, RingNodeState } from '../protocol/types';
import type { Fact, NodeId, Step, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableValue,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Violation, Property, CheckerRunInfo } from '../../../properties/types';
import {
  RING_ASSUMPTIONS_TEXT,
  checkRingAssumptions,
  createRingElectionTracker,
} from './assumptionChecks';
import { isElectionParticipant } from './stateAccessors';

function findBest(run: CheckerRunInfo, nodes: readonly NodeId[]): NodeId | null {
  const sign = (run.params as RingParams).winner === 'max' ? -1 : 1;
  return nodes.toSorted((a, b) => sign * (run.rank(a) - run.rank(b)))[0] ?? null;
}

/**
 * Explains why a finished election has the wrong outcome, or returns an empty string if the outcome
 * is correct. `contenders` are the nodes that may win, including crashed ones.
 */
function describeViolation(
  world: WorldView,
  run: CheckerRunInfo,
  contenders: readonly NodeId[],
): string {
  const isUp = (id: NodeId): boolean => world.node(id).up;
  const getLeader = (id: NodeId): NodeId | null => world.node(id).belief.leader;
  const live = run.candidates.filter(isUp);
  const [first] = live;
  if (first === undefined) return '';
  const isPartitioned = !world.groups.some((group) => live.every((id) => group.includes(id)));
  const prefix = isPartitioned ? 'the ring is partitioned, and ' : '';
  const leaderless = live.find((id) => getLeader(id) === null);
  const leader = getLeader(first);
  if (leader === null || leaderless !== undefined) {
    return formatClause`${prefix}the election stalled, leaving ${leaderless} without a coordinator`;
  }
  const dissenter = live.find((id) => getLeader(id) !== leader);
  if (dissenter !== undefined) {
    const nameLeader = (id: NodeId | undefined, choice: NodeId | null): NodeId | null =>
      choice === id ? 'itself' : choice;
    return formatClause`${prefix}the election ended without agreement: ${first} recognizes ${nameLeader(first, leader)} as coordinator, but ${dissenter} recognizes ${nameLeader(dissenter, getLeader(dissenter))}`;
  }
  // A winner that crashes while it is being announced has still won.
  const eligible = contenders.filter((id) => isUp(id) || id === leader);
  const expected = findBest(run, eligible);
  return expected === leader
    ? ''
    : formatClause`${leader} was elected instead of ${expected ?? 'a candidate'}`;
}

export const singleWinnerProperty: Property = {
  id: 'G2',
  kind: 'IF',
  claim:
    'Every election has exactly one winner, the top-ranked live node, and every live node learns the result.',
  assumes: RING_ASSUMPTIONS_TEXT,
  source: 'Chang, Roberts 1979; S. Merz, TLA+ specification: Correctness',
  start: (run) => {
    const tracker = createRingElectionTracker(run.candidates);
    const previousLeaders = createRewindableValue<readonly NodeId[] | null>(null);
    return createStatefulChecker([...tracker.memory, previousLeaders], {
      see: (step): Violation | null => {
        tracker.see(step);
        if (previousLeaders.now === null && tracker.initiators().length > 0) {
          previousLeaders.now = run.candidates.filter(
            (id) => step.world.node(id).belief.leader === id,
          );
        }
        // A single node sends only to itself, and those messages are not tracked.
        const isAlone = run.candidates.length === 1;
        if (isAlone || tracker.initiators().length === 0 || !tracker.isOver(step.world))
          return null;
        // In the passive variant only the initiators and the previous leader compete.
        const isPassive = (run.params as RingParams).variant === 'passive';
        const contenders = isPassive
          ? [...(previousLeaders.now ?? []), ...tracker.initiators()]
          : run.candidates;
        const why = describeViolation(step.world, run, contenders);
        tracker.reset();
        previousLeaders.now = null;
        return why === '' ? null : createViolation(step, why, run.candidates);
      },
      assumed: (faultStats, world) => checkRingAssumptions(run, faultStats, world, tracker),
      remark: () => (tracker.lastStartUs() === null ? 'no node started an election' : ''),
    });
  },
};

/** The maximum duration of an election, including the announcement, in message delays. */
function getMaxHops({ variant }: RingParams, n: number): number {
  let phases = 0;
  for (let reach = 1; reach < n; reach *= 2) phases += 1;
  // Hirschberg-Sinclair makes round trips of doubling length. Peterson sends two messages around
  // the ring per phase.
  if (variant === 'hirschberg-sinclair') return 8 * n + 2 * phases + 4;
  if (variant === 'peterson') return 2 * n * (phases + 2);
  return 3 * n;
}

export const ringElectionTerminatesProperty: Property = {
  id: 'G3',
  kind: 'IF',
  liveness: true,
  claim: 'Every election finishes within a few trips around the ring.',
  assumes: RING_ASSUMPTIONS_TEXT,
  source: 'Chang, Roberts 1979; S. Merz, TLA+ specification: Liveness',
  start: (run) => {
    const tracker = createRingElectionTracker(run.candidates);
    const hops = getMaxHops(run.params as RingParams, run.candidates.length);
    return createStatefulChecker(tracker.memory, {
      see: (step: Step, _facts: readonly Fact[]): Violation | null => {
        tracker.see(step);
        return null;
      },
      judge: (world, faultStats): Violation | null => {
        const since = tracker.lastStartUs();
        // Allow extra time for crashed nodes. Skipping one costs an ACK timeout on each of up to
        // three trips around the ring.
        const down = run.candidates.filter((id) => !world.node(id).up).length;
        const skippingUs = 3 * down * ((run.params as RingParams).ackWaitUs ?? 0);
        const limitUs = hops * Math.max(faultStats.delayUsMax, run.delayUs.min) + skippingUs;
        if (since === null || world.us - since <= limitUs) return null;
        const busy = run.candidates.find((id) => {
          const { up, state } = world.node(id);
          return up && state !== null && isElectionParticipant(state as RingNodeState);
        });
        if (busy === undefined) return null;
        const why = formatClause`${busy} still has no coordinator ${(world.us - since) / 1000} ms after the last election started`;
        return { event: world.events - 1, us: world.us, why, nodes: [busy] };
      },
      assumed: (faultStats, world) => checkRingAssumptions(run, faultStats, world, tracker),
      remark: () => (tracker.lastStartUs() === null ? 'no node started an election' : ''),
    });
  },
};
