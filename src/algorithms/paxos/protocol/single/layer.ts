/**
 * The single-decree Paxos protocol layer, which maps each message and timer to its handler. Start
 * reading here.
 */
import type { ProtocolLayer } from '../../../../engine/protocol';
import type { SingleMessages, SingleParams, SingleState, SingleTimer } from '../types';
import { onAccept, onPrepare } from './acceptor';
import { onAccepted, onChosen } from './learner';
import { onNack, onPromise, createProposeTimerHandler } from './proposer';
import { onRestart, onInitialState, onStart } from './startup';
import { SINGLE_DECREE_MESSAGE_SCHEMAS } from '../messages';
import { copyState, init } from './state';

export const singleDecreeLayer: ProtocolLayer<
  SingleState,
  SingleMessages,
  SingleTimer,
  SingleParams
> = {
  messages: SINGLE_DECREE_MESSAGE_SCHEMAS,
  timers: ['propose', 'retry'],
  suspect: 'retry',
  init,
  copyState,
  onStart,
  onRestart,
  onInitialState,
  on: {
    Prepare: onPrepare,
    Promise: onPromise,
    Accept: onAccept,
    Accepted: onAccepted,
    Nack: onNack,
    Chosen: onChosen,
  },
  timeouts: {
    propose: createProposeTimerHandler('turn'),
    retry: createProposeTimerHandler('timeout'),
  },
};
