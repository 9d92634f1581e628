/**
 * Property F12: liveness. It assumes a live, connected majority, no recent faults, and delays well
 * below the timeouts. These assumptions are checked against the recorded run.
 */
import type { Fact, Micros, NodeId, Step, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { defineProperty } from '../../../properties/defineProperty';
import { findLargestLiveGroup } from '../../../properties/livenessConditionHelpers';
import { explainForAnyParams, listParamSets } from '../../../properties/paramHistory';
import {
  createRewindableMap,
  createRewindableValue,
  createViolation,
} from '../../../properties/rewindableState';
import { getMajoritySize } from '../../../properties/stepAccessors';
import type { FaultStats, Violation } from '../../../properties/types';
import type { Params, State } from '../protocol/types';

/**
 * The shortest timeout must be at least this many times the longest message delay or disk write.
 */
const TIMEOUT_MARGIN = 10;
/** The number of failed elections tolerated before a leader must exist. */
const MAX_FAILED_ELECTIONS = 4;

/**
 * Explains why no connected set of servers can be expected to keep a leader, or returns an empty
 * string if one can.
 */
function findConnectivityProblem(world: WorldView, voters: readonly NodeId[]): string {
  const core = findLargestLiveGroup(world);
  if (core.length < getMajoritySize(voters))
    return 'there is no majority of running servers that can reach each other';
  for (const id of voters) {
    if (!world.node(id).up || world.node(id).paused) continue;
    const isInside = core.includes(id);
    for (const other of core) {
      if (id === other) continue;
      const [there, back] = [world.linked(id, other), world.linked(other, id)];
      if (isInside && !(there && back))
        return 'some servers in the majority cannot reach each other';
      if (!isInside && (there || back))
        return 'a server outside the majority still has a link to or from it';
    }
  }
  return '';
}

/** Returns the violated timing assumption, or an empty string if all hold. */
function findTimingProblem(
  { finalizeWaitUs, syncLimitUs, initLimitUs }: Params,
  faultStats: FaultStats,
): string {
  const shortest = Math.min(finalizeWaitUs, syncLimitUs, initLimitUs);
  if (faultStats.delayUsMax * TIMEOUT_MARGIN > shortest) {
    return 'a message took longer than one tenth of the shortest timeout';
  }
  if (faultStats.writeUsMax * TIMEOUT_MARGIN > shortest) {
    return 'a disk write took longer than one tenth of the shortest timeout';
  }
  if (faultStats.fastestPpm * 10 > faultStats.slowestPpm * 11) return 'clocks drifted';
  return '';
}

/**
 * True if the step involved outside interference: a manual action, a dropped message, a resumed
 * node or a command.
 */
function isDisturbed(step: Step, facts: readonly Fact[]): boolean {
  if (step.byHand || (step.event.kind === 'drop' && step.node !== null)) return true;
  return facts.some(
    (fact) => fact.fact === 'resumed' || (fact.fact === 'command' && fact.effect === 'done'),
  );
}

/**
 * Returns how long the cluster may be leaderless, allowing for failed elections and the longest
 * resend timeout.
 */
function computeElectionDeadline(
  params: Params,
  world: WorldView,
  voters: readonly NodeId[],
): Micros {
  const { finalizeWaitUs, initLimitUs, syncLimitUs } = params;
  let silence = 0;
  for (const id of voters) {
    silence = Math.max(silence, (world.node(id).state as State).notTimeoutUs);
  }
  return MAX_FAILED_ELECTIONS * (finalizeWaitUs + initLimitUs + syncLimitUs) + 2 * silence;
}

export const eventualStableLeader = defineProperty({
  id: 'F12',
  kind: 'IF',
  liveness: true,
  claim: 'A leader is eventually elected, starts serving, and remains the leader.',
  assumes:
    'A majority of the servers are up and can reach each other, no messages are lost or held back, and message delays are short.',
  source: 'ZooKeeper Internals, Leader Activation',
  memory: ({ candidates }) => ({
    candidates,
    quietSince: createRewindableValue<Micros>(0),
    leaderSince: createRewindableMap<NodeId, Micros>(),
    stepDownViolation: createRewindableValue<Violation | null>(null),
  }),
  holds(step, { candidates, quietSince, leaderSince, stepDownViolation }, facts) {
    const { us } = step.event;
    if (isDisturbed(step, facts)) quietSince.now = us;
    for (const fact of facts) {
      if (fact.fact === 'seated') leaderSince.set(fact.node, us);
      if (fact.fact !== 'unseated' || fact.why !== 'steppedDown') continue;
      const from = leaderSince.get(fact.node) ?? us;
      const isQuiet = quietSince.now < from && us > from;
      if (stepDownViolation.now !== null || !isQuiet) continue;
      if (findConnectivityProblem(step.world, candidates) !== '') continue;
      const why = `${formatNode(fact.node)} stepped down in epoch ${fact.attempt} after ${formatRoundedTime((us - from) / 1000)} without any fault`;
      stepDownViolation.now = createViolation(step, why, [fact.node]);
    }
    return true;
  },
  judge({ candidates, quietSince, stepDownViolation }, world, faultStats) {
    if (stepDownViolation.now !== null) return stepDownViolation.now;
    if (findConnectivityProblem(world, candidates) !== '' || world.leaderships.length > 0)
      return null;
    const waitedUs = world.us - Math.max(faultStats.lastFaultUs ?? 0, quietSince.now);
    const longest = Math.max(
      ...listParamSets<Params>(world).map((params) =>
        computeElectionDeadline(params, world, candidates),
      ),
    );
    if (waitedUs <= longest) return null;
    const why = `there was no leader for at least ${formatRoundedTime(waitedUs / 1000)} although a majority was up and connected`;
    return { event: world.events - 1, us: world.us, why, nodes: [] };
  },
  findUnmetAssumption({ candidates }, faultStats, world) {
    const manual =
      world.holding.length > 0 || faultStats.byHand > 0
        ? 'messages or timers were controlled manually'
        : '';
    const slow = explainForAnyParams(listParamSets<Params>(world), (params) =>
      findTimingProblem(params, faultStats),
    );
    return findConnectivityProblem(world, candidates) || manual || slow;
  },
  remark: ({ candidates }, world) => findConnectivityProblem(world, candidates),
});
