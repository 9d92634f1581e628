/**
 * The single-decree Paxos rules by ID, with pseudocode, conditions and captions. The handlers
 * decide which rule applies. `i` is the node itself, which is proposer, acceptor and learner. A
 * value is a node ID, so texts write "value n1" to tell it from the node. A value is chosen when a
 * majority has accepted it, and a node decides when it learns that.
 */
import { isWaitingForDisk } from '../../../../sdk/ruleConditionHelpers';
import type { TypedRuleTable } from '../../../../sdk/ruleTable';
import type { SingleState } from '../../protocol/single/types';
import type { SingleParams } from '../../protocol/types';
import {
  DESIGN_CHOICE,
  NACK_IS_OFF,
  defineCondition,
  defineEquality,
  findTimerDurationMs,
  formatNackSetting,
} from '../rules';

const SIMPLE = 'Lamport, Paxos Made Simple, section 2.2';
const LEARNING = 'Lamport, Paxos Made Simple, section 2.3';
const PROGRESS = 'Lamport, Paxos Made Simple, section 2.4';
const TLA = 'TLA+ specification of Paxos';

const START = 'On start and restart';
const PHASE_1A = 'Proposer: phase 1';
const PHASE_1B = 'Acceptor: phase 1';
const PHASE_2A = 'Proposer: phase 2';
const PHASE_2B = 'Acceptor: phase 2';
const LEARN = 'Learner';

const KNOWS = 'i knows the chosen value';
const DOES_NOT_KNOW = 'i does not know the chosen value';
const REPORTS = 'promise[s|] {{peers}}, report[s|] <value {{vVal}}|values>';
const DECIDES = 'decide[s|] on <value {{v}}|values>';
const LEARNS =
  '{{node, Node}} learns that a majority has accepted the value {{v}} in ballot {{b}}, and decides on that value.';
const ANNOUNCES =
  '{{node, Node}} learns that a majority has accepted the value {{v}} in ballot {{b}}. It decides on that value and sends Chosen to the other nodes.';

