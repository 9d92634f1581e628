/**
 * The types shared by the kernel, the algorithms and all code that reads a run.
 *
 * Start reading at `ProtocolLayer`, the interface that an algorithm implements. `Context` is the
 * API available to handlers, and `WorldView` is the read-only state available to checkers and the
 * UI.
 */

import type { NullableFieldBrand } from '../lib/nullableMessageFields';
import type { Presentation } from './presentationTypes';
import type { CommandSkipReason } from './skipReasons';
import type { ParamSpec } from './paramSpec';
import type { Fact, Step, RuleConditionValues, WorldView } from './runRecordTypes';

export type * from './presentationTypes';
export type { CommandSkipReason };
export type * from './paramSpec';
export type * from './runRecordTypes';

/** A whole number of microseconds of virtual time, or of a node's local clock. */
export type Micros = number;

/**
 * A node ID, such as `n1` for a candidate. Replicas, clients and workload actors use other
 * prefixes.
 */
export type NodeId = string;

/** The monotonically increasing number of an election attempt: a term, ballot, epoch or round. */
export type Attempt = number;

/** A plain JSON value, as allowed in messages, scenarios and states. */
export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [key: string]: Json };

/**
 * The type of a message field, which determines how it is hashed and displayed. Any kind can be
 * hashed as null; nullable fields use `intOrNull` and its siblings so that their types allow it.
 * `maybe` is an optional field, which contributes nothing to the hash when absent.
 */
export type MessageFieldKind =
  | 'int'
  | 'bool'
  | 'text'
  | 'id'
  | 'json'
  | { readonly list: MessageFieldKind | MessageSchema }
  | { readonly maybe: 'int' | 'bool' | 'text' | 'id' };

/**
 * The fields of a message type in their declared order: the order in which they are hashed.
 * `{ '*': 'json' }` allows any fields.
 */
export type MessageSchema = { readonly [field: string]: MessageFieldKind };

/** The TypeScript type of a field of kind `K`. */
type ValueOf<K> =
  | (K extends NullableFieldBrand ? null : never)
  | (K extends 'int'
      ? number
      : K extends 'bool'
        ? boolean
        : K extends 'text' | 'id'
          ? string
          : K extends { readonly maybe: infer Inner }
            ? ValueOf<Inner>
            : K extends { readonly list: infer Item }
              ? readonly (Item extends MessageFieldKind ? ValueOf<Item> : MessageFieldsOf<Item>)[]
              : K extends 'json'
                ? Json
                : never);

interface OptionalField {
  readonly maybe: MessageFieldKind;
}

/** The TypeScript type of the fields that a message schema declares. */
export type MessageFieldsOf<S> = {
  readonly [F in keyof S as S[F] extends OptionalField ? never : F]: ValueOf<S[F]>;
} & {
  readonly [F in keyof S as S[F] extends OptionalField ? F : never]?: ValueOf<S[F]>;
};

/** The TypeScript message types that a table of schemas declares. */
export type MessagesOf<T> = { readonly [M in keyof T]: MessageFieldsOf<T[M]> };

/** A layer's message types, mapping each type name to its fields. */
export type MessageMap = { readonly [type: string]: object };

/** A message as a handler sends it: its type and its fields in one plain object. */
export type MessageOf<M extends MessageMap> = {
  [K in keyof M & string]: { readonly type: K } & Readonly<M[K]>;
}[keyof M & string];

/** A message of any type. */
export interface AnyMessage {
  readonly type: string;
  readonly [field: string]: unknown;
}

/**
 * The message types that elect or announce a leader. A type counts `always`, only as a `reply` to
 * such a message, or when a predicate accepts the message and the step that sends it.
 */
export type ElectionMessages<T extends string = string> = {
  readonly [K in T]?: 'always' | 'reply' | ((message: AnyMessage, step: Step) => boolean);
};

/** A client request sent to the cluster by a user or a workload. */
export type ClientOperation =
  | { readonly put: readonly [string, string] }
  | { readonly get: string };

/**
 * The state of a protocol layer, as plain JSON. Nested fields are readonly, so handlers can assign
 * only top-level fields and fields of `stable`. `ctx.persist()` writes `stable` to disk.
 */
export interface LayerState {
  stable: object;
}

