/**
 * The types shared by the kernel, the algorithms and all code that reads a run.
 *
 * Start reading at `ProtocolLayer`, the interface that an algorithm implements. `Context` is the
 * API available to handlers, and `WorldView` is the read-only state available to checkers and the
 * UI.
 */

import type { ProgramLanguage } from '../lib/programLanguage';
import type { ProgramWarningLog } from '../lib/programWarnings';
import type { RunLimitOverrides } from './runLimits';
import type { NullableFieldBrand } from '../lib/nullableMessageFields';
import type { GraphLayoutFunction, GraphSize, Topology, TopologySpec } from '../lib/topologyTypes';
import type { BugDescription } from './bugTypes';
import type { Presentation } from './presentationTypes';
import type { CommandSkipReason } from './skipReasons';
import type { ParamSpec } from './paramSpec';
import type { Fact, Step, RuleConditionValues, WorldView } from './runRecordTypes';

export type * from '../lib/topologyTypes';
export type * from './bugTypes';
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
 * The type of a message field, which determines how it is hashed and displayed. For a nullable
 * field, use `intOrNull`, `textOrNull` or `idOrNull`. `maybe` is an optional field, which is not
 * hashed when absent.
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
 * The fields of a message type. They are hashed in the order declared. `{ '*': 'json' }` allows any
 * fields.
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
 * Says which message types count as election messages. With `always`, every message of the type
 * counts. With `reply`, only replies to election messages count. A function decides for each
 * message.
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
  /** The peers to which this node can send, in list order. In a full mesh, these are all peers. */
  readonly neighbors: readonly NodeId[];
  /** The diameter of the topology in hops, ignoring faults. */
  readonly diameter: number;
  /** All nodes of the same kind, self included, in list order. */
  readonly all: readonly NodeId[];
  /** Returns all nodes of the named kind in list order, or an empty list for an unknown kind. */
  readonly of: (kind: string) => readonly NodeId[];
  /**
   * Returns a node's priority, where higher wins. The default is the node's position in the
   * scenario's node list, starting at 1.
   */
  readonly rank: (id: NodeId) => number;
  readonly params: Readonly<P>;
}

/** The leader and logs of a cluster that has already been running, from a scenario's `initial`. */
export interface InitialState {
  readonly leader: NodeId | null;
  /**
   * Each node's initial log, given as the term of each entry. Nodes that are not listed have an
   * empty log.
   */
  readonly logs: { readonly [node: NodeId]: readonly number[] };
  /** The term, epoch or promised ballot of the nodes for which the scenario states one. */
  readonly terms?: { readonly [node: NodeId]: number };
  /** Each listed node's vote in its initial term. Null if it has not voted. */
  readonly votedFor?: { readonly [node: NodeId]: NodeId | null };
}

/** A reason why no run can reach an initial state. `path` is relative to `initial`. */
export interface InitialStateProblem {
  readonly path: readonly string[];
  readonly problem: string;
  readonly hint: string;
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
  /** For resource limits only: a real node cannot know this. Absent outside a run. */
  countMessagesInFlight?(): number;
  /**
   * Sends a message. A message to the node itself is delivered as the next event and is left out of
   * message counts. In a topology, sending to a node that is not a neighbor is an error.
   */
  send(to: NodeId, message: MessageOf<M>): void;
  /** Sends to every neighbor in list order. */
  broadcast(message: MessageOf<M>): void;
  /**
   * Sets a timer to fire after `us` on this node's clock. Setting a timer with the same name and
   * key restarts it.
   */
  setTimer(name: T, us: Micros, key?: string): void;
  /** Cancels the timer with this name and key. Does nothing if the timer is not set. */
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
   * Records which node this node considers the leader, and in which term or ballot. `leader` is
   * null if it knows of none.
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
   * Records that a pseudocode rule without a condition, or an "else" branch, was applied. The UI
   * uses `values` to explain the step. Has no effect on the run.
   */
  rule(id: R, values?: RuleConditionValues): void;
  /**
   * Records the last condition of a pseudocode rule, and returns `holds`. If the condition holds,
   * the rule counts as applied. `values` are kept only if an observer asks for them, so passing
   * them is otherwise free.
   */
  when(id: R, holds: boolean, values?: RuleConditionValues): boolean;
  /**
   * Records a condition of a pseudocode rule other than its last one, and returns `holds`. Call in
   * the order of evaluation.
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
   * Restarts a crashed node after `us` of simulation time. Used by workloads that repair servers.
   */
  spawn(node: NodeId, us: Micros): void;
}

