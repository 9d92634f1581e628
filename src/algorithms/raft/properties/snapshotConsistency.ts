/**
 * Raft's snapshot property (R19), checked by replaying the applied entries and comparing the result
 * with the snapshot.
 */
import type { KeyValueStore, ActiveClusterConfiguration } from '../protocol/types';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';
import { RAFT_SAFETY_ASSUMPTIONS_TEXT, explainBrokenSafetyAssumption } from './safetyAssumptions';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import { getLogEntry, getRaftNodeTransition } from './stateAccessors';
import { formatClause } from '../../../lib/nodeNames';

const serializeSorted = (value: { readonly [key: string]: unknown }): string =>
  Object.keys(value)
    .sort((a, b) => (a < b ? -1 : 1))
    .map((key) => `${key}=${JSON.stringify(value[key])}`)
    .join();

export const snapshotConsistencyProperty: Property = {
  id: 'R19',
  kind: 'MUST',
  isInternal: true,
  claim: 'A snapshot matches the state produced by applying the entries it covers.',
  assumes: RAFT_SAFETY_ASSUMPTIONS_TEXT,
  unless: explainBrokenSafetyAssumption,
  source: 'Raft thesis §5.1',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: () => {
    /** The command at each index, taken from the first server that applied it. */
    const applied = createRewindableMap<number, string>();

    /**
     * Returns the state machine and configuration after `index` entries, or null if some of those
     * entries were not observed.
     */
    const replayUpTo = (index: number) => {
      const machine = new Map<string, string>();
      let members: Omit<ActiveClusterConfiguration, 'index'> | null = null;
      for (let at = 1; at <= index; at++) {
        const command = applied.get(at);
        if (command === undefined) return null;
        const entry = JSON.parse(command) as {
          put?: [string, string];
          members?: Omit<ActiveClusterConfiguration, 'index'>;
        } | null;
        if (entry?.put !== undefined) machine.set(...entry.put);
        if (entry?.members !== undefined) members = entry.members;
      }
      return { machine: Object.fromEntries(machine) as KeyValueStore, members };
    };

    return createStatefulChecker([applied], {
      see: (step) => {
        const transition = getRaftNodeTransition(step);
        if (transition === null) return null;
        const { node, before, after: now } = transition;
        for (let index = before.lastApplied + 1; index <= now.lastApplied; index++) {
          const entry = getLogEntry(now.stable.log, index) ?? getLogEntry(before.stable.log, index);
          if (entry === undefined || applied.get(index) !== undefined) continue;
          applied.set(index, entry.command ?? 'null');
        }
        const { snapshot } = now.stable;
        if (snapshot === null || snapshot === before.stable.snapshot) return null;
        const expected = replayUpTo(snapshot.index);
        if (expected === null) return null;
        const { voters } = expected.members ?? snapshot.members;
        const isConsistent =
          serializeSorted(snapshot.machine) === serializeSorted(expected.machine) &&
          snapshot.members.voters.join() === voters.join();
        if (isConsistent) return null;
        const why = formatClause`${node}'s snapshot does not match the state after applying the log up to index ${snapshot.index}`;
        return createViolation(step, why, [node]);
      },
    });
  },
};
