/** The texts of PaxosLease that no other declaration holds. */
import type { Texts } from '../../../../engine/protocol';
import { sharedTexts } from '../texts';

export const texts: Texts = {
  ...sharedTexts,
  toWin: 'A node becomes the leader once a majority has granted it the lease.',

  'word.lease.prepare': 'Free?',
  'word.lease.prepareMore': 'Extend?',
  'word.lease.open': 'Free',
  'word.lease.held': 'Taken',
  'word.lease.propose': 'Grant lease?',
  'word.lease.accepted': 'Accepted',
  'word.lease.nack': 'Rejected',
  'word.lease.release': 'Released',
  'word.lease.learn': 'Leaseholder',

  'lease.open': 'replies that the lease is free',
  'lease.accepts': 'acceptances received',
  'lease.holds': 'holds the lease for',
  'lease.stillHas': 'believes it still has',
  'lease.granted': 'Granted to {{owner}}',
  'lease.silence': 'time until a restarted acceptor may reply',
  'held.lease': 'lease',
  'until.retry': 'time until the next lease request',
  'action.release': 'Release the lease',

  'why.started': 'it started',
  'why.returned': 'it restarted and lost its state',
  'why.seated': 'the scenario starts in this state',
  'why.tries': 'it started a new round',
  'why.free': 'a majority reported that the lease is free',
  'why.taken': 'an acceptor reported another lease',
  'why.outbid': 'the acceptors have promised a higher ballot',
  'why.accepted': 'a majority accepted its proposal',
  'why.holds': 'it holds the lease granted by a majority',
  'why.tooLate': 'too little time is left on the lease',
  'why.ended': 'its lease expired',
  'why.released': 'the lease was released',
  'why.told': 'it learned which node holds the lease',
  'why.hintEnded': 'its hint about the leaseholder expired',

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
