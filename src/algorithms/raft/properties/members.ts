/**
 * Raft properties about membership: each server uses the latest configuration in its log (R17), and
 * the majorities of consecutive configurations overlap (R18).
 */
import type { NodeId, Step } from '../../../engine/protocol';
import type { Configuration, Log, Members, RaftParams } from '../protocol/types';
import { breach, history, remembering, stateless } from '../../../properties/history';
import type { Breach, Property } from '../../../properties/types';
import { DURABLE, forgotten } from './durability';
import { isEventful } from './subscription';
import { entryAt, isDropped, sharedLength, stepped } from './view';

const HEAD = '{"members":';

/**
 * Searches backward from index `from` to index `to` for a configuration entry. Returns 0 if there
 * is none.
 */
function lastIn(log: Log, from: number, to: number): number {
  for (let index = from; index >= to; index--) {
    if (entryAt(log, index)?.command?.startsWith(HEAD) === true) return index;
  }
  return 0;
}

const named = ({ voters, old, learners }: Configuration): string =>
  `${voters.join()} ${old === null ? '' : old.join()} ${learners.join()}`;

/**
 * Returns the serialized configuration that a server must use if its last configuration entry is at
 * `index`.
 */
function membersAt(log: Log, index: number, all: readonly NodeId[], first: number | null): string {
  const command = entryAt(log, index)?.command ?? null;
  if (command !== null) return named((JSON.parse(command) as { members: Configuration }).members);
  return named({ voters: all.slice(0, first ?? all.length), old: null, learners: [] });
}

export const knownMembers: Property = {
  id: 'R17',
  kind: 'MUST',
  claim: 'Each node uses the latest configuration in its own log.',
  assumes: '',
  source: 'Raft §6; Raft thesis §4.1',
  subscribesTo: isEventful,
  start: () => {
    /** The index of the last configuration entry in each log that has one. */
    const last = history<NodeId, number>();
    return remembering([last], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const { node, before, after } = seen;
        const { log } = after.stable;
        const isBirth = step.event.kind === 'start' || step.event.kind === 'restart';
        if (!isBirth && log === before.stable.log && after.members === before.members) return null;
        const same = isBirth ? 0 : sharedLength(before.stable.log, log);
        const noted = last.get(node) ?? 0;
        // A leader's snapshot may have replaced a configuration entry that was never committed.
        const known = isDropped(log, noted) ? 0 : noted;
        const index =
          lastIn(log, log.length, same + 1) || (known > same ? lastIn(log, same, 1) : known);
        if (index !== noted) last.set(node, index);
        // The configuration entry was compacted into a snapshot, which R19 checks.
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
        const expected = membersAt(log, index, all, members ?? null);
        if (after.members.index === index && named(after.members) === expected) return null;
        const why = `${node} is not using the latest configuration in its log (entry ${index})`;
        return breach(step, why, [node]);
      },
    });
  },
};

/** True if every majority of `a` shares a server with every majority of `b`. */
function overlap(a: readonly string[], b: readonly string[]): boolean {
  const gone = a.filter((id) => !b.includes(id)).length;
  const come = b.filter((id) => !a.includes(id)).length;
  return gone + come <= 1;
}

/**
 * Returns the reason why the change from one configuration to the next is unsafe, or an empty
 * string if it is safe.
 */
function unsafe(from: Members, to: Members): string {
  if (to.old !== null) {
    const isOurs = from.old === null && to.old.join() === from.voters.join();
    return isOurs ? '' : 'to a joint configuration that does not extend the previous configuration';
  }
  if (from.old !== null) {
    return to.voters.join() === from.voters.join()
      ? ''
      : 'to a set of voters other than the new voters of the joint configuration';
  }
  return overlap(from.voters, to.voters) ? '' : 'by more than one voter without joint consensus';
}

export const carefulChanges: Property = {
  id: 'R18',
  kind: 'MUST',
  claim:
    'When the membership changes, any majority of the new configuration overlaps any majority of the previous one.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Raft thesis §4.1 and §4.3; hashicorp/raft',
  subscribesTo: isEventful,
  start: () =>
    stateless((step: Step): Breach | null => {
      const seen = stepped(step);
      if (seen === null) return null;
      const { node, before, after } = seen;
      const { members } = after;
      if (members === before.members || after.role !== 'leader') return null;
      const { currentTerm, log } = after.stable;
      if (entryAt(log, members.index)?.term !== currentTerm) return null;
      if (before.members.index > after.commitIndex) {
        return breach(
          step,
          `${node} changed the membership before the previous change was committed`,
          [node],
        );
      }
      if (entryAt(log, after.commitIndex)?.term !== currentTerm) {
        const why = `${node} changed the membership before committing an entry in term ${currentTerm}`;
        return breach(step, why, [node]);
      }
      const how = unsafe(before.members, members);
      return how === '' ? null : breach(step, `${node} changed the membership ${how}`, [node]);
    }),
};
