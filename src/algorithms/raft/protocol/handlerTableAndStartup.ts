/**
 * The Raft protocol layer, which maps messages, timers and actions to handlers, and starts and
 * restarts a server.
 */
import type { ProtocolLayer } from '../../../engine/protocol';
import { membershipActions } from './membershipChanges';
import { onLeaderLeaseExpired, onCheckQuorumTimer } from './checkQuorumAndLease';
import { onRequestVote, onRequestVoteReply } from './election';
import { onAppendEntries } from './followerReplication';
import { getFollowerDisplayRole, findLatestConfiguration } from './clusterConfiguration';
import { RAFT_MESSAGE_SCHEMAS } from './messages';
import { onPreVote, onPreVoteReply } from './preVote';
import { onAppendEntriesReply, onHeartbeatTimer, onClientRequest } from './leaderReplication';
import { applyRaftInitialState } from './applyInitialLogsAndLeader';
import { checkRaftInitialTerms } from './initialTermsAndVotes';
import { onInstallSnapshot, restoreFromSnapshot } from './snapshots';
import { copyRaftState, createRaftState } from './state';
import { onElectionTimeout, onTimeoutNow } from './electionTriggers';
import { resetElectionTimer } from './termHandling';
import { randomizeTickPhase } from './timers';
import { onTransferLeadership, onLeadershipTransferTimeout } from './leadershipTransfer';
import type {
  RaftHandlerContext,
  RaftMessages,
  RaftParams,
  RaftState,
  RaftTimerName,
} from './types';

function onStart(s: RaftState, ctx: RaftHandlerContext): void {
  ctx.rule('ST1');
  ctx.becomes(getFollowerDisplayRole(s.members, ctx.self), 'start');
  randomizeTickPhase(s, ctx);
  resetElectionTimer(s, ctx);
}

/**
 * Restarts a server after a crash. `s.stable` has been loaded from disk, and all other state has
 * its initial value.
 */
function onRestart(s: RaftState, ctx: RaftHandlerContext): void {
  ctx.rule('RS1');
  s.members = findLatestConfiguration(s.stable, s.stable.log.length, ctx);
  restoreFromSnapshot(s);
  ctx.becomes(getFollowerDisplayRole(s.members, ctx.self), 'restart');
  randomizeTickPhase(s, ctx);
  resetElectionTimer(s, ctx);
}

/** Raft as specified in Figure 2, plus the optional features. */
export const raftLayer: ProtocolLayer<RaftState, RaftMessages, RaftTimerName, RaftParams> = {
  messages: RAFT_MESSAGE_SCHEMAS,
  timers: ['election', 'heartbeat', 'quorum', 'lease', 'transfer'],
  suspect: 'election',
  init: createRaftState,
  copyState: copyRaftState,
  onStart,
  onRestart,
  onInitialState: applyRaftInitialState,
  checkInitialTerms: checkRaftInitialTerms,
  on: {
    RequestVote: onRequestVote,
    RequestVoteReply: onRequestVoteReply,
    AppendEntries: onAppendEntries,
    AppendEntriesReply: onAppendEntriesReply,
    PreVote: onPreVote,
    PreVoteReply: onPreVoteReply,
    TimeoutNow: onTimeoutNow,
    InstallSnapshot: onInstallSnapshot,
  },
  timeouts: {
    election: onElectionTimeout,
    heartbeat: onHeartbeatTimer,
    quorum: onCheckQuorumTimer,
    lease: onLeaderLeaseExpired,
    transfer: onLeadershipTransferTimeout,
  },
  onRequest: onClientRequest,
  actions: { transfer: onTransferLeadership, ...membershipActions },
};
