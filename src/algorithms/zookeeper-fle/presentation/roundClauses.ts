/** How ZooKeeper's steps are described in the summary of a round under textbook timing. */
import type { Presentation } from '../../../engine/protocol';

export const roundClauses: NonNullable<Presentation['roundClauses']> = {
  NO2: { text: 'round.switches', replacesEarlier: true },
  NO4: { text: 'round.keeps', isMinor: true },
  FW1: { text: 'round.keeps', isMinor: true },
  NO5: { text: 'round.seesQuorum', replacesEarlier: true },
  'FW3.other': 'round.joins',
  'FW3.self': 'round.isElected',
  FI3: 'round.proposesEpoch',
  FI2: { text: 'round.isJoined', isMinor: true },
  LI1: 'round.acceptsEpoch',
  AE1: { text: 'round.isAccepted', isMinor: true },
  AE3: 'round.sendsLog',
  AE4: { text: 'round.sendsLogTo', isMinor: true },
  NL1: 'round.synchronizes',
  AK1: { text: 'round.isAcknowledged', isMinor: true },
  AK2: 'round.leads',
  AK3: { text: 'round.isAcknowledged', isMinor: true },
  UD1: 'round.serves',
};

export const roundClauseTexts = {
  'round.switches_one':
    'compares the votes by epoch, zxid and ID, ends up voting for {{choice, node}}, and broadcasts each change',
  'round.switches_other':
    'compare the votes by epoch, zxid and ID, end up voting for {{choices, node}}, and broadcast each change',
  'round.keeps_one': 'keeps its vote for {{choice, node}}',
  'round.keeps_other': 'keep their votes for {{choices, node}}',
  'round.seesQuorum_one':
    'sees a quorum of votes for {{leader, node}} and waits in case a better vote arrives',
  'round.seesQuorum_other':
    'see a quorum of votes for {{leader, node}} and wait in case a better vote arrives',
  'round.joins_one': 'decides on {{leader, node}} and sends it FOLLOWERINFO',
  'round.joins_other': 'decide on {{leader, node}} and send it FOLLOWERINFO',
  'round.isElected_one': 'is elected and waits for a quorum to join it',
  'round.isElected_other': 'are elected and wait for a quorum to join them',
  'round.proposesEpoch_one': 'proposes epoch {{epoch}} to its followers',
  'round.proposesEpoch_other': 'propose epoch {{epoch}} to their followers',
  'round.isJoined_one': 'receives FOLLOWERINFO from {{peers}}',
  'round.isJoined_other': 'receive FOLLOWERINFO from {{peers}}',
  'round.acceptsEpoch_one': 'accepts epoch {{epoch}} and replies with ACKEPOCH',
  'round.acceptsEpoch_other': 'accept epoch {{epoch}} and reply with ACKEPOCH',
  'round.isAccepted_one': 'receives ACKEPOCH from {{peers}}',
  'round.isAccepted_other': 'receive ACKEPOCH from {{peers}}',
  'round.sendsLog_one': 'sends NEWLEADER to synchronize its followers',
  'round.sendsLog_other': 'send NEWLEADER to synchronize their followers',
  'round.sendsLogTo_one': 'sends NEWLEADER to {{peers}}',
  'round.sendsLogTo_other': 'send NEWLEADER to {{peers}}',
  'round.synchronizes_one': 'synchronizes its log',
  'round.synchronizes_other': 'synchronize their logs',
  'round.isAcknowledged_one': 'receives an ACK from {{peers}}',
  'round.isAcknowledged_other': 'receive an ACK from {{peers}}',
  'round.leads_one': 'becomes the leader in epoch {{epoch}}',
  'round.leads_other': 'become the leader in epoch {{epoch}}',
  'round.serves_one': 'receives UPTODATE from {{peers}}, which completes the synchronization',
  'round.serves_other': 'receive UPTODATE from {{peers}}, which completes the synchronization',
};
