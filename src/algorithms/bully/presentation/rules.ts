/**
 * The rule table of the textbook Bully algorithm: pseudocode, conditions and captions. `i` is the
 * node itself and `j` is the sender. The handlers decide which rule applies.
 */
import type { Json, Micros, NodeId, Step, RuleConditionValues } from '../../../engine/protocol';
import { formatTruncatedCommaList } from '../../../lib/formatNameList';
import { formatPseudocodeValue } from '../../../sdk/ruleConditionHelpers';
import type { RuleCondition, TypedRuleTable, RuleCaptionContext } from '../../../sdk/ruleTable';
import {
  createRuleCondition,
  createEqualsCondition,
  HAS_INITIAL_LEADER_TEXT,
  NO_INITIAL_LEADER_TEXT,
} from '../../shared/ruleConditionFormatters';
import { didStepApplyRule } from '../../shared/stepPredicates';
import { createPingRules } from '../../shared/pingDetectorRuleTable';
import type { Params, State } from '../protocol/types';

type CaptionContext = RuleCaptionContext<State, Params>;

const TEXTBOOK = 'Coulouris et al., elections, bully algorithm';

const START = { group: 'On start or restart', source: TEXTBOOK };
const DETECT = { group: 'Failure detection', source: TEXTBOOK };
const ELECT = { group: 'Starting an election', source: TEXTBOOK };
const ON_ELECTION = { group: 'On ELECTION from j', source: TEXTBOOK };
const ON_OK = { group: 'On OK', source: TEXTBOOK };
const ON_COORDINATOR = { group: 'On COORDINATOR from j', source: TEXTBOOK };

const toUpperCase = (status: Json | undefined): string =>
  formatPseudocodeValue(status).toUpperCase();
const expectStatus = (status: string): RuleCondition =>
  createEqualsCondition('status', status, toUpperCase);
const withStatus = (text: string): RuleCondition =>
  createRuleCondition(text, ({ status }) => toUpperCase(status));

const withIncumbent = (text: string): RuleCondition =>
  createRuleCondition(
    text,
    ({ leader, incumbent }) =>
      `leader ${formatPseudocodeValue(leader)}; ${formatPseudocodeValue(incumbent)}`,
  );

const withAnnouncement =
  (text: string): RuleCondition =>
  ({ status, announcedUs, nowUs }, step) => {
    const age =
      announcedUs === null ? 'never' : `${(Number(nowUs) - Number(announcedUs)) / 1000} ms ago`;
    const okMs = (step.params as Params).okWaitUs / 1000;
    return { text, value: `${age}; okWait ${okMs} ms; ${toUpperCase(status)}` };
  };

const roundToMs = (us: Micros): number => (us < 20_000 ? us / 1000 : Math.round(us / 100) / 10);

/**
 * Returns the nodes that were sent a message of this type in this step. Duplicates created by the
 * network are ignored.
 */
function findRecipients({ effects }: Step, type: string): readonly NodeId[] {
  const nodes = effects.flatMap((effect) =>
    effect.do === 'send' && effect.message.type === type ? [effect.to] : [],
  );
  return [...new Set(nodes)];
}

/** Returns the values for the `{{placeholders}}` that any caption may use. */
export function getCaptionValues({ step, before, params }: CaptionContext): RuleConditionValues {
  // The first timeout of a run may be shorter than the configured one.
  const okWait = step.effects.find(
    (effect) => effect.do === 'setTimer' && effect.name === 'okWait',
  );
  return {
    leader: before.leader,
    higher: formatTruncatedCommaList(findRecipients(step, 'ELECTION')),
    told: formatTruncatedCommaList(findRecipients(step, 'COORDINATOR')),
    okMs: (okWait?.do === 'setTimer' ? okWait.us : params.okWaitUs) / 1000,
    coordMs: params.coordinatorWaitUs / 1000,
    pingMs: params.pingWaitUs / 1000,
  };
}

