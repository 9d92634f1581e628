/**
 * Raft properties about membership: each server uses the latest configuration in its log (R17), and
 * the majorities of consecutive configurations overlap (R18).
 */
import type { NodeId } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableMap } from '../../../properties/rewindableState';
import { isStartOrRestart } from '../../../properties/stepAccessors';
import type { ActiveConfiguration, Configuration, Log, RaftParams } from '../protocol/types';
import { SAFETY_ASSUMPTIONS } from './safetyAssumptions';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import { getCommonPrefixLength, getEntry, getTransition, isCompacted } from './stateAccessors';

const CONFIGURATION_PREFIX = '{"members":';

/**
 * Searches backward from index `from` to index `to` for a configuration entry. Returns 0 if there
 * is none.
 */
function findLastConfigurationIndex(log: Log, from: number, to: number): number {
  for (let index = from; index >= to; index--) {
    if (getEntry(log, index)?.command?.startsWith(CONFIGURATION_PREFIX) === true) return index;
  }
  return 0;
}

const serializeConfiguration = ({ voters, old, learners }: Configuration): string =>
  `${voters.join()} ${old === null ? '' : old.join()} ${learners.join()}`;

/**
 * Returns the serialized configuration that a server must use if its last configuration entry is at
 * `index`.
 */
function getExpectedMembers(
  log: Log,
  index: number,
  all: readonly NodeId[],
  first: number | null,
): string {
  const command = getEntry(log, index)?.command ?? null;
  const initial = { voters: all.slice(0, first ?? all.length), old: null, learners: [] };
  const entry = command === null ? null : (JSON.parse(command) as { members: Configuration });
  return serializeConfiguration(entry?.members ?? initial);
}

export const usesLatestConfiguration = defineProperty({
  id: 'R17',
  isInternal: true,
  claim: 'Each node uses the latest configuration in its own log.',
  source: 'Raft §6; Raft thesis §4.1',
  isAboutLogs: true,
  subscribesTo: isMoreThanIdleHeartbeat,
  memory: () => ({
    /** The index of the last configuration entry in each log that has one. */
    last: createRewindableMap<NodeId, number>(),
  }),
  holds(step, { last }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const { log } = after.stable;
    const isStart = isStartOrRestart(step);
    if (!isStart && log === before.stable.log && after.members === before.members) return true;
    const same = isStart ? 0 : getCommonPrefixLength(before.stable.log, log);
    const noted = last.get(node) ?? 0;
    // Ignore a recorded configuration index that is now compacted. A leader's snapshot may have
    // replaced that entry before it was committed.
    const known = isCompacted(log, noted) ? 0 : noted;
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
      return true;
    }
    if (index === 0 && after.members.index === 0) return true;
    const all = step.world.candidates;
    const { members } = step.params as RaftParams;
    const expected = getExpectedMembers(log, index, all, members);
    if (after.members.index === index && serializeConfiguration(after.members) === expected)
      return true;
    return `${formatNode(node)} is not using the latest configuration in its log (entry ${index})`;
  },
});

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
function explainUnsafeChange(from: ActiveConfiguration, to: ActiveConfiguration): string {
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

export const safeMembershipChange = defineProperty({
  id: 'R18',
  isInternal: true,
  claim:
    'When the membership changes, any majority of the new configuration overlaps any majority of the previous one.',
  ...SAFETY_ASSUMPTIONS,
  source: 'Raft thesis §4.1 and §4.3; hashicorp/raft',
  isAboutLogs: true,
  subscribesTo: isMoreThanIdleHeartbeat,
  holds(step) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const { members } = after;
    if (members === before.members || after.role !== 'leader') return true;
    const { currentTerm, log } = after.stable;
    if (getEntry(log, members.index)?.term !== currentTerm) return true;
    if (before.members.index > after.commitIndex)
      return `${formatNode(node)} changed the membership before the previous change was committed`;
    if (getEntry(log, after.commitIndex)?.term !== currentTerm)
      return `${formatNode(node)} changed the membership before committing an entry in term ${currentTerm}`;
    const how = explainUnsafeChange(before.members, members);
    return how === '' || `${formatNode(node)} changed the membership ${how}`;
  },
});
