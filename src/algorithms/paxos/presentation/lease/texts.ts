/**
 * What PaxosLease says, in English. Keys are used by `face.ts`, `sentences.ts`, `params.ts`. Templates in
 * double braces; every value comes from the step that is told.
 */
import { sharedTexts } from '../single/texts';

const words = {
  'role.waiting': 'no lease',
  'role.preparing': 'preparing',
  'role.proposing': 'proposing',
  'role.follower': 'follower',
  'role.leader': 'leaseholder',
  'word.lease.prepare': 'Free?',
  'word.lease.prepareMore': 'Extend?',
  'word.lease.open': 'Free',
  'word.lease.held': 'Taken',
  'word.lease.propose': 'Grant lease?',
  'word.lease.accepted': 'Accepted',
  'word.lease.nack': 'Rejected',
  'word.lease.release': 'Released',
  'word.lease.learn': 'Leaseholder',
  'wait.retry': 'retry timer',
  'wait.extend': 'lease extension timer',
  'wait.lease': 'lease timer',
  'wait.accepted': 'acceptor lease timer',
  'wait.silence': 'restart wait',
  'wait.hint': 'hint timer',
  'lease.open': 'replies that the lease is free',
  'lease.accepts': 'acceptances received',
  'lease.lease': 'lease time left (outer ring: acceptors, inner ring: holder)',
  'lease.silence': 'time until a restarted acceptor may reply',
  'held.lease': 'lease',
  'lease.left': 'time until the lease expires',
  'until.retry': 'time until the next lease request',
};

/** Why a role changed. */
const why = {
  'why.started': 'it started',
  'why.returned': 'it restarted and lost its state',
  'why.seated': 'the scenario starts in this state',
  'why.tries': 'it started a new round',
  'why.free': 'a majority reported that the lease is free',
  'why.taken': 'another node holds the lease',
  'why.outbid': 'the acceptors have promised a higher ballot',
  'why.accepted': 'a majority accepted its proposal',
  'why.holds': 'it holds the lease granted by a majority',
  'why.tooLate': 'too little time is left on the lease',
  'why.ended': 'its lease expired',
  'why.released': 'the lease was released',
  'why.told': 'it learned which node holds the lease',
  'why.hintEnded': 'its hint about the leaseholder expired',
};

const starting = {
  'say.begins.start':
    '{{node}} starts and sends Prepare to all acceptors to find out whether the lease is free.',
  'say.waits.start': '{{node}} starts and will request the lease in {{waitMs}} ms.',
  'say.back':
    '{{node}} restarts and has forgotten its promises, so it will not reply to any proposer for {{silentMs}} ms.',
  'say.backAtOnce':
    '{{node}} restarts and has forgotten its promises, but it will reply to proposers immediately.',
  'say.seatedHolder': 'The run starts with {{node}} already holding the lease.',
  'say.seatedOther':
    'At the start of the run, {{node}} has already accepted {{owner}} as the leaseholder.',
};

const proposing = {
  'say.begins.retry': '{{node}} tries to acquire the lease and sends Prepare to all acceptors.',
  'say.begins.retry.more':
    '{{node}} tries again to extend its lease and sends Prepare to all acceptors.',
  'say.begins.extend': '{{node}} tries to extend its lease and sends Prepare to all acceptors.',
  'say.begins.hintEnds':
    '{{node}} has not heard from the leaseholder {{owner}} in time, so it sends Prepare to all acceptors.',
  'say.waits.hintEnds':
    '{{node}} has not heard from the leaseholder {{owner}} in time and no longer knows who holds the lease.',
  'say.begins.released':
    '{{from}} has released the lease, so {{node}} sends Prepare to all acceptors.',
  'say.waits.released':
    '{{from}} has released the lease, so {{node}} no longer considers it the leader.',
  'say.open':
    '{{from}} reports to {{whom}} that the lease is free. The proposer has {{open}} of the {{needed}} replies it needs.',
  'say.openOwn':
    '{{from}} reports to {{whom}} that there is no competing lease. The proposer has {{open}} of the {{needed}} replies it needs.',
  'say.proposes':
    'A majority reports that the lease is free. {{node}} starts its {{leaseMs}} ms lease timer and then sends Propose.',
  'say.proposesMore':
    'A majority reports no competing lease. {{node}} starts a new {{leaseMs}} ms lease timer and then sends Propose to extend its lease.',
  'say.against': '{{from}} reports to {{whom}} that it has granted the lease to {{owner}}.',
  'say.taken':
    '{{from}} reports to {{whom}} that it has granted the lease to {{owner}}. Unable to win a majority, {{node}} will retry later.',
  'say.refused': '{{node}} receives a Nack because {{from}} has promised a higher ballot.',
  'say.outbid':
    '{{node}} receives a Nack because {{from}} has promised a higher ballot. Unable to win a majority, {{node}} will retry later.',
  'say.late': '{{node}} ignores a late PrepareReply from {{asker}}.',
  'say.accepted':
    '{{from}} has accepted {{whom}} as the leaseholder. The proposer has {{accepts}} of the {{needed}} acceptances it needs.',
  'say.holds':
    'A majority has accepted {{node}}’s proposal. By its own timer, it holds the lease for the next {{leftMs}} ms.',
  'say.extends':
    'A majority has accepted {{node}}’s extension. By its own timer, it holds the lease for the next {{leftMs}} ms.',
  'say.moreAcceptance':
    '{{node}} receives a ProposeReply from {{asker}} but already holds the lease.',
  'say.oldAcceptance':
    '{{node}} ignores a ProposeReply from {{asker}} because it belongs to an earlier round.',
  'say.sameAcceptance': '{{node}} ignores a duplicate ProposeReply from {{asker}}.',
  'say.slowAcceptance':
    '{{node}} ignores a ProposeReply from {{asker}} because too little time is left on the lease.',
  'say.lateNack':
    '{{node}} receives a Nack from {{asker}} that no longer affects its current round.',
  'say.ends': '{{node}}’s lease timer expires, so it no longer holds the lease.',
  'say.proposalEnds':
    '{{node}}’s lease timer expires before a majority has accepted, so it abandons the proposal.',
  'say.releases': '{{node}} steps down and then sends Release to all acceptors.',
  'say.nothingToRelease': '{{node}} has no lease to release.',
};

