/**
 * The register's rule table: pseudocode, conditions and captions. The handlers decide which rules
 * apply. Rules that run on a candidate are prefixed with the name of their layer (`app:RL1`).
 */
import type { RuleConditionValues, WithWorkloadParams } from '../../../engine/protocol';
import { formatPseudocodeValue } from '../../../sdk/ruleConditionHelpers';
import type { RuleCondition, RuleTable, RuleCaptionContext } from '../../../sdk/ruleTable';
import type { Params } from '../protocol/types';
import { MAX_REDIRECTS } from '../protocol/user';

const QUORUM_SOURCE = 'Attiya, Bar-Noy and Dolev 1995: majority quorums for reads and writes';
const READS_SOURCE = 'Ongaro 2014, 6.4: reads that bypass the log, using ReadIndex or a lease';
const USER_SOURCE = 'our choice: one operation at a time';
const LEADER_TIMER_GROUP = 'Leader: every 2 × everyMs';
const FOLLOW_REPLY_GROUP = 'Leader: on FollowReply';
const READ = 'Server: on Read';
const COPY = 'Server: on Follow, Copy';
const USER = 'User';

const IS_LEADER = 'I believe I am the leader';
const IS_READY = 'I have recovered the latest value';
const NOT_LOCAL = 'reads are not local';
const IS_AWAITED = 'an operation is waiting for this reply';

const hasQuorum: RuleCondition = ({ acks, needed }) => ({
  text: 'a quorum has responded',
  value: `${formatPseudocodeValue(acks)} of ${formatPseudocodeValue(needed)}`,
});

const isForPending: RuleCondition = ({ op, pending }) => ({
  text: 'the reply is for the pending operation',
  value: `${formatPseudocodeValue(op)}, ${formatPseudocodeValue(pending)}`,
});

/** Shows why the leader can answer a read without contacting a quorum. */
const describeConfirmation =
  (text: string): RuleCondition =>
  ({ isSure, now, leaseEnd }, { params }) => {
    const { quorum, reads } = (params as WithWorkloadParams<Params>).workload;
    if (!isSure) return { text, value: '' };
    if (!quorum) return { text, value: 'this algorithm uses no quorums' };
    return {
      text,
      value:
        reads === 'leader'
          ? 'reads = leader'
          : `lease: ${formatPseudocodeValue(now)} < ${formatPseudocodeValue(leaseEnd)}`,
    };
  };

const describeToken =
  (text: string, onCopy = text): RuleCondition =>
  ({ token, promised }, { message }) => ({
    text: message?.type === 'Copy' ? onCopy : text,
    value: `token ${formatPseudocodeValue(token)}, ${formatPseudocodeValue(promised)}`,
  });

/**
 * Returns the register value for a caption: the value that the step sends, or else the value that
 * it received. With a slow disk, nothing is sent until a later step.
 */
export function getRegisterValue({
  step,
  message,
}: RuleCaptionContext<unknown, unknown>): RuleConditionValues {
  const sent = step.effects.find((effect) => effect.do === 'send');
  const { value = null } = (sent?.message ?? message) as RuleConditionValues;
  return { value, hasValue: value !== null };
}

