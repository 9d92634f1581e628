/** Maps each message and timer of textbook Bully to its handler. Start reading here. */
import type { ProtocolLayer } from '../../../engine/protocol';
import { MESSAGE_SCHEMAS } from './messages';
import { onPing, onPong } from '../../shared/pingFailureDetector';
import { deferTimeout } from './deadline';
import { onPingTimer, onSuspect } from './failureDetection';
import { onCoordinator, onCoordWait, onElection, onOk, onOkWait } from './election';
import { onInitialState, onStart } from './startup';
import { copyState, createState } from './state';
import type { BullyMessages, BullyParams, BullyState, BullyTimer } from './types';

export const bullyLayer: ProtocolLayer<BullyState, BullyMessages, BullyTimer, BullyParams> = {
  messages: MESSAGE_SCHEMAS,
  timers: ['ping', 'pingWait', 'okWait', 'coordWait'],
  suspect: 'pingWait',
  init: createState,
  copyState,
  onStart,
  onRestart: onStart,
  onInitialState,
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
