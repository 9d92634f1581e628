/**
 * What Multi-Paxos says, in English. Keys are used by `face.ts`, `sentences.ts` and the parameters.
 * Templates in double braces; every value comes from the step that is told.
 */
import { sharedTexts } from '../single/texts';

const words = {
  'role.follower': 'follower (acceptor and learner)',
  'role.preparing': 'proposer (phase 1)',
  'role.leader': 'distinguished leader',
  'wait.retry': 'election timeout',
  'wait.heartbeat': 'heartbeat timer',
  'word.heartbeat': 'Still the leader',
  'word.heard': 'Got it',
};

/** Why a role changed. */
const why = {
  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.timeout': 'its election timeout expired',
  'why.promised': 'a majority promised its ballot',
  'why.followed': 'a majority promised to follow it',
  'why.deposed': 'it saw a higher ballot',
  'why.refused': 'its ballot was rejected',
  'why.seated': 'the scenario starts in this state',
};

const phase1 = {
  'say.starts': '{{node}} starts and waits to hear from a leader.',
  'say.restarts':
    '{{node}} restarts and reloads its state from disk (promised ballot: {{maxBal}}, chosen slots: {{chosen}}).',
  'say.seated': '{{node}} starts with the log that the scenario specifies.',
  'say.seatedLeader': 'The run starts with {{node}} as the leader in ballot {{b}}.',
  'say.seatedFollower': 'The run starts with {{node}} as a follower of {{leader}}.',
  'say.stands':
    '{{node}} has not heard from a leader. It starts ballot {{b}} and sends Prepare to all acceptors for slots {{first}} and up.',
  'say.stands.writes':
    '{{node}} has not heard from a leader. It starts ballot {{b}} and writes it to disk before sending Prepare.',
  'say.leadsAlready': '{{node}} is already the leader, so it ignores the election timeout.',
  'say.promises':
    '{{node}} sends Promise({{b}}) to {{from}} and will reject lower ballots. It has no accepted values to report.',
  'say.promisesBound_one':
    '{{node}} sends Promise({{b}}) to {{from}} and reports the value it has accepted for one slot.',
  'say.promisesBound_other':
    '{{node}} sends Promise({{b}}) to {{from}} and reports the values it has accepted for {{count}} slots.',
  'say.promises.writes':
    '{{node}} writes ballot {{b}} to disk before sending a Promise to {{from}}.',
  'say.refuses':
    '{{node}} rejects Prepare({{b}}) from {{from}} because it has already promised ballot {{maxBal}}.',
  'say.ignores':
    '{{node}} ignores Prepare({{b}}) from {{from}} because it has already promised ballot {{maxBal}}.',
  'say.countsPromise': '{{node}} has {{yes}} of the {{needed}} promises it needs for ballot {{b}}.',
  'say.leads':
    'A majority has promised ballot {{b}}, so {{node}} is the leader. There is nothing to recover from earlier ballots.',
  'say.leadsAgain':
    'A majority has promised ballot {{b}}, so {{node}} is the leader. It re-proposes what the acceptors reported for {{slots}}.',
  'say.leadsGaps':
    'A majority has promised ballot {{b}}, so {{node}} is the leader. It sends Accept for {{slots}}, with a no-op in {{gaps}}.',
  'say.latePromise': '{{node}} ignores a late Promise for ballot {{b}}.',
  'say.refused':
    '{{node}} receives a Nack for ballot {{b}} from {{from}}. The acceptor has already promised ballot {{maxBal}}.',
  'say.givesUp': 'Ballot {{b}} can no longer win a majority, so {{node}} abandons it.',
  'say.lateRefusal':
    '{{node}} receives a Nack from {{from}} reporting ballot {{maxBal}}, but it has already abandoned ballot {{b}}.',
  'say.deposed':
    '{{node}} steps down because a Nack from {{from}} reports ballot {{maxBal}}, which is higher than its own ballot {{b}}.',
};

const phase2 = {
  'say.request':
    'The leader, {{node}}, assigns the request to slot {{slot}} and sends Accept to all acceptors.',
  'say.requestNobody':
    '{{node}} is not the leader, so it rejects the request. It does not know of any leader.',
  'say.requestElsewhere':
    '{{node}} is not the leader, so it rejects the request. It believes that {{leader}} is the leader.',
  'say.accepts':
    '{{node}} accepts {{value}} for slot {{slot}} in ballot {{b}} and sends Accepted to {{from}}.',
  'say.accepts.writes':
    '{{node}} accepts {{value}} for slot {{slot}} in ballot {{b}} and writes the value to disk before replying.',
  'say.refusesValue':
    '{{node}} rejects the Accept for slot {{slot}} in ballot {{b}} with a Nack because it has already promised ballot {{maxBal}}.',
  'say.ignoresValue':
    '{{node}} silently ignores the Accept for slot {{slot}} in ballot {{b}} because it has already promised ballot {{maxBal}}.',
  'say.countsAcceptance':
    '{{node}} has {{yes}} of the {{needed}} acceptances it needs for slot {{slot}}.',
  'say.chosen': 'A majority has accepted {{value}} for slot {{slot}}, so that value is chosen.',
  'say.chosen.tells':
    'A majority has accepted {{value}} for slot {{slot}}, so that value is chosen. {{node}} sends Chosen to the other nodes.',
  'say.lateAcceptance': '{{node}} ignores a late Accepted message for slot {{slot}}.',
  'say.learns':
    '{{node}} learns that {{value}} was chosen for slot {{slot}}. Its ledger is complete up to slot {{chosen}}.',
  'say.learnsBeyond':
    '{{node}} learns that {{value}} was chosen for slot {{slot}}. Its ledger has a gap and is complete only up to slot {{chosen}}.',
  'say.knowsAlready': '{{node}} already knows the value chosen for slot {{slot}}.',
};

const beats = {
  'say.beats':
    '{{node}} sends a Heartbeat to the other nodes so that none of them starts a new ballot.',
  'say.beatsAgain':
    '{{node}} sends a Heartbeat to the other nodes and resends Accept for pending {{slots}}.',
  'say.hearsLeader':
    '{{node}} receives a Heartbeat for ballot {{b}} and recognizes {{leader}} as the leader.',
  'say.refusesLeader':
    '{{node}} rejects the Heartbeat from {{from}} in ballot {{b}} with a Nack because it has already promised ballot {{maxBal}}.',
  'say.ignoresLeader':
    '{{node}} silently ignores the Heartbeat from {{from}} in ballot {{b}}, which is out of date.',
  'say.hasAll': '{{node}} learns from a HeartbeatReply that {{from}}’s ledger is up to date.',
  'say.makesUp':
    '{{from}}’s ledger is complete only up to slot {{chosen}}, so {{node}} sends Chosen for the missing slots.',
  'say.oldAnswer':
    '{{node}} ignores a HeartbeatReply because it is no longer the leader in ballot {{b}}.',
};

const panel = {
  'param.heartbeatMs': 'How often the leader sends a Heartbeat to the other nodes.',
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

/** What it assumes, and where it differs from its source; the README says more. */
const about = {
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

/** The English texts of Multi-Paxos by key. */
export const en: { readonly [key: string]: string } = {
  toWin: 'A node becomes the leader once a majority has promised its ballot.',
  ...sharedTexts,
  ...words,
  ...why,
  ...phase1,
  ...phase2,
  ...beats,
  ...panel,
  ...about,
};
