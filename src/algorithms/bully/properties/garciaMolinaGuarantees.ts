/**
 * Checks three guarantees of the Garcia-Molina variant: nodes never disagree on the coordinator
 * (B7, the paper's guarantee (a)), elections finish (B8, guarantee (b)), and an election takes the
 * expected number of calls (B10). All three depend on the algorithm's assumptions.
 */
import type { GarciaMolinaParams, GarciaMolinaState } from '../protocol/types';
import type { Fact, NodeId, Step, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Violation, Property, CheckerRunInfo } from '../../../properties/types';
import { createLeaderConvergenceChecker } from './leaderAgreement';
import type { LeaderDisagreement } from './leaderAgreement';
import {
  BULLY_ASSUMPTIONS_TEXT,
  checkBullyAssumptions,
  createBullyAssumptionTracker,
} from './assumptionChecks';
import {
  findHighestLiveNode,
  restrictToBullyVariant,
  getMessageRecipients,
  getGarciaMolinaTransition,
} from './stateAccessors';

const SOURCE = 'Garcia-Molina 1982, Bully algorithm';

function getState(world: WorldView, node: NodeId): GarciaMolinaState {
  return world.node(node).state as GarciaMolinaState;
}

/** A node has a coordinator in the NORMAL and REORGANIZATION states. */
function hasCoordinator({ s }: GarciaMolinaState): boolean {
  return s !== 'ELECTION';
}

export const sameCoordinatorProperty: Property = restrictToBullyVariant('original', {
  id: 'B7',
  kind: 'IF',
  claim: 'All nodes that have a coordinator agree on which node it is.',
  assumes: BULLY_ASSUMPTIONS_TEXT,
  source: `${SOURCE}, first assertion`,
  start: (run) => {
    const tracker = createBullyAssumptionTracker(run.params as GarciaMolinaParams);
    return createStatefulChecker(tracker.memory, {
      see: (step) => {
        tracker.see(step);
        const transition = getGarciaMolinaTransition(step);
        if (transition === null || !hasCoordinator(transition.after)) return null;
        const { node, before, after } = transition;
        if (hasCoordinator(before) && before.c === after.c) return null;
        const other = run.candidates.find((id) => {
          const state = getState(step.world, id);
          return step.world.node(id).up && hasCoordinator(state) && state.c !== after.c;
        });
        if (other === undefined) return null;
        const otherCoordinator = getState(step.world, other).c ?? 'no node';
        const why = formatClause`${node} recognizes ${after.c === node ? 'itself' : (after.c ?? 'no node')} as coordinator, but ${other} recognizes ${otherCoordinator === other ? 'itself' : otherCoordinator}`;
        return createViolation(step, why, [node, other]);
      },
      assumed: (faultStats) => checkBullyAssumptions(faultStats, tracker),
    });
  },
});

/**
 * Returns the first live node that is not in the NORMAL state, or whose coordinator is not the live
 * node with the highest ID among the given nodes.
 */
function findNodeNotNormal(
  world: WorldView,
  group: readonly NodeId[],
  run: CheckerRunInfo,
): LeaderDisagreement | null {
  const highest = findHighestLiveNode(world, group, run.rank);
  if (highest === null) return null;
  for (const node of group) {
    const { s, c } = getState(world, node);
    if (!world.node(node).up || (s === 'NORMAL' && c === highest)) continue;
    return { node, believedLeader: s === 'NORMAL' ? c : null, highest };
  }
  return null;
}

export const allNodesNormalProperty: Property = restrictToBullyVariant('original', {
  id: 'B8',
  kind: 'IF',
  liveness: true,
  claim:
    'Soon after the last fault, all live nodes are in the NORMAL state, with the highest live node as their coordinator.',
  assumes: BULLY_ASSUMPTIONS_TEXT,
  source: `${SOURCE}, second assertion; the time bound is derived from the number of calls`,
  start: (run) => {
    const {
      around: tracker,
      memory,
      see,
      judge,
    } = createLeaderConvergenceChecker(run, () => [run.candidates], findNodeNotNormal);
    return createStatefulChecker(memory, {
      see,
      judge,
      assumed: (faultStats) => checkBullyAssumptions(faultStats, tracker),
    });
  },
});

