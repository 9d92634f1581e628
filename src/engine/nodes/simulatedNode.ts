/**
 * The kernel's record of one simulated node: its protocol layers with their states and timers, its
 * clock, its inbox and any pending disk write. Contains no protocol behavior.
 */
import { RandomStream } from '../../lib/seededRandomStream';
import type { RandomStreamState } from '../../lib/seededRandomStream';
import { toLocalTime } from './nodeClock';
import type { NodeClock } from './nodeClock';
import { compileMessageSchema, hashStringCached } from '../network/messageHashing';
import type { CompiledMessageSchema } from '../network/messageHashing';
import type { LayerRuleDecision } from './handlerContext';
import type {
  AnyMessage,
  Attempt,
  NodeEnv,
  Json,
  NodeId,
  ClientOperation,
  ProtocolLayer,
  LayerState,
  Micros,
  Topology,
} from '../protocol';
import type { ActorSpec, DiskLatencySpec, RunSpec } from '../types/runSpec';

/** A protocol layer's message type, precompiled for sending and hashing. */
export interface CompiledMessageType {
  /** The type name without a layer prefix. */
  readonly name: string;
  /**
   * The type name that is sent. For an embedded protocol it has a prefix, as in `raft/RequestVote`.
   */
  readonly wire: string;
  readonly word: number;
  readonly schema: CompiledMessageSchema;
  /**
   * The protocol layer that sends this message type. Cached because most messages go to the same
   * layer on another node.
   */
  readonly part: ProtocolLayer;
  readonly handler: ProtocolLayer['on'][string] | undefined;
}

/** A message in flight with its routing and timing data. Immutable, so snapshots can share it. */
export interface MessageEnvelope {
  readonly sent: number;
  readonly from: number;
  readonly to: number;
  /** Index of the destination layer among the actor's layers. */
  readonly part: number;
  readonly type: CompiledMessageType;
  readonly message: AnyMessage;
  readonly number: number;
  readonly copy: boolean;
  readonly sentUs: Micros;
  readonly arrivesUs: Micros;
  /**
   * The reason the message will be dropped, as the `MESSAGE_STATUS_CODES` value `lost`, `byHand` or
   * `crashed`. It is 0 if the message will be delivered.
   */
  readonly plannedFate: number;
  /** True if the user, rather than the network, decided when the message arrives or is dropped. */
  readonly byHand: boolean;
}

/**
 * One timer of a node, identified by name and key. Restarting it for a later time leaves its entry
 * in the event queue.
 */
export interface TimerSlot {
  readonly part: number;
  readonly name: string;
  /** Hash of the timer name. */
  readonly word: number;
  readonly key: string;
  armed: boolean;
  setUs: Micros;
  dueUs: Micros;
  /** Due time on the node's local clock. Stays fixed when the clock rate changes. */
  localUs: Micros;
  /** True if the user decides when the timer fires, by forcing it or by holding it back. */
  byHand: boolean;
  /**
   * Sequence number assigned when the timer was armed. Breaks ties between events at the same time.
   */
  seq: number;
  /** The time of the timer's entry in the event queue, or -1 if it has none. */
  entryUs: Micros;
  entrySeq: number;
}

/** One node's instance of a protocol layer. */
export interface ProtocolLayerInstance {
  readonly name: string;
  readonly part: ProtocolLayer;
  /** These two are copied from `part`, whose shape differs between algorithms, because every message reads them. */
  readonly ordered: ProtocolLayer['ordered'];
  readonly onConnect: ProtocolLayer['onConnect'];
  readonly env: NodeEnv;
  readonly types: readonly CompiledMessageType[];
  readonly net: RandomStream;
  readonly nodeRandom: RandomStream;
  state: LayerState;
  /** The persistent state as last written to disk. */
  durable: object;
}

/**
 * A disk write in progress, with the handler's state and effects that are deferred until it
 * completes.
 */
export interface PendingDiskWrite {
  /** Completion time. Infinite while the disk is stuck. */
  readonly untilUs: Micros;
  /**
   * Identifies the queue entry that completes this write. Earlier entries become obsolete when the
   * disk gets stuck.
   */
  readonly turn: number;
  readonly writeUs: Micros;
  /** The state that each protocol layer will have once the write completes. */
  readonly states: readonly LayerState[];
  readonly durables: readonly object[];
  readonly effects: readonly DeferredEffect[];
}

