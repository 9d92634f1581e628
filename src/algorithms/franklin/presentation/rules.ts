/** The pseudocode and captions of Franklin's algorithm. */
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import type { Params, State } from '../protocol/types';

const source = 'Franklin 1982; Fokkink, Distributed Algorithms';
const START = { group: 'On start', source };
const ELECTION = { group: 'On ELECTION(id, phase)', source };
const COMPARE = { group: 'When an ID of this phase has arrived from each side', source };
const ELECTED = {
  group: 'On ELECTED(leader)',
  source: 'Added so that every node learns the result',
};

export const rules: TypedRuleTable<State, Params> = {
  FR1: {
    ...START,
    if: 'this node is an initiator',
    do: 'become active; send ELECTION(own ID, 1) both ways',
    row: 'send[s|] [its|their] ID both ways',
    reason: 'because [it is|they are] active',
    caption: '{{node, Node}} is active, and sends its ID in both directions.',
  },
  FR2: {
    ...START,
    else: { of: 'FR1', if: 'this node is not an initiator' },
    do: 'else: become passive',
    row: 'start[s|] as [a relay|relays]',
    caption: '{{node, Node}} is not an initiator, so it only forwards messages.',
  },
  FR3: {
    ...ELECTION,
    if: 'this node is passive',
    do: 'forward the message',
    importance: 'detail',
    row: 'forward[s|] <ID {{id}}|IDs>',
    action: 'forwardId(id)',
    reason: 'because [it is|they are] passive',
    caption: '{{node, Node}} is passive, so it forwards ID {{id}} toward the next active node.',
    getValues: ({ message }) => ({ id: Number(message['id']) }),
  },
  FR4: {
    ...ELECTION,
    if: 'this node is active',
    do: 'keep the ID until its phase is complete',
    importance: 'minor',
    row: {
      early: 'keep[s|] <ID {{id}}|IDs> for later',
      late: 'discard[s|] <ID {{id}}|old IDs>',
      other: 'get[s|] <ID {{id}}|IDs> from one side',
    },
    action: { early: 'keepId(id)', late: 'discardLateId(id)', other: 'getId(id)' },
    reason: { early: '', late: '', other: 'and wait[s|] for the other side' },
    caption: {
      by: 'timing',
      early: '{{node, Node}} keeps ID {{id}} for later, because it is still in phase {{phase}}.',
      late: '{{node, Node}} has no use for ID {{id}}, which belongs to an earlier phase.',
      other:
        '{{node, Node}} receives ID {{id}} from one side, and waits for an ID from the other side.',
    },
    getValues: ({ message, before: { phase } }) => ({
      id: Number(message['id']),
      phase,
      timing: ['late', 'other', 'early'][1 + Math.sign(Number(message['phase']) - phase)] ?? '',
    }),
  },
  FR5: { ...COMPARE, do: 'highest := the higher of the two IDs' },
  FR6: {
    ...COMPARE,
    if: 'highest < own ID',
    do: 'start the next phase: send ELECTION(own ID, phase) both ways',
    importance: 'detail each',
    row: 'advance[s|] to <phase {{next}}|the next phase>',
    action: 'advancePhase(next)',
    reason: 'because [its ID is|their IDs are] higher than the active neighbors’',
    caption:
      '{{node, Node}} has a higher ID than its nearest active neighbors ({{left}} and {{right}}), so it stays active and starts phase {{next}}.',
    getValues: ({ values }) => ({ next: Number(values['phase']) + 1 }),
  },
  FR7: {
    ...COMPARE,
    if: 'highest > own ID',
    do: 'become passive; forward any IDs of the next phase',
    importance: 'detail',
    row: 'drop[s|] out< for ID {{highest}}|>',
    action: 'dropOut(highest)',
    reason: 'because an active neighbor has a higher ID',
    caption:
      '{{node, Node}} becomes passive in phase {{phase}}, because an active neighbor has a higher ID ({{highest}}).',
  },
  FR8: {
    ...COMPARE,
    if: 'highest = own ID',
    do: 'become the leader; send ELECTED clockwise',
    importance: 'detail',
    row: 'get[s|] [its|their] own ID and win[s|]',
    reason: 'because no other node is active',
    caption:
      '{{node, Node}} receives its own ID from both sides, so it is the last active node and becomes the leader.',
  },
  FR9: {
    ...ELECTED,
    if: 'the leader is another node',
    do: 'record the leader; forward the message',
    importance: 'detail',
    row: 'follow[s|] {{leader, node}}',
    action: 'follow',
    caption:
      '{{node, Node}} learns that {{leader, node}} is the leader, and forwards the announcement.',
    getValues: ({ message }) => ({ leader: String(message['leader']) }),
  },
  FR10: {
    ...ELECTED,
    else: { of: 'FR9', if: 'the leader is this node' },
    do: 'else: the election is over',
    row: 'get[s|] [its|their] announcement[|s] back',
    caption: '{{node, Node}} gets its announcement back, so the election is over.',
  },
};
