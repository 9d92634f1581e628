/**
 * What PaxosLease says, in English. Keys are used by `face.ts`, `sentences.ts`, `params.ts`. Templates in
 * double braces; every value comes from the step that is told.
 */
import { sharedTexts } from '../single/texts';

const words = {
  'role.waiting': 'no lease',
  'role.preparing': 'asking',
  'role.proposing': 'proposing itself',
  'role.follower': 'follows the holder',
  'role.leader': 'holds the lease',
  'word.lease.prepare': 'Free?',
  'word.lease.prepareMore': 'More time?',
  'word.lease.open': 'Free',
  'word.lease.held': 'Taken',
  'word.lease.propose': 'I take it',
  'word.lease.accepted': 'Accepted',
  'word.lease.nack': 'No',
  'word.lease.release': 'Free again',
  'word.lease.learn': 'Holder',
  'wait.retry': 'next try',
  'wait.extend': 'until it asks for more time',
  'wait.lease': 'own timer of the holder',
  'wait.accepted': 'until the acceptor drops it',
  'wait.silence': 'silence after a restart',
  'wait.hint': 'how long a hint counts',
  'lease.open': 'say that it is free',
  'lease.accepts': 'accepted it',
  'lease.lease': 'lease runs out: outer ring for the others, inner for its holder',
  'lease.silence': 'restarted: time until it may answer',
  'held.lease': 'lease',
  'lease.left': 'time until the lease is free',
  'until.retry': 'time until it asks for the lease',
};

/** Why a role changed. */
const why = {
  'why.started': 'it started',
  'why.returned': 'it is back and remembers nothing',
  'why.seated': 'the scenario begins so',
  'why.tries': 'it is time to try',
  'why.free': 'a majority says that the lease is free',
  'why.taken': 'another holds the lease',
  'why.outbid': 'others have promised a higher ballot',
  'why.accepted': 'a majority has accepted',
  'why.holds': 'it holds the lease, which a majority gave it',
  'why.tooLate': 'too little of the lease is left',
  'why.ended': 'its time is up',
  'why.released': 'the lease was released',
  'why.told': 'it was told who holds the lease',
  'why.hintEnded': 'what it was told counts no longer',
};

const starting = {
  'say.begins.start': '{{node}} starts and asks all whether the lease is free.',
  'say.waits.start': '{{node}} starts. It tries to get the lease in {{waitMs}} ms.',
  'say.back':
    '{{node}} is back and has forgotten what it promised, so it answers nobody for {{silentMs}} ms.',
  'say.backAtOnce': '{{node}} is back and has forgotten what it promised, but it answers at once.',
  'say.seatedHolder': '{{node}} already holds the lease when this run begins.',
  'say.seatedOther':
    'This run begins with {{owner}} as the holder of the lease, and {{node}} has accepted that.',
};

const proposing = {
  'say.begins.retry': '{{node}} wants the lease and asks all whether it is free.',
  'say.begins.retry.more': '{{node}} asks all once more for more time.',
  'say.begins.extend': '{{node}} holds the lease and asks all for more time.',
  'say.begins.hintEnds':
    '{{node}} has not heard of {{owner}} for too long, so it asks all whether the lease is free.',
  'say.waits.hintEnds': '{{node}} has not heard of {{owner}} for too long and knows no holder now.',
  'say.begins.released':
    '{{from}} has given the lease back, so {{node}} asks all whether it may have it.',
  'say.waits.released': '{{from}} has given the lease back: {{node}} knows no holder now.',
  'say.open':
    '{{from}} tells {{whom}} that the lease is free: {{open}} of the {{needed}} it needs say so.',
  'say.openOwn': '{{from}} lets {{whom}} go on: {{open}} of the {{needed}} it needs do.',
  'say.proposes':
    'A majority says that the lease is free. {{node}} starts its own timer of {{leaseMs}} ms, and only then takes it.',
  'say.proposesMore':
    'A majority lets {{node}} go on. It starts another timer of {{leaseMs}} ms and takes the lease again.',
  'say.against': '{{from}} tells {{whom}} that {{owner}} has the lease.',
  'say.taken':
    '{{from}} tells {{whom}} that {{owner}} has the lease. No majority is left, so {{node}} tries again later.',
  'say.refused': '{{from}} refuses {{whom}}: it has promised a higher ballot.',
  'say.outbid':
    '{{from}} refuses {{whom}}: it has promised a higher ballot. No majority is left, so {{node}} tries again later.',
  'say.late': '{{node}} ignores a late answer of {{from}}.',
  'say.accepted': '{{from}} has accepted {{whom}}: {{accepts}} of the {{needed}} that it needs.',
  'say.holds':
    'A majority has accepted {{node}}: it holds the lease for another {{leftMs}} ms, by its own timer.',
  'say.extends':
    'A majority has accepted {{node}} again: it holds the lease for another {{leftMs}} ms.',
  'say.moreAcceptance': '{{from}} accepts {{whom}} too, which holds the lease already.',
  'say.oldAcceptance': '{{from}} accepts an earlier try of {{node}}, which counts no more.',
  'say.sameAcceptance': '{{from}} accepts {{whom}} a second time, and that counts once.',
  'say.slowAcceptance':
    '{{from}} accepts {{whom}} too late: hardly anything would be left of the lease.',
  'say.lateNack': '{{from}} refuses what {{node}} has given up already.',
  'say.ends': 'The timer of {{node}} has ended: it no longer holds the lease.',
  'say.proposalEnds': 'The timer of {{node}} has ended before a majority accepted: it gives up.',
  'say.releases': '{{node}} stops leading, and then tells the others that the lease is free.',
  'say.nothingToRelease': '{{node}} has no lease to give back.',
};