/**
 * An effect that is deferred until a disk write completes. `part` is the index of the layer that
 * requested it.
 */
export type DeferredEffect =
  | {
      readonly do: 'send';
      readonly part: number;
      readonly to: NodeId;
      readonly message: AnyMessage;
    }
  | {
      readonly do: 'setTimer';
      readonly part: number;
      readonly name: string;
      readonly us: Micros;
      readonly key: string;
    }
  | {
      readonly do: 'cancelTimer';
      readonly part: number;
      readonly name: string;
      readonly key: string;
    }
  | { readonly do: 'becomes'; readonly part: number; readonly role: string; readonly why: string }
  | {
      readonly do: 'believes';
      readonly part: number;
      readonly leader: NodeId | null;
      readonly attempt: Attempt | null;
    }
  | { readonly do: 'attempt'; readonly part: number; readonly key: Attempt }
  | { readonly do: 'rule'; readonly part: number; readonly id: string }
  | { readonly do: 'reason'; readonly part: number; readonly reason: LayerRuleDecision }
  | { readonly do: 'note'; readonly part: number; readonly text: string }
  | { readonly do: 'spawn'; readonly node: NodeId; readonly us: Micros };

/** A client request or named action that a user or a workload sends to a node. */
export type ExternalNodeRequest = {
  /** Index of the command that issued the request. */
  readonly command: number;
} & ({ readonly op: ClientOperation } | { readonly action: string; readonly args: Json });

/** An item queued in the inbox of a busy or paused actor. */
export type InboxItem =
  | { readonly what: 'message'; readonly flying: MessageEnvelope }
  | { readonly what: 'timer'; readonly slot: number; readonly seq: number }
  | { readonly what: 'asked'; readonly asked: ExternalNodeRequest }
  | { readonly what: 'written' };

export interface Actor {
  readonly id: NodeId;
  readonly index: number;
  readonly kind: string;
  readonly candidate: boolean;
  readonly priority: number;
  /** Holds the node's current parameters. Its protocol layers share this object. */
  readonly env: { params: object };
  readonly parts: readonly ProtocolLayerInstance[];
  readonly disk: RandomStream;
  slots: TimerSlot[];
  clock: NodeClock;
  up: boolean;
  /**
   * True if the last crash killed only the process. The machine is then still up and refuses
   * connections.
   */
  isHostUp: boolean;
  /** True once `onStart` or `onRestart` has begun. The actor handles no events before that. */
  started: boolean;
  paused: boolean;
  /** The kind of inbox item to handle first when a pause ends. */
  resumeFirst: 'timers' | 'messages';
  /**
   * The number of pauses so far. It prevents the scheduled end of an earlier pause from ending a
   * later one.
   */
  pauses: number;
  writing: PendingDiskWrite | null;
  writeTime: DiskLatencySpec;
  /** True while the disk is stuck and no write completes. */
  stuck: boolean;
  /**
   * Number of disk write completions scheduled so far. Used to recognize outdated completions in
   * the event queue.
   */
  writeTurns: number;
  incarnation: number;
  role: string;
  leader: NodeId | null;
  attempt: Attempt | null;
  inbox: InboxItem[];
  /** True if the queue already has an entry to handle the next inbox item. */
  draining: boolean;
}

/** A snapshot of an actor's mutable state. */
export interface ActorState {
  readonly parts: readonly {
    readonly state: LayerState;
    readonly durable: object;
    readonly net: RandomStreamState;
    readonly nodeRandom: RandomStreamState;
  }[];
  readonly disk: RandomStreamState;
  readonly slots: readonly TimerSlot[];
  readonly rest: Pick<
    Actor,
    | 'clock'
    | 'up'
    | 'isHostUp'
    | 'started'
    | 'paused'
    | 'resumeFirst'
    | 'pauses'
    | 'writing'
    | 'writeTime'
    | 'stuck'
    | 'writeTurns'
    | 'incarnation'
    | 'role'
    | 'leader'
    | 'attempt'
    | 'draining'
  >;
  readonly inbox: readonly InboxItem[];
}

/**
 * Compiled message types by layer and prefix. Layers are constants, so each is compiled only once.
 */
const compiledTypesCache = new WeakMap<
  ProtocolLayer,
  Map<string, readonly CompiledMessageType[]>
