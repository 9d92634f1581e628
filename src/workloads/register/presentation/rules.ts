/**
 * The rules of the register as numbered pseudocode, as the handlers cite them. On a candidate they bear the
 * part's name (`app:RL1`). Text only; what decided a step is in `guards.ts`.
 */
import type { RuleText } from '../../../engine/protocol';

const QUORUM = 'Attiya, Bar-Noy and Dolev 1995: majority quorums for reads and writes';
const READS = 'Ongaro 2014, 6.4: reads that bypass the log, using ReadIndex or a lease';
const OURS = 'our choice: one operation at a time';

function rule(id: string, group: string, source: string, ...lines: readonly string[]): RuleText {
  return { id, source, group, lines };
}

const LEADS = 'Leader: every 2 × everyMs';
const FOLLOWED = 'Leader: on FollowReply';
const READ = 'Server: on Read';
const COPY = 'Server: on Follow, Copy';
const USER = 'User';

export const rules: readonly RuleText[] = [
  rule('app:RL1', LEADS, QUORUM, 'if not ready or reads = lease: send Follow to all servers'),
  rule(
    'app:RL2',
    FOLLOWED,
    QUORUM,
    'if a quorum follows me and I have not written a value yet:',
    '  write back the latest value among the replies',
  ),
  rule(
    'app:RL3',
    'Leader: on Write',
    QUORUM,
    'if ready: store the value; persist; send Copy to all servers',
  ),
  rule(
    'app:RL4',
    'Leader: on CopyReply',
    QUORUM,
    'if a quorum has stored the value: send WriteReply',
  ),
  rule(
    'app:RL5',
    READ,
    READS,
    'if leadership must be confirmed: send Follow to all; wait for a quorum',
  ),
  rule(
    'app:RL6',
    READ,
    READS,
    'if no confirmation is needed, or a quorum has replied:',
    '  send ReadReply{latest value stored by a quorum}',
  ),
  rule('app:RL7', READ, READS, 'if reads = local: send ReadReply{local value}'),
  rule(
    'app:RL8',
    'Server: on Write, Read',
    'our choice: requests are processed one at a time',
    'if I can serve the request and workMs > 0: enqueue it (each takes workMs)',
  ),
  rule(
    'app:RC1',
    COPY,
    QUORUM,
    'on Follow: if token ≥ promised and no other lease is active: accept',
  ),
  rule('app:RC2', COPY, QUORUM, 'else, or on Copy with token < promised: reject'),
  rule('app:RC3', COPY, QUORUM, 'on any other Copy: keep the newer value; persist; reply'),
  rule('RU1', USER, OURS, 'every everyMs, if idle, choose at random: send Write{new value}'),
  rule('RU2', USER, OURS, 'or: send Read'),
  rule('RU3', USER, OURS, 'on a reply to the pending operation: complete the operation'),
  rule('RU4', USER, OURS, 'on Redirect: retry at the indicated leader, up to three times'),
  rule('RU5', USER, OURS, 'after 2 × everyMs: time out (the outcome is unknown)'),
];
