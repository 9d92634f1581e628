/** Properties of a fault-free election: it has the right winner (G2), finishes in time (G3) and sends few messages (G4). */
import type { NodeId, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableValue } from '../../../properties/rewindableState';
import type { CheckerRunInfo } from '../../../properties/types';
import type { Params, State } from '../protocol/types';
import {
  ASSUMPTIONS,
  createTracker,
  findUnmetAssumption,
  hasElectionEnded,
  resetElection,
  track,
} from './electionTracker';
import type { Tracker } from './electionTracker';
import { isParticipant } from './stateAccessors';

function findBest(run: CheckerRunInfo, nodes: readonly NodeId[]): NodeId | null {
  const sign = (run.params as Params).winner === 'max' ? -1 : 1;
  return nodes.toSorted((a, b) => sign * (run.rank(a) - run.rank(b)))[0] ?? null;
}

const findLeaderless = (world: WorldView, { candidates }: CheckerRunInfo): NodeId | undefined =>
  candidates.find((id) => world.node(id).up && world.node(id).belief.leader === null);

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
  const leaderless = findLeaderless(world, run);
  const leader = getLeader(first);
  if (leader === null || leaderless !== undefined) {
    const who = live.every((id) => getLeader(id) === null) ? 'every node' : formatNode(leaderless);
    return `${prefix}the election stalled, leaving ${who} without a coordinator`;
  }
  const dissenter = live.find((id) => getLeader(id) !== leader);
  if (dissenter !== undefined) {
    const nameLeader = (id: NodeId | undefined, choice: NodeId | null): NodeId | null =>
      choice === id ? 'itself' : choice;
    return `${prefix}the election ended without agreement: ${formatNode(first)} recognizes ${formatNode(nameLeader(first, leader))} as coordinator, but ${formatNode(dissenter)} recognizes ${formatNode(nameLeader(dissenter, getLeader(dissenter)))}`;
  }
  // A winner that crashes while it is being announced has still won.
  const eligible = contenders.filter((id) => isUp(id) || id === leader);
  const expected = findBest(run, eligible);
  return expected === leader
    ? ''
    : `${formatNode(leader)} was elected instead of ${formatNode(expected ?? 'a candidate')}`;
}

const remarkIfIdle = ({ lastStartUs }: Tracker): string =>
  lastStartUs.now === null ? 'no node started an election' : '';

export const singleWinner = defineProperty({
  id: 'G2',
  kind: 'IF',
  claim:
    'Every election has exactly one winner, the top-ranked live node, and every live node learns the result.',
  assumes: ASSUMPTIONS,
  source: 'Chang, Roberts 1979; S. Merz, TLA+ specification: Correctness',
  memory: (run) => ({
    ...createTracker(run),
    previousLeaders: createRewindableValue<readonly NodeId[] | null>(null),
  }),
  holds(step, memory) {
    track(step, memory);
    const { run, initiators, previousLeaders } = memory;
    const { world } = step;
    if (initiators.now.length > 0)
      previousLeaders.now ??= run.candidates.filter((id) => world.node(id).belief.leader === id);
    // A single node sends only to itself, and those messages are not tracked.
    if (run.candidates.length === 1 || !hasElectionEnded(memory, world)) return true;
    // In the passive variant only the initiators and the previous leader compete.
    const isPassive = (run.params as Params).variant === 'passive';
    const contenders = isPassive
      ? [...(previousLeaders.now ?? []), ...initiators.now]
      : run.candidates;
    const why = describeViolation(world, run, contenders);
    resetElection(memory);
    previousLeaders.now = null;
    const isStall = findLeaderless(world, run) !== undefined;
    return why === '' || { why, nodes: run.candidates, ...(isStall && { isStall }) };
  },
  findUnmetAssumption,
  remark: remarkIfIdle,
});

/** The maximum duration of an election, including the announcement, in message delays. */
function getMaxHops({ variant }: Params, n: number): number {
  let phases = 0;
  for (let reach = 1; reach < n; reach *= 2) phases += 1;
  // Hirschberg-Sinclair makes round trips of doubling length. Peterson sends two messages around
  // the ring per phase.
  if (variant === 'hirschberg-sinclair') return 8 * n + 2 * phases + 4;
  if (variant === 'peterson') return 2 * n * (phases + 2);
  return 3 * n;
}

