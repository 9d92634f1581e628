/**
 * A test harness for a single Bully node. It starts from a given state, handles one message or
 * timeout at a time, and records the effects in a mock context.
 */
import type { AnyMessage, NodeId } from '../../../engine/protocol';
import { resolveParams } from '../protocol/params';
import { bully } from '../protocol/layer';
import type {
  BullyMessageContext,
  BullyMessages,
  BullyParams,
  BullyState,
  BullyTimer,
} from '../protocol/types';

/** The node under test is `self`, in a cluster of nodes n1 to nN. */
export interface Given {
  readonly self: NodeId;
  readonly nodes?: number;
  readonly state?: Partial<BullyState>;
  readonly params?: Partial<BullyParams>;
  readonly rank?: (id: NodeId) => number;
}

/**
 * A node under test. `effects` lists what its handlers did, in order, such as `send n2 ELECTION` or
 * `set okWait 50`.
 */
export interface One {
  readonly s: BullyState;
  readonly did: readonly string[];
  start(): One;
  seat(leader: NodeId | null): One;
  receive(from: NodeId, type: keyof BullyMessages): One;
  ring(timer: BullyTimer): One;
}

export function one(given: Given): One {
  const { self, nodes = 5 } = given;
  const all = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
  const env = {
    self,
    all,
    peers: all.filter((id) => id !== self),
    of: () => all,
    rank: given.rank ?? ((id: NodeId) => Number(id.slice(1))),
    params: { ...resolveParams({}), ...given.params },
  };
  const s: BullyState = { ...bully.init(env), ...given.state };
  const did: string[] = [];
  const write = (line: string): void => void did.push(line);
  const send = (to: NodeId, message: AnyMessage): void => write(`send ${to} ${message.type}`);
  const context = (from: NodeId): BullyMessageContext => ({
    ...env,
    from,
    now: 0,
    wallTime: 0,
    send,
    reply: (message) => send(from, message),
    broadcast: (message) => env.peers.forEach((to) => send(to, message)),
    setTimer: (name, us) => write(`set ${name} ${us / 1000}`),
    cancelTimer: () => undefined, // Not recorded: handlers also cancel idle timers.
    random: { between: (lo) => lo },
    becomes: (role, why) => write(`becomes ${role} (${why})`),
    believes: (leader) => write(`believes ${leader ?? 'nobody'}`),
    attempt: (key) => write(`attempt ${key}`),
    persist: () => write('persist'),
    rule: (id) => write(id),
    when: (id, holds) => {
      if (holds) write(id);
      return holds;
    },
    given: (_id, holds) => holds,
    note: () => undefined,
    down: () => null,
    up: () => undefined,
    spawn: () => undefined,
    refuse: () => undefined,
  });
  const node: One = {
    s,
    did,
    start: () => {
      bully.onStart(s, context(''));
      return node;
    },
    seat: (leader) => {
      bully.onSeat?.(s, { leader, logs: {} }, context(''));
      return node;
    },
    receive: (from, type) => {
      const ctx = context(from);
      if (type === 'COORDINATOR') bully.on.COORDINATOR(s, { leader: from }, ctx);
      else bully.on[type](s, {}, ctx);
      return node;
    },
    ring: (timer) => {
      bully.timeouts[timer](s, context(''), '');
      return node;
    },
  };
  return node;
}