/** The information available to a layer when its state is initialized. */
export interface NodeEnv<P = object> {
  readonly self: NodeId;
  /** All other nodes of the same kind, in list order. */
  readonly peers: readonly NodeId[];
  /** All nodes of the same kind, self included, in list order. */
  readonly all: readonly NodeId[];
  /** Returns all nodes of the named kind in list order, or an empty list for an unknown kind. */
  readonly of: (kind: string) => readonly NodeId[];
  /** Returns a node's priority; higher wins. Defaults to its 1-based position in the list. */
  readonly rank: (id: NodeId) => number;
  readonly params: Readonly<P>;
}

/** The leader and logs of a cluster that has already been running, from a scenario's `initial`. */
export interface InitialState {
  readonly leader: NodeId | null;
  /** Terms of the entries of each node's log, by node; nodes not named have an empty log. */
  readonly logs: { readonly [node: NodeId]: readonly number[] };
}

/** The API through which a handler interacts with the simulation. */
export interface Context<
  M extends MessageMap = MessageMap,
  T extends string = string,
  P = object,
  R extends string = string,
> extends NodeEnv<P> {
  /**
   * This node's monotonic clock in whole microseconds, or its wall clock if the layer's `wallClock`
   * returns true.
   */
  readonly now: Micros;
  /** This node's wall clock, which can jump. Use it for timestamps that other nodes read. */
  readonly wallTime: Micros;
  /**
   * Sends a message. A message to the node itself is delivered as the next event and is not
   * counted.
   */
  send(to: NodeId, message: MessageOf<M>): void;
  /** Sends to every peer in list order. */
  broadcast(message: MessageOf<M>): void;
  /**
   * Arms the (name, key) timer to fire after `us` on the local clock. Arming it again restarts it.
   */
  setTimer(name: T, us: Micros, key?: string): void;
  /** Disarms the timer of (name, key); nothing happens if it is not armed. */
  cancelTimer(name: T, key?: string): void;
  readonly random: {
    /** Returns a random integer in [lo, hi] from this node's own stream. */
    between(lo: number, hi: number): number;
  };
  /**
   * Reports that the node has changed its role. `why` is the translation key of the reason shown in
   * the UI.
   */
  becomes(role: string, why: string): void;
  /**
   * Records which node this node believes is the leader (null if it knows of none), and in which
   * attempt.
   */
  believes(leader: NodeId | null, attempt: Attempt | null): void;
  /**
   * Records that this node starts an election attempt, such as a term or ballot. Each call counts
   * as one round.
   */
  attempt(key: Attempt): void;
  /**
   * Writes the persistent state (`stable`) to disk. Everything the handler does afterward,
   * including state changes, takes effect when the write completes; a crash before then keeps the
   * previous copy. Call at most once per step.
   */
  persist(): void;
  /**
   * Records that an unconditional pseudocode rule, or an "else" branch, was applied. `values` feed
   * its caption and the Why panel. Has no effect on the run.
   */
  rule(id: R, values?: RuleConditionValues): void;
  /**
   * Records a rule's final condition and returns `holds`. If it holds, the rule counts as applied.
   * `values` are recorded only when an observer asks for them, so a plain literal costs nothing
   * otherwise.
   */
  when(id: R, holds: boolean, values?: RuleConditionValues): boolean;
  /**
   * Records a condition that precedes a rule's final `when`, and returns `holds`. Call in
   * evaluation order.
   */
  given(id: R, holds: boolean, values?: RuleConditionValues): boolean;
  /** Adds a free-form note to the trace. Has no effect on the run. */
  note(text: string): void;
  /**
   * Reports the `request` or `act` command being handled as skipped, with a reason. Has no effect
   * on the run.
   */
  refuse(why: CommandSkipReason): void;
  /** Synchronously calls the protocol layer embedded below this one. */
  down(call: InterLayerCall): Json;
  /** Synchronously notifies the layer or workload above this one. */
  up(event: InterLayerCall): void;
  /**
   * Restarts a node that is down, after `us` of true time. Used by workloads that repair servers.
   */
  spawn(node: NodeId, us: Micros): void;
}

/**
 * The notification that a workload's layer receives when its node's belief about the leader
 * changes.
 */
export interface LeaderBeliefChange {
  /** The node now believed to be the leader; null if none is known. */
  readonly leader: NodeId | null;
  /** True if this node believes that it is the leader. */
  readonly mine: boolean;
  /**
   * The number that orders leaders (term, ballot, sequence or generation); null if the algorithm
   * has none.
   */
  readonly token: number | null;
}

/** The context for message handlers, which adds the sender and `reply`. */
export interface MessageContext<
  M extends MessageMap = MessageMap,
  T extends string = string,
  P = object,
  R extends string = string,
