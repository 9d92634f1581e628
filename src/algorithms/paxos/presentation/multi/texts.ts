/** English UI text for Multi-Paxos. Rule captions are defined with the rules. */
import { buildCaptionTexts } from '../../../../sdk/ruleTable';
import { multiPaxosRuleTable } from './rules';
import { sharedPaxosTexts } from '../single/texts';

const labels = {
  'role.follower': 'follower (acceptor and learner)',
  'role.preparing': 'proposer (phase 1)',
  'role.leader': 'distinguished leader',
  'wait.retry': 'election timeout',
  'wait.heartbeat': 'heartbeat timer',
  'word.heartbeat': 'Still the leader',
  'word.heard': 'Got it',
};

const roleChangeReasons = {
  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.timeout': 'its election timeout expired',
  'why.promised': 'a majority promised its ballot',
  'why.followed': 'a majority promised to follow it',
  'why.deposed': 'it saw a higher ballot',
  'why.refused': 'its ballot was rejected',
  'why.seated': 'the scenario starts in this state',
};

const panelTexts = {
  'param.heartbeatMs.label': 'Heartbeat interval',
  'param.heartbeatMs': 'How often the leader sends a Heartbeat to the other nodes.',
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

/** Assumptions and deviations from the paper. The README has the details. */
const aboutTexts = {
  'about.assumes.1':
    'Safety requires only that data written to disk is never lost. Messages may be lost, duplicated or delayed, and nodes may crash and restart.',
  'about.assumes.2':
    'Liveness requires a majority that stays up and one proposer that runs long enough without being preempted.',
  'about.differs.1':
    'The paper does not specify how the leader is elected. Here the leader sends heartbeats, and a node that receives none within a randomized timeout starts a ballot.',
  'about.differs.2':
    'A proposer that promises a higher ballot abandons its own. The paper recommends this but does not require it.',
  'about.differs.3':
    'With each heartbeat, the leader resends proposals that have not been chosen yet. It also resends chosen values to followers that missed them.',
};

export const multiPaxosEnglishTexts: { readonly [key: string]: string } = {
  toWin: 'A node becomes the leader once a majority has promised its ballot.',
  ...sharedPaxosTexts,
  ...labels,
  ...roleChangeReasons,
  ...buildCaptionTexts(multiPaxosRuleTable),
  ...panelTexts,
  ...aboutTexts,
};
