/** The API for writing an election algorithm as a program. This file has no imports, so an editor can load it as text. */

/** A node's ID. Node n3 has the ID 3, unless the scenario gives other IDs. */
export type Id = number;

/** What a state, a message or a saved value can hold: JSON, sets and maps. */
export type Json =
  | null
  | boolean
  | number
  | string
  | Json[]
  | Set<Json>
  | Map<Json, Json | undefined>
  | { [key: string]: Json | undefined };

/** A node's variables. Add any others that you need, as long as they are JSON, sets or maps. */
export interface State {
  /** The node that this node considers the leader, which may be itself. Null if it knows of none. */
  leader: Id | null;
  /** The term, ballot or round number, if the algorithm has one. */
  term?: number;
  /** The role shown in the cluster view, such as `follower`, `candidate` or `leader`. */
  role?: string;
  /** The node's parent in a spanning tree, if the algorithm builds one. A topology highlights that edge. */
  parent?: Id | null;
}

/** The node on which a handler runs. */
export interface Node {
  /** This node's ID. */
  readonly id: Id;
  /** The IDs of all nodes, including this one, in ring order. */
  readonly all: Id[];
  /** The IDs of all other nodes. */
  readonly peers: Id[];
  /** The IDs of the nodes that this node can send to. In a full mesh, these are all its peers. */
  readonly neighbors: Id[];
  /** True if the scenario's `initiators` parameter names this node. By default, it names all nodes. */
  readonly isInitiator: boolean;
  /** The ID of the next node in the ring, whether or not it is up. */
  readonly next: Id;
  /** The ID of the previous node in the ring, whether or not it is up. */
  readonly previous: Id;
  /** This node's clock, in milliseconds. */
  readonly now: number;
  /** Sends a message to a neighbor. `type` must be the name of a handler in `onMessage`. */
  send(to: Id, type: string, body?: Json): void;
  /** Sends a message to all neighbors. */
  broadcast(type: string, body?: Json): void;
  /** Starts or restarts a timer from `onTimer`. With `maxMs`, it fires after a random time in the range. */
  setTimer(name: string, ms: number, maxMs?: number): void;
  /** Stops a timer. Does nothing if the timer is not set. */
  cancelTimer(name: string): void;
  /** Replaces the value on disk, which `init` receives after a restart. Later messages wait for the write. */
  persist(value: Json): void;
  /** Returns a random integer from `min` to `max`, inclusive. The scenario's seed determines it. */
  random(min: number, max: number): number;
  /** Attaches a line of output to the current event. `console.log` does the same. */
  log(...values: unknown[]): void;
}

/** A message body or a saved value. Annotate the parameter to give it a type. */
// oxlint-disable-next-line typescript/no-explicit-any -- only the program knows the shape of its own data
export type Payload = any;

/** The default export of a program. Handlers change `state` in place. */
export interface Program<S extends State = State> {
  /** Returns the node's state. After a restart, `saved` is the last value passed to `node.persist`. */
  init(node: Node, saved?: Payload): S;
  /** Runs after `init`, when the node starts or restarts. */
  onStart(state: S, node: Node): void;
  /** One handler for each message type. */
  onMessage: Record<string, (state: S, node: Node, message: Payload, from: Id) => void>;
  /** One handler for each timer. The first timer is the one that detects a failed leader. */
  onTimer?: Record<string, (state: S, node: Node) => void>;
  /** Properties to check in addition to eventual leader, agreement and stability. */
  properties?: ('oneLeaderPerTerm' | 'highestIdWins' | 'lowestIdWins')[];
  /** Message types that are sent periodically. They are drawn small. */
  heartbeats?: string[];
  /** Draws the nodes as a ring. */
  topology?: 'ring';
}
