/** English UI text for PaxosLease. Rule captions are defined with the rules. */
import { buildCaptionTexts } from '../../../../sdk/ruleTable';
import { leaseRuleTable } from './rules';
import { sharedPaxosTexts } from '../single/texts';

const labels = {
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

const roleChangeReasons = {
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

const panelTexts = {
  'action.release': 'Release the lease',

  'param.proposers.label': 'Proposers',
  'param.proposers':
    'The nodes that compete for the lease: all nodes or a list. Every node is also an acceptor.',
  'param.proposeAtMs.label': 'First attempt times',
  'param.proposeAtMs':
    'The time of each proposer’s first attempt, in node order. The last value applies to all remaining proposers.',
  'param.leaseMs.label': 'Lease duration',
  'param.leaseMs':
    'The lease duration, T. The holder and each acceptor measure it on their own clocks.',
  'param.restartWaitMs.label': 'Wait after a restart',
  'param.restartWaitMs':
    'How long a restarted acceptor waits before replying (M). It should exceed the lease duration plus the longest retry timeout. When off, the acceptor replies immediately even though it has lost its state.',
  'column.highestPromised': 'Promised ballot',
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

const aboutTexts = {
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

export const paxosLeaseEnglishTexts: { readonly [key: string]: string } = {
  toWin: 'A node becomes the leader once a majority has granted it the lease.',
  ...sharedPaxosTexts,
  ...labels,
  ...roleChangeReasons,
  ...buildCaptionTexts(leaseRuleTable),
  ...panelTexts,
  ...aboutTexts,
};
