/**
 * Types that describe the events of a run and the state of the simulation. Re-exported by the
 * protocol module.
 */
import type { Topology } from '../../lib/graphs/topologyTypes';
import type { CommandSkipReason } from '../commands/skipReasons';
import type { CommandAction, HeldEventKind, NetworkLinkSettings } from './commandTypes';
import type { LayerState } from './layerTypes';
import type { NamedNodes } from '../nodes/nodeRoles';
import type { AnyMessage } from './messageTypes';
import type { Attempt, Json, Micros, NodeId, RuleConditionValues } from './valueTypes';

/**
 * The kinds of event. `arrive`: a message reached a busy or paused node and is queued in its inbox
 * until a later `deliver`. `drop`: a message was discarded, with a `MessageDeliveryStatus` as the reason.
 */
export type EventKind =
  | 'start'
  | 'deliver'
  | 'drop'
  | 'arrive'
  | 'timer'
  | 'written'
  | 'command'
  | 'restart'
  | 'request'
  | 'act';

/** A message's current status or final outcome. `byHand` means that the user dropped it. */
export type MessageDeliveryStatus =
  | 'flying'
  | 'waiting'
  | 'delivered'
  | 'lost'
  | 'cut'
  | 'crashed'
  | 'blocked'
  | 'byHand';

/**
 * One message sent over one link. `name` has the form `n1>n2#14`, or `n1>n2#14b` for a duplicate.
 */
export interface SentMessageRecord {
  /** The message's index among all messages sent in the run. */
  readonly index: number;
  readonly name: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The message type. Messages of an embedded protocol have a prefix, as in `raft/RequestVote`. */
  readonly type: string;
  readonly sentUs: Micros;
  /** The scheduled arrival time. The UI must not reveal it while showing an earlier time. */
  readonly dueUs: Micros;
  /** Number of the event that sent the message. */
  readonly sentBy: number;
  /** Number of the event that delivered or dropped the message; -1 if neither has happened yet. */
  readonly endedBy: number;
  readonly endedUs: Micros;
  readonly fate: MessageDeliveryStatus;
}

/** A message that is in flight at the current playback position. */
export interface InFlightMessage {
  readonly sent: number;
  readonly name: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: AnyMessage;
  readonly sentUs: Micros;
  /** The scheduled arrival time. A lost message is dropped before then. */
  readonly arrivesUs: Micros;
  /** True if the message is queued in the inbox of a busy or paused node. */
  readonly waiting: boolean;
  /** True if the user is holding the message back, so it is not delivered until released. */
  readonly held: boolean;
}

/** An upcoming message delivery, timer or disk write, which the user can hold back and release. */
export type PendingEvent = {
  /** The node at which the event will happen. */
  readonly node: NodeId;
  /**
   * The simulation time at which the event is due. It can be in the past if the event is being held
   * back.
   */
  readonly dueUs: Micros;
  /** True if the user is holding the event back, so it does not happen until released. */
  readonly held: boolean;
} & (
  | { readonly what: 'message'; readonly flight: InFlightMessage }
  | { readonly what: 'timer'; readonly timer: TimerView }
  | { readonly what: 'write' }
);

/** One event of the trace, unpacked. Events are numbered from 0. */
export interface EventRecord {
  readonly number: number;
  readonly us: Micros;
  readonly kind: EventKind;
  /** The node that handled the event; null for a command. */
  readonly actor: NodeId | null;
  /**
   * The index of the message that this event delivers, drops or queues. Null for other kinds of
   * event.
   */
  readonly message: number | null;
  readonly timer: { readonly part: string; readonly name: string; readonly key: string } | null;
  /** Index into the command list. */
  readonly command: number | null;
  /** The indices of the messages that this event sent, as a range [start, end). */
  readonly sends: readonly [number, number];
}

/**
 * One effect of a step, such as a sent message or a role change. Messages and rules of an embedded
 * protocol have its name as a prefix (`raft/RequestVote`, `raft:RV3`). Its role and leader changes
 * are not reported.
 */
export type StepEffect =
  | {
      readonly do: 'send';
      readonly sent: number;
      readonly to: NodeId;
      readonly message: AnyMessage;
    }
  | {
      readonly do: 'setTimer';
      readonly name: string;
      readonly key: string;
      readonly us: Micros;
      /** The timer was restarted. Recorded only for programs, which have no captions of their own. */
      readonly wasRunning?: true;
    }
  | { readonly do: 'cancelTimer'; readonly name: string; readonly key: string }
  | { readonly do: 'persist'; readonly writeUs: Micros }
  | { readonly do: 'becomes'; readonly role: string; readonly why: string }
  | { readonly do: 'believes'; readonly leader: NodeId | null; readonly attempt: Attempt | null }
  | { readonly do: 'attempt'; readonly key: Attempt }
  | { readonly do: 'rule'; readonly id: string; readonly part: string }
  | { readonly do: 'note'; readonly text: string };

/**
 * The result of one rule condition, as recorded by a handler. `given` is a preliminary condition,
 * `when` is the final one (the rule was applied if it holds), and `rule` is an unconditional
 * application.
 */