export const rules: RuleTable = {
  'app:RL1': {
    group: LEADER_TIMER_GROUP,
    source: QUORUM_SOURCE,
    if: [IS_LEADER, 'I am not ready, or reads = lease'],
    lines: ['if not ready or reads = lease: send Follow to all servers'],
    row: 'ask[s|] for followers',
    caption: '{{node, Node}} sends Follow to ask the other servers to confirm its leadership.',
  },
  'app:RL2': {
    group: FOLLOW_REPLY_GROUP,
    source: QUORUM_SOURCE,
    ifNamed: {
      mine: IS_LEADER,
      isNew: 'this is the sender’s first acceptance in this round',
      acks: hasQuorum,
      isFirst: 'I have not written a value yet',
    },
    lines: [
      'if a quorum follows me and I have not written a value yet:',
      '  write back the latest value among the replies',
    ],
    importance: 'detail',
    row: 'replicate[s|] the latest value',
    caption:
      '{{node, Node}} has enough followers. It replicates the latest value before it starts serving requests.',
  },
  'app:RL3': {
    group: 'Leader: on Write',
    source: QUORUM_SOURCE,
    ifNamed: { mine: IS_LEADER, ready: IS_READY },
    do: 'if ready: store the value; persist; send Copy to all servers',
    importance: 'detail',
    row: 'accept[s|] <value {{value}}|values>',
    action: 'acceptValue(value)',
    caption: {
      by: 'hasValue',
      true: '{{node, Node}} accepts the value {{value}} and sends Copy to the other servers.',
    },
  },
  'app:RL4': {
    group: 'Leader: on CopyReply',
    source: QUORUM_SOURCE,
    ifNamed: {
      mine: IS_LEADER,
      accepted: 'the sender accepted my Copy',
      isAwaited: IS_AWAITED,
      acks: hasQuorum,
    },
    do: 'if a quorum has stored the value: send WriteReply',
  },
  'app:RL5': {
    group: READ,
    source: READS_SOURCE,
    ifNamed: {
      reads: NOT_LOCAL,
      mine: IS_LEADER,
      ready: IS_READY,
      isSure: describeConfirmation('I must confirm my leadership'),
    },
    do: 'if leadership must be confirmed: send Follow to all; wait for a quorum',
    row: 'check[s|] before <a read|reads>',
    action: 'checkBeforeRead',
    caption:
      'Before answering the read, {{node, node}} sends Follow to confirm that it is still the leader.',
  },
  'app:RL6': {
    group: READ,
    source: READS_SOURCE,
    ifNamed: {
      reads: NOT_LOCAL,
      mine: IS_LEADER,
      ready: IS_READY,
      isSure: describeConfirmation('no confirmation is needed'),
      follows: 'the sender still follows me',
      isAwaited: IS_AWAITED,
      acks: hasQuorum,
    },
    lines: [
      'if no confirmation is needed, or a quorum has replied:',
      '  send ReadReply{latest value stored by a quorum}',
    ],
    importance: 'detail',
    row: 'return[s|] <value {{value}}|values>',
    action: 'returnValue(value)',
    caption: { by: 'hasValue', true: '{{node, Node}} answers the read with the value {{value}}.' },
  },
  'app:RL7': {
    group: READ,
    source: READS_SOURCE,
    if: 'reads = local',
    do: 'send ReadReply{local value}',
    importance: 'detail',
    row: 'return[s|] <value {{value}}|values> unchecked',
    action: 'returnValueUnchecked(value)',
    caption:
      '{{node, Node}} returns {{value}} from its local copy without contacting any other server.',
  },
  'app:RL8': {
    group: 'Server: on Write, Read',
    source: 'our choice: requests are processed one at a time',
    if: ({ workUs }) => ({
      text: 'I can serve the request, and workMs > 0',
      value: `${Number(workUs) / 1000} ms`,
    }),
    lines: ['if I can serve the request and workMs > 0: enqueue it (each takes workMs)'],
    row: { '0': 'take[s|] <a request|requests>', other: 'queue[s|] <a request|requests>' },
    caption: {
      by: 'before',
      0: '{{node, Node}} starts processing the request from {{from, node}}.',
      1: '{{node, Node}} is busy, so it queues the request from {{from, node}}.',
      other: '{{node, Node}} queues the request from {{from, node}} behind {{before}} others.',
    },
  },
  'app:RC1': {
    group: COPY,
    source: QUORUM_SOURCE,
    if: describeToken('I know of no newer leader or conflicting lease'),
    lines: ['on Follow: if token ≥ promised and no other lease is active: accept'],
    row: 'confirm[s|] {{peers}} as leader',
    caption:
      '{{node, Node}} accepts {{from, node}} as the leader and replies with its stored value.',
  },
  'app:RC2': {
    group: COPY,
    source: QUORUM_SOURCE,
    if: describeToken(
      'I know of a newer leader or a conflicting lease',
      'the sender’s token is stale',
    ),
    lines: ['else, or on Copy with token < promised: reject'],
    importance: 'detail',
    row: 'reject[s|] {{peers}} as leader',
    reason: 'because of a newer leader or a lease',
    caption:
      '{{node, Node}} rejects {{from, node}} because it has seen a newer leader or is still bound by a lease.',
  },
  'app:RC3': {
    group: COPY,
    source: QUORUM_SOURCE,
    if: describeToken('the sender’s token is current'),
    lines: ['on any other Copy: keep the newer value; persist; reply'],
    row: 'get[s|] <a copy|copies>',
    caption:
      '{{node, Node}} stores the value from {{from, node}}, unless it already has a newer one.',
  },
  RU1: {
    group: USER,
    source: USER_SOURCE,
    if: ['no operation is pending', 'the random choice is a write'],
    lines: ['every everyMs, if idle, choose at random: send Write{new value}'],
    row: 'ask[s|] to write< {{value}}|>',
    action: 'askWrite(value)',
    caption: { by: 'hasValue', true: '{{node, Node}} sends a Write with the value {{value}}.' },
  },
  RU2: {
    group: USER,
    source: USER_SOURCE,
    else: { of: 'RU1', if: 'the random choice is a read' },
    do: 'or: send Read',
    row: 'ask[s|] to read',
    caption: '{{node, Node}} sends a Read request.',
  },
  RU3: {
    group: USER,
    source: USER_SOURCE,
    if: isForPending,
    lines: ['on a reply to the pending operation: complete the operation'],
    importance: 'detail',
    row: { true: 'read[s|] <value {{value}}|values>', other: 'complete[s|] <a write|writes>' },
    action: { true: 'readValue(value)' },
    caption: {
      by: 'hasValue',
      true: '{{node, Node}} reads the value {{value}} from {{from, node}}.',
      false: '{{node, Node}} receives WriteReply from {{from, node}}, so its write is complete.',
    },
  },
  RU4: {
    group: USER,
    source: USER_SOURCE,
    if: [
      isForPending,
      'the Redirect names a leader',
      `fewer than ${MAX_REDIRECTS} redirects so far`,
    ],
    lines: ['on Redirect: retry at the indicated leader, up to three times'],
    row: '[is|are] redirected',
    caption: '{{from, Node}} redirects {{node, node}} to the server it believes is the leader.',
  },
  RU5: {
    group: USER,
    source: USER_SOURCE,
    if: 'an operation is pending',
    lines: ['after 2 × everyMs: time out (the outcome is unknown)'],
    importance: 'detail',
    row: 'get[s|] no reply',
    action: 'getNoReply',
    caption:
      '{{node, Node}}’s request times out. The user cannot tell whether the operation took effect.',
  },
};
