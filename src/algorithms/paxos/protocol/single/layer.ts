/**
 * The single-decree Paxos protocol layer, which maps each message and timer to its handler. Start
 * reading here.
 */
import type { Part } from '../../../../engine/protocol';
import type { SingleMessages, SingleParams, SingleState, SingleTimer } from '../types';
import { onAccept, onPrepare } from './acceptor';
import { onAccepted, onChosen } from './learner';
import { onNack, onPromise, onTurn } from './proposer';
import { onRestart, onSeat, onStart } from './starting';
import { SINGLE } from '../messages';
import { copyState, init } from './state';

export const singlePart: Part<SingleState, SingleMessages, SingleTimer, SingleParams> = {
  messages: SINGLE,
  timers: ['propose', 'retry'],
  suspect: 'retry',
  init,
  copyState,
  onStart,
  onRestart,
  onSeat,
  on: {
    Prepare: onPrepare,
    Promise: onPromise,
    Accept: onAccept,
    Accepted: onAccepted,
    Nack: onNack,
    Chosen: onChosen,
  },
  timeouts: { propose: onTurn('turn'), retry: onTurn('timeout') },
};
