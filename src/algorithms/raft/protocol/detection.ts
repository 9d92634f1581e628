/** The failure detection that the `detect` command turns on: heartbeats and election timeouts. */
import type { FailureDetection } from '../../../engine/protocol';
import { startQuorumTimer } from './checkQuorum';
import { getLeaseDurationUs, usesLease } from './lease';
import { resetElectionTimer, startTimer } from './timers';
import type { Ctx, RaftState } from './types';

export const detection: FailureDetection<RaftState, Ctx> = {
  getParams({ delayMs, getGivenMs }) {
    const unitMs = Math.max(delayMs, getGivenMs('tickMs') ?? 0);
    const timeoutMs = 2 * (getGivenMs('heartbeatMs') ?? 3 * unitMs) + 2 * unitMs;
    return { heartbeatMs: 3 * unitMs, electionTimeoutMs: [timeoutMs, 2 * timeoutMs] };
  },
  timers: {
    election(s, ctx) {
      if (s.role !== 'leader') resetElectionTimer(s, ctx);
    },
    heartbeat(s, ctx) {
      if (s.role === 'leader') startTimer(s, 'heartbeat', ctx.params.heartbeatUs, ctx);
    },
    quorum(s, ctx) {
      if (s.role === 'leader' && ctx.params.checkQuorum) startQuorumTimer(s, ctx);
    },
    // The lease rested on a longer election timeout, so the leader must earn it again.
    lease(s, ctx) {
      if (s.role !== 'leader' || !usesLease(ctx.params)) return;
      s.leaseUntilUs = 0;
      s.openRounds = [];
      ctx.setTimer('lease', getLeaseDurationUs(ctx.params));
    },
  },
};
