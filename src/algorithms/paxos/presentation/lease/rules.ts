/**
 * The PaxosLease rules by ID, with pseudocode, conditions and captions. The handlers decide which
 * rule applies. `i` is the node itself, T is the lease duration, and M is an acceptor's wait after
 * a restart.
 */
import type { Json, Step, RuleConditionValues } from '../../../../engine/protocol';
import { toRoundedMs } from '../../../../lib/milliseconds';
import { formatPseudocodeValue } from '../../../../sdk/ruleConditionHelpers';
import type { RuleCondition, TypedRuleTable, RuleCaptionContext } from '../../../../sdk/ruleTable';
import { didStepApplyRule } from '../../../shared/stepPredicates';
import { formatBallot } from '../../protocol/lease/ballotEncoding';
import type { LeaseState } from '../../protocol/lease/types';
import type { LeaseParams } from '../../protocol/types';
import { DESIGN_CHOICE, defineCondition, findTimerDurationMs, getCaptionValues } from '../rules';

const BASIC = 'PaxosLease, section 3';
const RELEASING = 'PaxosLease, section 7: releasing leases';
const LIVENESS = 'PaxosLease, section 5: liveness';
const KEYSPACE = 'PaxosLease, section 6: extending leases; timing from Keyspace';
const HINTS = 'PaxosLease, section 3: learn messages are hints';

const START = 'On start or restart';
const START_ROUND = 'Proposer: starting a round';
const PREPARED = 'Proposer: on PrepareReply';
const PROPOSED = 'Proposer: on ProposeReply';
const REFUSED = 'Proposer: on Nack';
const LEASE_TIMER = 'Proposer: lease timer';
const ACCEPT = 'Acceptor';
const LEARN = 'Learner: hints';
const RELEASE = 'Release';

type LeaseStep = RuleCaptionContext<LeaseState, LeaseParams>;

const formatRecordedBallot = (ballot: Json | undefined, { world }: Step): string =>
  formatBallot(Number(ballot), world.candidates);

const formatTimeLeft = (us: Json | undefined): string => `${Number(us) / 1000} ms left`;

const formatRound = ({ b, ballot, phase }: RuleConditionValues, step: Step): string =>
  `${formatRecordedBallot(b, step)}, ${formatRecordedBallot(ballot, step)} ${formatPseudocodeValue(phase)}`;

const formatAcceptance = ({ b, phase, leftUs }: RuleConditionValues, step: Step): string =>
  `${formatRecordedBallot(b, step)}, ${phase === 'propose' ? formatTimeLeft(leftUs) : formatPseudocodeValue(phase)}`;

const formatRelease = ({ accepted, b }: RuleConditionValues, step: Step): string =>
  `${formatRecordedBallot(accepted, step)}, ${formatRecordedBallot(b, step)}`;

const formatLearn = ({ holder, phase, leftUs }: RuleConditionValues): string =>
  `${holder === true ? 'holder' : formatPseudocodeValue(phase)}, ${formatTimeLeft(leftUs)}`;

function compareBallots(text: string): RuleCondition {
  return defineCondition(text, ({ b, promised }, step) => {
    const sign = b === promised ? '=' : Number(b) < Number(promised) ? '<' : '>';
    return `${formatRecordedBallot(b, step)} ${sign} ${formatRecordedBallot(promised, step)}`;
  });
}

/**
 * Returns the values for the `{{placeholders}}` in PaxosLease captions. `from` is always a node ID.
 * `asker` and `whom` name the sender and the receiver, and may be the word "itself".
 */
export function getLeaseCaptionValues(
  input: RuleCaptionContext<unknown, unknown>,
): RuleConditionValues {
  const { from, node } = input.step;
  const [asker, whom] = from === node ? ['itself', 'itself'] : [from, node];
  return { ...getCaptionValues(input), from, asker, whom };
}

const getStartsRoundValue = ({ step }: LeaseStep): RuleConditionValues => ({
  startsRound: didStepApplyRule(step, 'LPR1'),
});

/** Returns the reason a ProposeReply is not counted. */
function classifyIgnoredReply({ step, before, message }: LeaseStep): string {
  if (message['b'] !== before.ballot) return 'stale';
  if (before.phase !== 'propose') return before.held === null ? 'stale' : 'surplus';
  return before.accepts.some((node) => node === step.from) ? 'duplicate' : 'late';
}

