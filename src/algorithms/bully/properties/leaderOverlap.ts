/**
 * Limits on simultaneous leaders. In the textbook variant, two may coexist even when all assumptions hold, but for at
 * most one message delay (B3): a restarted node announces itself immediately, and the lower leader steps down when the
 * announcement arrives. In the Garcia-Molina variant, nodes never disagree on the coordinator (B7).
 */
import type { TimeUnit } from '../../../lib/textFormats';
import type { Fact, Micros, NodeId, Step } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableValue } from '../../../properties/rewindableState';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { State as GarciaMolinaState } from '../protocol/garcia-molina/types';
import {
  ASSUMPTIONS,
  createAssumptionMemory,
  findUnmetAssumption,
  trackAssumptions,
} from './assumptions';
import { getGarciaMolinaState, isGarciaMolina } from './stateAccessors';
import type { AnyParams } from './stateAccessors';
import { getMaxSafeDelayUs } from './timeBounds';

/** A node that believes it is the leader, and the time since which it has believed so. */
interface ActiveLeader {
  readonly node: NodeId;
  readonly since: Micros;
}

/** Two simultaneous leaders and the duration of their overlap. */
interface Overlap {
  readonly pair: readonly [NodeId, NodeId];
  readonly us: Micros;
  readonly event: number;
  readonly atUs: Micros;
}

/**
 * Returns the updated list of nodes that believe they are the leader, given the step's events.
 * There is normally one.
 */
function updateLeaders(
  leaders: readonly ActiveLeader[],
  facts: readonly Fact[],
  us: Micros,
): readonly ActiveLeader[] {
  let now = leaders;
  for (const fact of facts) {
    if (fact.fact !== 'belief' && fact.fact !== 'crashed') continue;
    const isLeader = fact.fact === 'belief' && fact.leader === fact.node;
    const wasLeader = now.some((entry) => entry.node === fact.node);
    if (isLeader && !wasLeader) now = [...now, { node: fact.node, since: us }];
    if (!isLeader && wasLeader) now = now.filter((entry) => entry.node !== fact.node);
  }
  return now;
}

/**
 * Returns the pair of nodes that have both been leader for the longest time, or null if there is no
 * such pair.
 */
function findLongestOverlap(leaders: readonly ActiveLeader[], step: Step): Overlap | null {
  const { us, number } = step.event;
  const [first, second] = leaders.slice().sort((a, b) => a.since - b.since);
  if (first === undefined || second === undefined) return null;
  return { pair: [first.node, second.node], us: us - second.since, event: number, atUs: us };
}

function describeOverlap({ pair, us, atUs }: Overlap, limitUs: Micros, unit?: TimeUnit): string {
  const timesMs = [us, atUs - us, limitUs].map((one) => one / 1000);
  const [overlap, start, limit] = timesMs.map((ms) => formatRoundedTime(ms, unit, ...timesMs));
  return `${formatNode(pair[0])} and ${formatNode(pair[1])} were both coordinators for at least ${overlap}, starting at ${start}. One of them should have stepped down within the delay bound (${limit})`;
}

export const briefOverlap = defineProperty({
  id: 'B3',
  kind: 'IF',
  claim: 'Two coordinators never coexist for longer than one message delay.',
  assumes: ASSUMPTIONS,
  source:
    'Coulouris et al., bully algorithm: a restarted node with the highest ID announces itself immediately',
  memory: (run) => ({
    ...createAssumptionMemory(run),
    timeUnit: run.timeUnit,
    allowedUs: getMaxSafeDelayUs(run.params as AnyParams),
    leaders: createRewindableValue<readonly ActiveLeader[]>([]),
    longestOverlap: createRewindableValue<Overlap | null>(null),
  }),
  holds(step, memory, facts) {
    trackAssumptions(step, memory);
    const { allowedUs, leaders, longestOverlap } = memory;
    // Use the leaders from before the step, so that an overlap that ends in this step is measured in full.
    const overlap = leaders.now.length < 2 ? null : findLongestOverlap(leaders.now, step);
    leaders.now = updateLeaders(leaders.now, facts, step.event.us);
    if (overlap === null) return true;
    if (overlap.us > (longestOverlap.now?.us ?? 0)) longestOverlap.now = overlap;
    if (overlap.us <= allowedUs) return true;
    return { why: describeOverlap(overlap, allowedUs, memory.timeUnit), nodes: overlap.pair };
  },
  judge({ longestOverlap }, _world, { delayUsMax, timeUnit }) {
    const overlap = longestOverlap.now;
    if (overlap === null || overlap.us <= delayUsMax) return null;
    const why = describeOverlap(overlap, delayUsMax, timeUnit);
    return { event: overlap.event, us: overlap.atUs, why, nodes: overlap.pair };
  },
  findUnmetAssumption,
});

/** A node has a coordinator in the NORMAL and REORGANIZATION states. */
function hasCoordinator({ s }: GarciaMolinaState): boolean {
  return s !== 'ELECTION';
}

export const sameCoordinator = defineProperty({
  id: 'B7',
  kind: 'IF',
  claim: 'All nodes that have a coordinator agree on which node it is.',
  assumes: ASSUMPTIONS,
  source: 'Garcia-Molina 1982, Bully algorithm, first assertion',
  appliesTo: (run) => isGarciaMolina(run.params),
  memory: createAssumptionMemory,
  holds(step, memory) {
    trackAssumptions(step, memory);
    const transition = readNodeTransition<GarciaMolinaState>(step);
    if (transition === null || !hasCoordinator(transition.after)) return true;
    const { node, before, after } = transition;
    if (hasCoordinator(before) && before.c === after.c) return true;
    const other = memory.run.candidates.find((id) => {
      const state = getGarciaMolinaState(step.world, id);
      return step.world.node(id).up && hasCoordinator(state) && state.c !== after.c;
    });
    if (other === undefined) return true;
    const otherCoordinator = getGarciaMolinaState(step.world, other).c ?? 'no node';
    const why = `${formatNode(node)} recognizes ${formatNode(after.c === node ? 'itself' : (after.c ?? 'no node'))} as coordinator, but ${formatNode(other)} recognizes ${formatNode(otherCoordinator === other ? 'itself' : otherCoordinator)}`;
    return { why, nodes: [node, other] };
  },
  findUnmetAssumption,
});