>();

function getMessageTypes(part: ProtocolLayer, prefix: string): readonly CompiledMessageType[] {
  let byPrefix = compiledTypesCache.get(part);
  if (byPrefix === undefined) compiledTypesCache.set(part, (byPrefix = new Map()));
  let types = byPrefix.get(prefix);
  if (types === undefined) byPrefix.set(prefix, (types = compileTypes(part, prefix)));
  return types;
}

function compileTypes(part: ProtocolLayer, prefix: string): readonly CompiledMessageType[] {
  const types: CompiledMessageType[] = [];
  // oxlint-disable-next-line conclave/no-restricted-syntax -- the result is a lookup table, so key order cannot affect a run
  for (const [type, fields] of Object.entries({ ...part.messages, ...part.sends })) {
    const wire = prefix + type;
    const schema = compileMessageSchema(fields);
    types.push({
      name: type,
      wire,
      word: hashStringCached(wire),
      schema,
      part,
      handler: part.on[type],
    });
  }
  return types;
}

/**
 * The node IDs, peers and priorities of a cluster. Cached because every run in a batch has the same
 * nodes.
 */
interface Roster {
  readonly all: ReadonlyMap<string, readonly NodeId[]>;
  readonly of: (kind: string) => readonly NodeId[];
  readonly peers: ReadonlyMap<NodeId, readonly NodeId[]>;
  readonly rank: (id: NodeId) => number;
}

const rosters = new WeakMap<readonly ActorSpec[], Roster>();

function getRoster(actors: readonly ActorSpec[]): Roster {
  return rosters.get(actors) ?? createRoster(actors);
}

function createRoster(actors: readonly ActorSpec[]): Roster {
  const all = new Map<string, NodeId[]>();
  for (const { id, kind } of actors) all.set(kind, [...(all.get(kind) ?? []), id]);
  const ranks = new Map(actors.map((actor) => [actor.id, actor.priority]));
  const roster: Roster = {
    all,
    of: (kind) => all.get(kind) ?? [],
    peers: new Map(
      actors.map(({ id, kind }) => [id, (all.get(kind) ?? []).filter((other) => other !== id)]),
    ),
    rank: (id) => ranks.get(id) ?? 0,
  };
  rosters.set(actors, roster);
  return roster;
}

class ActorEnv implements NodeEnv {
  readonly peers: readonly NodeId[];
  readonly neighbors: readonly NodeId[];
  readonly diameter: number;
  readonly all: readonly NodeId[];
  readonly rank: (id: NodeId) => number;
  readonly of: (kind: string) => readonly NodeId[];

  constructor(
    { all, of, peers, rank }: Roster,
    readonly self: NodeId,
    kind: string,
    public params: object,
    topology: Topology | null,
  ) {
    this.peers = peers.get(self) ?? [];
    this.neighbors = topology?.neighbors.get(self) ?? this.peers;
    this.diameter = topology?.diameter ?? Math.min(1, this.peers.length);
    this.all = all.get(kind) ?? [];
    this.rank = rank;
    this.of = of;
  }
}

/** Creates an actor in its state before `onStart`. */
export function createSimulatedNode(
  spec: RunSpec,
  of: ActorSpec,
  index: number,
  params: object,
): Actor {
  const kind = spec.algorithm.kinds[of.kind];
  if (kind === undefined) {
    throw new Error(`Algorithm ${spec.algorithm.id} has no kind of node named ${of.kind}`);
  }
  const env = new ActorEnv(getRoster(spec.actors), of.id, of.kind, params, spec.topology);
  const stream = of.stream ?? of.id;
  const parts = kind.order.map((name, position): ProtocolLayerInstance => {
    const part = kind.parts[name];
    if (part === undefined) throw new Error(`Kind ${of.kind} lists no part named ${name}`);
    const state = part.init(env);
    part.loadInitialDisk?.(state, spec.initial.state, env);
    return {
      name,
      part,
      ordered: part.ordered,
      onConnect: part.onConnect,
      env,
      types: getMessageTypes(part, position === 0 || part.plain === true ? '' : `${name}/`),
      net: new RandomStream(`${spec.seed}/net:${stream}:${name}`),
      nodeRandom: new RandomStream(`${spec.seed}/node:${stream}:${name}`),
      state,
      durable: { ...state.stable },
    };
  });
  const clock = spec.clocks.get(of.id);
  return {
    id: of.id,
    index,
    kind: of.kind,
    candidate: of.candidate,
    priority: of.priority,
    env,
    parts,
    disk: new RandomStream(`${spec.seed}/disk:${stream}`),
    slots: createTimerSlots(parts),
    clock: { trueUs: 0, localUs: 0, aheadUs: clock?.offsetUs ?? 0, ppm: clock?.ppm ?? 0 },
    up: true,
    isHostUp: true,
    started: false,
    paused: false,
    resumeFirst: 'timers',
    pauses: 0,
    writing: null,
    writeTime: spec.disks.get(of.id) ?? spec.disk,
    stuck: false,
    writeTurns: 0,
    incarnation: 1,
    role: '',
    leader: null,
    attempt: null,
    inbox: [],
    draining: false,
  };
}

