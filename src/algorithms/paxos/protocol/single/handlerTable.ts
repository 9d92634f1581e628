/** Maps each message and timer of single-decree Paxos to its handler. Start reading here. */
import type { ProtocolLayer } from '../../../../engine/protocol';
import type {
  SingleDecreeMessages,
  SingleDecreeParams,
  SingleDecreeNodeState,
  SingleDecreeTimerName,
} from '../types';
import { onAccept, onPrepare } from './acceptor';
import { onAccepted, onValueChosen } from './learner';
import { onNack, onPromiseMessage, createProposeTimerHandler } from './proposer';
import {
  onSingleDecreeNodeRestart,
  applySingleDecreeInitialState,
  onSingleDecreeNodeStart,
} from './startup';
import { SINGLE_DECREE_MESSAGE_SCHEMAS } from '../messages';
import { copySingleDecreeState, createSingleDecreeState } from './state';

export const singleDecreeLayer: ProtocolLayer<
  SingleDecreeNodeState,
  SingleDecreeMessages,
  SingleDecreeTimerName,
  SingleDecreeParams
> = {
  messages: SINGLE_DECREE_MESSAGE_SCHEMAS,
  timers: ['propose', 'retry'],
  suspect: 'retry',
  init: createSingleDecreeState,
  copyState: copySingleDecreeState,
  onStart: onSingleDecreeNodeStart,
  onRestart: onSingleDecreeNodeRestart,
  onInitialState: applySingleDecreeInitialState,
  on: {
    Prepare: onPrepare,
    Promise: onPromiseMessage,
    Accept: onAccept,
    Accepted: onAccepted,
    Nack: onNack,
    Chosen: onValueChosen,
  },
  timeouts: {
    propose: createProposeTimerHandler('turn'),
    retry: createProposeTimerHandler('timeout'),
  },
};