const accepting = {
  'say.promises': '{{node}} tells {{asker}} that the lease is free.',
  'say.promisesHeld': '{{node}} tells {{asker}} that {{owner}} has the lease.',
  'say.refuses': '{{node}} refuses {{asker}}: it has promised a higher ballot.',
  'say.ignores': '{{node}} does not answer {{asker}}: it has promised a higher ballot.',
  'say.accepts': '{{node}} accepts that {{owner}} holds the lease, for {{leaseMs}} ms from now on.',
  'say.expires':
    'The time that {{node}} gave {{owner}} has ended: for {{node}} the lease is free again.',
  'say.released': '{{from}} has given the lease back: for {{node}} it is free again.',
  'say.releasedOther': '{{from}} gives back a lease that {{node}} does not know of.',
  'say.silent':
    '{{node}} has restarted and does not answer {{asker}}: it may have forgotten a promise.',
  'say.silenceEnds': '{{node}} has been silent for long enough and answers again.',
  'say.hears':
    '{{node}} hears that {{from}} holds the lease, so it follows and does not ask for it.',
  'say.hearsNothingNew': '{{from}} tells {{whom}} that it holds the lease: nothing changes.',
};

const panel = {
  'action.release': 'Give the lease back',

  'param.proposers': 'Who wants the lease: every node, or these nodes. All are acceptors.',
  'param.proposeAtMs':
    'When each proposer tries first, in the order of the nodes. The last counts for all that follow.',
  'param.leaseMs':
    'How long a lease lasts: T. Holder and acceptors each measure it by their own clock.',
  'param.restartWaitMs':
    'How long a restarted acceptor stays silent: M, longer than a lease and the longest wait between two tries. Off: it answers at once, though it has forgotten everything.',
  'var.restarts':
    'How often it has restarted, on disk: a part of its ballots, so that none is used twice.',
  'var.run': 'The highest run counter it has used or heard of. Its next ballot goes above.',
  'var.phase': 'What it is at as a proposer: nothing, asking (prepare), or proposing itself.',
  'var.open': 'Who has said in this round that the lease is free for it.',
  'var.against': 'Who has named another owner in this round, or refused its ballot.',
  'var.accepts': 'Who has accepted its proposal.',
  'var.held': 'The ballot for which it holds the lease. None: it does not.',
  'var.silent': 'True while it answers nothing as an acceptor, after a restart.',
  'var.promised': 'The highest ballot it has promised as an acceptor. Not on disk.',
  'var.acceptedProposal':
    'Which proposal it has accepted as an acceptor, until its timer ends. Not on disk.',
  'var.hint': 'Of whom it was told that it holds the lease. A hint, for a while.',
};

const about = {
  'about.assumes.1':
    'That all clocks run at the same rate. They need not show the same time, and messages may take as long as they like.',
  'about.assumes.2':
    'That a restarted acceptor stays silent until whatever it promised or accepted has ended. No disk is needed then, except for a count of restarts.',
  'about.differs.1':
    'An acceptor that accepts a ballot also promises it, as in Paxos. The paper does not say so; without it, a message that comes again much later could overwrite a newer acceptance.',
  'about.differs.2':
    'Answers to a round count only until the next try, and the silence after a restart should last longer than a lease and that wait together. The paper asks for more than a lease only, which is too little if an answer to a question is very late.',
  'about.differs.4':
    'After a restart a node stays silent only as an acceptor. The paper keeps it away altogether; but as a proposer it asks with a new number and can break no promise.',
  'about.differs.3':
    'When to extend, what counts as too late, and hints to the others are those of Keyspace. Messages say whether they extend a lease, for the picture only.',
};

/** The English texts of PaxosLease by key. */
export const en: { readonly [key: string]: string } = {
  toWin: 'A node wins once a majority has granted it the lease.',
  ...sharedTexts,
  ...words,
  ...why,
  ...starting,
  ...proposing,
  ...accepting,
  ...panel,
  ...about,
};
