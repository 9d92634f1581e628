/** The rules of a replica: voting, the master lease and replication. */
import type { RuleConditionValues } from '../../../../engine/protocol';
import { formatPseudocodeValue } from '../../../../sdk/ruleConditionHelpers';
import type { RuleCondition, RuleTable } from '../../../../sdk/ruleTable';
import { getMajoritySize } from '../../../shared/quorum';
import type { ReplicaStep } from './shared';
import { CELL_SOURCE, IS_MASTER, NOT_MASTER, describeCount, readMaster } from './shared';

const LEASE_SOURCE = 'Burrows 2006, section 2.1; the voting protocol is based on PaxosLease';
const MY_BALLOT = 'b = my ballot';
const NOT_PROMISED = 'not promised to another replica';

/**
 * Formats a compound rule condition by listing its values, because a single comparison such as `5 =
 * 5` would not explain the result.
 */
const listValues =
  (text: string): RuleCondition =>
  (values) => ({ text, value: formatPseudocodeValue(Object.values(values)) });

const describeRejections =
  (text: string): RuleCondition =>
  ({ rejections }) => ({ text, value: `rejected by ${formatPseudocodeValue(rejections)}` });

const KEEPS_LEADING = { of: 'RN4', if: describeRejections('a majority accepts its writes') };

export function readVotes({ step, after }: ReplicaStep): RuleConditionValues {
  const count = step.world.candidates.length;
  const votes = after.votes.filter(({ granted }) => granted).length;
  return { ballot: after.ballot, votes, needed: getMajoritySize(count), count };
}

const onVote = { group: 'On VOTE', source: LEASE_SOURCE };

