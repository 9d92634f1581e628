/** The texts of Multi-Paxos that no other declaration holds. */
import type { Texts } from '../../../../engine/protocol';
import { sharedTexts } from '../texts';

export const texts: Texts = {
  ...sharedTexts,
  toWin: 'A node becomes the leader once a majority has promised its ballot.',

  'word.heartbeat': 'Still the leader',
  'word.heard': 'Got it',

  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.timeout': 'its election timeout expired',
  'why.promised': 'a majority promised its ballot',
  'why.followed': 'a majority promised to follow it',
  'why.deposed': 'it saw a higher ballot',
  'why.refused': 'its ballot was rejected',
  'why.seated': 'the scenario starts in this state',

  'column.lastTried': 'Last tried',
  'var.accepted':
    'The values this node has accepted in the most recent slots, with their ballots. Stored on disk.',
  'var.ledger':
    'The chosen values this node has learned, up to the first gap. Written to disk with the next promise or acceptance.',
  'var.role': 'The node’s role: follower, preparing (phase 1) or leader.',
  'var.leader':
    'The current leader, as far as this node knows. Safety does not depend on this being correct.',
  'var.reported': 'The previously accepted values that acceptors reported in phase 1.',
  'var.proposals':
    'The slots with no chosen value yet, and the acceptors that have accepted each proposal.',
  'var.nextSlot': 'The next free slot.',
  'var.beyond': 'Chosen slots that come after a gap in the ledger.',
};
