/** The failure detection that the `detect` command turns on: heartbeats and election timeouts. */
import type { FailureDetection } from '../../../../engine/protocol';
import { resetElectionTimer } from './follower';
import type { Ctx, MultiState } from './types';

export const detection: FailureDetection<MultiState, Ctx> = {
  getParams({ delayMs, getGivenMs }) {
    const timeoutMs = 2 * (getGivenMs('heartbeatMs') ?? 3 * delayMs) + 2 * delayMs;
    return { heartbeatMs: 3 * delayMs, retryMs: [timeoutMs, 2 * timeoutMs] };
  },
  timers: {
    retry({ role }, ctx) {
      if (role !== 'leader') resetElectionTimer(ctx);
    },
    heartbeat({ role }, ctx) {
      if (role === 'leader') ctx.setTimer('heartbeat', ctx.params.heartbeatUs);
    },
  },
};
