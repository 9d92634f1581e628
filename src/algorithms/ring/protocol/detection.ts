/** The failure detection that the `detect` command turns on: pings, and ACKs and retries if the variant has them. */
import type { FailureDetection } from '../../../engine/protocol';
import { resumePinging } from '../../shared/pingFailureDetector';
import { awaitResult } from './roles';
import type { RingContext, State } from './types';

export const detection: FailureDetection<State, RingContext> = {
  getParams: ({ delayMs, nodes, current, getGivenMs }) => ({
    pingEveryMs: 4 * delayMs,
    pingWaitMs: 3 * delayMs,
    // An election takes two laps, in which any node may have to be skipped.
    ...('ackWaitMs' in current && {
      ackWaitMs: 3 * delayMs,
      restartMs: 2 * nodes * (getGivenMs('ackWaitMs') ?? 3 * delayMs),
    }),
  }),
  timers: {
    ping: resumePinging,
    // An idle node gives an election in progress the time to reach it.
    pingWait({ status }, ctx) {
      const { variant, pingWaitUs, ackWaitUs } = ctx.params;
      if (status === 'idle' && variant !== 'highest-id')
        ctx.setTimer('pingWait', ctx.all.length * Math.max(pingWaitUs, ackWaitUs ?? 0));
    },
    restart({ leader, status }, ctx) {
      if (
        ctx.params.variant === 'highest-id'
          ? leader === null
          : status !== 'idle' && status !== 'settled'
      )
        awaitResult(ctx);
    },
  },
};
