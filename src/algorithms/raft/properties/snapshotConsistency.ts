/**
 * Raft's snapshot property (R19), checked by replaying the applied entries and comparing the result
 * with the snapshot.
 */
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableMap } from '../../../properties/rewindableState';
import type { RewindableMap } from '../../../properties/rewindableState';
import type { Configuration } from '../protocol/types';
import { SAFETY_ASSUMPTIONS } from './safetyAssumptions';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import { getEntry, getTransition } from './stateAccessors';

const serializeSorted = (value: { readonly [key: string]: unknown }): string =>
  Object.keys(value)
    .sort((a, b) => (a < b ? -1 : 1))
    .map((key) => `${key}=${JSON.stringify(value[key])}`)
    .join();

/**
 * Returns the state machine and configuration after `index` entries, or null if some of those
 * entries were not observed.
 */
function replayUpTo(applied: RewindableMap<number, string>, index: number) {
  const machine = new Map<string, string>();
  let members: Configuration | null = null;
  for (let at = 1; at <= index; at++) {
    const command = applied.get(at);
    if (command === undefined) return null;
    const entry = JSON.parse(command) as { put?: [string, string]; members?: Configuration } | null;
    if (entry?.put !== undefined) machine.set(...entry.put);
    if (entry?.members !== undefined) members = entry.members;
  }
  return { machine: Object.fromEntries(machine), members };
}

export const snapshotConsistency = defineProperty({
  id: 'R19',
  isInternal: true,
  claim: 'A snapshot matches the state produced by applying the entries it covers.',
  ...SAFETY_ASSUMPTIONS,
  source: 'Raft thesis §5.1',
  isAboutLogs: true,
  subscribesTo: isMoreThanIdleHeartbeat,
  memory: () => ({
    /** The command at each index, taken from the first server that applied it. */
    applied: createRewindableMap<number, string>(),
  }),
  holds(step, { applied }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    for (let index = before.lastApplied + 1; index <= after.lastApplied; index++) {
      const entry = getEntry(after.stable.log, index) ?? getEntry(before.stable.log, index);
      if (entry === undefined || applied.get(index) !== undefined) continue;
      applied.set(index, entry.command ?? 'null');
    }
    const { snapshot } = after.stable;
    if (snapshot === null || snapshot === before.stable.snapshot) return true;
    const expected = replayUpTo(applied, snapshot.index);
    if (expected === null) return true;
    const { voters } = expected.members ?? snapshot.members;
    const isConsistent =
      serializeSorted(snapshot.machine) === serializeSorted(expected.machine) &&
      snapshot.members.voters.join() === voters.join();
    if (isConsistent) return true;
    return `${formatNode(node)}'s snapshot does not match the state after applying the log up to index ${snapshot.index}`;
  },
});
