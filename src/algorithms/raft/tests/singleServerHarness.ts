/**
 * A single server for handler unit tests, with a configurable initial state, a fake context that
 * records effects, and methods to deliver messages.
 */
import type { AnyMessage, NodeId } from '../../../engine/protocol';
import { appendToList, emptyList } from '../../../lib/collections/persistentList';
import type { ProtocolLayer } from '../../../engine/protocol';
import { layer } from '../protocol/layer';
import { resolveParams } from '../protocol/params';
import type {
  Log,
  MessageCtx,
  Messages,
  RaftParams,
  RaftState,
  TimerName,
} from '../protocol/types';

/** Raft's layer with the types of its handlers, which `defineLayer` erases. */
export const typedLayer = layer as unknown as ProtocolLayer<
  RaftState,
  Messages,
  TimerName,
  RaftParams
>;

/** Overrides for the test server's default state and parameters. */
export interface TestServerOptions {
  readonly nodes?: number;
  readonly term?: number;
  readonly votedFor?: NodeId | null;
  /** The term of each log entry. */
  readonly log?: readonly number[];
  readonly role?: RaftState['role'];
  readonly state?: Partial<RaftState>;
  readonly params?: Partial<RaftParams>;
}

export function createLogFromTerms(...terms: readonly number[]): Log {
  return appendToList(emptyList(), ...terms.map((term) => ({ term, command: null })));
}

/**
 * A server under test. `did` lists the handlers' effects in order as short strings, such as `send
 * n2 RequestVote` or `persist`.
 */
export interface TestServer {
  readonly s: RaftState;
  readonly did: readonly string[];
  readonly sent: readonly { readonly to: NodeId; readonly message: AnyMessage }[];
  receive<T extends keyof Messages & string>(
    from: NodeId,
    type: T,
    message: Messages[T],
  ): TestServer;
  fireTimer(timer: TimerName): TestServer;
  request(key: string, value: string): TestServer;
  /** The last message sent. */
  readonly last: AnyMessage | undefined;
}

/** Creates server n1 in a cluster of n1 to nN. */
export function createTestServer(options: TestServerOptions = {}): TestServer {
  const all = Array.from({ length: options.nodes ?? 3 }, (_, i) => `n${i + 1}`);

  const env = {
    self: 'n1',
    all,
    peers: all.slice(1),
    neighbors: all.slice(1),
    diameter: 1,
    of: () => all,
    rank: () => 0,
    params: { ...resolveParams({}), ...options.params },
  };
  const s: RaftState = {
    ...typedLayer.init(env),
    role: options.role ?? 'follower',
    ...options.state,
  };
  s.stable = {
    currentTerm: options.term ?? 0,
    votedFor: options.votedFor ?? null,
    log: createLogFromTerms(...(options.log ?? [])),
    snapshot: null,
  };

  const did: string[] = [];
  const sent: { to: NodeId; message: AnyMessage }[] = [];
  const send = (to: NodeId, message: AnyMessage): void => {
    sent.push({ to, message });
    did.push(`send ${to} ${message.type}`);
  };
  const createContext = (from: NodeId): MessageCtx => ({
    ...env,
    now: 0,
    wallTime: 0,
    from,
    send,
    reply: (message) => send(from, message),
    broadcast: (message) => env.peers.forEach((peer) => send(peer, message)),
    setTimer: (name) => void did.push(`set ${name}`),
    cancelTimer: (name) => void did.push(`cancel ${name}`),
    random: { between: (lo, hi) => Math.floor((lo + hi) / 2) },
    becomes: (role, why) => void did.push(`becomes ${role} ${why}`),
    believes: (leader, attempt) => void did.push(`believes ${leader} ${attempt}`),
    attempt: (key) => void did.push(`attempt ${key}`),
    persist: () => void did.push('persist'),
    rule: (id) => void did.push(id),
    when: (id, holds) => {
      if (holds) did.push(id);
      return holds;
    },
    given: (_id, holds) => holds,
    note: (text) => void did.push(`note ${text}`),
    down: () => null,
    up: () => undefined,
    spawn: () => undefined,
    refuse: () => undefined,
  });

  const testServer: TestServer = {
    s,
    did,
    sent,
    receive: (from, type, message) => {
      typedLayer.on[type](s, message, createContext(from));
      return testServer;
    },
    fireTimer: (timer) => {
      typedLayer.timeouts[timer](s, createContext(''), '');
      return testServer;
    },
    request: (key, value) => {
      typedLayer.onRequest?.(s, { put: [key, value] }, createContext(''));
      return testServer;
    },
    get last() {
      return sent[sent.length - 1]?.message;
    },
  };
  return testServer;
}