> extends Context<M, T, P, R> {
  readonly from: NodeId;
  reply(message: MessageOf<M>): void;
}

/** A call between the layers of one node: a name and its arguments. */
export interface InterLayerCall {
  readonly call: string;
  readonly [argument: string]: unknown;
}

/**
 * Makes a function type bivariant, so that a concrete layer is assignable to the general
 * `ProtocolLayer`.
 */
type Method<A extends readonly unknown[], R = void> = { bivariant(...args: A): R }['bivariant'];

/** Defines how a layer's peers learn that a process crashed. */
export interface ConnectionCloseSpec<S, T extends string> {
  /**
   * The message type, without fields, that the crashed process's host sends to close the
   * connection.
   */
  readonly closed: T;
  /** True if a node in this state has an open connection to `other`. */
  readonly isOpen: Method<[state: S, other: NodeId], boolean>;
}

/** A named protocol inside a node: its own state, timers, messages and rules. */
export interface ProtocolLayer<
  S extends LayerState = LayerState,
  M extends MessageMap = MessageMap,
  T extends string = string,
  P = object,
> {
  /** The schema of every message type that this layer handles. */
  readonly messages: { readonly [K in keyof M]: MessageSchema };
  /**
   * Schemas of messages that only other kinds of node handle, such as a service's replies to its
   * clients.
   */
  readonly sends?: { readonly [type: string]: MessageSchema };
  /** Every timer that this layer may arm. */
  readonly timers: readonly T[];
  /** The failure detection timer, which the `timeout` command fires by default. */
  readonly suspect: T | '';
  /** Returns the volatile state and the initial `stable`. Must be pure. */
  readonly init: Method<[env: NodeEnv<P>], S>;
  /** Copies the scalars of the state and of `stable`; everything nested is shared. */
  readonly copyState: Method<[state: S], S>;
  readonly onStart: Method<[state: S, ctx: Context<M, T, P>]>;
  /**
   * Called on restart after a crash. `state` is the result of `init()` with `stable` restored from
   * disk.
   */
  readonly onRestart: Method<[state: S, ctx: Context<M, T, P>]>;
  /**
   * Called instead of `onStart` when the scenario sets an initial leader or logs. Without this
   * handler, such scenarios are rejected.
   */
  readonly onInitialState?: Method<[state: S, seating: InitialState, ctx: Context<M, T, P>]>;
  readonly on: {
    readonly [K in keyof M]: Method<[state: S, message: M[K], ctx: MessageContext<M, T, P>]>;
  };
  readonly timeouts: { readonly [K in T]: Method<[state: S, ctx: Context<M, T, P>, key: string]> };
  /** Handles a client request. Without this handler, the `request` command is skipped. */
  readonly onRequest?: Method<[state: S, op: ClientOperation, ctx: Context<M, T, P>]>;
  /** Named actions that a user can ask a node to perform, such as transfer, resign or release. */
  readonly actions?: {
    readonly [name: string]: Method<[state: S, args: Json, ctx: Context<M, T, P>]>;
  };
  /** Handlers for calls from the layer above, by name. */
  readonly calls?: {
    readonly [name: string]: Method<[state: S, call: InterLayerCall, ctx: Context<M, T, P>], Json>;
  };
  /** Handlers for events from the layer below, by name. */
  readonly ups?: {
    readonly [name: string]: Method<[state: S, event: InterLayerCall, ctx: Context<M, T, P>]>;
  };
  /**
   * Called on a node's last layer, within the same step, when the node's belief about the leader
   * changes.
   */
  readonly onLeads?: Method<[state: S, leads: LeaderBeliefChange, ctx: Context<M, T, P>]>;
  /**
   * True if this layer's links are FIFO and duplicate-free regardless of the scenario's settings.
   */
  readonly ordered?: boolean;
  /**
   * Makes this layer's links connections that close when a process crashes. If omitted, peers are
   * not notified of crashes.
   */
  readonly connection?: ConnectionCloseSpec<S, keyof M & string>;
  /**
   * Returns the "connection refused" reply that a machine sends for a message that arrives after
   * its process crashed. No reply is sent if this is omitted or returns null, or if the machine
   * lost power.
   */
  readonly refuse?: (message: AnyMessage) => AnyMessage | null;
  /**
   * Called just before the first message on a new connection with `ctx.from` is handled, in the
   * same step. The old connection broke because a message was lost or a process crashed.
   */
  readonly onConnect?: Method<[state: S, ctx: MessageContext<M, T, P>]>;
  /**
   * Returns true if `ctx.now` should read the wall clock, which can jump, instead of the monotonic
   * clock.
   */
  readonly wallClock?: Method<[params: P], boolean>;
  /**
   * Marks a workload layer. Its wire names never get a prefix, and as a node's last layer it starts
   * together with the node.
   */
  readonly plain?: true;
}

