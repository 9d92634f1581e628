/**
 * Raft properties about membership: each server uses the latest configuration in its log (R17), and
 * the majorities of consecutive configurations overlap (R18).
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import type {
  ClusterConfiguration,
  RaftLog,
  ActiveClusterConfiguration,
  RaftParams,
} from '../protocol/types';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../properties/rewindableState';
import type { Violation, Property } from '../../../properties/types';
import { RAFT_SAFETY_ASSUMPTIONS_TEXT, explainBrokenSafetyAssumption } from './safetyAssumptions';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import {
  getLogEntry,
  isLogEntryCompacted,
  getCommonLogPrefixLength,
  getRaftNodeTransition,
} from './stateAccessors';

const CONFIGURATION_PREFIX = '{"members":';

/**
 * Searches backward from index `from` to index `to` for a configuration entry. Returns 0 if there
 * is none.
 */
function findLastConfigurationIndex(log: RaftLog, from: number, to: number): number {
  for (let index = from; index >= to; index--) {
    if (getLogEntry(log, index)?.command?.startsWith(CONFIGURATION_PREFIX) === true) return index;
  }
  return 0;
}

const serializeConfiguration = ({ voters, old, learners }: ClusterConfiguration): string =>
  `${voters.join()} ${old === null ? '' : old.join()} ${learners.join()}`;

/**
 * Returns the serialized configuration that a server must use if its last configuration entry is at
 * `index`.
 */
function getExpectedMembers(
  log: RaftLog,
  index: number,
  all: readonly NodeId[],
  first: number | null,
): string {
  const command = getLogEntry(log, index)?.command ?? null;
  if (command !== null)
    return serializeConfiguration(
      (JSON.parse(command) as { members: ClusterConfiguration }).members,
    );
  return serializeConfiguration({
    voters: all.slice(0, first ?? all.length),
    old: null,
    learners: [],
  });
}

export const usesLatestConfigurationProperty: Property = {
  id: 'R17',
  kind: 'MUST',
  isInternal: true,
  claim: 'Each node uses the latest configuration in its own log.',
  assumes: '',
  source: 'Raft §6; Raft thesis §4.1',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () => {
    /** The index of the last configuration entry in each log that has one. */
    const last = createRewindableMap<NodeId, number>();
    return createStatefulChecker([last], {
      see: (step) => {
        const transition = getRaftNodeTransition(step);
        if (transition === null) return null;
        const { node, before, after } = transition;
        const { log } = after.stable;
        const isStartOrRestart = step.event.kind === 'start' || step.event.kind === 'restart';
        if (!isStartOrRestart && log === before.stable.log && after.members === before.members)
          return null;
        const same = isStartOrRestart ? 0 : getCommonLogPrefixLength(before.stable.log, log);
        const noted = last.get(node) ?? 0;
        // Ignore a recorded configuration index that is now compacted. A leader's snapshot may have
        // replaced that entry before it was committed.
        const known = isLogEntryCompacted(log, noted) ? 0 : noted;
        const index =
          findLastConfigurationIndex(log, log.length, same + 1) ||
          (known > same ? findLastConfigurationIndex(log, same, 1) : known);
        if (index !== noted) last.set(node, index);
        // Skip a configuration entry that was compacted. The snapshot consistency property (R19)
        // checks the snapshot instead.
        if (
          after.members.index <= (after.stable.snapshot?.index ?? 0) &&
          index <= after.members.index
        ) {
          last.set(node, after.members.index);
          return null;
        }
        if (index === 0 && after.members.index === 0) return null;
        const all = step.world.candidates;
        const { members } = step.params as RaftParams;
        const expected = getExpectedMembers(log, index, all, members ?? null);
        if (after.members.index === index && serializeConfiguration(after.members) === expected)
          return null;
        const why = formatClause`${node} is not using the latest configuration in its log (entry ${index})`;
        return createViolation(step, why, [node]);
      },
    });
  },
};

/** True if every majority of `a` shares a server with every majority of `b`. */
function hasOverlappingMajorities(a: readonly string[], b: readonly string[]): boolean {
  const removed = a.filter((id) => !b.includes(id)).length;
  const added = b.filter((id) => !a.includes(id)).length;
  return removed + added <= 1;
}

/**
 * Returns the reason why the change from one configuration to the next is unsafe, or an empty
 * string if it is safe.
 */
function explainUnsafeChange(
  from: ActiveClusterConfiguration,
  to: ActiveClusterConfiguration,
): string {
  if (to.old !== null) {
    const extendsPrevious = from.old === null && to.old.join() === from.voters.join();
    return extendsPrevious
      ? ''
      : 'to a joint configuration that does not extend the previous configuration';
  }
  if (from.old !== null) {
    return to.voters.join() === from.voters.join()
      ? ''
      : 'to a set of voters other than the new voters of the joint configuration';
  }
  return hasOverlappingMajorities(from.voters, to.voters)
    ? ''
    : 'by more than one voter without joint consensus';
}

export const safeMembershipChangeProperty: Property = {
  id: 'R18',
  kind: 'MUST',
  isInternal: true,
  claim:
    'When the membership changes, any majority of the new configuration overlaps any majority of the previous one.',
  assumes: RAFT_SAFETY_ASSUMPTIONS_TEXT,
  unless: explainBrokenSafetyAssumption,
  source: 'Raft thesis §4.1 and §4.3; hashicorp/raft',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () =>
    createStatelessChecker((step: Step): Violation | null => {
      const transition = getRaftNodeTransition(step);
      if (transition === null) return null;
      const { node, before, after } = transition;
      const { members } = after;
      if (members === before.members || after.role !== 'leader') return null;
      const { currentTerm, log } = after.stable;
      if (getLogEntry(log, members.index)?.term !== currentTerm) return null;
      if (before.members.index > after.commitIndex) {
        return createViolation(
          step,
          formatClause`${node} changed the membership before the previous change was committed`,
          [node],
        );
      }
      if (getLogEntry(log, after.commitIndex)?.term !== currentTerm) {
        const why = formatClause`${node} changed the membership before committing an entry in term ${currentTerm}`;
        return createViolation(step, why, [node]);
      }
      const how = explainUnsafeChange(before.members, members);
      return how === ''
        ? null
        : createViolation(step, formatClause`${node} changed the membership ${how}`, [node]);
    }),
};
