/**
 * The Multi-Paxos rules by ID, with pseudocode, conditions and captions. The handlers decide which
 * rule applies. `i` is the node itself, which is proposer, acceptor and learner.
 */
import type { Json, Step, RuleConditionValues } from '../../../../engine/protocol';
import { formatPseudocodeValue } from '../../../../sdk/ruleConditionHelpers';
import type { TypedRuleTable } from '../../../../sdk/ruleTable';
import type { MultiState, NumberedLogEntry } from '../../protocol/multi/types';
import type { MultiParams } from '../../protocol/types';
import {
  DESIGN_CHOICE,
  NACK_IS_OFF,
  defineCondition,
  defineEquality,
  formatNackSetting,
} from '../rules';

const PROMISES = 'Lamport, Paxos Made Simple, section 2.2';
const LOG = 'Lamport, Paxos Made Simple, section 3';

const START = 'On start and restart';
const PHASE_1A = 'Leader election: phase 1';
const PHASE_1B = 'Acceptor: phase 1';
const PHASE_2A = 'Leader: phase 2';
const PHASE_2B = 'Acceptor: phase 2';
const LEARN = 'Learner';
const HEARTBEATS = 'Heartbeats';

const UNANSWERED = defineCondition('b >= maxBal, or nack is off', ({ b, maxBal, nack }) =>
  Number(b) >= Number(maxBal)
    ? `${formatPseudocodeValue(b)} >= ${formatPseudocodeValue(maxBal)}`
    : formatNackSetting(nack),
);

const formatPending = ({ role, pending }: RuleConditionValues): string =>
  `${formatPseudocodeValue(role)}, ${pending === true ? 'pending' : 'not pending'}`;

