/** The texts that no other declaration holds. `why.*` are the reasons for role changes, and `var.*` explain variables. */
import type { Texts } from '../../../engine/protocol';
import { splitBrainTexts } from '../../shared/pingSplitBrain';

/** The texts that both variants use. */
export const commonTexts: Texts = {
  'elected.top': 'it has the highest ID',
  'elected.noneAbove': 'no node with a higher ID replied in time',
  'why.silence': 'no node with a higher ID replied in time',
  'why.suspects': 'it suspects that the coordinator has crashed',
  'why.waits': 'it has not been told to start an election',
  'why.seated': 'the scenario starts with a coordinator in place',
  'var.id': 'The node’s ID. This is the only state that must survive a crash.',
  'var.bids':
    'The number of elections this node has initiated since it last started up. Only the simulator uses this counter.',
};

export const texts: Texts = {
  ...commonTexts,
  toWin: 'A node wins if no node with a higher ID replies.',
  ...splitBrainTexts,

  'until.ping': 'time until the next ping',
  'until.pingWait': 'ping timeout',
  'until.okWait': 'OK timeout',
  'until.coordWait': 'COORDINATOR timeout',

  'why.highest': 'it has the highest ID',
  'why.onlyDeadAbove': 'only the suspected coordinator has a higher ID',
  'why.started': 'it has just started',
  'why.asked': 'it received ELECTION from a node with a lower ID',
  'why.noAnnouncement': 'no COORDINATOR message arrived in time',
  'why.lowerClaims': 'a node with a lower ID claimed to be the coordinator',
  'why.answered': 'a node with a higher ID replied OK',
  'why.announced': 'a node with a higher ID announced itself as coordinator',

  'column.bids': 'Elections started',
  'var.status':
    'NORMAL: the node is the coordinator or a follower. ELECTING: it has sent ELECTION and is waiting for an OK. WAITING: it has received an OK and is waiting for COORDINATOR.',
  'var.leader': 'The current coordinator, as far as this node knows. Empty during an election.',
  'var.awaitingPong': 'True while the node is waiting for the coordinator to reply to a PING.',
  'var.announcedMs':
    'When the node last announced or accepted a coordinator, by its local clock. An ELECTION message that arrives shortly afterward is treated as stale.',
};
