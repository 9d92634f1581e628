/** The failure detection that the `detect` command turns on: pings, their limits and resent votes. */
import type { FailureDetection } from '../../../engine/protocol';
import type { Context, State } from './types';

export const detection: FailureDetection<State, Context> = {
  getParams: ({ delayMs, getGivenMs }) => ({
    pingEveryMs: 4 * delayMs,
    syncLimitMs: 2 * Math.max(4 * delayMs, getGivenMs('pingEveryMs') ?? 0),
    initLimitMs: 12 * delayMs + (getGivenMs('finalizeWaitMs') ?? 0),
    resendMs: 4 * delayMs,
  }),
  timers: {
    resend(s, ctx) {
      s.notTimeoutUs = ctx.params.resendUs;
      if (s.state === 'LOOKING' && !s.finalizing) ctx.setTimer('resend', s.notTimeoutUs);
    },
    initLimit({ state, zab }, ctx) {
      if (state !== 'LOOKING' && zab !== 'BROADCAST')
        ctx.setTimer('initLimit', ctx.params.initLimitUs);
    },
    syncLimit({ state, zab }, ctx) {
      if (state === 'FOLLOWING' && zab === 'BROADCAST')
        ctx.setTimer('syncLimit', ctx.params.syncLimitUs);
    },
    ping({ state, zab }, ctx) {
      if (state === 'LEADING' && zab === 'BROADCAST') ctx.setTimer('ping', ctx.params.pingEveryUs);
    },
  },
};
