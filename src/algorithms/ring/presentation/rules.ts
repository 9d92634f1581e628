/**
 * The ring elections as numbered pseudocode, in the order in which things happen. Handlers cite these ids.
 * `i` is the node itself, `id` its id, `next` the node after it; "better" is larger or smaller, as `winner`
 * says.
 */
import type { RuleText } from '../../../engine/protocol';

const CHANG = 'Chang, Roberts 1979; Coulouris et al., ring-based election';
const MERZ = 'S. Merz, TLA+ specification ChangRoberts';
const LIST = 'Tanenbaum, van Steen, ring election; Le Lann 1977';
const HIRSCHBERG = 'Hirschberg, Sinclair 1980; Lynch, chapter 3';
const PETERSON = 'Peterson 1982; Dolev, Klawe, Rodeh 1982';
const DETECTION = 'Failure detector (not part of the algorithm)';
const OURS = 'Conclave’s choice (not specified in the sources)';

const START = 'On start, restart or suspected failure';
const PASS = 'Forwarding and acknowledgments';
const DETECT = 'Failure detection';

function rule(id: string, source: string, group: string, lines: readonly string[]): RuleText {
  return { id, source, group, lines };
}

const starting: readonly RuleText[] = [
  rule('ST1', CHANG, START, ['on start, if i is an initiator: start an election']),
  rule('ST2', CHANG, START, ['otherwise: wait for a message']),
  rule('ST3', OURS, START, ['on restart: start an election (no state is kept)']),
  rule('ST4', 'Scenario setup', START, [
    'if the scenario sets an initial leader: adopt it and send nothing',
  ]),
  rule('SU1', OURS, START, ['when pingWait expires: start an election']),
  rule('SU2', OURS, START, ['  unless i is already a participant']),
];

const again: readonly RuleText[] = [
  rule('SU3', OURS, START, ['when the restart timer expires with no leader: start a new election']),
];

const passing: readonly RuleText[] = [
  rule('PA1', LIST, PASS, ['on any ring message, if acknowledgments are enabled: reply ACK']),
  rule('PA2', LIST, PASS, ['on the expected ACK: cancel ackWait']),
  rule('PA3', LIST, PASS, ['when ackWait expires: skip that node and resend to its successor']),
  rule('PA4', LIST, PASS, ['on any other ACK: ignore it']),
  rule('PA6', OURS, PASS, ['on a duplicate message: discard it']),
  rule('PA5', LIST, PASS, ['  if every other node has been skipped: leader := i']),
];

const detection: readonly RuleText[] = [
  rule('PI1', DETECTION, DETECT, ['every pingEvery ms, if i is a follower: send PING to leader']),
  rule('PI2', DETECTION, DETECT, ['on PING, unless i follows another node: reply PONG']),
  rule('PI3', DETECTION, DETECT, ['on PING, if i follows another node: do not reply']),
  rule('PO1', DETECTION, DETECT, ['on PONG from leader: cancel pingWait']),
  rule('PO2', DETECTION, DETECT, ['on any other PONG: ignore it']),
];

/** The rules of a variant, between how it begins and how a dead leader is noticed. */
function withCommon(own: readonly RuleText[]): readonly RuleText[] {
  return [...starting, ...own, ...detection];
}

const BEGIN = 'Starting an election';
const ELECTION = 'On ELECTION';
const WON = 'On ELECTED';

const announced: readonly RuleText[] = [
  rule('CR7', CHANG, WON, ['on ELECTED(x), x ≠ id: leader := x; forward the message']),
  rule('CR8', CHANG, WON, ['on ELECTED(id): the election is complete']),
];
const returned = rule('CR5', CHANG, ELECTION, [
  'if x = id: leader := i; send ELECTED(id) to successor',
]);
const better = (source: string): RuleText =>
  rule('CR2', source, ELECTION, ['if x outranks id: become a relay; forward ELECTION(x)']);

export const changRobertsRules = withCommon([
  ...again,
  rule('CR1', CHANG, BEGIN, ['send ELECTION(id) to successor; become a participant']),
  better(CHANG),
  rule('CR3', CHANG, ELECTION, ['if id outranks x and i is not a participant: send ELECTION(id)']),
  rule('CR4', CHANG, ELECTION, ['if id outranks x and i is a participant: discard x']),
  returned,
  ...announced,
  ...passing,
]);

