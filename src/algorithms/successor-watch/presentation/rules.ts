/** The pseudocode and captions of the watch, and of the default variant. `i` is the node itself, and `j` the sender. */
import type { NodeId, RuleConditionValues } from '../../../engine/protocol';
import type { RuleCaptionContext, TypedRuleTable } from '../../../sdk/ruleTable';
import type { Params, WatchState } from '../protocol/types';

export const COURSE = 'UIUC CS 425, Leader Election, “Election in Zookeeper”';
export const OURS = 'Added by Conclave';

const START = 'On start or restart';
const CHECKING = 'Checking';
const ALIVE = 'On ALIVE from j, or its claim to lead';
const TIMEOUT = 'On reply timeout';
const ANNOUNCE = 'Announcing the leader';

export const getCaptionValues = ({
  before,
}: RuleCaptionContext<WatchState, Params>): RuleConditionValues => ({
  target: before.watches,
  was: before.role,
});

export const watchRules: TypedRuleTable<WatchState, Params> = {
  ST1: { group: START, source: COURSE, if: 'no ID is higher than i', do: 'take over' },
  ST2: {
    group: START,
    source: COURSE,
    else: { of: 'ST1', if: 'an ID is higher than i' },
    do: 'else: successor := the next higher ID; send it PING',
    row: 'watch[es|] <{{next, node}}|the next ID up>',
    action: 'watchNextId',
    caption:
      '{{node, Node}} watches {{next, node}}, the next higher ID, and checks that it is alive.',
  },
  ST3: {
    group: START,
    source: OURS,
    do: 'with an initial leader: adopt it; successor := the next higher ID',
    row: { leader: 'start[s|] as leader', other: 'watch[es|] <{{next, node}}|the next ID up>' },
    action: { other: 'watchNextId' },
    caption: {
      by: 'role',
      leader: '{{node, Node}} starts as the leader.',
      checks:
        '{{node, Node}} watches {{next, node}}, the next higher ID, and checks that it is alive.',
      follower:
        '{{node, Node}} starts as a follower of {{leader, node}}, and watches {{next, node}}.',
    },
    getValues: ({ after }) => ({
      role: after.reply === 'none' ? after.role : 'checks',
      next: after.watches,
    }),
  },
  CK1: {
    group: CHECKING,
    source: COURSE,
    if: 'i has a successor',
    lines: ['every check interval:', '  send PING to the successor, and await its reply'],
    importance: 'routine',
    row: 'check[s|] on <{{target, node}}|the next ID up>',
    caption: '{{node, Node}} checks that its successor, {{target, node}}, is still alive.',
  },
  CK2: {
    group: CHECKING,
    source: OURS,
    if: 'i has skipped or replaced an ID',
    lines: ['  send PING to every ID that i has skipped or replaced'],
    importance: 'routine',
    row: { '1': 'check[s|] whether {{other, node}} is back', other: 'check[s|] on silent nodes' },
    caption: {
      by: 'skips',
      1: '{{node, Node}} checks whether {{other, node}}, which went silent, is back.',
      other: '{{node, Node}} checks whether the {{skips}} nodes that went silent are back.',
    },
    getValues({ values }) {
      const skipped = values['skipped'] as readonly NodeId[];
      return { skips: skipped.length, other: skipped[0] ?? null };
    },
  },
  CK3: {
    group: CHECKING,
    source: COURSE,
    do: 'on PING: reply ALIVE',
    row: 'tell[s|] <{{peers}}|other nodes> that [it is|they are] alive',
    reason: 'in reply to a check',
    caption: '{{node, Node}} tells {{from, node}} that it is alive.',
  },
  CK4: {
    group: CHECKING,
    source: OURS,
    if: 'the successor has not replied',
    lines: ['after a quarter of the reply timeout: show the reply as overdue'],
    importance: 'main',
    row: '[has|have] no reply< from {{target, node}}|> yet',
    reason: 'and keep[s|] waiting until the timeout',
    caption:
      '{{node, Node}} has no reply from {{target, node}} yet. A watcher replaces a silent leader, but skips any other silent node.',
  },
  AL1: {
    group: ALIVE,
    source: COURSE,
    if: 'j is the successor',
    do: 'wait until the next check',
    priority: -1,
    row: 'hear[s|] from <{{peers}}|the next ID up>',
    reason: 'and keep[s|] watching it',
    caption: '{{node, Node}} hears from its successor, {{from, node}}, and keeps watching it.',
  },
  AL2: {
    group: ALIVE,
    source: OURS,
    if: 'i has skipped or replaced j',
    do: 'successor := j',
    priority: -1,
    importance: 'main',
    row: 'watch[es|] {{peers}} again',
    caption:
      '{{node, Node}} hears from {{from, node}}, which had gone silent, and watches it again.',
  },
  TO1: { group: TIMEOUT, source: COURSE, if: 'the successor was the leader', do: 'take over' },
  TO2: {
    group: TIMEOUT,
    source: OURS,
    if: 'no ID is above the successor',
    lines: ['else if no ID is above the successor: take over'],
    row: 'give[s|] up on {{target, node}}',
    caption: '{{node, Node}} gives up on {{target, node}}, and has no higher ID left to watch.',
  },
  TO3: {
    group: TIMEOUT,
    source: COURSE,
    else: { of: 'TO2', if: 'an ID is above the successor' },
    do: 'else: successor := the next ID up; send it PING',
    importance: 'main',
    row: 'skip[s|] {{target, node}}: no reply',
    reason: 'which did not reply in time, and watch[es|] <{{next, node}}|the next ID up>',
    caption:
      '{{node, Node}} times out on {{target, node}}, which was not its leader. It now watches {{next, node}}, the next ID up.',
  },
};