/**
 * A kind of node, defined by the protocol layers that it hosts. The outermost layer runs the
 * election.
 */
export interface NodeKind {
  readonly parts: { readonly [name: string]: ProtocolLayer };
  /** Layer names, outermost first. A layer's `down` calls the next layer in this list. */
  readonly order: readonly string[];
}

/** Groups of voters. A decision needs a majority in every group. */
export type VoterGroups = readonly (readonly NodeId[])[];

/**
 * Determines when a node counts as the established leader: a majority follows it, its whole
 * connected component follows it, or a service has granted it leadership.
 */
export type LeadershipRule = 'majority' | 'component' | 'granted';

/** The algorithm properties that a variant may override. */
export type VariantOverrides = Partial<
  Pick<
    Algorithm,
    | 'leadershipRule'
    | 'recovers'
    | 'quorum'
    | 'params'
    | 'kinds'
    | 'candidates'
    | 'otherNodes'
    | 'resolveParams'
    | 'getParamWarnings'
    | 'authority'
    | 'storeLeader'
    | 'electionMessages'
    | 'rules'
    | 'presentation'
  >
>;

/** A node that cannot become the leader, such as a client. */
export interface NonCandidateNode {
  readonly id: NodeId;
  /** A key of `Algorithm.kinds`. */
  readonly kind: string;
  /** Priority among nodes of the same kind; higher wins. Defaults to 0. */
  readonly priority?: number;
}

/** An application that runs on top of an election algorithm and uses its leader. */
export interface WorkloadRuntimeInfo {
  /** The `kind` in a scenario's `workload`. */
  readonly id: string;
  /** Incremented whenever behavior or a default changes. */
  readonly version: number;
  readonly params: readonly ParamSpec[];
  /**
   * Computes the workload's metrics so far, for summaries. Each name indicates its unit: a count, a
   * ratio or milliseconds.
   */
  readonly metrics: (
    world: WorldView,
    facts: readonly Fact[],
    us: Micros,
  ) => { readonly [name: string]: number };
  /** Names of the metrics that are gauges. All other metrics are counters that only increase. */
  readonly levels?: readonly string[];
  /** Returns the names of the duration metrics that measure an outage still in progress. */
  readonly ongoing?: (world: WorldView) => readonly string[];
}

/** A workload that has been attached to an algorithm. */
export interface AttachedWorkload extends WorkloadRuntimeInfo {
  /** The type names of the workload's own messages, none of which is a vote or a promise. */
  readonly messages: readonly string[];
}

