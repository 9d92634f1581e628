/**
 * Raft's snapshot property (R19), checked by replaying the applied entries and comparing the result
 * with the snapshot.
 */
import type { Machine, Members } from '../protocol/types';
import { breach, history, remembering } from '../../../properties/history';
import type { Property } from '../../../properties/types';
import { DURABLE, forgotten } from './durability';
import { isEventful } from './subscription';
import { entryAt, stepped } from './view';

const asText = (value: { readonly [key: string]: unknown }): string =>
  Object.keys(value)
    .sort((a, b) => (a < b ? -1 : 1))
    .map((key) => `${key}=${JSON.stringify(value[key])}`)
    .join();

export const trueSnapshots: Property = {
  id: 'R19',
  kind: 'MUST',
  claim: 'A snapshot matches the state produced by applying the entries it covers.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Raft thesis §5.1',
  subscribesTo: isEventful,
  start: () => {
    /** The command at each index, taken from the first server that applied it. */
    const applied = history<number, string>();

    /**
     * Returns the state machine and configuration after `index` entries, or null if some of those
     * entries were not observed.
     */
    const after = (index: number) => {
      const machine = new Map<string, string>();
      let members: Omit<Members, 'index'> | null = null;
      for (let at = 1; at <= index; at++) {
        const command = applied.get(at);
        if (command === undefined) return null;
        const entry = JSON.parse(command) as {
          put?: [string, string];
          members?: Omit<Members, 'index'>;
        } | null;
        if (entry?.put !== undefined) machine.set(...entry.put);
        if (entry?.members !== undefined) members = entry.members;
      }
      return { machine: Object.fromEntries(machine) as Machine, members };
    };

    return remembering([applied], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const { node, before, after: now } = seen;
        for (let index = before.lastApplied + 1; index <= now.lastApplied; index++) {
          const entry = entryAt(now.stable.log, index) ?? entryAt(before.stable.log, index);
          if (entry === undefined || applied.get(index) !== undefined) continue;
          applied.set(index, entry.command ?? 'null');
        }
        const { snapshot } = now.stable;
        if (snapshot === null || snapshot === before.stable.snapshot) return null;
        const expected = after(snapshot.index);
        if (expected === null) return null;
        const { voters } = expected.members ?? snapshot.members;
        const isTrue =
          asText(snapshot.machine) === asText(expected.machine) &&
          snapshot.members.voters.join() === voters.join();
        if (isTrue) return null;
        const why = `${node}'s snapshot does not match the state after applying the log up to index ${snapshot.index}`;
        return breach(step, why, [node]);
      },
    });
  },
};
