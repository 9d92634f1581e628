/** The texts that the variants share, and that no other declaration holds. */
import type { Texts } from '../../../engine/protocol';
import { proposers } from '../protocol/params';

export const sharedTexts: Texts = {
  'variant.single': 'Single-decree',
  'variant.multi': 'Multi-Paxos',
  'variant.lease': 'PaxosLease',

  'word.prepare': 'Prepare',
  'word.promise': 'Promise',
  'word.promiseBound': 'Promise with value',
  'word.accept': 'Accept',
  'word.accepted': 'Accepted',
  'word.nack': 'Rejected',
  'word.chosen': 'Chosen',

  'badge.ballot': 'ballot',
  'paxos.promises': 'promises received',
  'paxos.acceptances': 'acceptances received',
  'until.propose': 'time until the next Prepare',
  'mark.cells': 'log entries by ballot (solid: chosen)',
  // Only single-decree Paxos offers this choice, but every variant has its label.
  'param.proposers.one': proposers.choices.one,

  'var.lastTried':
    'The highest ballot this node has started. Stored on disk so that no ballot is used twice.',
  'var.maxBal':
    'The highest ballot this node has promised. It rejects all lower ballots. Stored on disk.',
  'var.ballot': 'The most recent ballot this node started as a proposer.',
  'var.promises': 'The acceptors that have promised the current ballot.',
  'var.refusals': 'The acceptors that have rejected the current ballot.',
  'var.heard': 'The highest ballot reported to this node in a Nack.',
};
