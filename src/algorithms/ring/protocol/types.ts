/**
 * State, message and parameter types of the ring elections. This file has only types, so that
 * checkers can read a state without importing handlers. All five protocols share one state type,
 * and protocol-specific fields are labeled.
 */
import type {
  Context,
  MessageFieldsOf,
  MessageContext,
  MessagesOf,
  Micros,
  NodeId,
} from '../../../engine/protocol';
import type {
  CHANG_ROBERTS_MESSAGE_SCHEMAS,
  HIRSCHBERG_SINCLAIR_MESSAGE_SCHEMAS,
  CIRCULATING_LIST_MESSAGE_SCHEMAS,
  DEDUPLICATION_TAG_FIELDS,
  PETERSON_MESSAGE_SCHEMAS,
} from './messages';
import type { PingParams, PingState } from '../../shared/pingFailureDetector';

/**
 * `idle`: the node knows no leader and is not a participant. `running`: it is a candidate.
 * `outbid`: it is a participant that has seen a better ID or only relays messages. `settled`: it
 * knows the leader.
 */
export type RingElectionStatus = 'idle' | 'running' | 'outbid' | 'settled';

/** `right` follows the order of the node list, and `left` is the reverse. */
export type RingDirection = 'right' | 'left';

/** A message that has been sent but not yet acknowledged. */
export interface UnackedMessage {
  readonly to: NodeId;
  readonly way: RingDirection;
  readonly token: TaggedRingMessage;
}

/** The state of a ring node. Everything outside `stable` is lost in a crash. */
export interface RingNodeState extends PingState {
  /** The node's own ID is the only state that the algorithms need on disk. */
  stable: { readonly id: NodeId };
  status: RingElectionStatus;
  /**
   * The number of elections that this node has held since it started. Used only to number elections
   * in the UI.
   */
  bids: number;
  /**
   * The sequence number of the last message that this node created. Used only when acknowledgments
   * are on.
   */
  serial: number;
  unacked: readonly UnackedMessage[];
  /** Identifiers of recently received messages, so that no message is forwarded twice. */
  seen: readonly string[];
  /** The last ID that this node discarded. Used only for display. */
  swallowed: number | null;
  /** List variant: the nodes that were on the list when the leader was chosen. */
  members: readonly NodeId[];
  /** The number of phases that this candidate has survived. Used only by Hirschberg-Sinclair. */
  phase: number;
  answered: readonly RingDirection[];
  /**
   * The temporary ID with which this node currently competes. Used only by Peterson's algorithm.
   */
  tid: number | null;
  ntid: number | null;
}

export type MessageDeduplicationTag = MessageFieldsOf<typeof DEDUPLICATION_TAG_FIELDS>;

export type ChangRobertsMessages = MessagesOf<typeof CHANG_ROBERTS_MESSAGE_SCHEMAS>;
export type ElectionMessage = ChangRobertsMessages['ELECTION'];
export type ElectedMessage = ChangRobertsMessages['ELECTED'];
export type AckMessage = ChangRobertsMessages['ACK'];

export type CirculatingListMessages = MessagesOf<typeof CIRCULATING_LIST_MESSAGE_SCHEMAS>;
export type ListElectionMessage = CirculatingListMessages['ELECTION'];
export type ListCoordinatorMessage = CirculatingListMessages['COORDINATOR'];

export type HirschbergSinclairMessages = MessagesOf<typeof HIRSCHBERG_SINCLAIR_MESSAGE_SCHEMAS>;
export type ProbeMessage = HirschbergSinclairMessages['PROBE'];
export type ProbeReplyMessage = HirschbergSinclairMessages['REPLY'];
export type HirschbergSinclairElectedMessage = HirschbergSinclairMessages['ELECTED'];

export type PetersonMessages = MessagesOf<typeof PETERSON_MESSAGE_SCHEMAS>;
export type PetersonElectionMessage = PetersonMessages['ELECTION'];
export type PetersonElectedMessage = PetersonMessages['ELECTED'];

/** A message of a protocol that can skip crashed nodes (Chang-Roberts or the circulating list). */
export type TaggedRingMessage =
  | ({ readonly type: 'ELECTION' } & (ElectionMessage | ListElectionMessage))
  | ({ readonly type: 'ELECTED' } & ElectedMessage)
  | ({ readonly type: 'COORDINATOR' } & ListCoordinatorMessage);

/** A message of a protocol that requires an intact ring (Hirschberg-Sinclair or Peterson). */
export type IntactRingProtocolMessage =
  | ({ readonly type: 'PROBE' } & ProbeMessage)
  | ({ readonly type: 'REPLY' } & ProbeReplyMessage)
  | ({ readonly type: 'ELECTION' } & PetersonElectionMessage)
  | ({ readonly type: 'ELECTED' } & (HirschbergSinclairElectedMessage | PetersonElectedMessage));

/** When `pingWait` fires, the node suspects that the leader has crashed. */
export type RingTimerName = 'ping' | 'pingWait' | 'ackWait' | 'restart';

/** Resolved parameters. Durations are in microseconds on the node's local clock. */
export interface RingParams extends PingParams {
  readonly variant: 'chang-roberts' | 'passive' | 'list' | 'hirschberg-sinclair' | 'peterson';
  /** Whether the highest or the lowest ID wins. */
  readonly winner: 'max' | 'min';
  /**
   * The nodes that start an election at startup: all nodes, or those listed. With `detector`, a
   * node starts one only when it suspects the leader.
   */
  readonly initiators: 'all' | 'detector' | readonly NodeId[];
  /**
   * How long a node waits for an ACK before it skips its successor. Null turns acknowledgments off.
   */
  readonly ackWaitUs: Micros | null;
  /**
   * How long an initiator waits for a leader before it retries. Null means that it never retries.
   */
  readonly restartUs: Micros | null;
}

/** The messages that any of the ring protocols may send. */
export type RingMessages = Pick<ChangRobertsMessages, 'ACK' | 'PING' | 'PONG'> & {
  ELECTION: object;
  ELECTED: object;
  COORDINATOR: object;
  PROBE: object;
  REPLY: object;
};
export type RingHandlerContext = Context<RingMessages, RingTimerName, RingParams>;
export type RingMessageContext = MessageContext<RingMessages, RingTimerName, RingParams>;
