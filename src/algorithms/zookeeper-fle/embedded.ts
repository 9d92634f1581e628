/**
 * Fast Leader Election as an embeddable protocol layer. It wraps the standalone handlers to report
 * role changes and commits to the layer above, and adds calls to propose and read transactions. The
 * standalone algorithm does not use this module.
 */
import { inside, worldInside } from '../../engine/inside';
import type { Embedding } from '../../engine/inside';
import type {
  AnyMessage,
  Face,
  Guards,
  Json,
  NodeId,
  Ornament,
  Part,
  PartCall,
  PartState,
  RuleText,
  WorldView,
} from '../../engine/protocol';
import { slice } from '../../lib/list';
import { guardsOf } from '../../sdk/ruleTable';
import { face } from './presentation/visuals';
import { fle } from './protocol/layer';
import { rules, table } from './presentation/rules';
import { propose } from './protocol/serving';
import type {
  FleContext,
  FleMessages,
  FleParams,
  FleState,
  FleTimer,
  Role,
  Zxid,
} from './protocol/types';
import { lengthUpTo, written } from './protocol/zxid';

export type { FleParams, FleState } from './protocol/types';

/** Event sent to the layer above when this server's role changes. */
export interface StandingEvent {
  readonly call: 'standing';
  readonly role: Role;
  /**
   * The leader this server follows, or its own ID if it is the leader. Null until it is serving.
   */
  readonly leader: NodeId | null;
  /** The epoch this server is serving in, or 0 if it is not serving. */
  readonly epoch: number;
}

/** Derives the role that `ctx.becomes` would report from the server state and Zab phase. */
export function roleOf({ state, zab }: FleState): Role {
  if (state === 'LOOKING') return 'looking';
  if (state === 'LEADING') return zab === 'BROADCAST' ? 'leading' : 'elected';
  return zab === 'BROADCAST' ? 'following' : 'joining';
}

interface Before {
  readonly role: Role;
  readonly committed: Zxid;
}

/** Reports a handler's changes to the layer above: new commits first, then any role change. */
function tell(s: FleState, before: Before, ctx: FleContext): void {
  if (s.committed > before.committed) ctx.up({ call: 'committed' });
  const role = roleOf(s);
  if (role === before.role) return;
  const isServing = role === 'leading' || role === 'following';
  const leader = isServing ? s.vote.leader : null;
  const epoch = role === 'leading' ? s.epoch : s.stable.currentEpoch;
  const event: StandingEvent = {
    call: 'standing',
    role,
    leader: role === 'leading' ? ctx.self : leader,
    epoch: isServing ? epoch : 0,
  };
  ctx.up({ ...event });
}

type Handler<A extends readonly unknown[]> = (s: FleState, ...rest: A) => void;

/**
 * Wraps a handler so that it notifies the layer above. `ctxIndex` is the position of the context
 * among the arguments after the state.
 */
function telling<A extends readonly unknown[]>(handle: Handler<A>, ctxAt: 0 | 1): Handler<A> {
  return (s, ...rest) => {
    const before = { role: roleOf(s), committed: s.committed };
    handle(s, ...rest);
    tell(s, before, rest[ctxAt] as FleContext);
  };
}

/** Applies `wrapHandler` to every handler in a table. */
function allTelling<T extends object>(table: T, ctxAt: 0 | 1): T {
  // Handlers are looked up by name, so key order does not affect determinism.
  // oxlint-disable-next-line conclave/no-restricted-syntax -- see above: nothing of a run hangs on it
  const entries = Object.entries(table).map(
    ([name, handle]) =>
      [name, telling(handle as Handler<readonly unknown[]>, ctxAt)] as readonly [string, unknown],
  );
  return Object.fromEntries(entries) as T;
}

/** Proposes the commands as transactions. May only be called on an active leader. */
function onPropose(s: FleState, { commands }: PartCall, ctx: FleContext): Json {
  propose(s, commands as readonly string[], ctx);
  return null;
}

/** Returns the committed commands, starting at the zero-based log index `from`. */
function onRead(s: FleState, { from }: PartCall): Json {
  const until = Math.max(0, lengthUpTo(s.stable.log, s.committed));
  return slice(s.stable.log, Number(from), until).map(({ command }) => command);
}

/** Returns the log length, including uncommitted transactions. */
function onSize(s: FleState): Json {
  return s.stable.log.length;
}

/**
 * The `fle` layer for use below another layer. It omits `onRequest` because the upper layer handles
 * requests.
 */
