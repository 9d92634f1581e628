/** The rules for client reads (Raft §8; thesis §6.4). */
import type { RuleConditionValues } from '../../../../engine/protocol';
import type { Rules, RuleStep } from './types';

const onRead = { group: 'On a read request', source: 'Raft thesis §6.4' };

/**
 * Returns the key and value of the most recently served read. The value is null if the key was not
 * found.
 */
function getLastReadValues({ after }: RuleStep): RuleConditionValues {
  const { key = '', value = null } = after.answered.at(-1) ?? {};
  return { key, value };
}

export const readRules = {
  RD1: {
    ...onRead,
    source: 'the stale reads that Raft §8 warns about',
    if: 'reads = local, or (reads = leader and this server is the leader)',
    do: 'reply from the local state machine',
    row: 'serve[s|] <a read|reads> unchecked',
    caption: {
      by: 'value',
      null: '{{node, Node}} serves the read of {{key}} from its local state, without contacting other nodes. The key has no value.',
      other:
        '{{node, Node}} serves the read of {{key}} from its local state, without contacting other nodes. The value is “{{value}}”.',
    },
    getValues: getLastReadValues,
  },
  RD2: {
    ...onRead,
    source: 'Raft thesis §6.4.1',
    if: [
      'reads = lease',
      'the lease is valid, no transfer has started and the commit index is known',
    ],
    lines: [
      'if reads = lease, the lease is valid, no transfer has started',
      '  and the commit index from earlier terms is known: reply immediately',
    ],
    row: 'serve[s|] <a read|reads> under a lease',
    caption: {
      by: 'value',
      null: '{{node, Node}} holds a lease, so it serves the read of {{key}} immediately. The key has no value.',
      other:
        '{{node, Node}} holds a lease, so it serves the read of {{key}} immediately. The value is “{{value}}”.',
    },
    getValues: getLastReadValues,
  },
  RD3: {
    ...onRead,
    do: 'else if reads = lease or readIndex: send a round of heartbeats and wait for the replies',
    priority: 1,
    row: 'check[s|] before <a read|reads>',
    action: 'checkBeforeRead',
    caption:
      'Before serving the read of {{key}}, {{node, node}} sends heartbeats to confirm that it is still the leader.',
  },
  RD4: {
    ...onRead,
    if: 'a pending read is ready to be served',
    lines: [
      'reply once a majority has acknowledged the round and an entry from currentTerm is committed',
      "  (or all entries are); if reads = log, reply once the read's entry is applied",
    ],
    priority: 2,
    row: { many: 'serve[s|] the pending reads', other: 'serve[s|] <a read|reads>' },
    caption: {
      by: 'what',
      many: '{{node, Node}} serves {{count}} pending reads.',
      nothing: '{{node, Node}} serves the read of {{key}}. The key has no value.',
      value: '{{node, Node}} serves the read of {{key}}. The value is “{{value}}”.',
    },
    getValues: (ruleStep) => {
      const { key = '', value = null } = getLastReadValues(ruleStep);
      const count = ruleStep.after.answered.length;
      return { count, key, value, what: count > 1 ? 'many' : value === null ? 'nothing' : 'value' };
    },
  },
} satisfies Rules;
