/** The failure detection that the `detect` command turns on: periodic checks, and retries. */
import type { Context, FailureDetection, LayerState, MessageMap } from '../../../engine/protocol';
import type { Params } from './params';
import type { MajorityState } from './types';
import { isHigher } from './watch';

type Ctx = Context<MessageMap, 'check' | 'retry', Params>;

export const detection: FailureDetection<LayerState, Ctx> = {
  getParams: ({ delayMs }) => ({ checkEveryMs: 4 * delayMs, replyWaitMs: 3 * delayMs }),
  timers: {
    check(_state, ctx) {
      if (ctx.peers.some((peer) => isHigher(peer, ctx)))
        ctx.setTimer('check', ctx.params.checkEveryUs);
    },
  },
};

export const majorityDetection: FailureDetection<MajorityState, Ctx> = {
  ...detection,
  timers: {
    ...detection.timers,
    retry({ role, proposedUs }, ctx) {
      if (role === 'candidate' && proposedUs !== null)
        ctx.setTimer('retry', ctx.params.replyWaitUs);
    },
  },
};
