/**
 * The Raft protocol layer, which maps messages, timers and actions to handlers, and starts and
 * restarts a server.
 */
import type { Part } from '../../../engine/protocol';
import { changes } from './changing';
import { onLeaseTimer, onQuorumTimer } from './contact';
import { onRequestVote, onRequestVoteReply } from './election';
import { onAppendEntries } from './following';
import { followerRole, membersIn } from './members';
import { MESSAGES } from './messages';
import { onPreVote, onPreVoteReply } from './preVote';
import { onAppendEntriesReply, onHeartbeat, onRequest } from './replication';
import { onSeat } from './initialState';
import { onInstallSnapshot, restore } from './snapshots';
import { copyState, init } from './state';
import { onElectionTimeout, onTimeoutNow } from './suspicion';
import { resetElectionTimer } from './terms';
import { drawPhase } from './timing';
import { onTransfer, onTransferTimer } from './transfer';
import type { RaftContext, RaftMessages, RaftParams, RaftState, RaftTimer } from './types';

function onStart(s: RaftState, ctx: RaftContext): void {
  ctx.rule('ST1');
  ctx.becomes(followerRole(s.members, ctx.self), 'start');
  drawPhase(s, ctx);
  resetElectionTimer(s, ctx);
}

/** `s.stable` has been loaded from disk. All other state has its initial value. */
function onRestart(s: RaftState, ctx: RaftContext): void {
  ctx.rule('RS1');
  s.members = membersIn(s.stable, s.stable.log.length, ctx);
  restore(s);
  ctx.becomes(followerRole(s.members, ctx.self), 'restart');
  drawPhase(s, ctx);
  resetElectionTimer(s, ctx);
}

/** Raft as specified in Figure 2, plus the optional features. */
export const raft: Part<RaftState, RaftMessages, RaftTimer, RaftParams> = {
  messages: MESSAGES,
  timers: ['election', 'heartbeat', 'quorum', 'lease', 'transfer'],
  suspect: 'election',
  init,
  copyState,
  onStart,
  onRestart,
  onSeat,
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
    heartbeat: onHeartbeat,
    quorum: onQuorumTimer,
    lease: onLeaseTimer,
    transfer: onTransferTimer,
  },
  onRequest,
  actions: { transfer: onTransfer, ...changes },
};