export const rules = {
  LST1: {
    group: START,
    source: BASIC,
    lines: ['on start, if i is a proposer: start a round after proposeAt'],
    if: 'i is a proposer',
    row: { true: 'ask[s|] if the lease is free', other: 'start[s|] and wait[s|]' },
    action: { true: 'askForLease' },
    caption: {
      by: 'startsRound',
      true: '{{node, Node}} starts and sends Prepare to all acceptors to find out whether the lease is free.',
      false: '{{node, Node}} starts and will request the lease in {{waitMs, duration}}.',
    },
    getValues: (input) => ({
      ...getStartsRoundValue(input),
      waitMs: findTimerDurationMs(input.step, 'retry'),
    }),
  },
  LST3: {
    group: START,
    source: BASIC,
    do: 'on restart: restarts := restarts + 1; persist; start the retry timer',
    row: {
      null: '[has|have] forgotten [its|their] promises',
      other: 'stay[s|] silent for a while',
    },
    caption: {
      by: 'silentMs',
      null: '{{node, Node}} {{restarts}} and has forgotten its promises, but it will reply to proposers immediately.',
      other:
        '{{node, Node}} {{restarts}} and has forgotten its promises, so it will not reply to any proposer for {{silentMs, duration}}.',
    },
    getValues: ({ step }) => ({ silentMs: findTimerDurationMs(step, 'silence') }),
  },
  LST4: {
    group: START,
    source: BASIC,
    do: '  clear the acceptor state; if M is set, do not reply for M',
  },
  LST6: {
    group: START,
    source: 'scenario',
    lines: ['if the scenario names a holder: start as if all had just accepted it'],
    if: 'the scenario names a holder',
    row: { true: 'start[s|] with the lease', other: 'start[s|] as [a follower|followers]' },
    action: { other: 'startAsFollower' },
    caption: {
      by: 'isHolder',
      true: 'The run starts with {{node, node}} already holding the lease.',
      false:
        'At the start of the run, {{node, node}} has already accepted {{owner, node}} as the leaseholder.',
    },
    getValues: ({ after }) => ({
      isHolder: after.held !== null,
      owner: after.accepted?.owner ?? null,
    }),
  },
  LRT1: {
    group: START_ROUND,
    source: LIVENESS,
    lines: ['when the retry timer fires: start a round'],
    if: 'i is a proposer',
    row: { true: 'ask[s|] to extend [its|their] lease', other: 'ask[s|] if the lease is free' },
    action: { true: 'askExtendLease', other: 'askForLease' },
    reason: 'with Prepare to all acceptors',
    caption: {
      by: 'isHolder',
      false: '{{node, Node}} tries to acquire the lease and sends Prepare to all acceptors.',
      true: '{{node, Node}} tries again to extend its lease and sends Prepare to all acceptors.',
    },
    getValues: ({ after }) => ({ isHolder: after.held !== null }),
  },
  LEX1: {
    group: START_ROUND,
    source: KEYSPACE,
    lines: ['when the extend timer fires, if i holds the lease: start a round'],
    if: 'i holds the lease',
    row: 'ask[s|] to extend [its|their] lease',
    action: 'askExtendLease',
    caption: '{{node, Node}} tries to extend its lease and sends Prepare to all acceptors.',
  },
  LPR1: {
    group: START_ROUND,
    source: BASIC,
    lines: [
      'to start a round: b := (highest run seen + 1, restarts, i)',
      'send Prepare(b) to all; restart the retry timer',
    ],
    if: 'i is a proposer',
  },
  LPR2: {
    group: PREPARED,
    source: BASIC,
    lines: ['if the reply is empty or names i as the owner: count it as open'],
    if: [
      defineCondition('the reply is for the current round', formatRound),
      'the reply is not a duplicate',
      'the retry timeout has not expired',
      'the reply is empty or names i',
    ],
    row: 'count[s|] <a promise|promises>',
    caption: {
      by: 'isEmpty',
      true: '{{from, Node}} reports to {{whom, node}} that the lease is free. The proposer needs {{needed}} replies and has {{open}} so far.',
      false:
        '{{from, Node}} reports to {{whom, node}} that there is no competing lease. The proposer needs {{needed}} replies and has {{open}} so far.',
    },
    getValues: ({ after, message }) => ({
      isEmpty: message['owner'] === null,
      open: after.open.length,
    }),
  },
  LPR3: {
    group: PREPARED,
    source: BASIC,
    lines: [
      '  if a majority is open: start the lease timer T,',
      '    then send Propose(b, i, T) to all',
    ],
    if: 'open >= majority',
    row: { true: 'propose[s|] an extension', other: 'propose[s|] [itself|themselves]' },
    caption: {
      by: 'isHolder',
      false:
        'A majority reports that the lease is free. {{node, Node}} starts its {{leaseMs, duration}} lease timer and then sends Propose.',
      true: 'A majority reports no competing lease. {{node, Node}} starts a new {{leaseMs, duration}} lease timer and then sends Propose to extend its lease.',
    },
    getValues: ({ before, params }) => ({
      isHolder: before.held !== null,
      leaseMs: params.leaseUs / 1000,
    }),
  },
  LPR4: {
    group: PREPARED,
    source: BASIC,
    lines: ['if the reply names another owner: count it as a rejection'],
    if: 'the reply names another owner',
    row: 'hear[s|] that {{owner, node}} has the lease',
    caption:
      '{{from, Node}} reports to {{whom, node}} that it has granted the lease to {{owner, node}}.',
  },
  LPR5: {
    group: PREPARED,
    source: DESIGN_CHOICE,
    lines: ['if a majority is no longer possible: wait for the retry timer'],
    if: 'acceptors that have not rejected < majority',
    row: 'cannot win and give[s|] up',
    caption: {
      by: 'type',
      PrepareReply:
        '{{from, Node}} reports to {{whom, node}} that it has granted the lease to {{owner, node}}. Unable to win a majority, {{node, node}} will retry later.',
      Nack: '{{node, Node}} receives a Nack because {{from, node}} has promised a higher ballot. Unable to win a majority, {{node, node}} will retry later.',
    },
  },
  LPR6: {
    group: PREPARED,
    source: DESIGN_CHOICE,
    lines: ['if the reply is from another round, a duplicate or late: ignore it'],
    if: defineCondition('the reply is from another round, a duplicate or late', formatRound),
    row: 'ignore[s|] <a late reply|late replies>',
    action: 'ignoreLateReply',
    caption: '{{node, Node}} ignores a late PrepareReply from {{asker, node}}.',
  },
  LPP1: {
    group: PROPOSED,
    source: BASIC,
    lines: ['count the acceptance'],
    if: defineCondition(
      'the reply is current, not a duplicate, and at least T/14 is left',
      formatAcceptance,
    ),
    row: 'count[s|] <an acceptance|acceptances>',
    caption:
      '{{from, Node}} has accepted {{whom, node}} as the leaseholder. The proposer needs {{needed}} acceptances and has {{accepts}} so far.',
    getValues: ({ after }) => ({ accepts: after.accepts.length }),
  },
  LPP2: {
    group: PROPOSED,
    source: BASIC,
    lines: [
      '  if a majority has accepted: i holds the lease',
      '    until its timer expires; send Learn; extend after 1/7 of the time left',
    ],
    if: 'accepted >= majority',
    row: { true: 'extend[s|] [its|their] lease', other: 'win[s|] the lease' },
    caption: {
      by: 'wasHolder',
      false:
        'A majority has accepted {{node, node}}’s proposal. By its own timer, it holds the lease for the next {{leftMs, duration}}.',
      true: 'A majority has accepted {{node, node}}’s extension. By its own timer, it holds the lease for the next {{leftMs, duration}}.',
    },
    getValues: ({ before, values }) => ({
      wasHolder: before.held !== null,
      leftMs: toRoundedMs(Number(values['leftUs'])),
    }),
  },
  LPP3: {
    group: PROPOSED,
    source: BASIC,
    lines: ['if stale, a duplicate, or less than T/14 is left: ignore it'],
    else: {
      of: 'LPP1',
      if: defineCondition('the reply is stale, a duplicate or too late', formatAcceptance),
    },
    row: 'ignore[s|] <a reply|replies>',
    caption: {
      by: 'reply',
      surplus:
        '{{node, Node}} receives a ProposeReply from {{asker, node}} but already holds the lease.',
      stale:
        '{{node, Node}} ignores a ProposeReply from {{asker, node}} because that round has ended.',
      duplicate: '{{node, Node}} ignores a duplicate ProposeReply from {{asker, node}}.',
      late: '{{node, Node}} ignores a ProposeReply from {{asker, node}} because too little time is left on the lease.',
    },
    getValues: (input) => ({ reply: classifyIgnoredReply(input) }),
  },
  LNK1: {
    group: REFUSED,
    source: DESIGN_CHOICE,
    lines: ['on Nack(b, c): record c; count it as a rejection'],
    if: 'the Nack is for the current round and not a duplicate',
    row: '[is|are] refused',
    reason: 'because a higher ballot has been promised',
    caption: '{{node, Node}} receives a Nack because {{from, node}} has promised a higher ballot.',
  },
  LNK2: {
    group: REFUSED,
    source: DESIGN_CHOICE,
    lines: ['on any other Nack(b, c): only record c'],
    else: { of: 'LNK1', if: 'the Nack is from another round or a duplicate' },
    row: 'ignore[s|] <a late Nack|late Nacks>',
    reason: 'because that round is over',
    caption:
      '{{node, Node}} receives a Nack from {{asker, node}} that no longer affects its current round.',
  },
  LLE1: {
    group: LEASE_TIMER,
    source: BASIC,
    lines: [
      'when the lease timer expires: give up the lease,',
      '  or drop the proposal if it is still pending',
    ],
    if: defineCondition('i holds the lease or has a pending proposal', ({ holder, phase }) =>
      holder === true ? 'holds the lease' : formatPseudocodeValue(phase),
    ),
    row: { true: 'step[s|] down: lease expired', other: 'run[s|] out of time' },
    caption: {
      by: 'holder',
      true: '{{node, Node}}’s lease timer expires, so it no longer holds the lease.',
      false:
        '{{node, Node}}’s lease timer expires before it has counted a majority, so it abandons the proposal.',
    },
  },
  LAC7: {
    group: ACCEPT,
    source: BASIC,
    lines: ['during the restart wait: do not reply to any message'],
    if: 'i is in its restart wait',
    row: 'stay[s|] silent after a restart',
    reason: 'in case [it|they] forgot a promise',
    caption:
      '{{node, Node}} does not reply to {{asker, node}} because it restarted recently and may have forgotten a promise.',
  },
  LAC1: {
    group: ACCEPT,
    source: BASIC,
    lines: [
      'on Prepare(b), b >= promised: promised := b',
      '  reply with the accepted proposal, or empty',
    ],
    if: compareBallots('b >= promised'),
    row: { true: 'report[s|] a free lease', other: 'name[s|] {{owner, node}} as holder' },
    reason: 'in reply to {{peers}}',
    caption: {
      by: 'isFree',
      true: '{{node, Node}} replies to {{asker, node}} that the lease is free.',
      false:
        '{{node, Node}} replies to {{asker, node}} that it has granted the lease to {{owner, node}}.',
    },
    getValues: ({ before: { accepted }, step }) => ({
      isFree: accepted === null,
      owner: accepted?.owner === step.node ? 'itself' : (accepted?.owner ?? null),
    }),
  },
  LAC2: {
    group: ACCEPT,
    source: BASIC,
    lines: ['on Prepare(b) or Propose(b), b < promised: reply Nack if nack is on'],
    if: compareBallots('b < promised'),
    row: { true: 'refuse[s|] {{peers}}: low ballot', other: 'ignore[s|] {{peers}}: low ballot' },
    action: { true: 'refuseLowBallot', other: 'ignoreLowBallot' },
    reason: 'because [it has|they have] promised a higher ballot',
    caption: {
      by: 'nack',
      true: '{{node, Node}} sends a Nack to {{asker, node}} because it has promised a higher ballot.',
      false:
        '{{node, Node}} does not reply to {{asker, node}} because it has promised a higher ballot.',
    },
    getValues: ({ params }) => ({ nack: params.nack }),
  },
  LAC3: {
    group: ACCEPT,
    source: BASIC,
    lines: [
      'on Propose(b, p, T), b >= promised: promised := b',
      '  accepted := (b, p); start timer T; reply',
      '  (if p had the lease and its timer ends later, keep that timer)',
    ],
    if: compareBallots('b >= promised'),
    row: 'accept[s|] {{peers}}',
    reason: 'as the leaseholder <for {{leaseMs, duration}}|for a while>',
    caption:
      '{{node, Node}} accepts {{asker, node}} as the leaseholder for the next {{leaseMs, duration}}.',
    getValues: ({ message }) => ({ leaseMs: Number(message['forUs']) / 1000 }),
  },
  LAC4: {
    group: ACCEPT,
    source: BASIC,
    lines: ['when timer T expires: accepted := empty; keep promised'],
    if: 'a proposal is accepted',
    row: 'see[s|] the lease expire',
    caption:
      'The lease that {{node, node}} granted to {{owner, node}} expires. This acceptor now considers the lease free.',
  },
  LAC8: {
    group: ACCEPT,
    source: BASIC,
    lines: ['when the restart wait M expires: resume replying'],
    if: 'i is in its restart wait',
    row: 'may reply again',
    caption: '{{node, Node}} has finished its restart wait and resumes replying to proposers.',
  },
  LLN1: {
    group: LEARN,
    source: HINTS,
    lines: [
      'on Learn(b, left): holder := sender for left - T/14',
      '  do not start a round until this hint expires',
    ],
    else: {
      of: 'LLN2',
      if: defineCondition(
        'i is neither the holder nor proposing, and the Learn is current',
        formatLearn,
      ),
    },
    row: 'follow[s|] {{from, node}}',
    action: 'follow',
    reason: 'which holds the lease',
    caption:
      '{{node, Node}} learns that {{from, node}} holds the lease, so it follows {{from, node}} and does not request the lease.',
  },
  LLN2: {
    group: LEARN,
    source: HINTS,
    lines: ['  ignore it if i is the holder or is proposing, or if it is stale or late'],
    if: defineCondition(
      'i is the holder or is proposing, or the Learn is stale or late',
      formatLearn,
    ),
    row: 'ignore[s|] <a claim|claims> to the lease',
    caption: '{{node, Node}} ignores a Learn message in which {{from, node}} claims the lease.',
  },
  LLN3: {
    group: LEARN,
    source: HINTS,
    lines: ['when the hint expires: holder := none; if i is a proposer, start a round'],
    if: 'a holder is known',
    row: {
      true: 'suspect[s|] {{owner, node}} and bid[s|] for the lease',
      other: 'suspect[s|] {{owner, node}}',
    },
    reason: 'because the leaseholder has been silent for too long',
    caption: {
      by: 'startsRound',
      true: '{{node, Node}} has not heard from the leaseholder {{owner, node}} in time, so it sends Prepare to all acceptors.',
      false:
        '{{node, Node}} has not heard from the leaseholder {{owner, node}} in time and no longer knows who holds the lease.',
    },
    getValues: getStartsRoundValue,
  },
  LRE1: {
    group: RELEASE,
    source: RELEASING,
    lines: ['on a release request: give up the lease,', '  then send Release(b) to all'],
    if: 'i holds the lease',
    row: 'step[s|] down and release[s|] the lease',
    caption: '{{node, Node}} steps down and then sends Release to all acceptors.',
  },
  LRE2: {
    group: RELEASE,
    source: RELEASING,
    lines: ['  if i does not hold the lease: do nothing'],
    else: { of: 'LRE1', if: 'i does not hold the lease' },
    row: '[has|have] no lease to release',
    caption: '{{node, Node}} has no lease to release.',
  },
  LAC5: {
    group: RELEASE,
    source: RELEASING,
    lines: ['on Release(b), if the accepted ballot is b: accepted := empty'],
    if: defineCondition('the accepted ballot is b', formatRelease),
    row: 'free[s|] the lease',
    caption:
      '{{node, Node}} receives Release from {{asker, node}} and now considers the lease free.',
  },
  LAC6: {
    group: RELEASE,
    source: RELEASING,
    lines: ['on any other Release: ignore it'],
    else: { of: 'LAC5', if: defineCondition('the accepted ballot is not b', formatRelease) },
    row: 'ignore[s|] <a release|releases>',
    caption:
      '{{node, Node}} ignores Release from {{asker, node}} because it has no record of that lease.',
  },
  LLN4: {
    group: RELEASE,
    source: RELEASING,
    lines: ['on Release from the known holder: expire the hint'],
    if: 'the sender is the known holder',
    row: { true: 'ask[s|] for the released lease', other: 'stop[s|] following {{peers}}' },
    caption: {
      by: 'startsRound',
      true: '{{from, Node}} has released the lease, so {{node, node}} sends Prepare to all acceptors.',
      false:
        '{{from, Node}} has released the lease, so {{node, node}} no longer considers it the leader.',
    },
    getValues: getStartsRoundValue,
  },
} satisfies TypedRuleTable<LeaseState, LeaseParams>;
