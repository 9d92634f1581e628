/**
 * Pseudocode, conditions and captions for each rule of Garcia-Molina's original algorithm. In the
 * pseudocode, `i` is the node itself and `j` is the other node in a call. The handlers decide which
 * rule applies. If one step applies several rules, the caption of the last rule describes the whole
 * step.
 */
import type { RuleConditionValues } from '../../../../engine/protocol';
import { formatPseudocodeValue } from '../../../../sdk/ruleConditionHelpers';
import type { RuleCondition, TypedRuleTable, RuleCaptionContext } from '../../../../sdk/ruleTable';
import {
  createRuleCondition,
  createEqualsCondition,
  HAS_INITIAL_LEADER_TEXT,
  NO_INITIAL_LEADER_TEXT,
} from '../../../shared/ruleConditionFormatters';
import { didStepApplyRule } from '../../../shared/stepPredicates';
import type { Params, State } from '../../protocol/garcia-molina/types';

type CaptionContext = RuleCaptionContext<State, Params>;

const PAPER = 'Garcia-Molina 1982, Bully algorithm';

const inSection = (group: string) => ({ group, source: `${PAPER}, ${group.replace(/:.*/, '')}` });

const RECOVERY = inSection('Recovery');
const ELECTION = inSection('Election(): check the higher nodes');
const HALTING = inSection('Election(): halt the lower nodes');
const APPOINTING = inSection('Election(): announce the new coordinator');
const TASK = inSection('Election(): distribute the task');
const CALLED = inSection('Handling calls');
const CHECK = inSection('Check: poll the other nodes');
const TIMEOUT = inSection('Timeout: detect a failed coordinator');

const expectStage = (stages: string): RuleCondition =>
  createRuleCondition(`the call stage is ${stages}`, ({ stage }) =>
    formatPseudocodeValue(stage ?? 'idle'),
  );

const withCall =
  (text: string): RuleCondition =>
  ({ expected, callee, received }, { from }) => ({
    text,
    value: `expected call ${formatPseudocodeValue(expected)} from ${formatPseudocodeValue(callee)}; received call ${formatPseudocodeValue(received)} from ${from}`,
  });

const withVariable = (name: 'c' | 'h', text: string): RuleCondition =>
  createRuleCondition(
    text,
    (values) =>
      `${name} ${formatPseudocodeValue(values[name])}; ${formatPseudocodeValue(values['s'])}`,
  );

const IS_EXPECTED = withCall('i is waiting for this reply');
const LAST_CALL = 'this was the last node to call';

/**
 * Builds the displayed condition "the last call has finished". The text `noNode` is shown instead
 * if there was no node to call.
 */
const lastCallOr =
  (noNode: string): RuleCondition =>
  ({ calling, nodes }) =>
    calling === undefined
      ? { text: noNode, value: formatPseudocodeValue(nodes) }
      : { text: LAST_CALL, value: formatPseudocodeValue(calling) };

/** Returns the values for the `{{placeholders}}` that any caption may use. */
export function getCaptionValues({ before, after }: CaptionContext): RuleConditionValues {
  return {
    c: before.c ?? after.c,
    s: before.s,
    down: before.calling[0] ?? '',
    to: after.calling[0] ?? '',
  };
}

/** The first sentence of the caption for each cause of an election. */
const CAUSES = {
  first: '{{node, Node}} starts up.',
  again: '{{node, Node}} {{restarts}} and has no saved state.',
  made: '{{node, Node}} times out early and starts an election.',
  silentCoordinator: '{{node, Node}} gets no reply from {{c, node}} and suspects a crash.',
  doubts: '{{node, Node}} suspects that {{c, node}} has crashed.',
  notNormal: '{{node, Node}} learns that {{from, node}} is not in the NORMAL state.',
  lostOne: '{{node, Node}} gets no reply from {{down, node}} and starts over.',
  standstill: '{{node, Node}} times out waiting for the election to finish.',
};
type Cause = keyof typeof CAUSES;