export interface RuleConditionResult {
  readonly rule: string;
  readonly part: string;
  readonly as: 'given' | 'when' | 'rule';
  readonly holds: boolean;
  readonly values: RuleConditionValues;
}

/**
 * The full details of one event. `before` and `after` are the states of the outermost protocol
 * layer of the node that handled it. They are null if no node handled it or the node had not
 * started.
 */
export interface Step {
  readonly event: EventRecord;
  readonly node: NodeId | null;
  readonly part: string;
  readonly before: LayerState | null;
  readonly after: LayerState | null;
  /**
   * The states of all the node's layers, outermost first; null if no node acted. Absent if not
   * recorded.
   */
  readonly within?: {
    readonly before: readonly LayerState[] | null;
    readonly after: readonly LayerState[] | null;
  };
  readonly effects: readonly StepEffect[];
  /**
   * The rule conditions that the handlers evaluated, in order. Absent unless the observer asked for
   * them.
   */
  readonly reasons?: readonly RuleConditionResult[];
  /** The message handled or dropped, with its sender. */
  readonly message: AnyMessage | null;
  readonly from: NodeId | null;
  /** True if the user, rather than the network or a timer, decided when this step happened. */
  readonly byHand: boolean;
  /** The parameters of the step's node, or the shared parameters if the step has no node. */
  readonly params: object;
  /** The state of all nodes and layers after the step. */
  readonly world: WorldView;
}

/** One direction of a link, as scenarios name it: `n1>n2`. */
export type LinkName = string;

/** Message types that are dropped at delivery between the given nodes. Null matches any node. */
export interface BlockedMessages {
  readonly types: readonly string[];
  readonly from: readonly NodeId[] | null;
  readonly to: readonly NodeId[] | null;
}

/**
 * A notable occurrence in a run, such as a role change or a crash, with its event number and time.
 * Facts are sparse and append-only, so captions and election statistics can be built
 * without reading the full trace.
 */
export type Fact = { readonly event: number; readonly us: Micros } & (
  | { readonly fact: 'role'; readonly node: NodeId; readonly role: string; readonly why: string }
  | {
      readonly fact: 'belief';
      readonly node: NodeId;
      readonly leader: NodeId | null;
      readonly attempt: Attempt | null;
    }
  | { readonly fact: 'attempt'; readonly node: NodeId; readonly key: Attempt }
  | { readonly fact: 'up'; readonly node: NodeId }
  /** `initial` marks a node of `initial.down`. It is reported with the first event of the run. */
  | { readonly fact: 'crashed'; readonly node: NodeId; readonly initial?: true }
  | { readonly fact: 'paused'; readonly node: NodeId }
  | { readonly fact: 'resumed'; readonly node: NodeId }
  /**
   * Network links went down or came back up. Lists the resulting sets of connected nodes and all
   * links that are down.
   */
  | {
      readonly fact: 'links';
      readonly groups: readonly (readonly NodeId[])[];
      readonly cuts: ReadonlySet<LinkName>;
    }
  /**
   * The settings of some network links changed for future messages. `links` is null if all links
   * changed.
   */
  | {
      readonly fact: 'rules';
      readonly links: readonly LinkName[] | null;
      readonly rules: NetworkLinkSettings;
      /** Minimum and maximum delay under the new settings. Absent if the delay did not change. */
      readonly delayUs?: { readonly min: Micros; readonly max: Micros };
    }
  /** Lists all links that are now silent. See `WorldView.silentLinks`. */
  | { readonly fact: 'silent'; readonly links: ReadonlySet<LinkName> }
  /** Message types were blocked or unblocked. Lists everything that is now blocked. */
  | { readonly fact: 'blocks'; readonly blocked: readonly BlockedMessages[] }
  /** The shared parameters changed. Lists all values, with times in milliseconds. */
  | { readonly fact: 'params'; readonly params: { readonly [name: string]: Json } }
  /**
   * A node's clock changed. Records the new rate, the size of any wall clock jump, and whether the
   * node's timeouts use the wall clock.
   */
  | {
      readonly fact: 'clock';
      readonly node: NodeId;
      readonly ppm: number;
      readonly jumpUs: Micros;
      readonly readsWall: boolean;
    }
  /** A node's disk was wiped, except for the variables in `keep`. */
  | { readonly fact: 'wiped'; readonly node: NodeId; readonly keep: readonly string[] }
  /**
   * A node's disk settings changed. Records the maximum write latency and whether the disk is
   * stuck.
   */
  | {
      readonly fact: 'disk';
      readonly node: NodeId;
      readonly writeUsMax: Micros;
      readonly stuck: boolean;
    }
  /**
   * The user started, changed or stopped holding events. `kinds` lists the held event kinds, and is
   * empty if holding ended.
   */
  | { readonly fact: 'holding'; readonly kinds: readonly HeldEventKind[] }
  | { readonly fact: 'seated'; readonly node: NodeId; readonly attempt: Attempt }
  | {
      readonly fact: 'unseated';
      readonly node: NodeId;
      readonly attempt: Attempt;
      readonly why: LeadershipEndReason;
    }
  /** A node received the `request` or `act` command with this index but did not carry it out. */
  | {
      readonly fact: 'refused';
      readonly index: number;
      readonly node: NodeId;
      readonly why: CommandSkipReason;
    }
  | {
      readonly fact: 'command';
      readonly index: number;
      readonly action: CommandAction;
      readonly targets: readonly NodeId[];
      readonly effect: 'done' | 'missed';
      /** The reason the command was skipped; empty if it took effect. */
      readonly why: CommandSkipReason | '';
      /** The index of the affected message, if the command acts on a single message. */
      readonly message?: number;
    }
);

