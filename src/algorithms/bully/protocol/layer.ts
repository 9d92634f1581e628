/** Maps each message and timer of textbook Bully to its handler. Start reading here. */
import type { Part } from '../../../engine/protocol';
import { MESSAGES } from './messages';
import { onPing, onPong } from '../../shared/pinging';
import { deferTimeout } from './deadline';
import { onPingTimer, onSuspect } from './detection';
import { onCoordinator, onCoordWait, onElection, onOk, onOkWait } from './election';
import { onSeat, onStart } from './starting';
import { copyState, init } from './state';
import type { BullyMessages, BullyParams, BullyState, BullyTimer } from './types';

export const bully: Part<BullyState, BullyMessages, BullyTimer, BullyParams> = {
  messages: MESSAGES,
  timers: ['ping', 'pingWait', 'okWait', 'coordWait'],
  suspect: 'pingWait',
  init,
  copyState,
  onStart,
  onRestart: onStart,
  onSeat,
  on: {
    ELECTION: onElection,
    OK: onOk,
    COORDINATOR: onCoordinator,
    PING: onPing,
    PONG: onPong,
  },
  timeouts: {
    ping: onPingTimer,
    pingWait: deferTimeout('DL1', 'pingWait', onSuspect),
    okWait: deferTimeout('DL1', 'okWait', onOkWait),
    coordWait: deferTimeout('DL1', 'coordWait', onCoordWait),
  },
};