/** Appends `Alone` to the caption key if the new leader has no other node to notify. */
function markIfAlone(name: string, step: Step): string {
  return findRecipients(step, 'COORDINATOR').length === 0 ? `${name}Alone` : name;
}

/**
 * Returns the result of trying to start an election: the node asks higher nodes, is already
 * electing, or wins at once. The rules for these cases (EL1 to EL3) have no captions, so the
 * calling rule's caption reports the result.
 */
function getOutcome(step: Step): string {
  if (didStepApplyRule(step, 'EL2')) return 'asks';
  return didStepApplyRule(step, 'EL1') ? 'busy' : markIfAlone('wins', step);
}

/**
 * Returns how long the node waited before its timeout fired, on its own clock. Never negative, even
 * if the clock was set back.
 */
function getWaitedMs({ before, after }: CaptionContext): number {
  const nowUs = after.leader === null ? after.waitingSinceUs : (after.announcedUs ?? 0);
  return roundToMs(Math.max(0, nowUs - before.waitingSinceUs));
}

function describeSuspicion({ step, before }: CaptionContext): RuleConditionValues {
  if (before.leader === null) {
    const outcome = getOutcome(step);
    return { case: outcome === 'busy' ? outcome : `leaderless.${outcome}` };
  }
  const isMistaken =
    step.byHand && before.leader !== step.node && step.world.node(before.leader).up;
  if (isMistaken && getOutcome(step) === 'asks') return { case: 'early' };
  // If the user fired the timer manually or changed a timeout, the caption cannot say how long the node waited.
  const isWaitKnown = !step.byHand && step.world.paramHistory.length === 1;
  const cause = before.awaitingPong && isWaitKnown ? 'silent' : 'suspects';
  return { case: `${before.leader === step.node ? 'self' : cause}.${getOutcome(step)}` };
}

function describeIgnoredOk({ step, before }: CaptionContext): RuleConditionValues {
  const { world, node, from } = step;
  if (before.status === 'waiting') return { case: 'again' };
  if (node === null || from === null || before.leader !== node) return { case: 'follower' };
  const { localUs } = world.node(node).clock;
  const lateMs = roundToMs(localUs - (before.announcedUs ?? localUs));
  const sender = world.node(from);
  if (!sender.up) return { case: 'late', lateMs };
  if (sender.belief.leader === from) return { case: 'lateBoth', lateMs };
  return {
    case: (sender.state as State).status === 'electing' ? 'lateRival' : 'late',
    lateMs,
  };
}

function describeAnnouncement({ step, before, after }: CaptionContext): RuleConditionValues {
  if (before.leader === step.node) return { case: 'stepsDown' };
  if (before.leader === after.leader) return { case: 'again' };
  return { case: before.leader === null ? 'accepts' : 'switches', old: before.leader };
}