/** The reason a leadership period ended. */
export type LeadershipEndReason = 'crashed' | 'steppedDown' | 'linksLost' | 'leaseLost';

/**
 * A node that currently counts as the leader by the algorithm's own criterion, such as having a
 * majority.
 */
export interface Leadership {
  readonly node: NodeId;
  readonly attempt: Attempt;
  readonly sinceUs: Micros;
}

/** A timer that is set. Its times are in simulation time, not on the node's own clock. */
export interface TimerView {
  readonly part: string;
  readonly name: string;
  readonly key: string;
  readonly setUs: Micros;
  readonly dueUs: Micros;
}

/** A read-only view of a node's current state. */
export interface NodeView {
  readonly id: NodeId;
  /** The node's index in the list of all nodes. */
  readonly index: number;
  readonly kind: string;
  /** True if the node can be elected leader. */
  readonly candidate: boolean;
  readonly priority: number;
  readonly up: boolean;
  readonly paused: boolean;
  /**
   * The simulation time at which the node's disk write completes. Infinite while the disk is stuck,
   * and null if the node is not writing.
   */
  readonly writingUntilUs: Micros | null;
  /** True if the node's disk writes never complete. */
  readonly diskStuck: boolean;
  /** Number of times the node has started, counting from 1. */
  readonly incarnation: number;
  readonly role: string;
  readonly belief: { readonly leader: NodeId | null; readonly attempt: Attempt | null };
  /**
   * Current readings of the monotonic and wall clocks, and their drift in parts per million
   * (negative if slow).
   */
  readonly clock: { readonly localUs: Micros; readonly wallUs: Micros; readonly ppm: number };
  /** The outermost layer's state. Use `WorldView.part` for other layers. */
  readonly state: LayerState;
  readonly inbox: number;
  readonly timers: readonly TimerView[];
  /** The persistent state of the node's outermost protocol layer, as last written to disk. */
  readonly durable: object;
  /** The names of the outermost layer's history variables. */
  readonly history?: readonly string[] | undefined;
  /** The parameters that the node's handlers read. */
  readonly params: object;
  /** The node's own parameter values as a scenario writes them, or null if it has none. */
  readonly paramOverrides: { readonly [name: string]: Json } | null;
}

/** A read-only view of the actual state of all nodes and links at one time. */
export interface WorldView {
  readonly us: Micros;
  /** Events handled so far. */
  readonly events: number;
  readonly ids: readonly NodeId[];
  readonly candidates: readonly NodeId[];
  readonly node: (id: NodeId) => NodeView;
  /** Returns the state of a node's named layer. */
  readonly part: (id: NodeId, part: string) => LayerState;
  /**
   * Returns the persistent state of one of a node's protocol layers, as last written to disk. Some
   * implementations omit this method.
   */
  readonly durable?: (id: NodeId, part: string) => object;
  /** Returns when a node that `ctx.spawn` is restarting will be up, or null if it is not restarting. */
  readonly findSpawnUs?: (id: NodeId) => Micros | null;
  /** The edges between the nodes, which never change. Null or omitted for a full mesh. */
  readonly topology?: Topology | null | undefined;
  /**
   * True if the directed link is not cut. Message loss is ignored. A missing edge is not a fault and
   * is never cut: see `hasEdge` and `listReachableNodes` in `lib/graphs/graphSearch.ts`.
   */
  readonly linked: (from: NodeId, to: NodeId) => boolean;
  /** The links over which the receiver hears nothing for another reason than a cut, such as total loss. */
  readonly silentLinks?: ReadonlySet<LinkName> | undefined;
  /**
   * Groups of nodes connected by two-way links, in list order. There is one group when no link is
   * cut.
   */
  readonly groups: readonly (readonly NodeId[])[];
  readonly leaderships: readonly Leadership[];
  /** The nodes that commands have named, latest command first. */
  readonly namedNodes?: NamedNodes | null;
  /** The kinds of event currently on hold; empty if there is no hold. */
  readonly holding: readonly HeldEventKind[];
  /** The shared parameters. A node may override some of them: see `NodeView.params`. */
  readonly params: object;
  /**
   * The parameters used so far, with one entry for the start of the run and one for each change.
   * An entry lists the parameter sets that nodes were using at the same time.
   */
  readonly paramHistory: readonly (readonly object[])[];
}
