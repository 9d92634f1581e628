/**
 * Maps each call, reply and timer of the Garcia-Molina variant to its handler. Start reading here,
 * then continue with the election procedure.
 */
import type { ProtocolLayer } from '../../../../engine/protocol';
import { deferTimeout } from '../deadline';
import { GARCIA_MOLINA_MESSAGE_SCHEMAS } from '../messages';
import type {
  GarciaMolinaMessages,
  GarciaMolinaParams,
  GarciaMolinaState,
  GarciaMolinaTimer,
} from '../types';
import { onAreYouNormal, onAreYouThere, onHalt, onNewCoordinator, onReady } from './callHandlers';
import { onHaltReply, onNewCoordinatorReply, onReadyReply } from './election';
import { onInitialState, onStart } from './startup';
import { copyState, createState } from './state';
import {
  onAreYouNormalReply,
  onAreYouThereReply,
  onCallWait,
  onCheck,
  onCoordinatorSilent,
  onElectionTimeout,
  onSuspect,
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
  init: createState,
  copyState,
  onStart,
  onRestart: onStart,
  onInitialState,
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
    silence: deferTimeout('DL2', 'silence', onCoordinatorSilent),
    coordWait: deferTimeout('DL2', 'coordWait', onElectionTimeout),
    check: onCheck,
  },
};
