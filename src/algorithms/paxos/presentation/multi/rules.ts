/**
 * Multi-Paxos as numbered pseudocode, in the order in which things happen. Handlers cite these ids. `i` is
 * the node itself: proposer, acceptor and learner in one.
 */
import type { RuleText } from '../../../../engine/protocol';

const PROMISES = 'Lamport, Paxos Made Simple, section 2.2';
const LOG = 'Lamport, Paxos Made Simple, section 3';
const OURS = 'Conclave design choice; not specified in the paper';

const START = 'On start and restart';
const ONE_A = 'Leader election: phase 1';
const ONE_B = 'Acceptor: phase 1';
const TWO_A = 'Leader: phase 2';
const TWO_B = 'Acceptor: phase 2';
const LEARN = 'Learner';
const BEAT = 'Heartbeats';

function rule(id: string, source: string, group: string, lines: readonly string[]): RuleText {
  return { id, source, group, lines };
}

export const multiRules: readonly RuleText[] = [
  rule('MST1', OURS, START, [
    'on start: become follower; if i is a proposer, start the retry timer',
  ]),
  rule('MST2', OURS, START, ['on restart: reload the persistent state, then do the same']),
  rule('MST3', 'scenario', START, ['if the scenario specifies logs or a leader: start with them']),
  rule('MRT1', LOG, ONE_A, [
    'when the retry timer fires, if i is not the leader:',
    '  b := smallest ballot owned by i above all ballots seen',
    '  persist b; restart the retry timer',
    '  send Prepare(b, first) to all, where first is the lowest unlearned slot',
  ]),
  rule('MRT2', OURS, ONE_A, ['when the retry timer fires, if i is the leader: do nothing']),
  rule('MPP1', PROMISES, ONE_B, [
    'on Prepare(b, first), if b > maxBal:',
    '  maxBal := b; persist; give up any ballot or leader below b',
    '  reply Promise(b, all accepted values in slots >= first)',
  ]),
  rule('MPP2', PROMISES, ONE_B, [
    'on Prepare(b), if b < maxBal and nack is on: reply Nack(b, maxBal)',
  ]),
  rule('MPP3', PROMISES, ONE_B, ['on any other Prepare: ignore it']),
  rule('MPM1', LOG, ONE_A, ['on Promise(b, slots) for the current phase 1: count it']),
  rule('MPM2', LOG, ONE_A, ['  if a majority has promised: become leader; send Heartbeat to all']),
  rule('MPM3', LOG, ONE_A, [
    '    if slots are reported: re-propose each one',
    '      with the value of the highest ballot reported for it;',
    '      fill any gaps with no-ops',
  ]),
  rule('MPM5', LOG, ONE_A, ['on any other Promise: ignore it']),
  rule('MNK1', PROMISES, ONE_A, ['on Nack(b, maxBal) for the current phase 1: count it']),
  rule('MNK2', PROMISES, ONE_A, ['  if a majority is no longer possible: abandon the ballot']),
  rule('MNK4', PROMISES, TWO_A, ['on Nack(b, maxBal), if i is the leader of ballot b: step down']),
  rule('MNK3', PROMISES, ONE_A, ['on any other Nack: only record maxBal']),
  rule('MCR1', LOG, TWO_A, [
    'on a client request, if i is the leader:',
    '  send Accept(b, next free slot, request) to all',
  ]),
  rule('MCR2', LOG, TWO_A, ['on a client request, otherwise: reject it and name the leader']),
  rule('MAC1', LOG, TWO_B, [
    'on Accept(b, slot, value), if b >= maxBal:',
    '  maxBal := b; accepted[slot] := (b, value); persist',
    '  follow the owner of b; reply Accepted(b, slot)',
  ]),
  rule('MAC2', PROMISES, TWO_B, [
    'on Accept(b), if b < maxBal and nack is on: reply Nack(b, maxBal)',
  ]),
  rule('MAC3', PROMISES, TWO_B, ['on Accept(b), if b < maxBal and nack is off: ignore it']),
  rule('MAD1', LOG, TWO_A, [
    'on Accepted(b, slot), if i is the leader of b and slot is pending: count it',
  ]),
  rule('MAD2', LOG, TWO_A, [
    '  if a majority has accepted: the value is chosen',
    '    add it to the ledger; send Chosen(b, slot, value) to all other nodes',
  ]),
  rule('MAD3', LOG, TWO_A, ['on any other Accepted: ignore it']),
  rule('MCH1', LOG, LEARN, ['on Chosen(b, slot, value), if slot is new: add it to the ledger']),
  rule('MCH2', LOG, LEARN, ['on any other Chosen: ignore it']),
  rule('MHB1', OURS, BEAT, [
    'every heartbeatMs, if i is the leader: send Heartbeat(b, ledger) to all',
  ]),
  rule('MHB2', OURS, BEAT, ['  resend Accept for slots pending since the previous heartbeat']),
  rule('MHB3', OURS, BEAT, [
    'on Heartbeat(b), if b >= maxBal and b >= the ballot of the current leader:',
    '  follow the owner of b; restart the retry timer; reply HeartbeatReply(b, ledger)',
  ]),
  rule('MHB4', PROMISES, BEAT, [
    'on Heartbeat(b), if b < maxBal and nack is on: reply Nack(b, maxBal)',
  ]),
  rule('MHB5', OURS, BEAT, ['on any other Heartbeat: ignore it']),
  rule('MHR1', OURS, BEAT, [
    'on HeartbeatReply(b, ledger), if the follower is up to date: do nothing',
  ]),
  rule('MHR2', OURS, BEAT, [
    'on HeartbeatReply, if the follower is missing slots: send Chosen for each',
  ]),
  rule('MHR3', OURS, BEAT, ['on HeartbeatReply for another ballot: ignore it']),
];
