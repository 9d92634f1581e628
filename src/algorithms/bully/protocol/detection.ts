/** The failure detection that the `detect` command turns on: followers ping the coordinator. */
import type { FailureDetection } from '../../../engine/protocol';
import { resumePinging } from '../../shared/pingFailureDetector';
import type { Context, State } from './types';

export const detection: FailureDetection<State, Context> = {
  getParams: ({ delayMs }) => ({ pingEveryMs: 4 * delayMs, pingWaitMs: 2 * delayMs }),
  timers: {
    ping: resumePinging,
    // A node without a coordinator gives an election in progress the time to reach it.
    pingWait({ status, leader }, ctx) {
      if (status === 'normal' && leader === null)
        ctx.setTimer('pingWait', ctx.params.pingEveryUs + ctx.params.coordinatorWaitUs);
    },
  },
};
