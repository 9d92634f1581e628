/**
 * A test harness for a single Bully node. It starts from a given state, handles one message or
 * timeout at a time, and records the effects in a mock context.
 */
import type { AnyMessage, NodeId, ProtocolLayer } from '../../../engine/protocol';
import { algorithm } from '../index';
import { layer as untypedLayer } from '../protocol/election';
import type { MessageContext, Messages, Params, State, Timer } from '../protocol/types';

/** The layer with its exact types, for tests that call its handlers. */
export const layer = untypedLayer as unknown as ProtocolLayer<State, Messages, Timer, Params>;

/** The node under test is `self`, in a cluster of nodes n1 to nN. */
export interface TestNodeOptions {
  readonly self: NodeId;
  readonly nodes?: number;
  readonly state?: Partial<State>;
  readonly params?: Partial<Params>;
  readonly rank?: (id: NodeId) => number;
}

/**
 * A node under test. `effects` lists what its handlers did, in order, such as `send n2 ELECTION` or
 * `set okWait 50`.
 */
export interface TestNode {
  readonly s: State;
  readonly effects: readonly string[];
  start(): TestNode;
  startWithLeader(leader: NodeId | null): TestNode;
  receive(from: NodeId, type: keyof Messages): TestNode;
  fireTimer(timer: Timer): TestNode;
}

export function createTestNode(options: TestNodeOptions): TestNode {
  const { self, nodes = 5 } = options;
  const all = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
  const env = {
    self,
    all,
    peers: all.filter((id) => id !== self),
    neighbors: all.filter((id) => id !== self),
    diameter: 1,
    of: () => all,
    rank: options.rank ?? ((id: NodeId) => Number(id.slice(1))),
    params: { ...(algorithm.resolveParams({}) as Params), ...options.params },
  };
  const s: State = { ...layer.init(env), ...options.state };
  const effects: string[] = [];
  const record = (line: string): void => void effects.push(line);
  const send = (to: NodeId, message: AnyMessage): void => record(`send ${to} ${message.type}`);
  const createContext = (from: NodeId): MessageContext => ({
    ...env,
    from,
    now: 0,
    wallTime: 0,
    send,
    reply: (message) => send(from, message),
    broadcast: (message) => env.peers.forEach((to) => send(to, message)),
    setTimer: (name, us) => record(`set ${name} ${us / 1000}`),
    cancelTimer: () => undefined, // Timer cancellations are not recorded, because handlers also cancel timers that are not running.
    random: { between: (lo) => lo },
    becomes: (role, why) => record(`becomes ${role} (${why})`),
    believes: (leader) => record(`believes ${leader ?? 'nobody'}`),
    attempt: (key) => record(`attempt ${key}`),
    persist: () => record('persist'),
    rule: (id) => record(id),
    when: (id, holds) => {
      if (holds) record(id);
      return holds;
    },
    given: (_id, holds) => holds,
    note: () => undefined,
    down: () => null,
    up: () => undefined,
    spawn: () => undefined,
    refuse: () => undefined,
  });
  const node: TestNode = {
    s,
    effects,
    start: () => {
      layer.onStart(s, createContext(''));
      return node;
    },
    startWithLeader: (leader) => {
      layer.onInitialState?.(s, { leader, logs: {} }, createContext(''));
      return node;
    },
    receive: (from, type) => {
      const ctx = createContext(from);
      if (type === 'COORDINATOR') layer.on.COORDINATOR(s, { leader: from }, ctx);
      else layer.on[type](s, {}, ctx);
      return node;
    },
    fireTimer: (timer) => {
      layer.timeouts[timer](s, createContext(''), '');
      return node;
    },
  };
  return node;
}
