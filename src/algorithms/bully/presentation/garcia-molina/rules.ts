/**
 * The paper's own Bully as numbered pseudocode, procedure by procedure; `i` is the node itself, `j` who
 * calls or is called. Handlers cite these ids; the conditions with their values are in `guards.ts`.
 */
import type { RuleText } from '../../../../engine/protocol';

const PAPER = 'Garcia-Molina 1982, Bully algorithm';
const OURS = 'Conclave’s choice (not specified in the paper)';

const RECOVERY = 'Recovery';
const ELECTION = 'Election(): check the higher nodes';
const HALTING = 'Election(): halt the lower nodes';
const APPOINTING = 'Election(): announce the new coordinator';
const TASK = 'Election(): distribute the task';
const CALLED = 'Handling calls';
const CHECK = 'Check: poll the other nodes';
const TIMEOUT = 'Timeout: detect a failed coordinator';

function rule(
  id: string,
  group: string,
  lines: readonly string[],
  source = `${PAPER}, ${group.replace(/:.*/, '')}`,
): RuleText {
  return { id, source, group, lines };
}

export const rules: readonly RuleText[] = [
  rule('RC1', RECOVERY, ['on start or restart: s := ELECTION; h := none; Election()']),
  rule(
    'RC2',
    RECOVERY,
    ['if the scenario sets an initial leader: c := leader; s := NORMAL'],
    'Scenario setup',
  ),
  rule('AS1', ELECTION, [
    'if any node has a higher ID than i:',
    '  call AreYouThere on each one, in ascending order',
  ]),
  rule('AS2', ELECTION, ['on reply: return (that node takes over)']),
  rule('AS3', ELECTION, ['on timeout T: assume the node is down; call the next node']),
  rule('HA1', HALTING, [
    'if no higher node replies, or i has the highest ID:',
    '  s := ELECTION; h := i; Up := {}',
    '  call Halt on each lower node, in descending order',
  ]),
  rule('HA2', HALTING, ['on reply from j: add j to Up; call the next node']),
  rule('HA3', HALTING, ['on timeout T: assume the node is down; call the next node']),
  rule('NC1', APPOINTING, [
    'when all lower nodes have been called:',
    '  c := i; s := REORGANIZATION',
    '  call NewCoordinator on each node in Up',
  ]),
  rule('NC2', APPOINTING, ['on reply: call the next node']),
  rule('NC3', APPOINTING, ['if NewCoordinator or Ready times out: restart Election()']),
  rule('RD1', TASK, [
    'when all nodes in Up have replied:',
    '  d := the task',
    '  call Ready(d) on each node in Up',
  ]),
  rule('RD2', TASK, ['on reply: call the next node']),
  rule('NO1', TASK, ['when all nodes in Up are ready: s := NORMAL']),
  rule('AN1', CALLED, ['on AreYouThere from j: reply']),
  rule('AN2', CALLED, ['on AreYouNormal from j: reply yes if s = NORMAL, else no']),
  rule('HL1', CALLED, [
    'on Halt from j: s := ELECTION; h := j',
    '  abandon any election in progress; reply',
  ]),
  rule('NC4', CALLED, [
    'on NewCoordinator from j, if h = j and s = ELECTION:',
    '  c := j; s := REORGANIZATION; reply',
  ]),
  rule('NC5', CALLED, ['on any other NewCoordinator: reply without changing state']),
  rule('RD3', CALLED, [
    'on Ready(x) from j, if c = j and s = REORGANIZATION:',
    '  d := x; s := NORMAL; reply',
  ]),
  rule('RD4', CALLED, ['on any other Ready(x): reply without changing state']),
  rule('LA1', CALLED, ['on a late reply: ignore it'], OURS),
  rule(
    'DL2',
    'When any timeout is reached',
    ['handle the messages that arrive at this instant, then time out'],
    `${PAPER}: the timeout T is an upper bound, so a reply may take exactly T`,
  ),
  rule('CK1', CHECK, [
    'every period, if s = NORMAL and c = i:',
    '  call AreYouNormal on every other node',
  ]),
  rule('CK2', CHECK, ['if the reply is yes: call the next node']),
  rule('CK3', CHECK, ['if the reply is no: Election()']),
  rule('CK4', CHECK, ['on timeout T: assume the node is down; call the next node']),
  rule('TO1', TIMEOUT, [
    'if c is silent for one period and s = NORMAL or REORGANIZATION:',
    '  call AreYouThere on c',
  ]),
  rule('TO2', TIMEOUT, ['on reply: do nothing']),
  rule('TO3', TIMEOUT, ['on timeout: Election()']),
  rule('TO4', TIMEOUT, [
    'if coordWait expires and s = ELECTION: Election()',
    '(also if c = i, s = REORGANIZATION and a higher node was alive)',
  ]),
];
