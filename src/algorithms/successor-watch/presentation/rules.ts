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
    caption: '{{node}} watches {{next}}, the next higher ID, and checks that it is alive.',
  },
  ST3: {
    group: START,
    source: OURS,
    do: 'with an initial leader: adopt it; successor := the next higher ID',
    caption: {
      by: 'role',
      leader: '{{node}} starts as the leader.',
      checks: '{{node}} watches {{next}}, the next higher ID, and checks that it is alive.',
      follower: '{{node}} starts as a follower of {{leader}}, and watches {{next}}.',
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
    caption: '{{node}} checks that its successor, {{target}}, is still alive.',
  },
  CK2: {
    group: CHECKING,
    source: OURS,
    if: 'i has skipped or replaced an ID',
    lines: ['  send PING to every ID that i has skipped or replaced'],
    caption: {
      by: 'skips',
      1: '{{node}} checks whether {{other}}, which went silent, is back.',
      other: '{{node}} checks whether the {{skips}} nodes that went silent are back.',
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
    caption: '{{node}} tells {{from}} that it is alive.',
  },
  CK4: {
    group: CHECKING,
    source: OURS,
    if: 'the successor has not replied',
    lines: ['after a quarter of the reply timeout: show the reply as overdue'],
    caption:
      '{{node}} has no reply from {{target}} yet. A watcher replaces a silent leader, but skips any other silent node.',
  },
  AL1: {
    group: ALIVE,
    source: COURSE,
    if: 'j is the successor',
    do: 'wait until the next check',
    priority: -1,
    caption: '{{node}} hears from its successor, {{from}}, and keeps watching it.',
  },
  AL2: {
    group: ALIVE,
    source: OURS,
    if: 'i has skipped or replaced j',
    do: 'successor := j',
    priority: -1,
    caption: '{{node}} hears from {{from}}, which had gone silent, and watches it again.',
  },
  TO1: { group: TIMEOUT, source: COURSE, if: 'the successor was the leader', do: 'take over' },
  TO2: {
    group: TIMEOUT,
    source: OURS,
    if: 'no ID is above the successor',
    lines: ['else if no ID is above the successor: take over'],
    caption: '{{node}} gives up on {{target}}, and has no higher ID left to watch.',
  },
  TO3: {
    group: TIMEOUT,
    source: COURSE,
    else: { of: 'TO2', if: 'an ID is above the successor' },
    do: 'else: successor := the next ID up; send it PING',
    caption:
      '{{node}} times out on {{target}}, which was not its leader. It now watches {{next}}, the next ID up.',
  },
};

export const rules: TypedRuleTable<WatchState, Params> = {
  ...watchRules,
  LD1: {
    group: ANNOUNCE,
    source: COURSE,
    do: 'take over: leader := i; send LEADER to all',
    caption: {
      by: 'why',
      highest: '{{node}} has the highest ID, so it becomes the leader and tells everyone.',
      leaderSilent:
        '{{node}} times out on its successor, {{target}}, which was the leader. It takes over without a vote and tells everyone.',
      noneLeft:
        '{{node}} times out on {{target}}, and no higher ID is left. It takes over without a vote and tells everyone.',
      stays: '{{node}} times out on {{target}}, and tells everyone that it is still the leader.',
    },
  },
  LD2: {
    group: ANNOUNCE,
    source: OURS,
    if: 'j > i',
    lines: ['on LEADER from j:', '  if j > i: leader := j'],
    caption: {
      by: 'was',
      leader: '{{node}} yields to {{from}}, a leader with a higher ID.',
      follower: '{{node}} accepts {{from}} as the leader.',
    },
  },
  LD3: {
    group: ANNOUNCE,
    source: OURS,
    else: { of: 'LD2', if: 'j < i' },
    do: '  else: do not follow j',
    caption: '{{node}} does not follow {{from}}, which has a lower ID.',
  },
  LD4: {
    group: ANNOUNCE,
    source: OURS,
    if: 'i is the leader',
    lines: ['on LEADER or PING from a lower leader:', '  if i is the leader: send LEADER to all'],
    caption: '{{node}} hears from {{from}}, a leader with a lower ID, and announces itself again.',
  },
  LD5: {
    group: ANNOUNCE,
    source: OURS,
    if: ['the successor names another leader', 'i accepted no LEADER within the reply timeout'],
    lines: [
      'on ALIVE in which the successor names another leader:',
      '  if i accepted no LEADER within the reply timeout: follow that leader',
    ],
    caption: '{{node}} now follows {{leader}}, the leader that its successor’s reply names.',
  },
};
