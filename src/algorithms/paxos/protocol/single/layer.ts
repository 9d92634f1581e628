/** Maps each message and timer of single-decree Paxos to its handler. Start reading here. */
import type { NodeEnv } from '../../../../engine/protocol';
import { defineLayer } from '../../../../sdk/defineLayer';
import type { SingleParams } from '../types';
import { onAccept, onPrepare } from './acceptor';
import { onAccepted, onChosen } from './learner';
import { MESSAGES } from './messages';
import { onNack, onPromise, proposeIfUndecided } from './proposer';
import { onInitialState, onRestart, onStart } from './startup';
import type { Ctx, SingleState } from './types';

/** Creates the state of a node that has not promised, accepted or learned anything. */
function initialState(_env: NodeEnv<SingleParams>): SingleState {
  return {
    stable: { lastTried: 0, maxBal: 0, maxVBal: 0, maxVal: null },
    phase: 'idle',
    ballot: 0,
    promises: [],
    refusals: [],
    value: null,
    heard: 0,
    acceptances: [],
    chosen: null,
  };
}

export const layer = defineLayer({
  manualStatus: true,
  messages: MESSAGES,
  initialState,
  onStart,
  onRestart,
  onInitialState,
  onMessage: {
    Prepare: onPrepare,
    Promise: onPromise,
    Accept: onAccept,
    Accepted: onAccepted,
    Nack: onNack,
    Chosen: onChosen,
  },
  onTimer: {
    propose: (s: SingleState, ctx: Ctx) => proposeIfUndecided(s, 'turn', ctx),
    retry: (s: SingleState, ctx: Ctx) => proposeIfUndecided(s, 'timeout', ctx),
  },
  failureTimer: 'retry',
});