export const rules = {
  ST1: {
    group: START,
    source: DESIGN_CHOICE,
    lines: ['on start, if i is a proposer: propose after proposeAt'],
    if: 'i is a proposer',
    row: 'start[s|] and wait[s|]',
    caption: {
      by: 'ms',
      null: '{{node, Node}} starts and waits for its turn to propose.',
      other: '{{node, Node}} starts and will send its first Prepare in {{ms, duration}}.',
    },
    getValues: ({ step }) => ({ ms: findTimerDurationMs(step, 'propose') }),
  },
  ST2: {
    group: START,
    source: DESIGN_CHOICE,
    lines: ['on start, otherwise: act only as acceptor and learner'],
    else: { of: 'ST1', if: 'i is not a proposer' },
    row: 'start[s|] as [an acceptor|acceptors]',
    caption:
      '{{node, Node}} starts. It is not a proposer, so it acts only as an acceptor and a learner.',
  },
  ST3: {
    group: START,
    source: DESIGN_CHOICE,
    lines: ['on restart, if i is a proposer: start the retry timer'],
    if: 'i is a proposer',
    row: '[does|do] not know the result',
    action: 'lackResult',
    caption: {
      by: 'ms',
      null: '{{node, Node}} {{restarts}} without knowing the chosen value.',
      other:
        '{{node, Node}} {{restarts}} without knowing the chosen value. Unless it learns the value within {{ms, duration}}, it will start a ballot.',
    },
    getValues: ({ step }) => ({ ms: findTimerDurationMs(step, 'retry') }),
  },
  ST4: {
    group: START,
    source: DESIGN_CHOICE,
    lines: ['on restart, otherwise: act only as acceptor and learner'],
    else: { of: 'ST3', if: 'i is not a proposer' },
    row: '[does|do] not know the result',
    action: 'lackResult',
    caption:
      '{{node, Node}} {{restarts}}. It is not a proposer, so it must wait for another node to announce the chosen value.',
  },
  ST5: {
    group: START,
    source: 'scenario',
    lines: ['if the scenario names a leader: start with it already chosen'],
    if: 'the scenario names a leader',
    row: { true: 'start[s|] as leader', other: 'start[s|] as [a follower|followers]' },
    action: { other: 'startAsFollower' },
    caption: {
      by: 'isChosen',
      true: 'The run starts with the value {{node}} already chosen, so {{node, node}} is the leader.',
      false:
        'At the start of the run, {{node, node}} already knows that the value {{leader}} is chosen.',
    },
    getValues: ({ step, after }) => ({
      isChosen: after.chosen === step.node,
      leader: after.chosen,
    }),
  },
  RT1: {
    group: PHASE_1A,
    source: PROGRESS,
    lines: ['when the propose or retry timer fires: start a ballot'],
    if: DOES_NOT_KNOW,
  },
  RT2: {
    group: PHASE_1A,
    source: PROGRESS,
    lines: ['  if i already knows the chosen value: do nothing'],
    else: { of: 'RT1', if: KNOWS },
    row: '[has|have] nothing to propose',
    caption:
      '{{node, Node}} already knows that the value {{chosen}} is chosen. The decision is final, so there is nothing to propose.',
  },
  BB1: {
    group: PHASE_1A,
    source: SIMPLE,
    do: [
      'to start a ballot:',
      '  b := smallest ballot owned by i above all ballots seen',
      '  persist b; start the retry timer; send Prepare(b) to all',
    ],
    importance: 'detail each',
    row: 'start[s|] <ballot {{b}}|ballots>',
    action: 'startBallot(b)',
    reason: 'and send[s|] Prepare to all acceptors',
    caption: {
      by: 'cause',
      turn: 'It is {{node, node}}’s turn to propose. It starts ballot {{b}} and sends Prepare to all acceptors.',
      turnWrites:
        'It is {{node, node}}’s turn to propose. It starts ballot {{b}} and writes it to disk before sending Prepare.',
      again:
        '{{node, Node}} times out without a decision. It abandons ballot {{old}}, starts ballot {{b}} and sends Prepare to all acceptors.',
      againWrites:
        '{{node, Node}} times out without a decision. It abandons ballot {{old}}, starts ballot {{b}} and writes it to disk before sending Prepare.',
      first:
        '{{node, Node}} times out without a decision. It starts ballot {{b}} and sends Prepare to all acceptors.',
      firstWrites:
        '{{node, Node}} times out without a decision. It starts ballot {{b}} and writes it to disk before sending Prepare.',
    },
    getValues: ({ step, before, after }) => {
      const isTurn = step.event.kind === 'start' || step.event.timer?.name === 'propose';
      const cause = isTurn ? 'turn' : before.ballot === 0 ? 'first' : 'again';
      return {
        cause: isWaitingForDisk(step) ? `${cause}Writes` : cause,
        b: after.ballot,
        old: before.ballot,
      };
    },
  },
  PP1: {
    group: PHASE_1B,
    source: SIMPLE,
    lines: [
      'on Prepare(b), if b > maxBal:',
      '  maxBal := b; persist',
      '  reply Promise(b, maxVBal, maxVal)',
    ],
    if: 'b > maxBal',
    importance: 'main each',
    row: { value: REPORTS, valueWrites: REPORTS, other: 'promise[s|] {{peers}}' },
    action: { value: 'promiseReport', valueWrites: 'promiseReport' },
    reason: 'and will reject <ballots below {{b}}|lower ballots>',
    caption: {
      by: 'reply',
      empty:
        '{{node, Node}} sends Promise({{b}}) to {{from, node}} and will reject lower ballots. It has not accepted a value yet.',
      emptyWrites:
        '{{node, Node}} writes ballot {{b}} to disk before sending a Promise to {{from, node}}.',
      value:
        '{{node, Node}} sends Promise({{b}}) to {{from, node}} and reports that it accepted the value {{vVal}} in ballot {{vBal}}.',
      valueWrites:
        '{{node, Node}} writes ballot {{b}} to disk before sending a Promise to {{from, node}}. It will report that it accepted the value {{vVal}} in ballot {{vBal}}.',
    },
    getValues: ({ step, before }) => {
      const { maxVBal: vBal, maxVal: vVal } = before.stable;
      const reply = vVal === null ? 'empty' : 'value';
      return { reply: isWaitingForDisk(step) ? `${reply}Writes` : reply, vBal, vVal };
    },
  },
  PP2: {
    group: PHASE_1B,
    source: SIMPLE,
    lines: ['on Prepare(b), if b < maxBal and nack is on: reply Nack(b, maxBal)'],
    if: ['b < maxBal', 'nack is on'],
    importance: 'detail each',
    row: 'refuse[s|] {{peers}}: low ballot',
    action: 'refuseLowBallot',
    reason: 'because [it has|they have] promised <ballot {{maxBal}}|a higher ballot>',
    caption:
      '{{node, Node}} rejects Prepare({{b}}) from {{from, node}} because it has already promised ballot {{maxBal}}.',
  },
  PP3: {
    group: PHASE_1B,
    source: TLA,
    lines: ['on any other Prepare: ignore it'],
    else: { of: 'PP1', if: 'b <= maxBal' },
    if: defineCondition('b = maxBal, or nack is off', ({ b, maxBal, nack }) =>
      b === maxBal ? 'already promised' : formatNackSetting(nack),
    ),
    row: 'ignore[s|] {{peers}}: low ballot',
    action: 'ignoreLowBallot',
    caption:
      '{{node, Node}} ignores Prepare({{b}}) from {{from, node}} because it has already promised ballot {{maxBal}}.',
  },
  PM1: {
    group: PHASE_2A,
    source: SIMPLE,
    lines: ['on Promise(b, vBal, vVal) for the current phase 1: count it'],
    if: ['b = ballot', defineEquality('phase', 'preparing')],
    row: 'count[s|] <a promise|promises>',
    caption: '{{node, Node}} needs {{needed}} promises for ballot {{b}} and has {{yes}} so far.',
    getValues: ({ after }) => ({ yes: after.promises.length }),
  },
  PM2: {
    group: PHASE_2A,
    source: SIMPLE,
    lines: [
      '  if a majority has promised and no value is reported:',
      '    value := i; send Accept(b, value) to all',
    ],
    if: ['promises >= majority', 'no value is reported'],
    importance: 'main each',
    row: 'propose[s|] [its own name|their own names]',
    caption:
      'A majority has promised ballot {{b}}, and no acceptor reported a value. {{node, Node}} sends Accept with its own name as the value.',
  },
  PM3: {
    group: PHASE_2A,
    source: SIMPLE,
    lines: [
      '  if a majority has promised and a value is reported:',
      '    value := the reported value with the highest vBal',
      '    send Accept(b, value) to all',
    ],
    if: ['promises >= majority', 'a value is reported'],
    importance: 'main each',
    row: 'must propose <value {{v}}|reported values>',
    caption:
      'A majority has promised ballot {{b}}. The latest value reported is {{v}}, from ballot {{vBal}}, so {{node, node}} must propose that value.',
    getValues: ({ after }) => ({
      v: after.value,
      vBal: Math.max(...after.promises.map(({ vBal }) => vBal)),
    }),
  },
  PM4: {
    group: PHASE_2A,
    source: SIMPLE,
    lines: ['on any other Promise: ignore it'],
    if: 'the ballot is not in phase 1',
    row: 'ignore[s|] <a late promise|late promises>',
    caption: '{{node, Node}} ignores a late Promise for ballot {{b}}.',
  },
  AC1: {
    group: PHASE_2B,
    source: TLA,
    lines: [
      'on Accept(b, v), if b >= maxBal:',
      '  maxBal, maxVBal := b; maxVal := v; persist',
      '  send Accepted(b, v) to the proposer, or to all learners',
    ],
    if: 'b >= maxBal',
    importance: 'main each',
    row: 'accept[s|] <value {{v}}|values>',
    reason: 'in <ballot {{b}}|the proposer’s ballot>',
    caption: {
      by: 'reply',
      distinguished:
        '{{node, Node}} accepts the value {{v}} in ballot {{b}} and sends Accepted to {{from, node}}.',
      all: '{{node, Node}} accepts the value {{v}} in ballot {{b}} and sends Accepted to all learners.',
      writes:
        '{{node, Node}} accepts the value {{v}} in ballot {{b}} and writes the value to disk before replying.',
    },
    getValues: ({ step, params }) => ({
      reply: isWaitingForDisk(step) ? 'writes' : params.learners,
    }),
  },
  AC2: {
    group: PHASE_2B,
    source: SIMPLE,
    lines: ['on Accept(b, v), if b < maxBal and nack is on: reply Nack(b, maxBal)'],
    if: ['b < maxBal', 'nack is on'],
    importance: 'detail each',
    row: 'refuse[s|] {{peers}}: low ballot',
    action: 'refuseLowBallot',
    reason: 'because [it has|they have] promised <ballot {{maxBal}}|a higher ballot>',
    caption:
      '{{node, Node}} rejects the value {{v}} in ballot {{b}} with a Nack because it has already promised ballot {{maxBal}}.',
  },
  AC3: {
    group: PHASE_2B,
    source: TLA,
    lines: ['on Accept(b, v), if b < maxBal and nack is off: ignore it'],
    else: { of: 'AC1', if: 'b < maxBal' },
    if: NACK_IS_OFF,
    row: 'ignore[s|] {{peers}}: low ballot',
    action: 'ignoreLowBallot',
    caption:
      '{{node, Node}} silently ignores the value {{v}} in ballot {{b}} because it has already promised ballot {{maxBal}}.',
  },
  NK1: {
    group: PHASE_2A,
    source: SIMPLE,
    lines: ['on Nack(b, maxBal) for the current ballot: count it'],
    if: ['b = ballot', 'phase = preparing or accepting'],
    row: '[is|are] refused',
    reason: 'because <ballot {{maxBal}}|a higher ballot> has been promised',
    caption:
      '{{node, Node}} receives a Nack for ballot {{b}} from {{from, node}}. The acceptor has already promised ballot {{maxBal}}.',
  },
  NK2: {
    group: PHASE_2A,
    source: SIMPLE,
    lines: [
      '  if a majority is no longer possible:',
      '    abandon the ballot; wait for the retry timer',
    ],
    if: 'acceptors that have not rejected < majority',
    importance: 'detail each',
    row: 'cannot win and give[s|] up',
    caption:
      'Ballot {{b}} can no longer win a majority. {{node, Node}} abandons it and waits before retrying with a higher ballot.',
  },
  NK3: {
    group: PHASE_2A,
    source: SIMPLE,
    lines: ['on any other Nack: only record maxBal'],
    if: 'i is no longer running that ballot',
    row: 'ignore[s|] <a late Nack|late Nacks>',
    reason: 'because that ballot is over',
    caption:
      '{{node, Node}} receives a Nack from {{from, node}} reporting ballot {{maxBal}}, but it is no longer running ballot {{b}}.',
  },
  AD1: {
    group: LEARN,
    source: LEARNING,
    lines: ['on Accepted(b, v), if no value is learned yet: count it for b'],
    if: DOES_NOT_KNOW,
    row: 'count[s|] <an acceptance|acceptances>',
    caption:
      '{{node, Node}} needs {{needed}} acceptances to learn that the value {{v}} is chosen in ballot {{b}}, and has {{yes}} so far.',
    getValues: ({ after, message }) => ({
      yes: after.acceptances.find(({ ballot }) => ballot === message['b'])?.from.length ?? 0,
    }),
  },
  AD2: {
    group: LEARN,
    source: LEARNING,
    lines: ['  if a majority has accepted ballot b: v is chosen; leader := v'],
    if: 'acceptances in b >= majority',
    importance: 'main each',
    row: DECIDES,
    action: { self: 'decideOnSelf', selfAnnounced: 'decideOnSelf', other: 'decide' },
    caption: {
      by: 'outcome',
      self: LEARNS,
      selfAnnounced: ANNOUNCES,
      peer: LEARNS,
      peerAnnounced: ANNOUNCES,
    },
    getValues: ({ step, after, params }) => {
      const chosen = after.chosen === step.node ? 'self' : 'peer';
      const isAnnounced = params.learners !== 'all' && step.world.candidates.length > 1;
      return { outcome: isAnnounced ? `${chosen}Announced` : chosen };
    },
  },
  CH1: {
    group: LEARN,
    source: LEARNING,
    lines: ['    send Chosen(b, v) to all other nodes'],
    if: 'Accepted is sent only to the proposer',
  },
  AD3: {
    group: LEARN,
    source: LEARNING,
    lines: ['on Accepted, if a value is already learned: ignore it'],
    else: { of: 'AD1', if: KNOWS },
    row: 'already know[s|] the result',
    action: 'alreadyKnowResult',
    caption: '{{node, Node}} already knows that the value {{chosen}} is chosen.',
  },
  CH2: {
    group: LEARN,
    source: LEARNING,
    lines: ['on Chosen(b, v), if no value is learned yet: leader := v'],
    if: DOES_NOT_KNOW,
    importance: 'detail each',
    row: DECIDES,
    action: 'decide',
    reason: 'because {{peers}} announced it',
    caption:
      '{{node, Node}} learns from {{from, node}} that the value {{v}} was chosen in ballot {{b}}, and decides on it.',
  },
  CH3: {
    group: LEARN,
    source: LEARNING,
    lines: ['on any other Chosen: ignore it'],
    else: { of: 'CH2', if: KNOWS },
    row: 'already know[s|] the result',
    action: 'alreadyKnowResult',
    caption: '{{node, Node}} already knows that the value {{chosen}} is chosen.',
  },
} satisfies TypedRuleTable<SingleState, SingleParams>;
