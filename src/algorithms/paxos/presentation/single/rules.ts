/**
 * Single-decree Paxos as numbered pseudocode, in the order in which things happen. Handlers cite these
 * ids. `i` is the node itself: proposer, acceptor and learner in one. A value is the id of a node.
 */
import type { RuleText } from '../../../../engine/protocol';

const SIMPLE = 'Lamport, Paxos Made Simple, section 2.2';
const LEARNING = 'Lamport, Paxos Made Simple, section 2.3';
const PROGRESS = 'Lamport, Paxos Made Simple, section 2.4';
const TLA = 'TLA+ specification of Paxos';
const OURS = 'Conclave design choice; not specified in the paper';

const START = 'On start and restart';
const ONE_A = 'Proposer: phase 1';
const ONE_B = 'Acceptor: phase 1';
const TWO_A = 'Proposer: phase 2';
const TWO_B = 'Acceptor: phase 2';
const LEARN = 'Learner';

function rule(id: string, source: string, group: string, lines: readonly string[]): RuleText {
  return { id, source, group, lines };
}

export const singleRules: readonly RuleText[] = [
  rule('ST1', OURS, START, ['on start, if i is a proposer: propose after proposeAt']),
  rule('ST2', OURS, START, ['on start, otherwise: act only as acceptor and learner']),
  rule('ST3', OURS, START, ['on restart, if i is a proposer: start the retry timer']),
  rule('ST4', OURS, START, ['on restart, otherwise: act only as acceptor and learner']),
  rule('ST5', 'scenario', START, ['if the scenario names a leader: start with it already chosen']),
  rule('RT1', PROGRESS, ONE_A, ['when the propose or retry timer fires: start a ballot']),
  rule('RT2', PROGRESS, ONE_A, ['  if i already knows the chosen value: do nothing']),
  rule('BB1', SIMPLE, ONE_A, [
    'to start a ballot:',
    '  b := smallest ballot owned by i above all ballots seen',
    '  persist b; start the retry timer; send Prepare(b) to all',
  ]),
  rule('PP1', SIMPLE, ONE_B, [
    'on Prepare(b), if b > maxBal:',
    '  maxBal := b; persist',
    '  reply Promise(b, maxVBal, maxVal)',
  ]),
  rule('PP2', SIMPLE, ONE_B, [
    'on Prepare(b), if b < maxBal and nack is on: reply Nack(b, maxBal)',
  ]),
  rule('PP3', TLA, ONE_B, ['on any other Prepare: ignore it']),
  rule('PM1', SIMPLE, TWO_A, ['on Promise(b, vBal, vVal) for the current phase 1: count it']),
  rule('PM2', SIMPLE, TWO_A, [
    '  if a majority has promised and no value is reported:',
    '    value := i; send Accept(b, value) to all',
  ]),
  rule('PM3', SIMPLE, TWO_A, [
    '  if a majority has promised and a value is reported:',
    '    value := the reported value with the highest vBal',
    '    send Accept(b, value) to all',
  ]),
  rule('PM4', SIMPLE, TWO_A, ['on any other Promise: ignore it']),
  rule('AC1', TLA, TWO_B, [
    'on Accept(b, v), if b >= maxBal:',
    '  maxBal, maxVBal := b; maxVal := v; persist',
    '  send Accepted(b, v) to the proposer, or to all learners',
  ]),
  rule('AC2', SIMPLE, TWO_B, [
    'on Accept(b, v), if b < maxBal and nack is on: reply Nack(b, maxBal)',
  ]),
  rule('AC3', TLA, TWO_B, ['on Accept(b, v), if b < maxBal and nack is off: ignore it']),
  rule('NK1', SIMPLE, TWO_A, ['on Nack(b, maxBal) for the current ballot: count it']),
  rule('NK2', SIMPLE, TWO_A, [
    '  if a majority is no longer possible:',
    '    abandon the ballot; wait for the retry timer',
  ]),
  rule('NK3', SIMPLE, TWO_A, ['on any other Nack: only record maxBal']),
  rule('AD1', LEARNING, LEARN, ['on Accepted(b, v), if no value is learned yet: count it for b']),
  rule('AD2', LEARNING, LEARN, ['  if a majority has accepted ballot b: v is chosen; leader := v']),
  rule('CH1', LEARNING, LEARN, ['    send Chosen(b, v) to all other nodes']),
  rule('AD3', LEARNING, LEARN, ['on Accepted, if a value is already learned: ignore it']),
  rule('CH2', LEARNING, LEARN, ['on Chosen(b, v), if no value is learned yet: leader := v']),
  rule('CH3', LEARNING, LEARN, ['on any other Chosen: ignore it']),
];