/**
 * Creates a slot for each timer that the layers declare. Uses plain loops because it runs for every
 * node of every run.
 */
function createTimerSlots(parts: readonly ProtocolLayerInstance[]): TimerSlot[] {
  const slots: TimerSlot[] = [];
  for (let part = 0; part < parts.length; part++) {
    const { timers } = (parts[part] as ProtocolLayerInstance).part;
    for (const name of timers) slots.push(createUnarmedTimer(part, name, ''));
  }
  return slots;
}

export function createUnarmedTimer(part: number, name: string, key: string): TimerSlot {
  // Use one object literal without a spread, which is fastest. Nearly every event sets a timer.
  return {
    part,
    name,
    word: hashStringCached(name),
    key,
    armed: false,
    setUs: 0,
    dueUs: 0,
    localUs: 0,
    byHand: false,
    seq: -1,
    entryUs: -1,
    entrySeq: -1,
  };
}

/**
 * A spread would give the copy another shape than the original, which slows down every timer.
 * `Object.assign` keeps the shape, but is slow enough to dominate a snapshot.
 */
function copyTimer(slot: TimerSlot): TimerSlot {
  const { part, name, word, key, armed, setUs, dueUs, localUs, byHand, seq } = slot;
  const { entryUs, entrySeq } = slot;
  return { part, name, word, key, armed, setUs, dueUs, localUs, byHand, seq, entryUs, entrySeq };
}

export function getNodeLocalTime(actor: Actor, us: Micros): Micros {
  return toLocalTime(actor.clock, us);
}

/** True if the actor cannot handle events now: it is writing, paused or not yet started. */
export function isNodeBusy(actor: Actor): boolean {
  return actor.writing !== null || actor.paused || !actor.started;
}

export function saveSimulatedNodeState(actor: Actor): ActorState {
  const { clock, up, isHostUp, started, paused, resumeFirst, pauses, writing } = actor;
  const { writeTime, stuck, writeTurns, incarnation, role, leader, attempt, draining } = actor;
  return {
    parts: actor.parts.map((runtime) => ({
      state: runtime.part.copyState(runtime.state),
      durable: runtime.durable,
      net: runtime.net.save(),
      nodeRandom: runtime.nodeRandom.save(),
    })),
    disk: actor.disk.save(),
    slots: actor.slots.map(copyTimer),
    rest: {
      clock,
      up,
      isHostUp,
      started,
      paused,
      resumeFirst,
      pauses,
      writing,
      writeTime,
      stuck,
      writeTurns,
      incarnation,
      role,
      leader,
      attempt,
      draining,
    },
    inbox: actor.inbox.slice(),
  };
}

export function restoreSimulatedNodeState(actor: Actor, saved: ActorState): void {
  Object.assign(actor, saved.rest);
  actor.inbox = saved.inbox.slice();
  actor.slots = saved.slots.map(copyTimer);
  actor.disk.load(saved.disk);
  actor.parts.forEach((runtime, part) => {
    const { state, durable, net, nodeRandom } = saved.parts[part]!;
    runtime.state = runtime.part.copyState(state);
    runtime.durable = durable;
    runtime.net.load(net);
    runtime.nodeRandom.load(nodeRandom);
  });
}

/** True if the `timeout` command may fire the timer in this slot. */
export function canFireTimer({ slots, parts }: Actor, index: number): boolean {
  const { armed, part } = slots[index] as TimerSlot;
  return armed || parts[part]?.part.firesOnlySetTimers !== true;
}
