/**
 * A test harness for a single Garcia-Molina node. It starts from a given state, handles one call,
 * reply or timeout at a time, and records the effects in a mock context.
 */
import type { AnyMessage, NodeId } from '../../../../engine/protocol';
import { resolveOriginal } from '../../protocol/params';
import type {
  OriginalMessageContext,
  OriginalMessages,
  OriginalState,
  OriginalTimer,
} from '../../protocol/types';
import { original } from '../../protocol/garcia-molina/layer';

/** The node under test is `self`, in a cluster of nodes n1 to nN. */
export interface Given {
  readonly self: NodeId;
  readonly nodes?: number;
  readonly state?: Partial<OriginalState>;
}

type Fields = { readonly [field: string]: unknown };

/**
 * A node under test. `effects` lists what its handlers did, in order, such as `send n2 Halt` or
 * `set callWait 50`.
 */
export interface One {
  readonly s: OriginalState;
  readonly did: readonly string[];
  /** Returns the effects after the first `lines` entries. */
  since(lines: number): readonly string[];
  start(): One;
  call(from: NodeId, type: keyof OriginalMessages, fields?: Fields): One;
  /** Delivers a reply to the pending call, unless `fields` overrides the call ID. */
  answer(from: NodeId, type: keyof OriginalMessages, fields?: Fields): One;
  ring(timer: OriginalTimer): One;
}

export function one(given: Given): One {
  const { self, nodes = 5 } = given;
  const all = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
  const env = {
    self,
    all,
    peers: all.filter((id) => id !== self),
    of: () => all,
    rank: (id: NodeId) => Number(id.slice(1)),
    params: resolveOriginal({}),
  };
  const s: OriginalState = { ...original.init(env), ...given.state };
  const did: string[] = [];
  const write = (line: string): void => void did.push(line);
  const send = (to: NodeId, message: AnyMessage): void => {
    const { type, normal } = message;
    const word = normal === undefined ? '' : normal === true ? ' yes' : ' no';
    write(`send ${to} ${type}${word}`);
  };
  const context = (from: NodeId): OriginalMessageContext => ({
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
  const hand = (from: NodeId, type: keyof OriginalMessages, message: object): One => {
    const handle = original.on[type] as (
      state: OriginalState,
      message: object,
      ctx: OriginalMessageContext,
    ) => void;
    handle(s, message, context(from));
    return node;
  };
  const node: One = {
    s,
    did,
    since: (lines) => did.slice(lines),
    start: () => {
      original.onStart(s, context(''));
      return node;
    },
    call: (from, type, fields) => hand(from, type, { call: 7, ...fields }),
    answer: (from, type, fields) => hand(from, type, { call: s.call, ...fields }),
    ring: (timer) => {
      original.timeouts[timer](s, context(''), '');
      return node;
    },
  };
  return node;
}
