/** The failure detection that the `detect` command turns on: the timer of each idle node. */
import type { FailureDetection } from '../../../../engine/protocol';
import { isElectionUnfinished, startIdleTimer } from './idle';
import type { Context, State } from './types';

export const detection: FailureDetection<State, Context> = {
  // Nodes are called one after another: once in a check, and three times in an election.
  getParams({ delayMs, nodes, getGivenMs }) {
    const callsMs = nodes * (getGivenMs('okWaitMs') ?? 2 * delayMs);
    return { pingEveryMs: callsMs, pingWaitMs: 2 * delayMs, coordinatorWaitMs: 3 * callsMs };
  },
  timers: {
    coordWait(state, ctx) {
      if (state.stage === null && isElectionUnfinished(state, ctx)) startIdleTimer(state, ctx);
    },
    silence(state, ctx) {
      if (state.stage === null && state.s !== 'ELECTION' && state.c !== ctx.self)
        startIdleTimer(state, ctx);
    },
    check(state, ctx) {
      if (state.s === 'NORMAL' && state.c === ctx.self) startIdleTimer(state, ctx);
    },
  },
};
