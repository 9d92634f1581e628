/**
 * Maps each message and timer to its handler, for each ring protocol. Start reading here, then
 * continue with Chang-Roberts.
 */
import type { MessageMap, Part } from '../../../engine/protocol';
import { onPing, onPingDue, onPong } from '../../shared/pinging';
import * as changRoberts from './changRoberts';
import * as hirschbergSinclair from './hirschbergSinclair';
import * as list from './list';
import { CHANG_ROBERTS, HIRSCHBERG_SINCLAIR, LIST, PETERSON } from './messages';
import { onAck, onAckWait } from './passing';
import * as peterson from './peterson';
import { beginnings } from './starting';
import type { Begin } from './starting';
import { copyState, init } from './state';
import type {
  ChangRobertsMessages,
  HirschbergSinclairMessages,
  ListMessages,
  PetersonMessages,
  RingParams,
  RingState,
  RingTimer,
} from './types';

type RingPart<M extends MessageMap, T extends string = RingTimer> = Part<
  RingState,
  M,
  T,
  RingParams
>;
type Signs = 'ping' | 'pingWait';

const onSigns = { PING: onPing, PONG: onPong };
const onCommon = { ACK: onAck, ...onSigns };

/** The state, timers and startup handlers of a protocol that requires an intact ring. */
function around(begin: Begin) {
  const { onStart, onRestart, onSeat, onSuspect } = beginnings(begin);
  return {
    timers: ['ping', 'pingWait'] as const,
    suspect: 'pingWait' as const,
    init,
    copyState,
    onStart,
    onRestart,
    onSeat,
    timeouts: { ping: onPingDue, pingWait: onSuspect },
  };
}

/** Extends the base layer with the timers needed to skip crashed nodes and retry an election. */
function closing(begin: Begin) {
  const whole = around(begin);
  const { onNoResult } = beginnings(begin);
  return {
    ...whole,
    timers: [...whole.timers, 'ackWait', 'restart'] as const,
    timeouts: { ...whole.timeouts, ackWait: onAckWait, restart: onNoResult },
  };
}

export const changRobertsPart: RingPart<ChangRobertsMessages> = {
  ...closing(changRoberts.begin),
  messages: CHANG_ROBERTS,
  on: { ELECTION: changRoberts.onElection, ELECTED: changRoberts.onElected, ...onCommon },
};

export const listPart: RingPart<ListMessages> = {
  ...closing(list.begin),
  messages: LIST,
  on: { ELECTION: list.onElection, COORDINATOR: list.onCoordinator, ...onCommon },
};

export const hirschbergSinclairPart: RingPart<HirschbergSinclairMessages, Signs> = {
  ...around(hirschbergSinclair.begin),
  messages: HIRSCHBERG_SINCLAIR,
  on: {
    PROBE: hirschbergSinclair.onProbe,
    REPLY: hirschbergSinclair.onReply,
    ELECTED: hirschbergSinclair.onElected,
    ...onSigns,
  },
};

export const petersonPart: RingPart<PetersonMessages, Signs> = {
  ...around(peterson.begin),
  messages: PETERSON,
  // Peterson needs FIFO links, because it compares the first message of a phase with the second.
  ordered: true,
  on: { ELECTION: peterson.onElection, ELECTED: peterson.onElected, ...onSigns },
};
