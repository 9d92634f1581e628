/** Maps each message and timer of textbook Bully to its handler. Start reading here. */
import type { ProtocolLayer } from '../../../engine/protocol';
import { BULLY_MESSAGE_SCHEMAS } from './messages';
import { onPing, onPong } from '../../shared/pingFailureDetector';
import { deferTimeoutAfterMessages } from './inclusiveTimeout';
import { onPingTimer, onLeaderSuspected } from './failureDetection';
import {
  onCoordinatorMessage,
  onCoordinatorTimeout,
  onElectionMessage,
  onOkMessage,
  onOkTimeout,
} from './election';
import { applyBullyInitialState, onBullyNodeRestart, onBullyNodeStart } from './startup';
import { copyBullyState, createBullyState } from './state';
import type { BullyMessages, BullyParams, BullyState, BullyTimer } from './types';

export const bullyLayer: ProtocolLayer<BullyState, BullyMessages, BullyTimer, BullyParams> = {
  messages: BULLY_MESSAGE_SCHEMAS,
  timers: ['ping', 'pingWait', 'okWait', 'coordWait'],
  suspect: 'pingWait',
  init: createBullyState,
  copyState: copyBullyState,
  onStart: onBullyNodeStart,
  onRestart: onBullyNodeRestart,
  onInitialState: applyBullyInitialState,
  on: {
    ELECTION: onElectionMessage,
    OK: onOkMessage,
    COORDINATOR: onCoordinatorMessage,
    PING: onPing,
    PONG: onPong,
  },
  timeouts: {
    ping: onPingTimer,
    pingWait: deferTimeoutAfterMessages('DL1', 'pingWait', onLeaderSuspected),
    okWait: deferTimeoutAfterMessages('DL1', 'okWait', onOkTimeout),
    coordWait: deferTimeoutAfterMessages('DL1', 'coordWait', onCoordinatorTimeout),
  },
};