export const passiveRules = withCommon([
  ...again,
  rule('CR1', MERZ, BEGIN, ['send ELECTION(id) to successor; become a candidate']),
  better(MERZ),
  rule('CR4', MERZ, ELECTION, ['if id outranks x and i is a candidate: discard x']),
  returned,
  rule('CR9', OURS, ELECTION, [
    'if id outranks x and i is the leader: discard x; send ELECTED(id)',
  ]),
  rule('CR6', MERZ, ELECTION, ['if i is not a candidate: always forward ELECTION(x)']),
  ...announced,
  ...passing,
]);

const NEWS = 'On COORDINATOR';

export const listRules = withCommon([
  ...again,
  rule('LI1', LIST, BEGIN, ['send ELECTION(i, [i]) to successor']),
  rule('LI2', LIST, ELECTION, ['if i is not on the list: append i; forward the message']),
  rule('LI3', LIST, ELECTION, [
    'if i is the initiator: leader := top-ranked node on the list',
    '  send COORDINATOR(i, leader, list) to successor',
  ]),
  rule('LI4', OURS, ELECTION, [
    'if i is on the list but is not the initiator: discard the message',
  ]),
  rule('LI5', LIST, NEWS, ['leader := announced leader; members := list; forward the message']),
  rule('LI6', LIST, NEWS, ['if i is the initiator: the election is complete; discard the message']),
  ...passing,
]);

const PROBE = 'On PROBE(x, phase, hops)';
const REPLY = 'On REPLY(x, phase)';

export const hirschbergSinclairRules = withCommon([
  rule('HS1', HIRSCHBERG, BEGIN, [
    'phase := 0',
    'send PROBE(id, phase, 2^phase) in both directions',
  ]),
  rule('HS2', HIRSCHBERG, PROBE, [
    'if x outranks id and hops > 1: forward the PROBE with hops - 1',
  ]),
  rule('HS3', HIRSCHBERG, PROBE, ['if x outranks id and hops = 1: send REPLY back']),
  rule('HS4', HIRSCHBERG, PROBE, [
    'if id outranks x: discard x; start an election if not a participant',
  ]),
  rule('HS7', HIRSCHBERG, PROBE, ['if x = id: leader := i; send ELECTED(id)']),
  rule('HS5', HIRSCHBERG, REPLY, ['if x ≠ id: forward the REPLY']),
  rule('HS6', HIRSCHBERG, REPLY, [
    'if x = id and both directions have replied:',
    '  phase := phase + 1; send PROBE in both directions',
  ]),
  rule('HS8', HIRSCHBERG, REPLY, [
    'if the message is from an earlier phase or election: ignore it',
  ]),
  rule('HS9', HIRSCHBERG, WON, ['on ELECTED(x), x ≠ id: leader := x; forward the message']),
  rule('HS10', HIRSCHBERG, WON, ['on ELECTED(id): the election is complete']),
]);

export const petersonRules = withCommon([
  rule('PD1', PETERSON, BEGIN, ['tid := id; send ELECTION(tid, first) to successor']),
  rule('PD2', PETERSON, ELECTION, [
    'on ELECTION(x, first), x ≠ tid: ntid := x; send ELECTION(x, second)',
  ]),
  rule('PD3', PETERSON, ELECTION, [
    'on ELECTION(x, second), if ntid outranks both tid and x:',
    '  tid := ntid; send ELECTION(tid, first)',
  ]),
  rule('PD4', PETERSON, ELECTION, ['  else: become a relay']),
  rule('PD5', PETERSON, ELECTION, ['if i is a relay: forward the message']),
  rule('PD6', PETERSON, ELECTION, ['on ELECTION(x, first), x = tid: x has won; send ELECTED(x)']),
  rule('PD8', PETERSON, ELECTION, ['on ELECTION(x, second) with no preceding first: ignore it']),
  rule('PD7', PETERSON, WON, [
    'on ELECTED(x) announced by another node: leader := x; forward the message',
  ]),
  rule('PD9', PETERSON, WON, ['on ELECTED(x) announced by i: the election is complete']),
]);
