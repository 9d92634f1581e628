/**
 * A single server for handler unit tests, with a configurable initial state, a fake context that
 * records effects, and methods to deliver messages.
 */
import type { AnyMessage, NodeId } from '../../../engine/protocol';
import { append, empty } from '../../../lib/list';
import { params as specs, resolveParams } from '../protocol/params';
import { raft } from '../protocol/layer';
import type {
  Log,
  RaftMessageContext,
  RaftMessages,
  RaftParams,
  RaftState,
  RaftTimer,
} from '../protocol/types';

/** Overrides for the test server's default state and parameters. */
export interface Given {
  readonly nodes?: number;
  readonly term?: number;
  readonly votedFor?: NodeId | null;
  /** The term of each log entry. */
  readonly log?: readonly number[];
  readonly role?: RaftState['role'];
  readonly state?: Partial<RaftState>;
  readonly params?: Partial<RaftParams>;
}

export function logOf(...terms: readonly number[]): Log {
  return append(empty(), ...terms.map((term) => ({ term, command: null })));
}

/**
 * A server under test. `did` lists the handlers' effects in order as short strings, such as `send
 * n2 RequestVote` or `persist`.
 */
export interface Server {
  readonly s: RaftState;
  readonly did: readonly string[];
  readonly sent: readonly { readonly to: NodeId; readonly message: AnyMessage }[];
  receive<T extends keyof RaftMessages & string>(
    from: NodeId,
    type: T,
    message: RaftMessages[T],
  ): Server;
  ring(timer: RaftTimer): Server;
  request(key: string, value: string): Server;
  /** The last message sent. */
  readonly last: AnyMessage | undefined;
}

/** Creates server n1 in a cluster of n1 to nN. */
export function server(given: Given = {}): Server {
  const all = Array.from({ length: given.nodes ?? 3 }, (_, i) => `n${i + 1}`);
  const defaults = Object.fromEntries(specs.map((spec) => [spec.name, spec.default]));
  const env = {
    self: 'n1',
    all,
    peers: all.slice(1),
    of: () => all,
    rank: () => 0,
    params: { ...resolveParams(defaults), ...given.params },
  };
  const s: RaftState = { ...raft.init(env), role: given.role ?? 'follower', ...given.state };
  s.stable = {
    currentTerm: given.term ?? 0,
    votedFor: given.votedFor ?? null,
    log: logOf(...(given.log ?? [])),
    snapshot: null,
  };

  const did: string[] = [];
  const sent: { to: NodeId; message: AnyMessage }[] = [];
  const send = (to: NodeId, message: AnyMessage): void => {
    sent.push({ to, message });
    did.push(`send ${to} ${message.type}`);
  };
  const contextFrom = (from: NodeId): RaftMessageContext => ({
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

  const it: Server = {
    s,
    did,
    sent,
    receive: (from, type, message) => {
      raft.on[type](s, message, contextFrom(from));
      return it;
    },
    ring: (timer) => {
      raft.timeouts[timer](s, contextFrom(''), '');
      return it;
    },
    request: (key, value) => {
      raft.onRequest?.(s, { put: [key, value] }, contextFrom(''));
      return it;
    },
    get last() {
      return sent[sent.length - 1]?.message;
    },
  };
  return it;
}
