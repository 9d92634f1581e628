/**
 * Maps each message and timer to its handler, for each ring protocol. Start reading here, then
 * continue with Chang-Roberts.
 */
import type { MessageMap, ProtocolLayer } from '../../../engine/protocol';
import { onPing, onPingDue, onPong } from '../../shared/pingFailureDetector';
import * as changRoberts from './changRoberts';
import * as hirschbergSinclair from './hirschbergSinclair';
import * as list from './circulatingListElection';
import {
  CHANG_ROBERTS_MESSAGE_SCHEMAS,
  HIRSCHBERG_SINCLAIR_MESSAGE_SCHEMAS,
  CIRCULATING_LIST_MESSAGE_SCHEMAS,
  PETERSON_MESSAGE_SCHEMAS,
} from './messages';
import { onAck, onAckTimeout } from './messageForwarding';
import * as peterson from './peterson';
import { createElectionTriggerHandlers } from './electionTriggers';
import type { StartElectionFn } from './electionTriggers';
import { copyRingState, createRingState } from './state';
import type {
  ChangRobertsMessages,
  HirschbergSinclairMessages,
  CirculatingListMessages,
  PetersonMessages,
  RingParams,
  RingNodeState,
  RingTimerName,
} from './types';

type RingLayer<M extends MessageMap, T extends string = RingTimerName> = ProtocolLayer<
  RingNodeState,
  M,
  T,
  RingParams
>;
type PingTimer = 'ping' | 'pingWait';

const pingHandlers = { PING: onPing, PONG: onPong };
const sharedHandlers = { ACK: onAck, ...pingHandlers };

/**
 * Creates the state, timers and startup handlers that all ring protocols share. On their own, these
 * cannot skip a crashed node.
 */
function createBaseLayer(startElection: StartElectionFn) {
  const { onStart, onRestart, onInitialState, onSuspect } =
    createElectionTriggerHandlers(startElection);
  return {
    timers: ['ping', 'pingWait'] as const,
    suspect: 'pingWait' as const,
    init: createRingState,
    copyState: copyRingState,
    onStart,
    onRestart,
    onInitialState,
    timeouts: { ping: onPingDue, pingWait: onSuspect },
  };
}

/** Extends the base layer with the timers needed to skip crashed nodes and retry an election. */
function createRecoveringLayer(startElection: StartElectionFn) {
  const base = createBaseLayer(startElection);
  const { onNoResult } = createElectionTriggerHandlers(startElection);
  return {
    ...base,
    timers: [...base.timers, 'ackWait', 'restart'] as const,
    timeouts: { ...base.timeouts, ackWait: onAckTimeout, restart: onNoResult },
  };
}

export const changRobertsLayer: RingLayer<ChangRobertsMessages> = {
  ...createRecoveringLayer(changRoberts.startElection),
  messages: CHANG_ROBERTS_MESSAGE_SCHEMAS,
  on: {
    ELECTION: changRoberts.onElectionMessage,
    ELECTED: changRoberts.onElectedMessage,
    ...sharedHandlers,
  },
};

export const circulatingListLayer: RingLayer<CirculatingListMessages> = {
  ...createRecoveringLayer(list.startElection),
  messages: CIRCULATING_LIST_MESSAGE_SCHEMAS,
  on: {
    ELECTION: list.onElectionMessage,
    COORDINATOR: list.onCoordinatorMessage,
    ...sharedHandlers,
  },
};

export const hirschbergSinclairLayer: RingLayer<HirschbergSinclairMessages, PingTimer> = {
  ...createBaseLayer(hirschbergSinclair.startElection),
  messages: HIRSCHBERG_SINCLAIR_MESSAGE_SCHEMAS,
  on: {
    PROBE: hirschbergSinclair.onProbe,
    REPLY: hirschbergSinclair.onProbeReply,
    ELECTED: hirschbergSinclair.onElectedMessage,
    ...pingHandlers,
  },
};

export const petersonLayer: RingLayer<PetersonMessages, PingTimer> = {
  ...createBaseLayer(peterson.startElection),
  messages: PETERSON_MESSAGE_SCHEMAS,
  // Peterson needs FIFO links, because it compares the first message of a phase with the second.
  ordered: true,
  on: { ELECTION: peterson.onElectionMessage, ELECTED: peterson.onElectedMessage, ...pingHandlers },
};