export const terminates = defineProperty({
  id: 'G3',
  kind: 'IF',
  liveness: true,
  claim: 'Every election finishes within a few trips around the ring.',
  assumes: ASSUMPTIONS,
  source: 'Chang, Roberts 1979; S. Merz, TLA+ specification: Liveness',
  memory: createTracker,
  holds(step, tracker) {
    track(step, tracker);
    return true;
  },
  judge({ run, lastStartUs }, world, faultStats) {
    const since = lastStartUs.now;
    const hops = getMaxHops(run.params as Params, run.candidates.length);
    // Allow extra time for crashed nodes. Skipping one costs an ACK timeout on each of up to
    // three trips around the ring.
    const down = run.candidates.filter((id) => !world.node(id).up).length;
    const skippingUs = 3 * down * ((run.params as Params).ackWaitUs ?? 0);
    const limitUs = hops * Math.max(faultStats.delayUsMax, run.delayUs.min) + skippingUs;
    if (since === null || world.us - since <= limitUs) return null;
    const busy = run.candidates.find((id) => {
      const { up, state } = world.node(id);
      return up && state !== null && isParticipant(state as State);
    });
    if (busy === undefined) return null;
    const why = `${formatNode(busy)} is waiting for a result, although no node has become a candidate for ${formatRoundedTime((world.us - since) / 1000)}`;
    return { event: world.events - 1, us: world.us, why, nodes: [busy] };
  },
  findUnmetAssumption,
  remark: remarkIfIdle,
});

/** Returns an empty string if `count` is within the inclusive bounds. */
function describeWrongCount(what: string, count: number, min: number, max: number): string {
  if (count >= min && count <= max) return '';
  const expected = min === max ? `${min}` : `${min} to ${max}`;
  const unit = count === 1 ? what.replace('messages', 'message') : what;
  // A retry may follow, so this need not be the whole election.
  return `an election attempt took ${count} ${unit} instead of ${expected}`;
}

function describeWrongCounts({ counts, initiators }: Tracker, n: number): string {
  const { election, announced } = counts.now;
  if (initiators.now.length !== n)
    return describeWrongCount('messages', election + announced, 2 * n, 3 * n - 1);
  return (
    describeWrongCount('ELECTION messages', election, 2 * n - 1, (n * (n + 1)) / 2) ||
    describeWrongCount('ELECTED messages', announced, n, n)
  );
}

export const messageCount = defineProperty({
  id: 'G4',
  kind: 'COUNT',
  claim:
    'On a ring of n nodes, an election with one initiator takes 2n to 3n - 1 messages. If all nodes are initiators, it takes at most n(n + 1)/2 + n.',
  assumes: `${ASSUMPTIONS} Messages are not reordered.`,
  source:
    'Chang, Roberts 1979; Coulouris et al., ring-based election: 3n - 1 messages in the worst case',
  appliesTo: ({ params }) => (params as Params).variant !== 'highest-id',
  memory: (run) => ({ ...createTracker(run), hasCounted: createRewindableValue(false) }),
  holds(step, memory) {
    track(step, memory);
    const { run, initiators, hasOverlap, hasCounted } = memory;
    const n = run.candidates.length;
    const isCounted = (run.params as Params).variant === 'chang-roberts' && n > 1;
    if (!isCounted || !hasElectionEnded(memory, step.world)) return true;
    // The message count bounds apply only to a single election with all nodes up, started by
    // one node or by all of them.
    const hasBounds =
      !hasOverlap.now &&
      (initiators.now.length === 1 || initiators.now.length === n) &&
      run.candidates.every((id) => step.world.node(id).up);
    const why = hasBounds ? describeWrongCounts(memory, n) : '';
    if (hasBounds) hasCounted.now = true;
    resetElection(memory);
    return why === '' || { why, nodes: [] };
  },
  findUnmetAssumption: (memory, faultStats, world) =>
    findUnmetAssumption(memory, faultStats, world) ||
    (faultStats.reordered === 0 ? '' : 'messages were reordered'),
  occurred: ({ hasCounted }) => hasCounted.now,
});