const accepting = {
  'say.promises': '{{node}} replies to {{asker}} that the lease is free.',
  'say.promisesHeld': '{{node}} replies to {{asker}} that it has granted the lease to {{owner}}.',
  'say.refuses': '{{node}} sends a Nack to {{asker}} because it has promised a higher ballot.',
  'say.ignores': '{{node}} does not reply to {{asker}} because it has promised a higher ballot.',
  'say.accepts': '{{node}} accepts {{owner}} as the leaseholder for the next {{leaseMs}} ms.',
  'say.expires':
    'The lease that {{node}} granted to {{owner}} expires. This acceptor now considers the lease free.',
  'say.released': '{{node}} receives Release from {{asker}} and now considers the lease free.',
  'say.releasedOther':
    '{{node}} ignores Release from {{asker}} because it has no record of that lease.',
  'say.silent':
    '{{node}} does not reply to {{asker}} because it restarted recently and may have forgotten a promise.',
  'say.silenceEnds':
    '{{node}} has waited long enough after its restart and resumes replying to proposers.',
  'say.hears':
    '{{node}} learns that {{from}} holds the lease, so it follows {{from}} and does not request the lease.',
  'say.hearsNothingNew': '{{node}} ignores a Learn message in which {{from}} claims the lease.',
};

const panel = {
  'action.release': 'Release the lease',

  'param.proposers':
    'The nodes that compete for the lease: all nodes or a list. Every node is also an acceptor.',
  'param.proposeAtMs':
    'The time of each proposer’s first attempt, in node order. The last value applies to all remaining proposers.',
  'param.leaseMs':
    'The lease duration, T. The holder and each acceptor measure it on their own clocks.',
  'param.restartWaitMs':
    'How long a restarted acceptor waits before replying (M). It should exceed the lease duration plus the longest retry timeout. When off, the acceptor replies immediately even though it has lost its state.',
  'var.restarts':
    'The number of times this node has restarted. It is stored on disk and included in every ballot so that no ballot is used twice.',
  'var.run':
    'The highest run counter this node has used or seen. Its next ballot uses a higher one.',
  'var.phase': 'The proposer’s current phase: none, prepare or propose.',
  'var.open': 'The acceptors that reported no competing lease in this round.',
  'var.against':
    'The acceptors that reported another leaseholder or rejected the ballot in this round.',
  'var.accepts': 'The acceptors that have accepted this node’s proposal.',
  'var.held':
    'The ballot in which this node acquired or last extended the lease, or none if it does not hold the lease.',
  'var.silent':
    'True during the waiting period after a restart, when this acceptor does not reply.',
  'var.promised': 'The highest ballot this acceptor has promised. Not stored on disk.',
  'var.acceptedProposal':
    'The proposal this acceptor has accepted, kept until its timer expires. Not stored on disk.',
  'var.hint':
    'The leaseholder according to the last Learn message. This is only a hint, and it expires.',
};

const about = {
  'about.assumes.1':
    'All clocks run at the same rate. They do not need to be synchronized, and message delays are unbounded.',
  'about.assumes.2':
    'A restarted acceptor does not reply until everything it promised or accepted has expired. Only a restart counter has to be stored on disk.',
  'about.differs.1':
    'An acceptor that accepts a ballot also promises it, as in Paxos. The paper does not require this, but without it a long-delayed duplicate message could overwrite a newer acceptance.',
  'about.differs.2':
    'Replies count only until the proposer’s next retry, and the restart wait should exceed the lease duration plus the retry timeout. The paper only requires it to exceed the lease duration, which is not enough if a reply to Prepare arrives very late.',
  'about.differs.4':
    'After a restart, a node waits only in its acceptor role. In the paper, the entire node waits, but a restarted proposer uses a new ballot and cannot break a promise.',
  'about.differs.3':
    'The rules for extending a lease, discarding late replies and sending hints come from Keyspace. Messages indicate whether they extend a lease, but only the visualization uses this flag.',
};

/** The English texts of PaxosLease by key. */
export const en: { readonly [key: string]: string } = {
  toWin: 'A node becomes the leader once a majority has granted it the lease.',
  ...sharedTexts,
  ...words,
  ...why,
  ...starting,
  ...proposing,
  ...accepting,
  ...panel,
  ...about,
};