/** The number of calls of each type that the election has made so far. */
interface CallCounts {
  readonly Halt: number;
  readonly NewCoordinator: number;
  readonly Ready: number;
  /** The number of elections that the second-highest node has started. */
  readonly begun: number;
}

const ZERO_COUNTS: CallCounts = { Halt: 0, NewCoordinator: 0, Ready: 0, begun: 0 };
const COUNTED_CALLS = ['Halt', 'NewCoordinator', 'Ready'] as const;

type Phase = 'waiting' | 'counting' | 'over';

function invalidatesCount(facts: readonly Fact[]): boolean {
  return facts.some(({ fact }) => ['up', 'paused', 'resumed', 'links', 'crashed'].includes(fact));
}

function addStepCounts(count: CallCounts, step: Step, second: NodeId): CallCounts {
  const begins =
    step.node === second && step.effects.some((effect) => effect.do === 'attempt') ? 1 : 0;
  return {
    Halt: count.Halt + getMessageRecipients(step, 'Halt').length,
    NewCoordinator: count.NewCoordinator + getMessageRecipients(step, 'NewCoordinator').length,
    Ready: count.Ready + getMessageRecipients(step, 'Ready').length,
    begun: count.begun + begins,
  };
}

function checkCounts(step: Step, count: CallCounts, expected: number): Violation | null {
  for (const type of COUNTED_CALLS) {
    if (count[type] === expected) continue;
    return createViolation(
      step,
      `the election took ${count[type]} ${type} calls instead of ${expected}`,
      [],
    );
  }
  return null;
}

function isSettled(world: WorldView, run: CheckerRunInfo, leader: NodeId): boolean {
  return run.candidates.every((id) => {
    const { s, c } = getState(world, id);
    return !world.node(id).up || (s === 'NORMAL' && c === leader);
  });
}

export const electionCallCountProperty: Property = restrictToBullyVariant('original', {
  id: 'B10',
  kind: 'COUNT',
  claim:
    'If the highest of n nodes crashes, the second-highest replaces it using n - 2 calls each to Halt, NewCoordinator and Ready.',
  assumes: 'There are no other faults, and the second-highest node holds only one election.',
  source: 'Derived from the rules',
  start: (run) => {
    const tracker = createBullyAssumptionTracker(run.params as GarciaMolinaParams);
    const currentPhase = createRewindableMap<'phase', Phase>();
    const counted = createRewindableMap<'count', CallCounts>();
    const done = createRewindableMap<'yes', boolean>();
    const [highest = '', second = ''] = run.candidates
      .slice()
      .sort((a, b) => run.rank(b) - run.rank(a));
    const isInitialCrash = (step: Step, facts: readonly Fact[]): boolean => {
      const crashed = facts.filter(({ fact }) => fact === 'crashed');
      const isHighest = crashed.some((fact) => fact.fact === 'crashed' && fact.node === highest);
      if (crashed.length !== 1 || !isHighest || tracker.countInFlight() > 0) return false;
      return isSettled(step.world, run, highest);
    };
    const waitForCrash = (step: Step, facts: readonly Fact[]): void => {
      if (isInitialCrash(step, facts)) currentPhase.set('phase', 'counting');
      else if (invalidatesCount(facts) && step.event.kind !== 'start')
        currentPhase.set('phase', 'over');
    };
    return createStatefulChecker([...tracker.memory, currentPhase, counted, done], {
      see: (step, facts) => {
        tracker.see(step);
        const phase = currentPhase.get('phase') ?? 'waiting';
        if (phase === 'over' || run.candidates.length < 3) return null;
        if (phase === 'waiting') {
          waitForCrash(step, facts);
          return null;
        }
        const count = addStepCounts(counted.get('count') ?? ZERO_COUNTS, step, second);
        counted.set('count', count);
        if (invalidatesCount(facts) || count.begun > 1) {
          currentPhase.set('phase', 'over');
          return null;
        }
        const hasRoleChange = facts.some(({ fact }) => fact === 'role');
        if (!hasRoleChange || !isSettled(step.world, run, second)) return null;
        currentPhase.set('phase', 'over');
        done.set('yes', true);
        return checkCounts(step, count, run.candidates.length - 2);
      },
      assumed: (faultStats) => checkBullyAssumptions(faultStats, tracker),
      occurred: () => done.get('yes') === true,
    });
  },
});