/**
 * Tells the application on a node that the node now considers a different node the leader, or none.
 */
export interface LeaderBeliefChange {
  /** The node now believed to be the leader; null if none is known. */
  readonly leader: NodeId | null;
  /** True if this node believes that it is the leader. */
  readonly mine: boolean;
  /**
   * A number that increases with each new leader, such as a term or ballot. Null if the algorithm
   * has no such number.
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

/** Describes how other nodes learn that a process has crashed. */
export interface ConnectionCloseSpec<S, T extends string> {
  /**
   * The type of message that the crashed process's machine sends to close a connection. The message
   * has no fields.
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
  /** True if the `timeout` command must skip a timer that is not set, because the handlers do not expect it. */
  readonly firesOnlySetTimers?: true;
  /** Returns the volatile state and the initial `stable`. Must be pure. */
  readonly init: Method<[env: NodeEnv<P>], S>;
  /** Returns a shallow copy of the state and of its `stable` object. Nested values are shared. */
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
  /**
   * Validates a scenario's `initial.terms` and `initial.votedFor` for the nodes that run this layer.
   * Without it, such scenarios are rejected.
   */
  readonly checkInitialTerms?: Method<
    [initial: InitialState, cluster: Pick<NodeEnv<P>, 'all' | 'params'>],
    readonly InitialStateProblem[]
  >;
  /**
   * Sets the persistent state of an embedded layer before the run begins. Such a layer is started
   * by its host, so it gets no `onInitialState` call.
   */
  readonly loadInitialDisk?: Method<[state: S, initial: InitialState, env: NodeEnv<P>]>;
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
   * Called when the node learns of a new leader or loses its leader. Only the node's last protocol
   * layer is called, within the same step.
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
   * True for an application (workload) layer. Its message types get no prefix. As a node's last
   * layer, it starts together with the node.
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

/** The sets of nodes that vote. A decision needs a majority in every set. */
export type VoterGroups = readonly (readonly NodeId[])[];

/**
 * Determines when a node counts as the leader. `majority`: a majority follows it. `component`: all
 * nodes connected to it follow it. `granted`: a service has granted it leadership.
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
    | 'textbookTiming'
  >
>;

/** How an algorithm runs under `"timing": "textbook"`, where one message delay is 1 ms. */
export interface TextbookTiming {
  /** Replacements for parameter defaults. A time in ms is a number of message delays. */
  readonly params: { readonly [name: string]: Json };
  /**
   * Timers that do not start, such as heartbeats and election timeouts. The `timeout` command still
   * fires them.
   */
  readonly backgroundTimers: readonly string[];
  /** The parameters that matter only if background timers run, by name. */
  readonly timerParams?: { readonly [name: string]: TextbookTimerParam };
  /** Only for the first release, in which a message that is never handled took until the scene's end. */
  readonly timesWaitingMessages?: boolean;
}

/** What it means under textbook timing if a scenario gives a value for a timeout or an interval. */
export type TextbookTimerParam =
  | {
      /** The background timers that then start, on the nodes that the value applies to. */
      readonly starts: readonly string[];
      /** Defaults for other parameters, which then count as given for all nodes. */
      readonly implies?: { readonly [name: string]: Json };
    }
  | {
      /** The value has no effect unless this other parameter is given too. */
      readonly needs: string;
    };

/** The topologies on which an algorithm runs. */
export interface TopologySupport {
  /** `any` accepts every connected graph. A `ring` follows the order of the nodes. */
  readonly requires: 'any' | 'tree' | 'ring';
  /** Applies if the scenario has no `topology`. If omitted, the nodes then form a full mesh. */
  readonly default?: TopologySpec;
  /**
   * Builds the graph. It comes with the algorithm, so that the page's first load does not include it.
   * Omitted if the algorithm only lays a logical ring over the full mesh.
   */
  readonly build?: (spec: TopologySpec, ids: readonly NodeId[], seed: string) => Topology | null;
  /** Positions the nodes of the graph. It comes with the algorithm for the same reason. */
  readonly layOut?: GraphLayoutFunction;
}

/** A node that cannot become the leader, such as a client. */
export interface NonCandidateNode {
  readonly id: NodeId;
  /** The kind of node. It must be a key of `Algorithm.kinds`. */
  readonly kind: string;
  /** Priority among nodes of the same kind; higher wins. Defaults to 0. */
  readonly priority?: number;
}

/** An application that runs on top of an election algorithm and uses its leader. */
export interface WorkloadRuntimeInfo {
  /** The ID by which a scenario selects this workload, in `workload.kind`. */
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
  /**
   * Returns the names of the duration metrics that are still growing because an outage has not
   * ended.
   */
  readonly ongoing?: (world: WorldView) => readonly string[];
}

/** A workload that has been attached to an algorithm. */
export interface AttachedWorkload extends WorkloadRuntimeInfo {
  /** The workload's own message types. These never count as votes or promises. */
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
   * True if nodes forward every copy of a message, so that network duplicates multiply at each hop.
   * Fuzz tests then expect such a run to hit a run limit.
   */
  readonly forwardsDuplicates?: true;
  /**
   * Returns what a node needs to rejoin after a fault has excluded it: a restart, or an election
   * started by a suspicion. Until then, checks do not require the node to have a leader. If this is
   * omitted or returns null, nodes rejoin by themselves. Time parameters are in milliseconds.
   */
  readonly rejoinsBy?: (params: {
    readonly [name: string]: Json;
  }) => 'restart' | 'suspicion' | null;
  /**
   * True if the algorithm can elect a leader only while a majority of candidates is connected.
   * Algorithms whose leadership rule is `majority` need not set this.
   */
  readonly quorum?: boolean;
  /**
   * Returns the voting members as `node` sees them, for algorithms with membership changes. If
   * `node` is null, the newest log decides. If two sets are returned, each needs a majority. If
   * this is omitted or returns null, all candidates vote.
   */
  readonly voters?: (world: WorldView, node: NodeId | null) => VoterGroups | null;
  /** True if node priorities decide or help to decide the winner. */
  readonly ranksNodes?: true;
  /** Variant names, with the default first. Empty if the algorithm has no variants. */
  readonly variantNames: readonly string[];
  /**
   * The properties that each variant overrides, by variant name. `applyAlgorithmVariant` applies
   * them before a run. The algorithm's own `params` lists the parameters of all variants.
   */
  readonly variants?: { readonly [variant: string]: VariantOverrides };
  readonly params: readonly ParamSpec[];
  /** The kinds of node in this algorithm, by name, such as `replica` or `candidate`. */
  readonly kinds: { readonly [kind: string]: NodeKind };
  readonly candidates: string;
  /**
   * Returns the nodes that can never become leader, such as a service's clients. They are listed
   * after the candidates. `params` includes defaults and has times in milliseconds.
   */
  readonly otherNodes?: (params: { readonly [name: string]: Json }) => readonly NonCandidateNode[];
  /** The attached workload, which adds its own layers and node kinds. */
  readonly workload?: AttachedWorkload;
  /** The deliberate bug that has been injected, if the scenario names one. */
  readonly bug?: BugDescription;
  /**
   * Converts validated parameters (times in milliseconds) to the form that handlers read
   * (microseconds).
   */
  readonly resolveParams: (params: { readonly [name: string]: Json }) => object;
  /**
   * Returns the translation keys of warnings about parameter values that the real system rejects or
   * that break its guarantees. The scenario still runs. The key `doubt.noLeader` warns that no
   * leader can last.
   */
  readonly getParamWarnings?: (params: object) => readonly string[];
  /**
   * Returns the node whose operations can actually take effect now, regardless of what the nodes
   * believe.
   */
  readonly authority: (
    world: WorldView,
  ) => { readonly leader: NodeId; readonly token: number } | null;
  /**
   * Returns the leader among the replicas of the coordination service, or null if there is none.
   * Commands use it for the `store-leader` target. Omitted if the algorithm uses no such service.
   */
  readonly storeLeader?: (world: WorldView) => NodeId | null;
  /**
   * The message types that count toward an election's message total (`protocolMessages`). If
   * omitted, none are counted.
   */
  readonly electionMessages?: ElectionMessages;
  readonly rules: readonly PseudocodeRule[];
  /** The conditions of the algorithm's rules, shown in the UI's Why panel. */
  readonly guards?: RuleConditionTable;
  readonly presentation: Presentation;
  /** The generic properties to check, in addition to those in the algorithm's `properties/` folder. */
  readonly checks?: ElectionPropertyChecks;
  /** The source code, if the algorithm is a user's program. */
  readonly program?: string;
  readonly programLanguage?: ProgramLanguage;
  /** The program's likely mistakes. Every run of this algorithm adds those that it finds. */
  readonly programWarnings?: ProgramWarningLog;
  /** For a program: runs `work`, which can read how much the handlers have computed. The count is the same on every machine. */
  readonly meterWork?: <T>(work: (getUsed: () => number) => T) => T;
  /** Omitted if the algorithm cannot run under textbook timing. */
  readonly textbookTiming?: TextbookTiming;
  /** Set only to repeat a run of an earlier release. */
  readonly runLimits?: RunLimitOverrides;
  /** Omitted if the algorithm needs a full mesh. */
  readonly topology?: TopologySupport;
}

export type ElectionPropertyId =
  | 'oneLeaderPerTerm'
  | 'highestIdWins'
  | 'lowestIdWins'
  | 'eventualLeader'
  | 'agreement'
  | 'stability';

/** Selects the generic election properties to check. `P` is the type of the resolved parameters. */
export interface ElectionPropertyChecks<P = object> {
  readonly properties: readonly ElectionPropertyId[];
  /** How long the algorithm may take to settle after the last fault. */
  readonly timeLimitUs: (params: P, graph: GraphSize) => Micros;
  /**
   * The longest message delay or disk write that the algorithm tolerates. A longer one counts as a
   * fault.
   */
  readonly maxDelayUs: (params: P) => Micros;
}

/** The source of a textbook exercise. */
export interface Citation {
  readonly author: string;
  readonly work: string;
  /** Where to find the exercise, such as a section or a figure. */
  readonly section: string;
}

/** A named example scenario, with a hint on what to watch. `scenario` is a scenario document. */
export interface ScenarioPreset {
  readonly id: string;
  /** The translation key of the scenario's title. */
  readonly title: string;
  readonly watch: string;
  readonly scenario: Json;
  /** A released scenario that another has replaced. It still opens by ID, but appears in no list. */
  readonly unlisted?: true;
  /** Set for the scenarios of the Textbook collection. */
  readonly citation?: Citation;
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
  /** The first and last line of the handler in `Algorithm.program`, starting at 1. */
  readonly sourceLines?: { readonly from: number; readonly to: number };
  /** The correct pseudocode, if an injected bug has replaced it with `lines`. */
  readonly correctLines?: readonly string[];
  /** Set if another layer has a rule with the same ID. True if the step ran this rule's layer. */
  readonly belongsTo?: (step: Step) => boolean;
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
 * Functions that explain why a rule was or was not applied in a step, by rule ID. Each returns the
 * rule's conditions, or null if the step never reached the rule. The rule was applied exactly when
 * all conditions hold. The table is loaded on demand and never affects a run.
 */
export type RuleConditionTable = {
  readonly [rule: string]: (step: Step) => readonly RuleCondition[] | null;
};
