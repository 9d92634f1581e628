/**
 * Maps each call, reply and timer of the Garcia-Molina variant to its handler. Start reading here,
 * then continue with the election procedure.
 */
import type { Part } from '../../../../engine/protocol';
import { deferTimeout } from '../deadline';
import { ORIGINAL_MESSAGES } from '../messages';
import type { OriginalMessages, OriginalParams, OriginalState, OriginalTimer } from '../types';
import { onAreYouNormal, onAreYouThere, onHalt, onNewCoordinator, onReady } from './answers';
import { onHaltReply, onNewCoordinatorReply, onReadyReply } from './election';
import { onSeat, onStart } from './starting';
import { copyState, init } from './state';
import {
  onAreYouNormalReply,
  onAreYouThereReply,
  onCallWait,
  onCheck,
  onSilence,
  onStandstill,
  onSuspect,
} from './watching';

export const original: Part<OriginalState, OriginalMessages, OriginalTimer, OriginalParams> = {
  messages: ORIGINAL_MESSAGES,
  timers: ['callWait', 'pingWait', 'silence', 'coordWait', 'check'],
  suspect: 'pingWait',
  // The paper assumes that messages between two nodes are neither duplicated nor reordered.
  ordered: true,
  init,
  copyState,
  onStart,
  onRestart: onStart,
  onSeat,
  on: {
    AreYouThere: onAreYouThere,
    AreYouThereReply: onAreYouThereReply,
    AreYouNormal: onAreYouNormal,
    AreYouNormalReply: onAreYouNormalReply,
    Halt: onHalt,
    HaltReply: onHaltReply,
    NewCoordinator: onNewCoordinator,
    NewCoordinatorReply: onNewCoordinatorReply,
    Ready: onReady,
    ReadyReply: onReadyReply,
  },
  timeouts: {
    callWait: deferTimeout('DL2', 'callWait', onCallWait),
    pingWait: deferTimeout('DL2', 'pingWait', onSuspect),
    silence: deferTimeout('DL2', 'silence', onSilence),
    coordWait: deferTimeout('DL2', 'coordWait', onStandstill),
    check: onCheck,
  },
};
