/**
 * Property B3: two leaders may coexist even when all assumptions hold, but for at most one message
 * delay. A restarted node announces itself immediately, and the lower leader steps down when the
 * announcement arrives.
 */
import type { Fact, NodeId, Step, Micros } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';
import {
  BULLY_ASSUMPTIONS_TEXT,
  checkBullyAssumptions,
  createBullyAssumptionTracker,
} from './assumptionChecks';
import { getMaxSafeDelayUs } from './stateAccessors';
import type { AnyBullyParams } from './stateAccessors';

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

const NO_LEADERS: readonly ActiveLeader[] = [];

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

function describeOverlap({ pair, us, atUs }: Overlap, limitUs: Micros): string {
  return formatClause`${pair[0]} and ${pair[1]} were both coordinators for ${us / 1000} ms, starting at ${(atUs - us) / 1000} ms. One of them should have stepped down within one message delay (${limitUs / 1000} ms)`;
}

export const boundedLeaderOverlapProperty: Property = {
  id: 'B3',
  kind: 'IF',
  claim: 'Two coordinators never coexist for longer than one message delay.',
  assumes: BULLY_ASSUMPTIONS_TEXT,
  source:
    'Coulouris et al., bully algorithm: a restarted node with the highest ID announces itself immediately',
  start: (run) => {
    const params = run.params as AnyBullyParams;
    const allowedUs = getMaxSafeDelayUs(params);
    const tracker = createBullyAssumptionTracker(params);
    const currentLeaders = createRewindableMap<'leads', readonly ActiveLeader[]>();
    const longest = createRewindableMap<'overlap', Overlap>();
    return createStatefulChecker([...tracker.memory, currentLeaders, longest], {
      see: (step, facts) => {
        tracker.see(step);
        const before = currentLeaders.get('leads') ?? NO_LEADERS;
        // Use the leaders from before the step, so that a two-leader period that ends in this step
        // is measured in full.
        const found = before.length < 2 ? null : findLongestOverlap(before, step);
        if (found !== null && found.us > (longest.get('overlap')?.us ?? 0)) {
          longest.set('overlap', found);
        }
        if (facts.length > 0)
          currentLeaders.set('leads', updateLeaders(before, facts, step.event.us));
        if (found === null || found.us <= allowedUs) return null;
        return createViolation(step, describeOverlap(found, allowedUs), found.pair);
      },
      judge: (_world, faultStats) => {
        const found = longest.get('overlap');
        const limitUs = faultStats.delayUsMax;
        if (found === undefined || found.us <= limitUs) return null;
        const why = describeOverlap(found, limitUs);
        return { event: found.event, us: found.atUs, why, nodes: found.pair };
      },
      assumed: (faultStats) => checkBullyAssumptions(faultStats, tracker),
    });
  },
};
