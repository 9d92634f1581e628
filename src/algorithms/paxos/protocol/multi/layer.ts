/** Maps each message and timer of Multi-Paxos to its handler. Start reading here. */
import type { NodeEnv } from '../../../../engine/protocol';
import { emptyList } from '../../../../lib/collections/persistentList';
import { defineLayer } from '../../../../sdk/defineLayer';
import type { MultiParams } from '../types';
import { onAccept, onPrepare } from './acceptor';
import { onElectionTimeout, onNack, onPromise } from './election';
import { onAccepted, onHeartbeatDue, onHeartbeatReply, onRequest } from './leader';
import { onChosen, onHeartbeat } from './learner';
import { MESSAGES } from './messages';
import { checkInitialBallots, onInitialState, startAsFollower } from './startup';
import type { MultiState } from './types';

/** Creates the state of a node that has not promised, accepted or learned anything. */
function initialState(_env: NodeEnv<MultiParams>): MultiState {
  return {
    stable: { lastTried: 0, maxBal: 0, accepted: emptyList(), ledger: emptyList() },
    role: 'follower',
    ballot: 0,
    firstSlot: 1,
    promises: [],
    refusals: [],
    reported: [],
    heard: 0,
    proposals: [],
    nextSlot: 1,
    beatSlot: 0,
    beatLedger: 0,
    beyond: [],
    leader: null,
    leaderBallot: 0,
  };
}

export const layer = defineLayer({
  manualStatus: true,
  messages: MESSAGES,
  initialState,
  onStart: (_s, ctx) => startAsFollower('MST1', 'start', ctx),
  onRestart: (_s, ctx) => startAsFollower('MST2', 'restart', ctx),
  onInitialState,
  checkInitialTerms: checkInitialBallots,
  onMessage: {
    Prepare: onPrepare,
    Promise: onPromise,
    Accept: onAccept,
    Accepted: onAccepted,
    Nack: onNack,
    Chosen: onChosen,
    Heartbeat: onHeartbeat,
    HeartbeatReply: onHeartbeatReply,
  },
  onTimer: { retry: onElectionTimeout, heartbeat: onHeartbeatDue },
  onRequest,
});
