/**
 * Maps each message and timer to its handler, for each ring protocol. Start reading here, then
 * continue with Chang-Roberts.
 */
import type { MessageMap, ProtocolLayer } from '../../../engine/protocol';
import { onPing, onPingDue, onPong } from '../../shared/pingFailureDetector';
import * as changRoberts from './changRoberts';
import * as hirschbergSinclair from './hirschbergSinclair';
import * as list from './circulatingList';
import {
  CHANG_ROBERTS_SCHEMAS,
  HIRSCHBERG_SINCLAIR_SCHEMAS,
  LIST_SCHEMAS,
  PETERSON_SCHEMAS,
} from './messages';
import { onAck, onAckWait } from './forwarding';
import * as peterson from './peterson';
import { createStartHandlers } from './startup';
import type { ElectionStarter } from './startup';
import { copyState, createState } from './state';
import type {
  ChangRobertsMessages,
  HirschbergSinclairMessages,
  ListMessages,
  PetersonMessages,
  RingParams,
  RingState,
  RingTimer,
} from './types';

type RingLayer<M extends MessageMap, T extends string = RingTimer> = ProtocolLayer<
  RingState,
  M,
  T,
  RingParams
>;
type PingTimer = 'ping' | 'pingWait';

const pingHandlers = { PING: onPing, PONG: onPong };
const sharedHandlers = { ACK: onAck, ...pingHandlers };

/** The state, timers and startup handlers of a protocol that requires an intact ring. */
function createBaseLayer(startElection: ElectionStarter) {
  const { onStart, onRestart, onInitialState, onSuspect } = createStartHandlers(startElection);
  return {
    timers: ['ping', 'pingWait'] as const,
    suspect: 'pingWait' as const,
    init: createState,
    copyState,
    onStart,
    onRestart,
    onInitialState,
    timeouts: { ping: onPingDue, pingWait: onSuspect },
  };
}

/** Extends the base layer with the timers needed to skip crashed nodes and retry an election. */
function createRecoveringLayer(startElection: ElectionStarter) {
  const base = createBaseLayer(startElection);
  const { onNoResult } = createStartHandlers(startElection);
  return {
    ...base,
    timers: [...base.timers, 'ackWait', 'restart'] as const,
    timeouts: { ...base.timeouts, ackWait: onAckWait, restart: onNoResult },
  };
}

export const changRobertsLayer: RingLayer<ChangRobertsMessages> = {
  ...createRecoveringLayer(changRoberts.startElection),
  messages: CHANG_ROBERTS_SCHEMAS,
  on: { ELECTION: changRoberts.onElection, ELECTED: changRoberts.onElected, ...sharedHandlers },
};

export const listLayer: RingLayer<ListMessages> = {
  ...createRecoveringLayer(list.startElection),
  messages: LIST_SCHEMAS,
  on: { ELECTION: list.onElection, COORDINATOR: list.onCoordinator, ...sharedHandlers },
};

export const hirschbergSinclairLayer: RingLayer<HirschbergSinclairMessages, PingTimer> = {
  ...createBaseLayer(hirschbergSinclair.startElection),
  messages: HIRSCHBERG_SINCLAIR_SCHEMAS,
  on: {
    PROBE: hirschbergSinclair.onProbe,
    REPLY: hirschbergSinclair.onReply,
    ELECTED: hirschbergSinclair.onElected,
    ...pingHandlers,
  },
};

export const petersonLayer: RingLayer<PetersonMessages, PingTimer> = {
  ...createBaseLayer(peterson.startElection),
  messages: PETERSON_SCHEMAS,
  // Peterson needs FIFO links, because it compares the first message of a phase with the second.
  ordered: true,
  on: { ELECTION: peterson.onElection, ELECTED: peterson.onElected, ...pingHandlers },
};
