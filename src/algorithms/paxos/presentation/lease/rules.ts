/**
 * PaxosLease as numbered pseudocode, in the order in which things happen. Handlers cite these ids. `i` is
 * the node itself; T the timespan of a lease, M the wait of a restarted acceptor.
 */
import type { RuleText } from '../../../../engine/protocol';

const BASIC = 'PaxosLease, section 3';
const RELEASING = 'PaxosLease, section 7: releasing leases';
const LIVENESS = 'PaxosLease, section 5: liveness';
const KEYSPACE = 'PaxosLease, section 6: extending leases; timing from Keyspace';
const HINTS = 'PaxosLease, section 3: learn messages are hints';
const OURS = 'Conclave design choice; not specified in the paper';

const START = 'On start or restart';
const TRY = 'Proposer: starting a round';
const PREPARED = 'Proposer: on PrepareReply';
const PROPOSED = 'Proposer: on ProposeReply';
const REFUSED = 'Proposer: on Nack';
const END = 'Proposer: lease timer';
const ACCEPT = 'Acceptor';
const LEARN = 'Learner: hints';
const RELEASE = 'Release';

function rule(id: string, source: string, group: string, ...lines: readonly string[]): RuleText {
  return { id, source, group, lines };
}

export const leaseRules: readonly RuleText[] = [
  rule('LST1', BASIC, START, 'on start, if i is a proposer: start a round after proposeAt'),
  rule(
    'LST3',
    BASIC,
    START,
    'on restart: restarts := restarts + 1; persist; start the retry timer',
  ),
  rule('LST4', BASIC, START, '  clear the acceptor state; if M is set, do not reply for M'),
  rule(
    'LST6',
    'scenario',
    START,
    'if the scenario names a holder: start as if all had just accepted it',
  ),

  rule('LRT1', LIVENESS, TRY, 'when the retry timer fires: start a round'),
  rule('LEX1', KEYSPACE, TRY, 'when the extend timer fires, if i holds the lease: start a round'),
  rule(
    'LPR1',
    BASIC,
    TRY,
    'to start a round: b := (highest run seen + 1, restarts, i)',
    'send Prepare(b) to all; restart the retry timer',
  ),

  rule('LPR2', BASIC, PREPARED, 'if the reply is empty or names i as the owner: count it as open'),
  rule(
    'LPR3',
    BASIC,
    PREPARED,
    '  if a majority is open: start the lease timer T,',
    '    then send Propose(b, i, T) to all',
  ),
  rule('LPR4', BASIC, PREPARED, 'if the reply names another owner: count it as a rejection'),
  rule('LPR5', OURS, PREPARED, 'if a majority is no longer possible: wait for the retry timer'),
  rule(
    'LPR6',
    OURS,
    PREPARED,
    'if the reply is from another round, a duplicate or late: ignore it',
  ),

  rule('LPP1', BASIC, PROPOSED, 'count the acceptance'),
  rule(
    'LPP2',
    BASIC,
    PROPOSED,
    '  if a majority has accepted: i holds the lease',
    '    until its timer expires; send Learn; extend after 1/7 of the time left',
  ),
  rule('LPP3', BASIC, PROPOSED, 'if stale, a duplicate, or less than T/14 is left: ignore it'),

  rule('LNK1', OURS, REFUSED, 'on Nack(b, c): record c; count it as a rejection'),
  rule('LNK2', OURS, REFUSED, 'on any other Nack(b, c): only record c'),

  rule(
    'LLE1',
    BASIC,
    END,
    'when the lease timer expires: give up the lease,',
    '  or drop the proposal if it is still pending',
  ),

  rule('LAC7', BASIC, ACCEPT, 'during the restart wait: do not reply to any message'),
  rule(
    'LAC1',
    BASIC,
    ACCEPT,
    'on Prepare(b), b >= promised: promised := b',
    '  reply with the accepted proposal, or empty',
  ),
  rule(
    'LAC2',
    BASIC,
    ACCEPT,
    'on Prepare(b) or Propose(b), b < promised: reply Nack if nack is on',
  ),
  rule(
    'LAC3',
    BASIC,
    ACCEPT,
    'on Propose(b, p, T), b >= promised: promised := b',
    '  accepted := (b, p); start timer T; reply',
  ),
  rule('LAC4', BASIC, ACCEPT, 'when timer T expires: accepted := empty; keep promised'),
  rule('LAC8', BASIC, ACCEPT, 'when the restart wait M expires: resume replying'),

  rule(
    'LLN1',
    HINTS,
    LEARN,
    'on Learn(b, left): holder := sender for left - T/14',
    '  do not start a round until this hint expires',
  ),
  rule(
    'LLN2',
    HINTS,
    LEARN,
    '  ignore it if i is the holder or is proposing, or if it is stale or late',
  ),
  rule(
    'LLN3',
    HINTS,
    LEARN,
    'when the hint expires: holder := none; if i is a proposer, start a round',
  ),

  rule(
    'LRE1',
    RELEASING,
    RELEASE,
    'on a release request: give up the lease,',
    '  then send Release(b) to all',
  ),
  rule('LRE2', RELEASING, RELEASE, '  if i does not hold the lease: do nothing'),
  rule('LAC5', RELEASING, RELEASE, 'on Release(b), if the accepted ballot is b: accepted := empty'),
  rule('LAC6', RELEASING, RELEASE, 'on any other Release: ignore it'),
  rule('LLN4', RELEASING, RELEASE, 'on Release from the known holder: expire the hint'),
];