export const replicaRules: RuleTable = {
  ST1: {
    group: 'On replica start',
    source: CELL_SOURCE,
    do: 'no promise yet: start a random backoff',
    row: 'start[s|] and wait[s|]',
    reason: 'for a random time before asking for votes',
    caption: '{{node, Node}} starts and waits for a random backoff before requesting votes.',
  },
  ST2: {
    group: 'On replica restart',
    source: LEASE_SOURCE,
    do: [
      'promises are lost: do not vote for leaseMs',
      'until then, a stored vote for another replica is a promise against lower ballots',
    ],
    row: 'may not vote yet',
    reason: 'in case [it|they] made a promise before the crash',
    caption:
      '{{node, Node}} {{restarts}}. It may have made a promise before the crash, so it will not vote for the next {{leaseMs, duration}}.',
  },
  ST3: {
    group: 'On replica restart',
    source: LEASE_SOURCE,
    if: 'now >= waitUntil',
    lines: [
      'when the wait ends: resume voting',
      '  if no promise is active: start a random backoff',
    ],
    row: 'may vote again',
    reason: 'because any promise from before the restart has ended',
    caption: '{{node, Node}} has waited long enough after its restart and may vote again.',
  },
  ST4: {
    group: 'On replica start',
    source: CELL_SOURCE,
    do: 'if the run starts with a master: start with a promise to it',
    row: 'start[s|] with {{master, node}} as master',
    caption: '{{node, Node}} starts with {{master, node}} as the master.',
    getValues: readMaster,
  },
  EL1: {
    group: 'When the backoff expires',
    source: LEASE_SOURCE,
    if: [NOT_MASTER, 'waitUntil = none', NOT_PROMISED],
    lines: [
      'if not promised to another replica and not waiting:',
      '  ballot := next ballot; vote for self; persist',
      '  tSend := now; send VOTE_REQ to all',
    ],
    importance: 'main',
    row: 'ask[s|] for votes',
    reason: 'because [it|they] know[s|] of no master',
    caption:
      '{{node, Node}} knows of no master, so it requests votes for ballot {{ballot}}. It needs {{needed}} of {{count}} votes.',
    getValues: readVotes,
  },
  VR1: {
    group: 'On VOTE_REQ{b, c}',
    source: LEASE_SOURCE,
    if: 'waiting, promised to another replica, or b is stale',
    lines: [
      'if waiting, still promised to another replica, or b is stale:',
      '  reply VOTE{refused, promisedBallot}',
    ],
    row: 'refuse[s|] {{peers}}',
    reason: 'because [it|they] cannot vote yet or [has|have] made another promise',
    caption:
      '{{node, Node}} rejects the VOTE_REQ from {{from, node}} because it cannot vote yet or has made a conflicting promise.',
  },
  VR2: {
    group: 'On VOTE_REQ{b, c}',
    source: LEASE_SOURCE,
    if: ['waitUntil = none', NOT_PROMISED, listValues('b > promisedBallot, or a repeated request')],
    lines: [
      'else: promisedBallot, acceptedMaster := b, c; persist',
      '  promiseUntil := now + leaseMs',
      '  reply VOTE{granted, database}',
    ],
    importance: 'main',
    row: 'vote[s|] for {{peers}}',
    reason:
      'and promise[s|] to vote for no other candidate <for {{leaseMs, duration}}|for the length of the lease>',
    caption:
      '{{node, Node}} votes for {{from, node}} and promises not to elect a different master for {{leaseMs, duration}}.',
  },
  VO1: {
    ...onVote,
    if: ['role = candidate', MY_BALLOT, 'granted = true'],
    lines: ['if granted: count the vote; keep the newest database'],
    row: 'count[s|] <a vote|votes>< from {{peers}}|>< ([has|have] {{votes, last}}, need[s|] {{needed}})|>',
    reason: 'and [has|have] no majority yet',
    caption: '{{node, Node}} needs {{needed}} votes and has {{votes}} so far.',
    getValues: readVotes,
  },
  VO2: {
    ...onVote,
    else: { of: 'VO1', if: 'granted = false' },
    do: 'if refused: record the refusal and any higher ballot',
    row: '[is|are] refused< by {{peers}}|>',
    reason: 'and [has|have] no majority yet',
    caption: '{{from, Node}} refuses to vote for {{node, node}}.',
  },
  VO3: {
    ...onVote,
    if: [describeCount('a majority granted the vote', 'votes'), 'now < tSend + lease'],
    lines: [
      'if a majority granted and tSend + leaseMs x (1 - margin) > now:',
      '  leaseEnd := tSend + leaseMs x (1 - margin)',
      '  become master; send RENEW to all',
    ],
    importance: 'main',
    row: '[is|are] elected master',
    caption: '{{node, Node}} becomes the master because a majority has voted for it.',
  },
  PR1: {
    group: 'When the promise expires',
    source: LEASE_SOURCE,
    if: [NOT_MASTER, 'now >= promiseUntil'],
    lines: [
      'if now >= promiseUntil:',
      '  master := none; start a random backoff',
      '  after 3 split votes without a master: add leaseMs to the backoff',
    ],
    importance: 'main',
    row: '[is|are] free to vote: [its|their] promise[|s] <to back {{former, node}}|from the last election> expired',
    reason: 'without a renewal',
    caption:
      '{{node, Node}}’s promise expires without a renewal from a master. It waits for a random backoff before requesting votes.',
  },
  RN1: {
    group: 'Every renewEveryMs',
    source: LEASE_SOURCE,
    if: IS_MASTER,
    lines: ['if master: tSend := now; send RENEW to all'],
    row: 'ask[s|] to renew [its|their] lease',
    caption: '{{node, Node}} sends RENEW to the other replicas to extend its master lease.',
  },
  RN2: {
    group: 'On RENEW{b}',
    source: LEASE_SOURCE,
    if: NOT_PROMISED,
    lines: [
      'if not promised to another replica: persist b if it is higher',
      '  promiseUntil := now + leaseMs',
      '  reply RENEW_ACK',
    ],
    row: 'promise[s|] to keep {{peers}} as master',
    action: 'followAndPromise',
    reason:
      'so no other node gets [its|their] vote[|s] <for {{leaseMs, duration}}|for the length of the lease>',
    caption:
      '{{node, Node}} renews {{from, node}}’s master lease and will not elect a different master for {{leaseMs, duration}}.',
  },
  RN3: {
    group: 'On RENEW_ACK',
    source: LEASE_SOURCE,
    else: KEEPS_LEADING,
    if: ['a majority acknowledged a round', 'new lease end > leaseEnd'],
    lines: ['if a majority acknowledged a round: leaseEnd := its tSend + leaseMs x (1 - margin)'],
    row: 'extend[s|] [its|their] lease',
    caption: 'A majority has renewed {{node, node}}’s lease, so it remains the master.',
  },
  RN4: {
    group: 'On RENEW_ACK',
    source: LEASE_SOURCE,
    if: [IS_MASTER, MY_BALLOT, describeRejections('no majority accepts its writes')],
    lines: [
      'if no majority has promisedBallot <= my ballot:',
      '  writes cannot commit, so start a new election',
    ],
    row: 'cannot commit and ask[s|] for votes',
    caption:
      '{{node, Node}} cannot commit writes because too many replicas have promised a higher ballot. It starts a new election.',
  },
  LE1: {
    group: 'Before every step',
    source: LEASE_SOURCE,
    if: [IS_MASTER, 'now >= leaseEnd'],
    lines: ['if master and now >= leaseEnd: stop serving; step down'],
    row: 'step[s|] down: lease expired',
    caption:
      '{{node, Node}}’s master lease has expired by its own clock, so it steps down immediately.',
  },
  WR1: {
    group: 'To write the database',
    source: CELL_SOURCE,
    do: 'version := version + 1; persist; send WRITE{database} to all',
  },
  WR2: {
    group: 'On WRITE{b, version}',
    source: CELL_SOURCE,
    if: listValues('b = promisedBallot and the version is newer'),
    lines: ['if b = promisedBallot and version is newer: persist; reply WRITE_ACK'],
    row: 'store[s|] <a write|writes>',
    caption: '{{node, Node}} stores the session and lock state from {{from, node}}’s WRITE.',
  },
  WR3: {
    group: 'On RENEW_ACK',
    source: CELL_SOURCE,
    else: KEEPS_LEADING,
    if: ['stage is not elected', 'sender’s version < version', 'promisedBallot <= my ballot'],
    lines: ['if the sender is behind: resend WRITE'],
  },
  WR4: {
    group: 'On WRITE_ACK',
    source: CELL_SOURCE,
    if: [IS_MASTER, MY_BALLOT, 'majority version > committed'],
    lines: ['if a majority has stored a newer version: commit it; send pending replies'],
    row: 'commit[s|] <the change|changes>: stored on a majority',
    reason: 'so the clients can rely on the result',
    caption: 'A majority has stored {{node, node}}’s write, so the write is committed.',
  },
};