/** Formats a command as `“x = 1”` or `“read x”`. */
function formatCommand(command: Json | undefined): string {
  if (typeof command !== 'string') return 'a no-op';
  const [, verb = '', rest = ''] = /^\{"(\w+)":(.*)\}$/.exec(command) ?? [];
  const operands = rest.replace(/["[\]]/g, '');
  return verb === 'put' ? `“${operands.replace(',', ' = ')}”` : `“read ${operands}”`;
}

/** The slots for which the step sends Accept, in ascending order. */
function findProposedSlots({ effects }: Step): readonly number[] {
  const slots = effects.flatMap((effect) =>
    effect.do === 'send' && effect.message.type === 'Accept'
      ? [Number(effect.message['slot'])]
      : [],
  );
  return [...new Set(slots)].sort((a, b) => a - b);
}

function formatSlotRange(slots: readonly number[]): string {
  const [first = 0] = slots;
  const last = slots.at(-1) ?? first;
  return first === last ? `slot ${first}` : `slots ${first} to ${last}`;
}

export const rules = {
  MST1: {
    group: START,
    source: DESIGN_CHOICE,
    do: 'on start: become follower; if i is a proposer, start the retry timer',
    row: 'start[s|] and wait[s|]',
    caption: '{{node, Node}} starts and waits to hear from a leader.',
  },
  MST2: {
    group: START,
    source: DESIGN_CHOICE,
    do: 'on restart: reload the persistent state, then do the same',
    row: { true: '[has|have] nothing to recover', other: 'recover[s|] from disk' },
    action: { other: 'recover' },
    caption: {
      by: 'isEmpty',
      true: '{{node, Node}} {{restarts}} and finds no promise or chosen value on its disk.',
      other:
        '{{node, Node}} {{restarts}} and reloads its state from disk (promised ballot: {{maxBal}}, chosen slots: {{chosen}}).',
    },
    getValues: ({ after }) => ({
      maxBal: after.stable.maxBal,
      chosen: after.stable.ledger.length,
      isEmpty: after.stable.maxBal === 0 && after.stable.ledger.length === 0,
    }),
  },
  MST3: {
    group: START,
    source: 'scenario',
    do: 'if the scenario specifies logs, promises or a leader: start with them',
    row: { leader: 'start[s|] as leader', other: 'start[s|] as [a follower|followers]' },
    action: { other: 'startAsFollower' },
    caption: {
      by: 'role',
      none: '{{node, Node}} starts with the log that the scenario specifies.',
      leader: 'The run starts with {{node, node}} as the leader in ballot {{b}}.',
      follower: 'The run starts with {{node, node}} as a follower of {{leader, node}}.',
    },
    getValues: ({ after: { leader, leaderBallot, role } }) => ({
      role: leader === null ? 'none' : role,
      leader,
      b: leaderBallot,
    }),
  },
  MRT1: {
    group: PHASE_1A,
    source: LOG,
    lines: [
      'when the retry timer fires, if i is not the leader:',
      '  b := smallest ballot owned by i above all ballots seen',
      '  persist b; restart the retry timer',
      '  send Prepare(b, first) to all, where first is the lowest unlearned slot',
    ],
    if: 'role is not leader',
    row: 'start[s|] <ballot {{b}}|ballots>',
    action: 'startBallot(b)',
    caption: {
      by: 'writes',
      false:
        '{{node, Node}} times out waiting for a leader. It starts ballot {{b}} and sends Prepare to all acceptors for slots {{first}} and up.',
      true: '{{node, Node}} times out waiting for a leader. It starts ballot {{b}} and writes it to disk before sending Prepare.',
    },
    getValues: ({ after }) => ({ b: after.ballot, first: after.firstSlot }),
  },
  MRT2: {
    group: PHASE_1A,
    source: DESIGN_CHOICE,
    lines: ['when the retry timer fires, if i is the leader: do nothing'],
    else: { of: 'MRT1', if: defineEquality('role', 'leader') },
    row: 'ignore[s|] the timeout',
    caption: '{{node, Node}} is already the leader, so it ignores the election timeout.',
  },
  MPP1: {
    group: PHASE_1B,
    source: PROMISES,
    lines: [
      'on Prepare(b, first), if b > maxBal:',
      '  maxBal := b; persist; give up any ballot or leader below b',
      '  reply Promise(b, all accepted values in slots >= first)',
    ],
    if: 'b > maxBal',
    row: 'promise[s|] {{peers}}',
    reason: 'and will reject <ballots below {{b}}|lower ballots>',
    caption: {
      by: 'reply',
      empty:
        '{{node, Node}} sends Promise({{b}}) to {{from, node}} and will reject lower ballots. It has no accepted values to report.',
      slots_one:
        '{{node, Node}} sends Promise({{b}}) to {{from, node}} and reports the value it has accepted for one slot.',
      slots_other:
        '{{node, Node}} sends Promise({{b}}) to {{from, node}} and reports the values it has accepted for {{count}} slots.',
      writes:
        '{{node, Node}} writes ballot {{b}} to disk before sending a Promise to {{from, node}}.',
    },
    getValues: ({ step }) => {
      const promise = step.effects.find((effect) => effect.do === 'send');
      if (promise === undefined) return { reply: 'writes' };
      const count = (promise.message['slots'] as readonly NumberedLogEntry[]).length;
      return { reply: count === 0 ? 'empty' : 'slots', count };
    },
  },
  MPP2: {
    group: PHASE_1B,
    source: PROMISES,
    lines: ['on Prepare(b), if b < maxBal and nack is on: reply Nack(b, maxBal)'],
    if: ['b < maxBal', 'nack is on'],
    row: 'refuse[s|] {{peers}}: low ballot',
    action: 'refuseLowBallot',
    reason: 'because [it has|they have] promised <ballot {{maxBal}}|a higher ballot>',
    caption:
      '{{node, Node}} rejects Prepare({{b}}) from {{from, node}} because it has already promised ballot {{maxBal}}.',
  },
  MPP3: {
    group: PHASE_1B,
    source: PROMISES,
    lines: ['on any other Prepare: ignore it'],
    else: { of: 'MPP1', if: 'b <= maxBal' },
    if: UNANSWERED,
    row: 'ignore[s|] {{peers}}: low ballot',
    action: 'ignoreLowBallot',
    caption:
      '{{node, Node}} ignores Prepare({{b}}) from {{from, node}} because it has already promised ballot {{maxBal}}.',
  },
  MPM1: {
    group: PHASE_1A,
    source: LOG,
    lines: ['on Promise(b, slots) for the current phase 1: count it'],
    if: ['b = ballot', defineEquality('role', 'preparing')],
    row: 'count[s|] <a promise|promises>',
    caption: '{{node, Node}} needs {{needed}} promises for ballot {{b}} and has {{yes}} so far.',
    getValues: ({ after }) => ({ yes: after.promises.length }),
  },
  MPM2: {
    group: PHASE_1A,
    source: LOG,
    lines: ['  if a majority has promised: become leader; send Heartbeat to all'],
    if: 'promises >= majority',
    row: '[is|are] elected leader',
    caption:
      'A majority has promised ballot {{b}}, so {{node, node}} is the leader. There is nothing to recover from earlier ballots.',
  },
  MPM3: {
    group: PHASE_1A,
    source: LOG,
    lines: [
      '    if slots are reported: re-propose each one',
      '      with the value of the highest ballot reported for it;',
      '      fill any gaps with no-ops',
    ],
    if: defineCondition(
      'some slots are reported',
      ({ reported }) => `${formatPseudocodeValue(reported)} reported`,
    ),
    row: '[is|are] elected and recover[s|] slots',
    caption: {
      by: 'hasGaps',
      false:
        'A majority has promised ballot {{b}}, so {{node, node}} is the leader. It re-proposes what the acceptors reported for {{slots}}.',
      true: 'A majority has promised ballot {{b}}, so {{node, node}} is the leader. It sends Accept for {{slots}}, with a no-op in {{gaps}}.',
    },
    getValues: ({ step, before, message }) => {
      const reported = [...before.reported, ...(message['slots'] as readonly NumberedLogEntry[])];
      const proposed = findProposedSlots(step);
      const gaps = proposed.filter((slot) => !reported.some((one) => one.slot === slot));
      return {
        hasGaps: gaps.length > 0,
        slots: formatSlotRange(proposed),
        gaps: `${gaps.length === 1 ? 'slot' : 'slots'} ${gaps.join(', ')}`,
      };
    },
  },
  MPM5: {
    group: PHASE_1A,
    source: LOG,
    lines: ['on any other Promise: ignore it'],
    if: 'the ballot is not in phase 1',
    row: 'ignore[s|] <a late promise|late promises>',
    caption: '{{node, Node}} ignores a late Promise for ballot {{b}}.',
  },
  MNK1: {
    group: PHASE_1A,
    source: PROMISES,
    lines: ['on Nack(b, maxBal) for the current phase 1: count it'],
    if: ['b = ballot', defineEquality('role', 'preparing')],
    row: '[is|are] refused',
    reason: 'because <ballot {{maxBal}}|a higher ballot> has been promised',
    caption:
      '{{node, Node}} receives a Nack for ballot {{b}} from {{from, node}}. The acceptor has already promised ballot {{maxBal}}.',
  },
  MNK2: {
    group: PHASE_1A,
    source: PROMISES,
    lines: ['  if a majority is no longer possible: abandon the ballot'],
    if: 'acceptors that have not rejected < majority',
    row: 'cannot win and give[s|] up',
    caption: 'Ballot {{b}} can no longer win a majority, so {{node, node}} abandons it.',
  },
  MNK4: {
    group: PHASE_2A,
    source: PROMISES,
    lines: ['on Nack(b, maxBal), if i is the leader of ballot b: step down'],
    if: [defineEquality('role', 'leader'), 'b = ballot'],
    row: 'see[s|] a higher ballot and step[s|] down',
    caption:
      '{{node, Node}} steps down because a Nack from {{from, node}} reports ballot {{maxBal}}, which is higher than its own ballot {{b}}.',
  },
  MNK3: {
    group: PHASE_1A,
    source: PROMISES,
    lines: ['on any other Nack: only record maxBal'],
    if: 'i is no longer running that ballot',
    row: 'ignore[s|] <a late Nack|late Nacks>',
    reason: 'because that ballot is over',
    caption:
      '{{node, Node}} receives a Nack from {{from, node}} reporting ballot {{maxBal}}, but it is no longer running ballot {{b}}.',
  },
  MCR1: {
    group: PHASE_2A,
    source: LOG,
    lines: [
      'on a client request, if i is the leader:',
      '  send Accept(b, next free slot, request) to all',
    ],
    if: defineEquality('role', 'leader'),
    row: 'propose[s|] <slot {{slot}}|slots>',
    action: 'proposeSlot(slot)',
    caption:
      'The leader, {{node, node}}, assigns the request to slot {{slot}} and sends Accept to all acceptors.',
    getValues: ({ before }) => ({ slot: before.nextSlot }),
  },
  MCR2: {
    group: PHASE_2A,
    source: LOG,
    lines: ['on a client request, otherwise: reject it and name the leader'],
    else: { of: 'MCR1', if: 'role is not leader' },
    row: 'reject[s|] <a request|requests>',
    action: 'rejectRequest',
    caption: {
      by: 'knowsLeader',
      false:
        '{{node, Node}} is not the leader, so it rejects the request. It does not know of any leader.',
      true: '{{node, Node}} is not the leader, so it rejects the request. It believes that {{leader, node}} is the leader.',
    },
    getValues: ({ before: { leader } }) => ({ knowsLeader: leader !== null, leader }),
  },
  MAC1: {
    group: PHASE_2B,
    source: LOG,
    lines: [
      'on Accept(b, slot, value), if b >= maxBal:',
      '  maxBal := b; accepted[slot] := (b, value); persist',
      '  follow the owner of b; reply Accepted(b, slot)',
    ],
    if: 'b >= maxBal',
    row: 'accept[s|] <slot {{slot}}|slots>',
    action: 'acceptSlot(slot)',
    reason: 'in <ballot {{b}}|the leader’s ballot>',
    caption: {
      by: 'writes',
      false:
        '{{node, Node}} accepts {{value}} for slot {{slot}} in ballot {{b}} and sends Accepted to {{from, node}}.',
      true: '{{node, Node}} accepts {{value}} for slot {{slot}} in ballot {{b}} and writes the value to disk before replying.',
    },
    getValues: ({ message }) => ({ value: formatCommand(message['command'] as Json) }),
  },
  MAC2: {
    group: PHASE_2B,
    source: PROMISES,
    lines: ['on Accept(b), if b < maxBal and nack is on: reply Nack(b, maxBal)'],
    if: ['b < maxBal', 'nack is on'],
    row: 'refuse[s|] {{peers}}: low ballot',
    action: 'refuseLowBallot',
    reason: 'because [it has|they have] promised <ballot {{maxBal}}|a higher ballot>',
    caption:
      '{{node, Node}} rejects the Accept for slot {{slot}} in ballot {{b}} with a Nack because it has already promised ballot {{maxBal}}.',
  },
  MAC3: {
    group: PHASE_2B,
    source: PROMISES,
    lines: ['on Accept(b), if b < maxBal and nack is off: ignore it'],
    else: { of: 'MAC1', if: 'b < maxBal' },
    if: NACK_IS_OFF,
    row: 'ignore[s|] {{peers}}: low ballot',
    action: 'ignoreLowBallot',
    reason: 'because [it has|they have] promised <ballot {{maxBal}}|a higher ballot>',
    caption:
      '{{node, Node}} silently ignores the Accept for slot {{slot}} in ballot {{b}} because it has already promised ballot {{maxBal}}.',
  },
  MAD1: {
    group: PHASE_2A,
    source: LOG,
    lines: ['on Accepted(b, slot), if i is the leader of b and slot is pending: count it'],
    if: defineCondition('i is the leader of b and slot is pending', formatPending),
    row: 'count[s|] <an acceptance|acceptances>',
    caption:
      '{{node, Node}} needs {{needed}} acceptances for slot {{slot}} and has {{yes}} so far.',
    getValues: ({ after, message }) => ({
      yes: after.proposals.find(({ slot }) => slot === message['slot'])?.from.length ?? 0,
    }),
  },
  MAD2: {
    group: PHASE_2A,
    source: LOG,
    lines: [
      '  if a majority has accepted: the value is chosen',
      '    add it to the ledger; send Chosen(b, slot, value) to all other nodes',
    ],
    if: 'acceptances >= majority',
    row: '[has|have] a majority for <slot {{slot}}|slots>',
    action: 'chooseSlot(slot)',
    caption: {
      by: 'hasPeers',
      false: 'A majority has accepted {{value}} for slot {{slot}}, so that value is chosen.',
      true: 'A majority has accepted {{value}} for slot {{slot}}, so that value is chosen. {{node, Node}} sends Chosen to the other nodes.',
    },
    getValues: ({ step, before, message }) => ({
      hasPeers: step.world.candidates.length > 1,
      value: formatCommand(before.proposals.find(({ slot }) => slot === message['slot'])?.command),
    }),
  },
  MAD3: {
    group: PHASE_2A,
    source: LOG,
    lines: ['on any other Accepted: ignore it'],
    else: {
      of: 'MAD1',
      if: defineCondition('i is not the leader of b, or slot is not pending', formatPending),
    },
    row: 'ignore[s|] <a late reply|late replies>',
    action: 'ignoreLateReply',
    caption: '{{node, Node}} ignores a late Accepted message for slot {{slot}}.',
  },
  MCH1: {
    group: LEARN,
    source: LOG,
    lines: ['on Chosen(b, slot, value), if slot is new: add it to the ledger'],
    if: 'slot is not in the ledger',
    row: 'learn[s|] <slot {{slot}}|slots>',
    action: 'learnSlot(slot)',
    reason: 'now that the value is chosen',
    caption: {
      by: 'hasGap',
      false:
        '{{node, Node}} learns that {{value}} was chosen for slot {{slot}}. Its ledger is complete up to slot {{chosen}}.',
      true: '{{node, Node}} learns that {{value}} was chosen for slot {{slot}}. Its ledger has a gap and is complete only up to slot {{chosen}}.',
    },
    getValues: ({ after, message }) => ({
      hasGap: after.stable.ledger.length < Number(message['slot']),
      chosen: after.stable.ledger.length,
      value: formatCommand(message['command'] as Json),
    }),
  },
  MCH2: {
    group: LEARN,
    source: LOG,
    lines: ['on any other Chosen: ignore it'],
    else: { of: 'MCH1', if: 'slot is in the ledger' },
    row: 'already know[s|] <slot {{slot}}|the slots>',
    action: 'alreadyKnow(slot)',
    caption: '{{node, Node}} already knows the value chosen for slot {{slot}}.',
  },
  MHB1: {
    group: HEARTBEATS,
    source: DESIGN_CHOICE,
    lines: ['every heartbeatMs, if i is the leader: send Heartbeat(b, ledger) to all'],
    if: defineEquality('role', 'leader'),
    row: 'send[s|] heartbeats',
    caption:
      '{{node, Node}} sends a Heartbeat to the other nodes so that none of them starts a new ballot.',
  },
  MHB2: {
    group: HEARTBEATS,
    source: DESIGN_CHOICE,
    lines: ['  resend Accept for slots pending since the previous heartbeat'],
    if: 'slots have been pending since the last heartbeat',
    row: 'resend[s|] pending slots',
    caption:
      '{{node, Node}} sends a Heartbeat to the other nodes and resends Accept for pending {{slots}}.',
    getValues: ({ step }) => ({ slots: formatSlotRange(findProposedSlots(step)) }),
  },
  MHB3: {
    group: HEARTBEATS,
    source: DESIGN_CHOICE,
    lines: [
      'on Heartbeat(b), if b >= maxBal and b >= the ballot of the current leader:',
      '  follow the owner of b; restart the retry timer; reply HeartbeatReply(b, ledger)',
    ],
    if: 'b >= maxBal and b >= the leader’s ballot',
    row: 'follow[s|] {{leader, node}}',
    action: 'follow',
    reason: 'whose ballot is the highest that [it knows|they know]',
    caption:
      '{{node, Node}} receives a Heartbeat for ballot {{b}} and recognizes {{leader, node}} as the leader.',
    getValues: ({ after }) => ({ leader: after.leader ?? '' }),
  },
  MHB4: {
    group: HEARTBEATS,
    source: PROMISES,
    lines: ['on Heartbeat(b), if b < maxBal and nack is on: reply Nack(b, maxBal)'],
    if: ['b < maxBal', 'nack is on'],
    row: 'reject[s|] the stale leader',
    reason: 'because [it has|they have] promised <ballot {{maxBal}}|a higher ballot>',
    caption:
      '{{node, Node}} rejects the Heartbeat from {{from, node}} in ballot {{b}} with a Nack because it has already promised ballot {{maxBal}}.',
  },
  MHB5: {
    group: HEARTBEATS,
    source: DESIGN_CHOICE,
    lines: ['on any other Heartbeat: ignore it'],
    else: { of: 'MHB3', if: 'b < maxBal or b < the leader’s ballot' },
    if: UNANSWERED,
    row: 'ignore[s|] the stale leader',
    caption:
      '{{node, Node}} silently ignores the Heartbeat from {{from, node}} in ballot {{b}}, which is out of date.',
  },
  MHR1: {
    group: HEARTBEATS,
    source: DESIGN_CHOICE,
    lines: ['on HeartbeatReply(b, ledger), if the follower is up to date: do nothing'],
    if: 'follower’s ledger >= ledger at last heartbeat',
    row: 'hear[s|] from {{peers}}',
    action: 'hear',
    caption:
      '{{node, Node}} learns from a HeartbeatReply that {{from, node}}’s ledger is up to date.',
  },
  MHR2: {
    group: HEARTBEATS,
    source: DESIGN_CHOICE,
    lines: ['on HeartbeatReply, if the follower is missing slots: send Chosen for each'],
    else: { of: 'MHR1', if: 'follower’s ledger < ledger at last heartbeat' },
    row: 'help[s|] {{peers}} catch up',
    caption:
      '{{from, Node}}’s ledger is complete only up to slot {{chosen}}, so {{node, node}} sends Chosen for the missing slots.',
  },
  MHR3: {
    group: HEARTBEATS,
    source: DESIGN_CHOICE,
    lines: ['on HeartbeatReply for another ballot: ignore it'],
    if: 'i is not the leader of b',
    row: 'ignore[s|] <a late reply|late replies>',
    action: 'ignoreLateReply',
    caption:
      '{{node, Node}} ignores a HeartbeatReply because it is no longer the leader in ballot {{b}}.',
  },
} satisfies TypedRuleTable<MultiState, MultiParams>;