export const rules: TypedRuleTable<State, Params> = {
  ST1: {
    ...START,
    else: { of: 'ST3', if: NO_INITIAL_LEADER_TEXT },
    if: 'i has the highest ID',
    lines: ['if i has the highest ID:', '  leader := i', '  send COORDINATOR to all other nodes'],
    importance: 'main',
    row: 'take[s|] over as the highest ID',
    action: 'takeOver',
    caption: {
      by: 'case',
      start:
        '{{node, Node}} starts up. It has the highest ID, so it declares itself coordinator and sends COORDINATOR to {{told, node}}.',
      startAlone:
        '{{node, Node}} starts up. It is the only node, so it declares itself coordinator.',
      restart:
        '{{node, Node}} {{restarts}}. It has the highest ID, so it declares itself coordinator and sends COORDINATOR to {{told, node}}.',
      restartAlone:
        '{{node, Node}} {{restarts}}. It is the only node, so it declares itself coordinator.',
    },
    getValues: ({ step }) => ({
      case: markIfAlone(step.event.kind === 'restart' ? 'restart' : 'start', step),
    }),
  },
  ST2: {
    ...START,
    else: { of: 'ST1', if: 'some node has a higher ID than i' },
    lines: ['else: leader := none; start an election'],
    importance: 'main if told',
    row: 'start[s|] <an election|elections>',
    action: 'startElection',
    reason: 'and send[s|] ELECTION to every higher ID',
    caption: {
      by: 'event',
      restart:
        '{{node, Node}} {{restarts}} and sends ELECTION to every node with a higher ID ({{higher}}). It waits {{okMs, duration}} for an OK.',
      other:
        '{{node, Node}} starts up and sends ELECTION to every node with a higher ID ({{higher}}). It waits {{okMs, duration}} for an OK.',
    },
    getValues: ({ step }) => ({ event: step.event.kind }),
  },
  ST3: {
    ...START,
    source: 'Scenario setup',
    if: HAS_INITIAL_LEADER_TEXT,
    lines: ['if the scenario sets an initial leader: adopt it and send nothing'],
    row: { true: 'start[s|] as coordinator', other: 'start[s|] as [a follower|followers]' },
    action: { other: 'startAsFollower' },
    caption: {
      by: 'leads',
      true: '{{node, Node}} is already the coordinator when the run starts.',
      false: '{{node, Node}} is already following {{leader, node}} when the run starts.',
    },
    getValues: ({ step, after }) => ({ leads: after.leader === step.node, leader: after.leader }),
  },
  ST4: {
    ...START,
    source: 'Scenario setup (parameter: initiators)',
    if: createRuleCondition('i is not an initiator', ({ initiators }) =>
      initiators === 'all' ? 'all nodes start' : 'only the third-highest node starts',
    ),
    lines: ['at the first start, if i is not an initiator: only start pingWait'],
    row: 'start[s|] and wait[s|]',
    caption: '{{node, Node}} starts up and waits for another node to begin an election.',
  },
  ...createPingRules({
    lines: [
      'every pingEvery, if i is a follower:',
      '  send PING to leader',
      '  start pingWait unless it is already running',
    ],
    importance: 'routine',
    row: 'ping[s|] {{leader, node}}',
    caption:
      '{{node, Node}} sends PING to its coordinator, {{leader, node}}. It suspects a crash once a PING has gone unanswered for {{pingMs, duration}}.',
  }),
  SU1: {
    ...DETECT,
    lines: ['when pingWait expires: start an election'],
    importance: 'main',
    row: {
      'silent.wins': 'suspect[s|] the leader and take[s|] over',
      'suspects.wins': 'suspect[s|] the leader and take[s|] over',
      'leaderless.asks': 'start[s|] <an election|elections>',
      leaderless: 'take[s|] over as the highest ID',
      'self.asks': 'step[s|] down for an election',
      self: 'stay[s|] coordinator',
      busy: '[is|are] already in an election',
      other: 'suspect[s|] the leader',
    },
    action: {
      'silent.wins': 'suspectAndTakeOver',
      'suspects.wins': 'suspectAndTakeOver',
      'leaderless.asks': 'startElection',
      leaderless: 'takeOver',
    },
    reason: {
      'silent.asks': 'which sent no PONG in time, and send[s|] ELECTION to every higher ID',
      'suspects.asks': 'and send[s|] ELECTION to every higher ID',
      early: 'and send[s|] ELECTION to every higher ID',
    },
    caption: {
      by: 'case',
      'silent.asks':
        '{{node, Node}} gets no PONG from {{leader, node}} within {{pingMs, duration}} and suspects a crash. It sends ELECTION to every higher node ({{higher}}).',
      'silent.wins':
        '{{node, Node}} gets no PONG from {{leader, node}} within {{pingMs, duration}}. It has the highest ID, so it sends COORDINATOR to {{told, node}}.',
      'suspects.asks':
        '{{node, Node}} suspects that {{leader, node}} has crashed. It sends ELECTION to every higher node ({{higher}}) and waits {{okMs, duration}} for an OK.',
      'suspects.wins':
        '{{node, Node}} suspects that {{leader, node}} has crashed. It has the highest ID, so it sends COORDINATOR to {{told, node}}.',
      early:
        '{{node, Node}} suspects that {{leader, node}} has crashed, because it times out early. It sends ELECTION to every higher node ({{higher}}).',
      'leaderless.asks':
        '{{node, Node}} knows no coordinator. It sends ELECTION to every higher node ({{higher}}) and waits {{okMs, duration}} for an OK.',
      'leaderless.wins':
        '{{node, Node}} knows no coordinator. It has the highest ID, so it sends COORDINATOR to {{told, node}}.',
      'leaderless.winsAlone': '{{node, Node}} is the only node, so it declares itself coordinator.',
      'self.asks':
        '{{node, Node}} gives up its role as coordinator and sends ELECTION to every node with a higher ID ({{higher}}).',
      'self.wins':
        '{{node, Node}} has the highest ID and remains the coordinator. It resends COORDINATOR to {{told, node}}.',
      'self.winsAlone': '{{node, Node}} is the only node and remains the coordinator.',
      busy: '{{node, Node}} is already holding an election.',
    },
    getValues: describeSuspicion,
  },
  SU2: {
    ...DETECT,
    source: `${TEXTBOOK}, best case (parameter: shortcut)`,
    if: [
      createEqualsCondition('shortcut', true),
      createRuleCondition(
        'only the suspected leader has a higher ID',
        ({ higherNodes, leader }) =>
          `higher IDs: ${formatPseudocodeValue(higherNodes)}; leader ${formatPseudocodeValue(leader)}`,
      ),
    ],
    lines: ['  if only the suspected leader has a higher ID: win immediately'],
    importance: 'main',
    row: 'suspect[s|] {{leader, node}} and take[s|] over',
    caption: {
      by: 'case',
      wins: '{{node, Node}} suspects {{leader, node}}, the only node with a higher ID. It skips the election and sends COORDINATOR to {{told, node}}.',
      winsAlone:
        '{{node, Node}} suspects {{leader, node}}, the only node with a higher ID. It skips the election and declares itself coordinator.',
    },
    getValues: ({ step }) => ({ case: markIfAlone('wins', step) }),
  },
  EL1: {
    ...ELECT,
    if: withStatus('status = ELECTING or WAITING'),
    lines: ['if status is ELECTING or WAITING: do nothing (election in progress)'],
  },
  EL2: {
    ...ELECT,
    source: `${TEXTBOOK}; Garcia-Molina 1982`,
    else: { of: 'EL3', if: 'some node has a higher ID than i' },
    lines: [
      'else: status := ELECTING; leader := none',
      '  send ELECTION to every node with a higher ID',
      '  start okWait',
    ],
  },
  EL3: {
    ...ELECT,
    else: { of: 'EL1', if: expectStatus('NORMAL') },
    if: 'i has the highest ID',
    lines: ['  if i has the highest ID: win immediately'],
  },
  ER1: {
    ...ON_ELECTION,
    else: {
      of: 'ER3',
      if: withAnnouncement(
        'no leader was announced within the last okWait, or status is not NORMAL',
      ),
    },
    lines: ['reply OK', 'start an election'],
    importance: 'main',
    row: {
      'wins.again': 'repl[ies|y] OK to <{{peers}}|ELECTION> and stay[s|] leader',
      wins: 'repl[ies|y] OK to <{{peers}}|ELECTION> and take[s|] over',
      other: 'repl[ies|y] OK to <{{peers}}|ELECTION>',
    },
    action: { 'wins.again': 'replyAndTakeOver', wins: 'replyAndTakeOver', other: 'replyOk' },
    reason: {
      asks: 'and start[s|] [its own election|their own elections]',
      busy: 'because [its own ID is|their own IDs are] higher',
    },
    caption: {
      by: 'case',
      asks: '{{node, Node}} replies OK to {{from, node}} and takes over the election. It sends ELECTION to every node with a higher ID ({{higher}}).',
      wins: '{{node, Node}} replies OK to {{from, node}}. It has the highest ID, so it sends COORDINATOR to {{told, node}}.',
      'wins.again':
        '{{node, Node}} replies OK to {{from, node}}. It already leads, and sends COORDINATOR to {{told, node}}.',
      busy: '{{node, Node}} replies OK to {{from, node}}. A node that gets ELECTION also runs its own election, and {{node, node}} is already holding one.',
    },
    getValues: ({ step, before }) => {
      const outcome = getOutcome(step);
      return { case: outcome === 'wins' && before.leader === step.node ? 'wins.again' : outcome };
    },
  },
  ER2: {
    ...ON_ELECTION,
    source: 'Common optimization (parameter: incumbent)',
    if: withIncumbent('i is the leader and incumbent = coordinator'),
    lines: ['alternatively, if i is the leader: reply COORDINATOR'],
    row: 'tell[s|] {{peers}} who leads',
    caption:
      '{{node, Node}} is already the coordinator, so it replies to {{from, node}} with COORDINATOR.',
  },
  ER3: {
    ...ON_ELECTION,
    source: 'Added by Conclave to keep late ELECTION messages from triggering new elections',
    else: { of: 'ER2', if: withIncumbent('i is not the leader, or incumbent = election') },
    if: withAnnouncement('status = NORMAL, and a leader was announced within the last okWait'),
    lines: ['or, if i announced or accepted a leader within the last okWait: only reply OK'],
    row: 'repl[ies|y] OK to <{{peers}}|ELECTION>',
    action: 'replyOk',
    reason: 'because [its own ID is|their own IDs are] higher',
    caption: {
      by: 'leads',
      true: '{{node, Node}} replies OK to {{from, node}}. It does not start an election, because it has just announced itself as coordinator.',
      false:
        '{{node, Node}} replies OK to {{from, node}}. It does not start an election, because {{leader, node}} has just been announced as coordinator.',
    },
    getValues: ({ step, before }) => ({ leads: before.leader === step.node }),
  },
  OK1: {
    ...ON_OK,
    if: expectStatus('ELECTING'),
    lines: ['if status is ELECTING:', '  cancel okWait', '  status := WAITING; start coordWait'],
    importance: 'main',
    row: 'get[s|] an OK and wait[s|]',
    reason: 'because a node with a higher ID is alive',
    caption:
      '{{node, Node}} receives OK from {{from, node}}, which has a higher ID. It now waits {{coordMs, duration}} for a COORDINATOR message.',
  },
  OK2: {
    ...ON_OK,
    else: { of: 'OK1', if: withStatus('status = NORMAL or WAITING') },
    lines: ['else: ignore the OK (it is redundant or late)'],
    row: {
      again: 'get[s|] another OK',
      follower: 'ignore[s|] <a late OK|late OKs>',
      other: 'get[s|] <an OK|OKs> too late',
    },
    caption: {
      by: 'case',
      again:
        '{{node, Node}} receives another OK, from {{from, node}}, and keeps waiting for a COORDINATOR message.',
      late: 'The OK from {{from, node}} arrives {{lateMs, duration}} after {{node, node}} declared itself coordinator, too late to have any effect.',
      lateRival:
        'The OK from {{from, node}} arrives {{lateMs, duration}} after {{node, node}} declared itself coordinator. If {{from, node}} also times out, it will do the same.',
      lateBoth:
        'The OK from {{from, node}} arrives {{lateMs, duration}} too late. Both {{node, node}} and {{from, node}} have declared themselves coordinator.',
      follower:
        '{{node, Node}} ignores the OK from {{from, node}}, because it already has a coordinator.',
    },
    getValues: describeIgnoredOk,
  },
  DL1: {
    group: 'When any timeout is reached',
    source: `${TEXTBOOK}: the timeout T is an upper bound, so a reply may take exactly T`,
    lines: ['handle the messages that arrive at this instant, then time out'],
    row: 'reach[es|] [its|their] deadline',
    caption:
      '{{node, Node}} reaches its deadline. A message that arrives at this instant still counts.',
  },
  WN1: {
    group: 'When okWait expires',
    source: TEXTBOOK,
    if: expectStatus('ELECTING'),
    lines: [
      'win: leader := i; status := NORMAL',
      '  send COORDINATOR to every node with a lower ID',
      '  (or to all nodes, if announceTo = all)',
    ],
    importance: 'main',
    row: 'get[s|] no OK and take[s|] over',
    caption: {
      by: 'case',
      expired:
        '{{node, Node}} receives no OK within {{okMs, duration}}, so it declares itself coordinator and sends COORDINATOR to {{told, node}}.',
      expiredAlone:
        '{{node, Node}} receives no OK within {{okMs, duration}}, so it declares itself coordinator. There is no node with a lower ID to notify.',
      forced:
        '{{node, Node}} times out early while waiting for an OK. It declares itself coordinator and sends COORDINATOR to {{told, node}}.',
      forcedAlone:
        '{{node, Node}} times out early while waiting for an OK and declares itself coordinator. There is no node with a lower ID to notify.',
    },
    getValues: (context) => ({
      case: markIfAlone(context.step.byHand ? 'forced' : 'expired', context.step),
      okMs: getWaitedMs(context),
    }),
  },
  CW1: {
    group: 'When coordWait expires',
    source: TEXTBOOK,
    if: expectStatus('WAITING'),
    lines: ['status := NORMAL; start a new election'],
    importance: 'main',
    row: 'get[s|] no COORDINATOR and [retries|retry]',
    caption: {
      by: 'case',
      expired:
        '{{node, Node}} received an OK but no COORDINATOR message within {{coordMs, duration}}. It resends ELECTION to every higher node ({{higher}}).',
      forced:
        '{{node, Node}} times out early while waiting for a COORDINATOR message. It resends ELECTION to every higher node ({{higher}}).',
    },
    getValues: (context) => ({
      case: context.step.byHand ? 'forced' : 'expired',
      coordMs: getWaitedMs(context),
    }),
  },
  CO1: {
    ...ON_COORDINATOR,
    else: { of: 'CO2', if: 'ID of j >= ID of i' },
    lines: ['if j has a higher ID than i:', '  leader := j; status := NORMAL; cancel all timers'],
    importance: { stepsDown: 'main', other: 'main if told' },
    row: {
      again: 'already follow[s|] {{from, node}}',
      stepsDown: 'step[s|] down for {{from, node}}',
      other: 'follow[s|] {{from, node}}',
    },
    action: { stepsDown: 'yield', other: 'follow' },
    reason: { again: '', other: 'whose ID is higher' },
    caption: {
      by: 'case',
      accepts:
        '{{node, Node}} accepts {{from, node}} as coordinator, because {{from, node}} has a higher ID than {{node, node}}.',
      again: '{{node, Node}} receives COORDINATOR from {{from, node}}, which it already follows.',
      switches:
        '{{node, Node}} switches from {{old, node}} to {{from, node}}, because {{from, node}} sent COORDINATOR and has a higher ID than {{node, node}}.',
      stepsDown:
        '{{node, Node}} receives COORDINATOR from {{from, node}}, which has a higher ID, and steps down.',
    },
    getValues: describeAnnouncement,
  },
  CO2: {
    ...ON_COORDINATOR,
    source: `${TEXTBOOK}; this rule gives the algorithm its name`,
    if: 'ID of j < ID of i',
    lines: ['if j has a lower ID than i: start an election'],
    row: {
      wins: 'reject[s|] {{peers}} and take[s|] over',
      other: 'reject[s|] {{peers}} as too low',
    },
    caption: {
      by: 'case',
      asks: '{{node, Node}} rejects {{from, node}} as coordinator, because its own ID is higher. It sends ELECTION to {{higher, node}}.',
      wins: '{{node, Node}} rejects {{from, node}} as coordinator. It has the highest ID, so it sends COORDINATOR to {{told, node}}.',
      busy: '{{node, Node}} rejects {{from, node}} as coordinator, because its own ID is higher. It is already holding an election.',
    },
    getValues: ({ step }) => ({ case: getOutcome(step) }),
  },
};
