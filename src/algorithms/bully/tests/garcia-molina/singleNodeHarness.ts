/**
 * A test harness for a single Garcia-Molina node. It starts from a given state, handles one call,
 * reply or timeout at a time, and records the effects in a mock context.
 */
import type { AnyMessage, NodeId, ProtocolLayer } from '../../../../engine/protocol';
import { applyAlgorithmVariant } from '../../../../engine/algorithmVariants';
import { algorithm } from '../../index';
import type {
  MessageContext,
  Messages,
  Params,
  State,
  Timer,
} from '../../protocol/garcia-molina/types';
import { layer as untypedLayer } from '../../protocol/garcia-molina/layer';

const layer = untypedLayer as unknown as ProtocolLayer<State, Messages, Timer, Params>;

/** The node under test is `self`, in a cluster of nodes n1 to nN. */
export interface TestNodeOptions {
  readonly self: NodeId;
  readonly nodes?: number;
  readonly state?: Partial<State>;
}

type Fields = { readonly [field: string]: unknown };

/**
 * A node under test. `effects` lists what its handlers did, in order, such as `send n2 Halt` or
 * `set callWait 50`.
 */
export interface TestNode {
  readonly s: State;
  readonly effects: readonly string[];
  /** Returns the effects after the first `lines` entries. */
  effectsSince(lines: number): readonly string[];
  start(): TestNode;
  call(from: NodeId, type: keyof Messages, fields?: Fields): TestNode;
  /** Delivers a reply to the pending call, unless `fields` overrides the call ID. */
  receiveReply(from: NodeId, type: keyof Messages, fields?: Fields): TestNode;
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
    rank: (id: NodeId) => Number(id.slice(1)),
    params: applyAlgorithmVariant(algorithm, 'garcia-molina').resolveParams({}) as Params,
  };
  const s: State = { ...layer.init(env), ...options.state };
  const effects: string[] = [];
  const record = (line: string): void => void effects.push(line);
  const send = (to: NodeId, message: AnyMessage): void => {
    const { type, normal } = message;
    const suffix = normal === undefined ? '' : normal === true ? ' yes' : ' no';
    record(`send ${to} ${type}${suffix}`);
  };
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
  const deliver = (from: NodeId, type: keyof Messages, message: object): TestNode => {
    const handle = layer.on[type] as (state: State, message: object, ctx: MessageContext) => void;
    handle(s, message, createContext(from));
    return node;
  };
  const node: TestNode = {
    s,
    effects,
    effectsSince: (lines) => effects.slice(lines),
    start: () => {
      layer.onStart(s, createContext(''));
      return node;
    },
    call: (from, type, fields) => deliver(from, type, { call: 7, ...fields }),
    receiveReply: (from, type, fields) => deliver(from, type, { call: s.call, ...fields }),
    fireTimer: (timer) => {
      layer.timeouts[timer](s, createContext(''), '');
      return node;
    },
  };
  return node;
}