const ONLY_NODE_CAUSES: readonly Cause[] = ['first', 'again', 'made'];
/**
 * The election causes that can apply to the node with the highest ID. No node halts it, so it never
 * times out waiting for another node's election.
 */
const HIGHEST_NODE_CAUSES: readonly Cause[] = [
  ...ONLY_NODE_CAUSES,
  'silentCoordinator',
  'doubts',
  'notNormal',
  'lostOne',
];

function buildCaptionsByCause(
  causes: readonly Cause[],
  action: string,
): { readonly [cause: string]: string } {
  return Object.fromEntries(causes.map((cause) => [cause, `${CAUSES[cause]} ${action}`]));
}

/**
 * Returns why the node started an election in this step. The cause is `silence` if the node
 * continues an election because no higher node replied.
 */
function findCause({ step, before }: CaptionContext): RuleConditionValues {
  const roleChange = step.effects.find((effect) => effect.do === 'becomes');
  const why = roleChange?.why ?? '';
  if (why === 'recovered') return { cause: step.event.kind === 'restart' ? 'again' : 'first' };
  if (why !== 'suspects') return { cause: why };
  if (before.c === null || before.c === step.node) return { cause: 'made' };
  return { cause: before.stage === 'asking' && !step.byHand ? 'silentCoordinator' : 'doubts' };
}