export const rules: TypedRuleTable<WatchState, Params> = {
  ...watchRules,
  ST2: { ...watchRules['ST2']!, importance: 'main' },
  LD1: {
    group: ANNOUNCE,
    source: COURSE,
    do: 'take over: leader := i; send LEADER to all',
    importance: 'main',
    row: {
      highest: 'take[s|] over as the highest ID',
      stays: 'stay[s|] leader',
      other: 'suspect[s|] {{target, node}} and take[s|] over',
    },
    action: { highest: 'takeOver' },
    caption: {
      by: 'why',
      highest: '{{node, Node}} has the highest ID, so it becomes the leader and tells everyone.',
      leaderSilent:
        '{{node, Node}} times out on its successor, {{target, node}}, which was the leader. It takes over without a vote and tells everyone.',
      noneLeft:
        '{{node, Node}} times out on {{target, node}}, and no higher ID is left. It takes over without a vote and tells everyone.',
      stays:
        '{{node, Node}} times out on {{target, node}}, and tells everyone that it is still the leader.',
    },
  },
  LD2: {
    group: ANNOUNCE,
    source: OURS,
    if: 'j > i',
    lines: ['on LEADER from j:', '  if j > i: leader := j'],
    importance: 'main',
    row: { leader: 'step[s|] down for {{from, node}}', other: 'follow[s|] {{from, node}}' },
    action: { leader: 'yield', other: 'follow' },
    reason: 'which has announced itself as the leader',
    caption: {
      by: 'was',
      leader: '{{node, Node}} yields to {{from, node}}, a leader with a higher ID.',
      follower: '{{node, Node}} accepts {{from, node}} as the leader.',
    },
  },
  LD3: {
    group: ANNOUNCE,
    source: OURS,
    else: { of: 'LD2', if: 'j < i' },
    do: '  else: do not follow j',
    row: 'reject[s|] {{peers}} as too low',
    caption: '{{node, Node}} does not follow {{from, node}}, which has a lower ID.',
  },
  LD4: {
    group: ANNOUNCE,
    source: OURS,
    if: 'i is the leader',
    lines: ['on LEADER or PING from a lower leader:', '  if i is the leader: send LEADER to all'],
    importance: 'main',
    row: 'announce[s|] [itself|themselves] again',
    caption:
      '{{node, Node}} hears from {{from, node}}, a leader with a lower ID, and announces itself again.',
  },
  LD5: {
    group: ANNOUNCE,
    source: OURS,
    if: ['the successor names another leader', 'i accepted no LEADER within the reply timeout'],
    lines: [
      'on ALIVE in which the successor names another leader:',
      '  if i accepted no LEADER within the reply timeout: follow that leader',
    ],
    row: 'follow[s|] {{leader, node}}',
    action: 'follow',
    caption:
      '{{node, Node}} now follows {{leader, node}}, the leader that its successor’s reply names.',
  },
};
