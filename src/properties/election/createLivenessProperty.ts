/**
 * Generic liveness properties: conditions that must hold once a cluster has been free of faults for
 * a time limit. A violation while all assumptions hold is final. A violation with an unmet
 * assumption is reported only when the run is evaluated, so that a partition early in a run cannot
 * hide a later bug.
 */
import type { Fact, Micros, NodeView, Step, WorldView } from '../../engine/protocol';
import { getGraphSize } from '../../lib/graphs/graphSearch';
import { formatNode } from '../../lib/nodeNames';
import { formatRoundedTime } from '../../lib/textFormats';
import { createRewindableValue, createStatefulChecker } from '../rewindableState';
import type { Violation, Checker, FaultStats, Property, CheckerRunInfo } from '../types';
import { FaultFreePeriodTracker } from './faultFreePeriodTracker';
import type { LivenessAssumptions } from './faultFreePeriodTracker';

/** Replaces the ID or the texts of a generic property. */
type PropertyTextOverrides = Partial<Pick<Property, 'id' | 'claim' | 'assumes' | 'source'>>;

export type ViolationDetails = Pick<Violation, 'why' | 'nodes'>;

export interface LivenessPropertyOptions extends LivenessAssumptions, PropertyTextOverrides {
  /** Names a further assumption that the run did not meet; empty if it met them all. */
  readonly findUnmetAssumption?: (faultStats: FaultStats, world: WorldView) => string;
  /** Replaces the text that explains a violation. */
  readonly formatViolation?: (violation: ViolationDetails) => string;
}

/** Returns a violation if the cluster's state is wrong, otherwise null. `live` is never empty. */
export type ClusterStateCheck = (
  live: readonly NodeView[],
  world: WorldView,
) => ViolationDetails | null;

interface Requirement {
  /**
   * The condition that must always hold after the time limit. It is checked after each notable
   * event, such as a role change or a crash.
   */
  readonly condition?: ClusterStateCheck;
  /**
   * Returns a violation if the given occurrence, such as a role change, is not allowed after the
   * time limit.
   */
  readonly forbid?: (fact: Fact, live: readonly string[]) => ViolationDetails | null;
}

function createChecker(
  run: CheckerRunInfo,
  options: LivenessPropertyOptions,
  { condition, forbid }: Requirement,
): Checker {
  const { graph = getGraphSize(run.candidates.length, null) } = run;
  const period = new FaultFreePeriodTracker(run.candidates, options, graph);
  const current = createRewindableValue<ViolationDetails | null>(null);
  /** The latest violation that an event showed, with the assumption that was unmet at the time. */
  const recorded = createRewindableValue<{
    readonly breach: Violation;
    readonly unmet: string;
  } | null>(null);
  const lastEvent = createRewindableValue(-1);

  const toViolation = (violation: ViolationDetails, event: number, us: Micros): Violation => ({
    ...violation,
    why: options.formatViolation?.(violation) ?? violation.why,
    event,
    us,
  });
  const check = (
    violation: ViolationDetails | null,
    { event, params }: Step,
    keepsExpected: boolean,
  ): Violation | null => {
    if (violation === null || !period.isPastLimit(event.us, params)) return null;
    const unmet = period.findUnmetAssumption(event.us, params);
    if (unmet !== '' && !keepsExpected) return null;
    recorded.now = { breach: toViolation(violation, event.number, event.us), unmet };
    return unmet === '' ? recorded.now.breach : null;
  };

  return createStatefulChecker([current, recorded, lastEvent, ...period.memory], {
    see: (step, facts) => {
      // Check the state before this event too. It may have been wrong past the time limit, even if
      // this event fixes it.
      const overdue = check(current.now, step, false);
      if (overdue !== null) return overdue;
      const isFirst = lastEvent.now < 0;
      lastEvent.now = step.event.number;
      period.observe(step, facts);
      if (facts.length === 0 && !isFirst) return null;
      if (condition !== undefined) {
        const live = period.live.map(step.world.node);
        current.now = live.length === 0 ? null : condition(live, step.world);
      }
      const forbidden = facts.map((fact) => forbid?.(fact, period.live) ?? null).find(Boolean);
      return check(current.now, step, false) ?? check(forbidden ?? null, step, true);
    },
    judge: ({ params, us: lastUs }, _faultStats, us = lastUs) => {
      if (current.now === null || !period.isPastLimit(us, params))
        return recorded.now?.breach ?? null;
      return toViolation(current.now, lastEvent.now, us);
    },
    assumed: (faultStats, world, us = world.us) => {
      const unmet = recorded.now?.unmet ?? period.findUnmetAssumption(us, world.params);
      const why = unmet === '' ? (options.findUnmetAssumption?.(faultStats, world) ?? '') : unmet;
      return { held: why === '', why };
    },
    remark: ({ params, us: lastUs }, _faultStats, us = lastUs) =>
      period.isPastLimit(us, params)
        ? ''
        : `the time limit of ${formatRoundedTime(options.timeLimitUs(params, graph) / 1000)} has not passed since the start or the last fault`,
  });
}