export const rules: TypedRuleTable<State, Params> = {
  RC1: {
    ...RECOVERY,
    else: { of: 'RC2', if: NO_INITIAL_LEADER_TEXT },
    lines: ['on start or restart: s := ELECTION; h := none; Election()'],
  },
  RC2: {
    ...RECOVERY,
    source: 'Scenario setup',
    if: HAS_INITIAL_LEADER_TEXT,
    lines: ['if the scenario sets an initial leader: c := leader; s := NORMAL'],
    row: { true: 'start[s|] as coordinator', other: 'start[s|] as [a follower|followers]' },
    action: { other: 'startAsFollower' },
    caption: {
      by: 'leads',
      true: '{{node, Node}} is already the coordinator when the run starts.',
      false: '{{node, Node}} is already following {{c, node}} when the run starts.',
    },
    getValues: ({ step, after }) => ({ leads: after.c === step.node }),
  },
  AS1: {
    ...ELECTION,
    if: 'at least one node has a higher ID than i',
    lines: [
      'if any node has a higher ID than i:',
      '  call AreYouThere on each one, in ascending order',
    ],
    row: 'look[s|] for a higher node',
    reason: 'with AreYouThere',
    caption: {
      by: 'cause',
      ...buildCaptionsByCause(
        [...HIGHEST_NODE_CAUSES, 'standstill'],
        'It sends AreYouThere to each higher node, starting with {{to, node}}.',
      ),
    },
    getValues: findCause,
  },
  AS2: {
    ...ELECTION,
    if: [IS_EXPECTED, expectStage('higher')],
    lines: ['on reply: return (that node takes over)'],
    row: 'leave[s|] the election to <{{peers}}|higher nodes>',
    reason: 'because a higher ID is alive',
    caption:
      '{{from, Node}} replies and has a higher ID, so {{node, node}} leaves the election to {{from, node}}.',
  },
  AS3: {
    ...ELECTION,
    if: expectStage('higher'),
    lines: ['on timeout T: assume the node is down; call the next node'],
    row: 'get[s|] no reply from {{down, node}}',
    action: 'missReply',
    caption:
      '{{node, Node}} gets no reply from {{down, node}} and assumes it is down. It sends AreYouThere to {{to, node}} next.',
  },
  HA1: {
    ...HALTING,
    else: { of: 'AS1', if: 'no node has a higher ID than i' },
    if: LAST_CALL,
    lines: [
      'if no higher node replies, or i has the highest ID:',
      '  s := ELECTION; h := i; Up := {}',
      '  call Halt on each lower node, in descending order',
    ],
    row: { silence: 'find[s|] no higher node alive', other: 'start[s|] halting lower nodes' },
    caption: {
      by: 'cause',
      ...buildCaptionsByCause(
        HIGHEST_NODE_CAUSES,
        'It has the highest ID, so it sends Halt to each lower node, starting with {{to, node}}.',
      ),
      silence:
        '{{node, Node}} gets no reply from any higher node, so it sends Halt to each lower node, starting with {{to, node}}.',
    },
    getValues: findCause,
  },
  HA2: {
    ...HALTING,
    if: IS_EXPECTED,
    lines: ['on reply from j: add j to Up; call the next node'],
    row: 'halt[s|] {{to, node}} next',
    caption:
      '{{from, Node}} confirms that it has halted, so {{node, node}} sends Halt to {{to, node}} next.',
  },
  HA3: {
    ...HALTING,
    if: expectStage('halting'),
    lines: ['on timeout T: assume the node is down; call the next node'],
    row: 'get[s|] no reply from {{down, node}}',
    action: 'missReply',
    caption:
      '{{node, Node}} gets no reply from {{down, node}} and assumes it is down. It sends Halt to {{to, node}} next.',
  },
  NC1: {
    ...APPOINTING,
    if: lastCallOr('no node has a lower ID than i'),
    lines: [
      'when all lower nodes have been called:',
      '  c := i; s := REORGANIZATION',
      '  call NewCoordinator on each node in Up',
    ],
    row: 'win[s|] the election',
    caption: {
      by: 'replied',
      true: '{{from, Node}} is the last node to halt, so {{node, node}} wins. It sends NewCoordinator to each halted node, starting with {{to, node}}.',
      false:
        '{{down, Node}} is the last node and does not reply, so {{node, node}} wins. It sends NewCoordinator to each halted node, starting with {{to, node}}.',
    },
    getValues: ({ step }) => ({ replied: didStepApplyRule(step, 'HA2') }),
  },
  NC2: {
    ...APPOINTING,
    if: IS_EXPECTED,
    lines: ['on reply: call the next node'],
    row: 'tell[s|] {{to, node}} next',
    caption:
      '{{from, Node}} acknowledges the announcement, so {{node, node}} sends NewCoordinator to {{to, node}} next.',
  },
  NC3: {
    ...APPOINTING,
    if: expectStage('informing or readying'),
    lines: ['if NewCoordinator or Ready times out: restart Election()'],
  },
  RD1: {
    ...TASK,
    if: lastCallOr('no node is in Up'),
    lines: [
      'when all nodes in Up have replied:',
      '  d := the task',
      '  call Ready(d) on each node in Up',
    ],
    row: 'start[s|] handing out the task',
    caption:
      '{{from, Node}} is the last node to acknowledge NewCoordinator. Now {{node, node}} sends the task in a Ready message, starting with {{to, node}}.',
  },
  RD2: {
    ...TASK,
    if: IS_EXPECTED,
    lines: ['on reply: call the next node'],
    row: 'give[s|] {{to, node}} the task',
    caption:
      '{{from, Node}} acknowledges the task, so {{node, node}} sends Ready to {{to, node}} next.',
  },
  NO1: {
    ...TASK,
    if: lastCallOr('no node is in Up'),
    lines: ['when all nodes in Up are ready: s := NORMAL'],
    row: { allReady: 'start[s|] work as coordinator', other: 'become[s|] coordinator alone' },
    caption: {
      by: 'cause',
      ...buildCaptionsByCause(
        ONLY_NODE_CAUSES,
        'It is the only node, so it becomes the coordinator.',
      ),
      silence:
        '{{node, Node}} gets no reply from any higher node and has the lowest ID. It becomes the coordinator with no followers.',
      lowerSilent:
        '{{node, Node}} gets no reply from any lower node. It becomes the coordinator with no followers.',
      allReady:
        '{{from, Node}} is the last node to acknowledge Ready. Normal operation begins with {{node, node}} as coordinator.',
    },
    getValues: (context) =>
      didStepApplyRule(context.step, 'HA3') ? { cause: 'lowerSilent' } : findCause(context),
  },
  AN1: {
    ...CALLED,
    lines: ['on AreYouThere from j: reply'],
    row: 'answer[s|] <{{peers}}|AreYouThere>',
    reason: 'to show that [it is|they are] alive',
    caption: '{{node, Node}} replies to AreYouThere from {{from, node}} to show that it is alive.',
  },
  AN2: {
    ...CALLED,
    lines: ['on AreYouNormal from j: reply yes if s = NORMAL, else no'],
    row: { NORMAL: 'report[s|] NORMAL', other: '[is|are] not in the NORMAL state' },
    caption: {
      by: 's',
      NORMAL:
        '{{node, Node}} reports to {{from, node}} that it is in the NORMAL state. Any other state would trigger an election.',
      other:
        '{{node, Node}} reports to {{from, node}} that it is not in the NORMAL state. Its current state is {{s}}.',
    },
  },
  HL1: {
    ...CALLED,
    lines: ['on Halt from j: s := ELECTION; h := j', '  abandon any election in progress; reply'],
    row: {
      leader: 'step[s|] down for {{from, node}}',
      candidate: 'give[s|] way to {{peers}}',
      other: 'halt[s|] for {{peers}}',
    },
    action: { leader: 'yield' },
    caption: {
      by: 'role',
      leader: '{{node, Node}} receives Halt from {{from, node}} and steps down as coordinator.',
      candidate: '{{node, Node}} receives Halt from {{from, node}} and abandons its own election.',
      follower: '{{node, Node}} receives Halt from {{from, node}} and stops working.',
    },
    getValues: ({ step, before: { c, stage } }) => {
      if (c === step.node) return { role: 'leader' };
      return { role: stage === null || stage === 'asking' ? 'follower' : 'candidate' };
    },
  },
  NC4: {
    ...CALLED,
    if: withVariable('h', 'h = j and s = ELECTION'),
    lines: [
      'on NewCoordinator from j, if h = j and s = ELECTION:',
      '  c := j; s := REORGANIZATION; reply',
    ],
    row: 'follow[s|] {{from, node}}',
    action: 'follow',
    caption: '{{node, Node}} accepts {{from, node}}, the node that halted it, as its coordinator.',
  },
  NC5: {
    ...CALLED,
    else: { of: 'NC4', if: withVariable('h', 'h is not j, or s is not ELECTION') },
    lines: ['on any other NewCoordinator: reply without changing state'],
    row: 'reject[s|] {{peers}} as coordinator',
    caption: {
      by: 'wasHalted',
      true: '{{node, Node}} does not accept {{from, node}} as its coordinator, because it is not waiting for NewCoordinator from {{from, node}}.',
      false:
        '{{node, Node}} does not accept {{from, node}} as its coordinator, because it has not been halted since it started up.',
    },
    getValues: ({ before }) => ({ wasHalted: before.h !== null }),
  },
  RD3: {
    ...CALLED,
    if: withVariable('c', 'c = j and s = REORGANIZATION'),
    lines: ['on Ready(x) from j, if c = j and s = REORGANIZATION:', '  d := x; s := NORMAL; reply'],
    row: 'get[s|] the task from {{peers}}',
    caption: '{{node, Node}} receives its task from {{from, node}} and enters the NORMAL state.',
  },
  RD4: {
    ...CALLED,
    else: { of: 'RD3', if: withVariable('c', 'c is not j, or s is not REORGANIZATION') },
    lines: ['on any other Ready(x): reply without changing state'],
    row: 'ignore[s|] <a task|tasks>',
    caption: '{{node, Node}} ignores an unexpected task from {{from, node}}.',
  },
  LA1: {
    ...CALLED,
    source: 'Conclave’s choice (not specified in the paper)',
    if: withCall('i is not waiting for this reply'),
    lines: ['on a late reply: ignore it'],
    row: 'ignore[s|] <a late reply|late replies>',
    action: 'ignoreLateReply',
    caption: '{{node, Node}} ignores a late reply from {{from, node}}.',
  },
  DL2: {
    group: 'When any timeout is reached',
    source: `${PAPER}: the timeout T is an upper bound, so a reply may take exactly T`,
    lines: ['handle the messages that arrive at this instant, then time out'],
    row: 'reach[es|] [its|their] deadline',
    caption:
      '{{node, Node}} reaches its deadline. A message that arrives at this instant still counts.',
  },
  CK1: {
    ...CHECK,
    if: [
      createEqualsCondition('s', 'NORMAL'),
      'c = i',
      'there are other nodes',
      expectStage('idle'),
    ],
    lines: ['every period, if s = NORMAL and c = i:', '  call AreYouNormal on every other node'],
    row: 'start[s|] checking the nodes',
    caption:
      '{{node, Node}} begins its periodic check. It sends AreYouNormal to each node, starting with {{to, node}}.',
  },
  CK2: {
    ...CHECK,
    if: [IS_EXPECTED, createEqualsCondition('normal', true)],
    lines: ['if the reply is yes: call the next node'],
    row: { true: 'finish[es|] the check', other: 'check[s|] {{to, node}} next' },
    caption: {
      by: 'isDone',
      true: '{{from, Node}} reports NORMAL, and {{node, node}} has now checked every node. No election is needed.',
      false:
        '{{from, Node}} reports NORMAL, so {{node, node}} sends AreYouNormal to {{to, node}} next.',
    },
    getValues: ({ after }) => ({ isDone: after.stage === null }),
  },
  CK3: {
    ...CHECK,
    else: { of: 'CK2', if: createEqualsCondition('normal', false) },
    lines: ['if the reply is no: Election()'],
  },
  CK4: {
    ...CHECK,
    if: expectStage('checking'),
    lines: ['on timeout T: assume the node is down; call the next node'],
    row: 'get[s|] no reply from {{down, node}}',
    action: 'missReply',
    caption: {
      by: 'isDone',
      true: '{{node, Node}} gets no reply from {{down, node}} and assumes it is down. It has now checked every node, and no election is needed.',
      false:
        '{{node, Node}} gets no reply from {{down, node}} and assumes it is down. No election is needed, so it sends AreYouNormal to {{to, node}} next.',
    },
    getValues: ({ after }) => ({ isDone: after.stage === null }),
  },
  TO1: {
    ...TIMEOUT,
    if: ['s = NORMAL or REORGANIZATION', 'c is another node', expectStage('idle')],
    lines: [
      'if c is silent for one period and s = NORMAL or REORGANIZATION:',
      '  call AreYouThere on c',
    ],
    row: 'check[s|] on {{c, node}}',
    reason: 'which has been silent for a while',
    caption:
      '{{node, Node}} has not heard from its coordinator recently, so it sends AreYouThere to {{c, node}}.',
  },
  TO2: {
    ...TIMEOUT,
    else: { of: 'AS2', if: expectStage('asking') },
    lines: ['on reply: do nothing'],
    row: 'keep[s|] following {{peers}}',
    reason: 'which has confirmed that it is alive',
    caption: '{{from, Node}} confirms that it is alive, so {{node, node}} keeps it as coordinator.',
  },
  TO3: {
    ...TIMEOUT,
    if: expectStage('idle or asking or checking'),
    lines: ['on timeout: Election()'],
  },
  TO4: {
    ...TIMEOUT,
    if: [
      createRuleCondition(
        's = ELECTION, or c = i and s = REORGANIZATION',
        ({ s, c }) => `${formatPseudocodeValue(s)}; c ${formatPseudocodeValue(c)}`,
      ),
      expectStage('idle'),
    ],
    lines: [
      'if coordWait expires and s = ELECTION: Election()',
      '(also if c = i, s = REORGANIZATION and a higher node was alive)',
    ],
  },
};
