/** The texts that no other declaration holds. */
import type { Texts } from '../../../engine/protocol';
import { lockTexts } from '../../shared/lockRows';
import { storePanelTexts } from '../../shared/storePanel';

export const texts: Texts = {
  ...storePanelTexts,
  ...lockTexts,
  leaderWord: 'master',
  toWin: 'A replica becomes the master once a majority has voted for it.',

  'word.VOTE.yes': 'Yes',
  'word.VOTE.no': 'No',
  'word.MASTER': 'Master',
  'word.MASTER.none': 'No master yet',
  'word.OPENED': 'Session opened',
  'word.KEEPALIVE_REPLY': 'Extended',
  'word.KEEPALIVE_REPLY.free': 'Lock is free',
  'word.WRONG_EPOCH': 'New epoch',
  'word.LOCK.yes': 'Lock granted',
  'word.LOCK.no': 'Lock is taken',
  'word.SET_CONTENTS': 'Write my name',
  'word.CONTENTS_SET.yes': 'File written',
  'word.CONTENTS_SET.no': 'Write rejected',
  'word.RELEASE': 'Release lock',

  'until.backoff': 'time until the replica requests votes',
  'until.wait': 'time until the replica may vote',

  'badge.epoch': 'epoch',
  'badge.ballot': 'ballot',
  'mark.candidate': 'candidate (requesting votes)',
  'mark.promised': 'voted for',
  'mark.promises': 'votes',
  'mark.master': 'master (holds the master lease)',
  'mark.leader': 'primary (the client that holds the lock)',
  'mark.claims': 'stale primary',
  'mark.wasLeader': 'was the master',
  'held.lease': 'lease',
  'awaits.promises':
    'There is no master. After a restart, {{nodes, node}} cannot vote for about {{left, duration}} more, until any earlier promises expire.',
  'lock.held':
    '{{node, Node}} is the primary because it holds the lock. The master, {{master, node}}, grants the lock and extends the sessions.',
  'lock.free':
    'The lock is free. The master, {{master, node}}, grants it to the first client that asks.',
  'lock.lastKeepAlive':
    '{{node, Node}} is down, but its session still holds the lock. {{master, Node}} does not know, and will answer its last KeepAlive with one more lease.',
  'lock.holderDown':
    '{{node, Node}} is down and sends no more KeepAlives. It keeps the lock until its session expires, in about {{left, duration}}.',
  'lock.delayed':
    'Nobody gets the lock for about {{left, duration}} more. This lock-delay lets the old primary’s last requests arrive first.',
  'mark.tie': 'the client’s master',

  'store.rule': 'The lock holder is the primary',
  'store.rule.detail': 'Once the lock is free, the first request wins',
  'store.servers': '{{servers}} replicas',
  'store.generation': 'generation {{generation}}',
  'store.granting': 'granting to {{client}}',
  'store.freeing': 'being freed',
  'store.master': 'Master',
  'store.lease': 'by majority',
  'store.noLease': 'no lease',
  'store.notRenewed': 'expiring',
  'belief.seeks': 'looks for the master',
  'belief.opens': 'opens a session',
  'belief.old': 'Old primary',
  'belief.jeopardy': 'In jeopardy',
  'belief.grace': 'grace period left',

  'action.release': 'Release the lock',

  'why.started': 'it started',
  'why.restarted': 'it restarted',
  'why.waited': 'its restart wait ended',
  'why.stands': 'no master renewed its lease',
  'why.noMajority': 'its election timed out without a majority',
  'why.voted': 'it voted for another replica',
  'why.votes': 'a majority voted for it',
  'why.follows': 'it received RENEW from a master',
  'why.leaseOver': 'its lease expired',
  'why.seated': 'the scenario starts in this state',
  'why.opened': 'it opened a session',
  'why.safe': 'a master extended its session',
  'why.graceOver': 'its grace period expired',
  'why.told': 'the master reported that its session expired',
  'why.locked': 'it acquired the lock',
  'why.lockLost': 'it no longer holds the lock',
  'why.released': 'it released the lock',

  // Captions for messages that cause no state change.
  'row.gets.RENEW_ACK': 'get[s|] <a promise|promises>',
  'row.gets.ACQUIRE': 'get[s|] <a request|requests> for the lock',
  'reason.quiet.word.RENEW_ACK': 'which keep other nodes from becoming the master',
  'row.quiet.word.RENEW_ACK': 'get[s|] <a promise|promises>',
  'quiet.word.RENEW_ACK':
    '{{node, Node}} receives RENEW_ACK from {{from, node}}, which promises not to elect a different master during the lease.',
  'row.quiet.word.WRITE_ACK': 'get[s|] <an acknowledgment|acknowledgments>',
  'quiet.word.WRITE_ACK':
    '{{node, Node}} receives WRITE_ACK from {{from, node}}, which has stored the session and lock state.',
  'row.quiet.word.CONTENTS_SET.yes': '[is|are] named in the lock file',
  'quiet.word.CONTENTS_SET.yes':
    '{{node, Node}} learns from {{from, node}} that its name was written to the lock file, which identifies the primary.',
  'row.quiet.word.LOCK.no': '[is|are] denied the lock',
  'quiet.word.LOCK.no':
    '{{node, Node}} learns from {{from, node}} that the lock is not available yet.',
  'row.quiet.word.SESSION_EXPIRED': 'learn[s|] that [its|their] old session has expired',
  'quiet.word.SESSION_EXPIRED':
    '{{from, Node}} notifies {{node, node}} that its old session has expired, which it no longer uses.',
  'row.quiet.word.VOTE.yes': 'ignore[s|] <a late vote|late votes>',
  'quiet.word.VOTE.yes': '{{node, Node}} no longer needs the vote from {{from, node}}.',

  'column.sequencer': 'Sequencer',
  'var.promisedBallot':
    'The highest ballot in which this replica has voted. It must survive a crash.',
  'var.acceptedMaster': 'The candidate this replica voted for in that ballot.',
  'var.acceptedBallot': 'The ballot of the master that last wrote this replica’s database.',
  'var.version': 'The number of writes applied to this replica’s database.',
  'var.masterEpoch': 'The latest epoch this replica knows of. Each new master increments it.',
  'var.sessions': 'The open sessions, listed by number and client.',
  'var.generation':
    'The lock generation number, which increases each time the lock goes from free to held.',
  'var.holder': 'The session that holds the lock.',
  'var.delayed': 'True from the time the holder’s session expires until the lock is granted again.',
  'var.primary': 'The name of the primary, as written in the lock file.',
  'var.role': 'This replica’s current role.',
  'var.master': 'The current master, as far as this node knows.',
  'var.promisedTo': 'The replica to which this replica made its current promise.',
  'var.promiseUntil': 'The local time until which this replica will not elect a different master.',
  'var.waitUntil': 'The local time until which this replica will not vote after a restart.',
  'var.ballot': 'The most recent ballot in which this replica requested votes.',
  'var.leaseEnd': 'The local time at which this replica’s master lease expires.',
  'var.stage': 'The current stage of this master’s failover procedure.',
  'var.committed': 'The latest database version that a majority has stored.',
  'var.leases': 'The local time at which each session lease expires.',
  'var.freeAt': 'The local time at which the lock-delay ends.',
  'var.id': 'The client’s name. This is the only state a client keeps on disk.',
  'var.status': 'The session status: safe, jeopardy, expired, or outside (no session yet).',
  'var.session': 'This client’s session number.',
  'var.epoch': 'The epoch number this client includes in its calls.',
  'var.sessionEnd': 'The local time at which this client’s session lease expires.',
  'var.graceEnd': 'The local time at which the grace period ends.',
  'var.sequencer':
    'The generation number of the lock this client holds. It is sent with every write.',
  'var.acks': 'The events this client will acknowledge in its next KeepAlive.',
};