export const embeddedFle: Part<FleState, FleMessages, FleTimer, FleParams> = {
  messages: fle.messages,
  timers: fle.timers,
  suspect: fle.suspect,
  ordered: true,
  init: fle.init,
  copyState: fle.copyState,
  onStart: fle.onStart,
  onRestart: fle.onRestart,
  ...(fle.connection && { connection: fle.connection }),
  ...(fle.refuse && { refuse: fle.refuse }),
  ...(fle.onConnect && { onConnect: fle.onConnect }),
  on: allTelling(fle.on, 1),
  timeouts: allTelling(fle.timeouts, 0),
  calls: {
    start: (s, _call, ctx) => {
      fle.onStart(s, ctx);
      return null;
    },
    restart: (s, _call, ctx) => {
      fle.onRestart(s, ctx);
      return null;
    },
    propose: onPropose,
    read: onRead,
    size: onSize,
  },
};

// ------------------------------------------------------- property checking and presentation

/** Describes `fle` as the second layer in nodes of the given kind. */
export function embeddingIn(kind: string): Embedding {
  return {
    kind,
    part: 'fle',
    place: 1,
    asked: ['RQ1'],
    roleOf: (state) => roleOf(state as FleState),
    beliefOf: (state) => {
      const s = state as FleState;
      const { leader } = s.vote;
      if (s.state === 'LEADING' && s.zab === 'BROADCAST') return { leader, attempt: s.epoch };
      return s.state === 'FOLLOWING' && s.synced
        ? { leader, attempt: s.stable.currentEpoch }
        : { leader: null, attempt: null };
    },
  };
}

const PREFIX = 'fle:';
const WIRE = 'fle/';

/**
 * Returns the FLE rules with the `fle:` prefix, excluding rules that the host algorithm never
 * reaches.
 */
export function embeddedRules(without: readonly string[]): readonly RuleText[] {
  return rules
    .filter(({ id }) => !without.includes(id))
    .map((rule) => ({ ...rule, id: PREFIX + rule.id, group: `Ensemble: ${rule.group}` }));
}

/**
 * Builds the functions that explain why each FLE rule did or did not apply in a step of the host
 * algorithm.
 */
export function embeddedGuards(embedding: Embedding, without: readonly string[]): Guards {
  const guards = guardsOf(table, written);
  const found: { [rule: string]: Guards[string] } = {};
  for (const { id } of rules) {
    const ask = guards[id];
    if (ask === undefined || without.includes(id)) continue;
    found[PREFIX + id] = (step) => ask(inside(step, embedding));
  }
  return found;
}

/** In a host, "the leader" is the elected client, so captions call the servers' own leader "the ensemble leader". */
function nameEnsembleLeader(text: string, key: string): string {
  return key.startsWith('say.') ? text.replaceAll('the leader', 'the ensemble leader') : text;
}

/**
 * Builds the FLE presentation that a host algorithm merges into its own. Text keys get the prefix
 * `fle.`.
 */
export function embeddedFace(embedding: Embedding, without: readonly string[]) {
  const key = (text: string): string => `fle.${text}`;
  const sentences: { [rule: string]: Face['sentences'][string] } = {};
  for (const { id } of rules) {
    const say = face.sentences[id];
    if (say === undefined || without.includes(id)) continue;
    sentences[PREFIX + id] = (step) => {
      const said = say(inside(step, embedding));
      return said === null ? null : { ...said, key: key(said.key) };
    };
  }
  return {
    sentences,
    messages: renamed(
      face.messages,
      (type) => WIRE + type,
      (look, type) => (message: AnyMessage) => {
        const looks = look({ ...message, type });
        return { ...looks, word: key(looks.word) };
      },
    ),
    texts: renamed(face.texts.en, key, nameEnsembleLeader),
    waits: renamed(
      face.waits,
      (timer) => timer,
      ({ word, arc, until }) => ({
        word: key(word),
        arc,
        ...(until !== undefined && { until: key(until) }),
      }),
    ),
    routine: ({ type, ...message }: AnyMessage): boolean =>
      type.startsWith(WIRE) && face.routine({ ...message, type: type.slice(WIRE.length) }),
    variables: (state: PartState): ReturnType<Face['variables']> =>
      face.variables(state).map((one) => ({ ...one, help: key(one.help ?? '') })),
    ornaments: (world: WorldView, node: NodeId): readonly Ornament[] =>
      face
        .ornaments(world.part(node, 'fle'), worldInside(world, embedding), node)
        .map((one) => ('label' in one && one.label ? { ...one, label: key(one.label) } : one)),
  };
}

/** Maps both the keys and the values of an object. */
function renamed<A, B>(
  table: { readonly [name: string]: A },
  name: (name: string) => string,
  make: (value: A, name: string) => B,
): { readonly [name: string]: B } {
  // oxlint-disable-next-line conclave/no-restricted-syntax -- a table is looked up by name: its order decides nothing
  const entries = Object.entries(table).map(
    ([was, value]) => [name(was), make(value, was)] as const,
  );
  return Object.fromEntries(entries);
}
