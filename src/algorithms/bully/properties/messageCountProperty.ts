/**
 * Property B6: the number of messages needed to replace the highest node, counted from its crash
 * until all nodes agree. In the formulas, n is the number of nodes, k is the lowest node that
 * starts an election, and m = n - k.
 */
import type { BullyParams } from '../protocol/types';
import type { Fact, NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type {
  PropertyAssumptionStatus,
  Violation,
  Property,
  CheckerRunInfo,
} from '../../../properties/types';
import { checkBullyAssumptions, createBullyAssumptionTracker } from './assumptionChecks';
import { getMessageRecipients } from './stateAccessors';

interface ElectionCounts {
  readonly ELECTION: number;
  readonly OK: number;
  readonly COORDINATOR: number;
  /** The lowest rank among the nodes that started an election. */
  readonly lowest: number;
  /** The nodes that started an election. */
  readonly began: readonly NodeId[];
}

const ZERO_COUNTS: ElectionCounts = {
  ELECTION: 0,
  OK: 0,
  COORDINATOR: 0,
  lowest: Infinity,
  began: [],
};

/**
 * The progress of message counting: `waiting` for the leader to crash, `counting` after the crash,
 * or `over` once the count is complete or invalid.
 */
type Phase = 'waiting' | 'counting' | 'over';

function countFollowers(world: WorldView, run: CheckerRunInfo, leader: NodeId): number {
  return run.candidates.filter((id) => world.node(id).belief.leader === leader).length;
}

function addStepCounts(
  count: ElectionCounts,
  step: Step,
  rank: CheckerRunInfo['rank'],
): ElectionCounts {
  const { node } = step;
  const sends = (type: string): number => getMessageRecipients(step, type).length;
  const asked = sends('ELECTION');
  const isInitiator = node !== null && asked > 0;
  return {
    ELECTION: count.ELECTION + asked,
    OK: count.OK + sends('OK'),
    COORDINATOR: count.COORDINATOR + sends('COORDINATOR'),
    lowest: isInitiator ? Math.min(count.lowest, rank(node)) : count.lowest,
    began: isInitiator ? [...count.began, node] : count.began,
  };
}

/**
 * The expected message counts if every node below the crashed leader starts at most one election.
 */
function getExpectedCounts(
  run: CheckerRunInfo,
  lowest: number,
): Omit<ElectionCounts, 'lowest' | 'began'> {
  const n = run.candidates.length;
  const m = run.candidates.filter((id) => run.rank(id) > lowest).length;
  return { ELECTION: (m * (m + 1)) / 2, OK: (m * (m - 1)) / 2, COORDINATOR: n - 2 };
}

function checkCounts(step: Step, count: ElectionCounts, run: CheckerRunInfo): Violation | null {
  const expected = getExpectedCounts(run, count.lowest);
  for (const type of ['ELECTION', 'OK', 'COORDINATOR'] as const) {
    if (count[type] === expected[type]) continue;
    const why = formatClause`the election took ${count[type]} ${type} messages instead of ${expected[type]} (elections were held by ${count.began.join(', ')})`;
    return createViolation(step, why, count.began);
  }
  return null;
}

/**
 * True if a node restarted or paused, or a link changed. The message count formulas do not cover
 * those events.
 */
function invalidatesCount(facts: readonly Fact[]): boolean {
  return facts.some((fact) => ['up', 'paused', 'resumed', 'links'].includes(fact.fact));
}

export const bullyMessageCountProperty: Property = {
  id: 'B6',
  kind: 'COUNT',
  claim:
    'If the highest of n nodes crashes and the lowest node to detect the crash has m nodes above it, the election takes m(m + 1)/2 ELECTION, m(m - 1)/2 OK and n - 2 COORDINATOR messages.',
  assumes: 'There are no other faults, and every node holds at most one election.',
  source:
    'Derived from the rules. The worst case is n² - n - 1 messages, which matches the O(n²) in Coulouris et al.',
  start: (run) => {
    const params = run.params as BullyParams;
    const tracker = createBullyAssumptionTracker(params);
    const currentPhase = createRewindableMap<'phase', Phase>();
    const counted = createRewindableMap<'count', ElectionCounts>();
    const done = createRewindableMap<'us', Micros>();
    const ranked = run.candidates.slice().sort((a, b) => run.rank(b) - run.rank(a));
    const [highest, second] = ranked;
    const hasDefaultOptions = !params.shortcut && params.announceTo === 'lower';

    /**
     * Counting starts when the highest node crashes while all others follow it and no election
     * message is in flight.
     */
    const isInitialCrash = (step: Step, facts: readonly Fact[]): boolean => {
      const crashed = facts.filter((fact) => fact.fact === 'crashed');
      const isHighest = crashed.length === 1 && crashed[0]?.node === highest;
      if (!isHighest || tracker.countInFlight() > 0) return false;
      return countFollowers(step.world, run, highest ?? '') === run.candidates.length - 1;
    };
    const count = (step: Step, facts: readonly Fact[]): Violation | null => {
      if (facts.some((fact) => fact.fact === 'crashed') || invalidatesCount(facts)) {
        currentPhase.set('phase', 'over');
        return null;
      }
      const now = addStepCounts(counted.get('count') ?? ZERO_COUNTS, step, run.rank);
      const hasRepeatedElection = new Set(now.began).size < now.began.length;
      if (hasRepeatedElection) currentPhase.set('phase', 'over');
      counted.set('count', now);
      const mayBeFinished =
        facts.some((fact) => fact.fact === 'belief') || tracker.countInFlight() === 0;
      if (
        hasRepeatedElection ||
        !mayBeFinished ||
        tracker.countInFlight() > 0 ||
        now.COORDINATOR === 0
      )
        return null;
      if (countFollowers(step.world, run, second ?? '') < run.candidates.length - 1) return null;
      currentPhase.set('phase', 'over');
      done.set('us', step.event.us);
      return checkCounts(step, now, run);
    };
    return createStatefulChecker([...tracker.memory, currentPhase, counted, done], {
      see: (step, facts) => {
        tracker.see(step);
        const phase = currentPhase.get('phase') ?? 'waiting';
        if (!hasDefaultOptions || phase === 'over' || run.candidates.length < 3) return null;
        if (phase === 'counting') return count(step, facts);
        if (isInitialCrash(step, facts)) currentPhase.set('phase', 'counting');
        else if (facts.some((fact) => fact.fact === 'crashed') || invalidatesCount(facts)) {
          currentPhase.set('phase', 'over');
        }
        return null;
      },
      assumed: (faultStats): PropertyAssumptionStatus => checkBullyAssumptions(faultStats, tracker),
      occurred: () => done.get('us') !== undefined,
    });
  },
};