/** A leader election algorithm, as loaded from the registry. */
export interface Algorithm {
  readonly id: string;
  /** Incremented whenever behavior or a default changes. */
  readonly version: number;
  /** A one-sentence summary, shown in the library and the CLI. */
  readonly idea: string;
  readonly leadershipRule: LeadershipRule;
  /**
   * False if the algorithm may never elect a leader again after faults stop, for example because
   * one message was lost. Checks then do not require a leader. If omitted, the algorithm recovers.
   */
  readonly recovers?: false;
  /**
   * True: nodes forward every copy of a message, so a network that duplicates messages multiplies them at each hop.
   * Fuzzing then expects such a run to reach a limit.
   */
  readonly forwardsDuplicates?: true;
  /**
   * Returns what a node needs in order to rejoin if a fault can exclude it permanently: a restart,
   * or an election started by a suspicion. Checks require no leader for such nodes until then.
   * Takes parameters in scenario units. Null or omitted means that nodes rejoin by themselves.
   */
  readonly rejoinsBy?: (params: {
    readonly [name: string]: Json;
  }) => 'restart' | 'suspicion' | null;
  /**
   * True if electing a leader requires a connected majority of candidates even though the
   * leadership rule is not `majority`. If omitted, only the `majority` rule requires one.
   */
  readonly quorum?: boolean;
  /**
   * For algorithms with membership changes, returns the voters as `node` sees them, or according to
   * the newest log if `node` is null. With two groups, each needs a majority. Null or omitted means
   * all candidates.
   */
  readonly voters?: (world: WorldView, node: NodeId | null) => VoterGroups | null;
  /** Variant names, with the default first. Empty if the algorithm has no variants. */
  readonly variantNames: readonly string[];
  /**
   * Overrides by variant name. A variant that is a different protocol brings its own layers and
   * rules. `applyAlgorithmVariant` applies the overrides before a run. The algorithm's own `params` lists
   * the parameters of all variants.
   */
  readonly variants?: { readonly [variant: string]: VariantOverrides };
  readonly params: readonly ParamSpec[];
  /**
   * Node kinds by name, such as `replica` or `candidate`. `candidates` names the kind that can be
   * elected.
   */
  readonly kinds: { readonly [kind: string]: NodeKind };
  readonly candidates: string;
  /**
   * Returns the non-candidate nodes, such as a service's clients, from parameters in scenario units
   * with defaults filled in. They follow the candidates in list order and never lead.
   */
  readonly otherNodes?: (params: { readonly [name: string]: Json }) => readonly NonCandidateNode[];
  /** The attached workload, which adds its own layers and node kinds. */
  readonly workload?: AttachedWorkload;
  /**
   * Converts validated parameters (times in milliseconds) to the form that handlers read
   * (microseconds).
   */
  readonly resolveParams: (params: { readonly [name: string]: Json }) => object;
  /**
   * Returns text keys of warnings for parameters that the real system rejects or that break its
   * guarantees. The scenario still runs. `doubt.noLeader` means that no leader can last.
   */
  readonly getParamWarnings?: (params: object) => readonly string[];
  /** Returns the node whose operations can currently take effect, according to ground truth. */
  readonly authority: (
    world: WorldView,
  ) => { readonly leader: NodeId; readonly token: number } | null;
  /**
   * Returns the leader of the service behind the candidates according to ground truth, or null.
   * Resolves the `store-leader` target. Omitted if there is no such service.
   */
  readonly storeLeader?: (world: WorldView) => NodeId | null;
  /** The messages counted in an election's `protocolMessages`. If omitted, none are counted. */
  readonly electionMessages?: ElectionMessages;
  readonly rules: readonly PseudocodeRule[];
  /** The conditions of the algorithm's rules, shown in the UI's Why panel. */
  readonly guards?: RuleConditionTable;
  readonly presentation: Presentation;
  /** The generic properties to check, in addition to those in the algorithm's `properties/` folder. */
  readonly checks?: ElectionPropertyChecks;
}

export type ElectionPropertyId =
  | 'oneLeaderPerTerm'
  | 'highestIdWins'
  | 'eventualLeader'
  | 'agreement'
  | 'stability';

/** Selects the generic election properties to check. `P` is the type of the resolved parameters. */
export interface ElectionPropertyChecks<P = object> {
  readonly properties: readonly ElectionPropertyId[];
  /** How long the algorithm may take to settle after the last fault. */
  readonly timeLimitUs: (params: P) => Micros;
  /**
   * The longest message delay or disk write that the algorithm tolerates. A longer one counts as a
   * fault.
   */
  readonly maxDelayUs: (params: P) => Micros;
}

/** A named example scenario, with a hint on what to watch. `scenario` is a scenario document. */
export interface ScenarioPreset {
  readonly id: string;
  /** `title` and `watch` are keys in the presentation's texts. */
  readonly title: string;
  readonly watch: string;
  readonly scenario: Json;
}

/** One numbered rule of an algorithm's pseudocode. */
export interface PseudocodeRule {
  readonly id: string;
  /** Citation for the rule: the paper and its section. */
  readonly source: string;
  /** The heading (a handler name) under which the rule is listed. */
  readonly group: string;
  /** The pseudocode, one entry per line, indented by two spaces per level. */
  readonly lines: readonly string[];
}

/** One condition of a rule, as evaluated in a particular step. */
export interface RuleCondition {
  /** The condition as written in the pseudocode, such as `its term > currentTerm`. */
  readonly text: string;
  /**
   * The condition with actual values substituted, such as `2 > 1`. Empty if `text` needs no values.
   */
  readonly value: string;
  readonly holds: boolean;
}

/**
 * Explains, by rule ID, why a rule was or was not applied, based on a step's message and prior
 * state. Each function returns null if the step never reached the rule, or else its conditions,
 * which all hold exactly when the rule was applied (an empty list means it is unconditional).
 * Loaded on demand; runs do not depend on it.
 */
export type RuleConditionTable = {
  readonly [rule: string]: (step: Step) => readonly RuleCondition[] | null;
};