function formatAssumptions({
  needsMajority = false,
  recovers = true,
}: LivenessAssumptions): string {
  const majority = needsMajority ? 'a majority of the nodes is up, ' : '';
  const period = recovers ? 'For the length of the time limit' : 'Throughout the run';
  return `${period}, ${majority}no node crashes or pauses, the network is not partitioned, no message is lost or late, and no clock drifts.`;
}

/** Builds a liveness property from a requirement. `options` may replace the wording in `defaults`. */
export function createLivenessProperty(
  defaults: Pick<Property, 'id' | 'claim'> & Requirement,
  options: LivenessPropertyOptions,
): Property {
  return {
    id: options.id ?? defaults.id,
    kind: 'IF',
    liveness: true,
    claim: options.claim ?? defaults.claim,
    assumes: options.assumes ?? formatAssumptions(options),
    source: options.source ?? 'Generic election property',
    timeLimitUs: options.timeLimitUs,
    start: (run) => createChecker(run, options, defaults),
  };
}

const formatBelief = ({ id, belief: { leader } }: NodeView): string => {
  if (leader === null) return `${formatNode(id)} has no leader`;
  return leader === id
    ? `${formatNode(id)} considers itself the leader`
    : `${formatNode(id)} follows ${formatNode(leader)}`;
};

export function createEventualLeaderProperty(options: LivenessPropertyOptions): Property {
  const condition: ClusterStateCheck = (live, { leaderships }) =>
    live.some(({ id }) => leaderships.some(({ node }) => node === id))
      ? null
      : {
          why: 'no established leader existed after the time limit',
          nodes: live.map(({ id }) => id),
        };
  const claim = 'Once faults stop, a leader is established within the time limit.';
  return createLivenessProperty({ id: 'eventualLeader', claim, condition }, options);
}

export function createLeaderAgreementProperty(options: LivenessPropertyOptions): Property {
  const condition: ClusterStateCheck = (live) => {
    const leader = live.find(({ id, belief }) => belief.leader === id);
    const other = live.find(({ belief }) => belief.leader !== leader?.id);
    if (other === undefined) return null;
    if (leader === undefined) {
      return {
        why: `no live node considers itself the leader, and ${formatBelief(other)}`,
        nodes: [other.id],
      };
    }
    return {
      why: `${formatBelief(leader)}, but ${formatBelief(other)}`,
      nodes: [leader.id, other.id],
    };
  };
  const claim = 'Once faults stop, all live nodes agree on one live leader within the time limit.';
  return createLivenessProperty({ id: 'agreement', claim, condition }, options);
}

/** The end of the order of IDs that wins an election. */
export type WinningId = 'highest' | 'lowest';

export const outranks = (winner: WinningId, id: number, other: number): boolean =>
  winner === 'highest' ? id > other : id < other;

/** `nodes` must not be empty. */
export const findWinner = (winner: WinningId, nodes: readonly NodeView[]): NodeView =>
  nodes.reduce((best, node) => (outranks(winner, node.priority, best.priority) ? node : best));

export function createIdWinsProperty(
  winner: WinningId,
  options: LivenessPropertyOptions,
): Property {
  const condition: ClusterStateCheck = (live) => {
    const best = findWinner(winner, live);
    const wrong = live.find((node) => (node.belief.leader === node.id) !== (node === best));
    if (wrong === undefined) return null;
    const problem = wrong === best ? 'does not consider itself the leader' : formatBelief(wrong);
    const why = `${formatNode(best.id)} has the ${winner} ID of all live nodes, but ${problem}`;
    return { why, nodes: [...new Set([best.id, wrong.id])] };
  };
  const claim = `Once faults stop, the live node with the ${winner} ID becomes the only leader within the time limit.`;
  return createLivenessProperty({ id: `${winner}IdWins`, claim, condition }, options);
}

export function createLeaderStabilityProperty(options: LivenessPropertyOptions): Property {
  const forbid: Requirement['forbid'] = (fact, live) =>
    fact.fact === 'belief' && live.includes(fact.node)
      ? {
          why: `${formatNode(fact.node)} changed its leader or term after the time limit`,
          nodes: [fact.node],
        }
      : null;
  const claim =
    'Once faults stop and the time limit has passed, no node changes its leader or term.';
  return createLivenessProperty({ id: 'stability', claim, forbid }, options);
}
