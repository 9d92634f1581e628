/**
 * Maps each call, reply and timer of the Garcia-Molina variant to its handler. Start reading here,
 * then continue with the election procedure.
 */
import type { ProtocolLayer } from '../../../../engine/protocol';
import { deferTimeoutAfterMessages } from '../inclusiveTimeout';
import { GARCIA_MOLINA_MESSAGE_SCHEMAS } from '../messages';
import type {
  GarciaMolinaMessages,
  GarciaMolinaParams,
  GarciaMolinaState,
  GarciaMolinaTimer,
} from '../types';
import {
  onAreYouNormal,
  onAreYouThere,
  onHaltCall,
  onNewCoordinator,
  onReadyCall,
} from './callHandlers';
import { onHaltReply, onNewCoordinatorReply, onReadyReply } from './election';
import {
  applyGarciaMolinaInitialState,
  onGarciaMolinaNodeRestart,
  onGarciaMolinaNodeStart,
} from './startup';
import { copyGarciaMolinaState, createGarciaMolinaState } from './state';
import {
  onAreYouNormalReply,
  onAreYouThereReply,
  onCallTimeout,
  onCoordinatorCheckTimer,
  onCoordinatorSilent,
  onElectionTimeout,
  onCoordinatorSuspected,
} from './failureDetection';

export const garciaMolinaLayer: ProtocolLayer<
  GarciaMolinaState,
  GarciaMolinaMessages,
  GarciaMolinaTimer,
  GarciaMolinaParams
> = {
  messages: GARCIA_MOLINA_MESSAGE_SCHEMAS,
  timers: ['callWait', 'pingWait', 'silence', 'coordWait', 'check'],
  suspect: 'pingWait',
  // The paper assumes that messages between two nodes are neither duplicated nor reordered.
  ordered: true,
  init: createGarciaMolinaState,
  copyState: copyGarciaMolinaState,
  onStart: onGarciaMolinaNodeStart,
  onRestart: onGarciaMolinaNodeRestart,
  onInitialState: applyGarciaMolinaInitialState,
  on: {
    AreYouThere: onAreYouThere,
    AreYouThereReply: onAreYouThereReply,
    AreYouNormal: onAreYouNormal,
    AreYouNormalReply: onAreYouNormalReply,
    Halt: onHaltCall,
    HaltReply: onHaltReply,
    NewCoordinator: onNewCoordinator,
    NewCoordinatorReply: onNewCoordinatorReply,
    Ready: onReadyCall,
    ReadyReply: onReadyReply,
  },
  timeouts: {
    callWait: deferTimeoutAfterMessages('DL2', 'callWait', onCallTimeout),
    pingWait: deferTimeoutAfterMessages('DL2', 'pingWait', onCoordinatorSuspected),
    silence: deferTimeoutAfterMessages('DL2', 'silence', onCoordinatorSilent),
    coordWait: deferTimeoutAfterMessages('DL2', 'coordWait', onElectionTimeout),
    check: onCoordinatorCheckTimer,
  },
};
