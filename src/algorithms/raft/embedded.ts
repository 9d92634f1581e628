/**
 * Raft as a protocol layer inside another algorithm's node (the host). It wraps the standalone Raft
 * layer and reports state changes to the layer above. Downcalls: `start`, `restart`, `propose`.
 * Upcalls: `role` (the leader and term) and `apply` (one committed entry). Also provides the rules
 * and presentation that a host needs.
 */
/* oxlint-disable conclave/no-restricted-syntax -- tables are made from tables: the order of their keys decides no run */
import { inside, worldInside } from '../../engine/inside';
import type { Embedding } from '../../engine/inside';
import type {
  Face,
  Guards,
  Json,
  NodeId,
  Ornament,
  Part,
  RuleText,
  WorldView,
} from '../../engine/protocol';
import { at } from '../../lib/list';
import { changingRules } from './presentation/changingRules';
import { face } from './presentation/visuals';
import { resolveParams } from './protocol/params';
import { raft } from './protocol/layer';
import { readsRules } from './presentation/readsRules';
import { onRequest } from './protocol/replication';
import { ofServers } from '../shared/headOfServers';
import { guardsOf } from '../../sdk/ruleTable';
import { rules, table } from './presentation/rules';
import { snapshotMessages, snapshotRules } from './presentation/snapshotRules';
import { transferMessages, transferRules } from './presentation/transferRules';
import type { RaftContext, RaftState } from './protocol/types';

/**
 * Sent to the host when the role, term or known leader changes. `leader` is null if no leader is
 * known.
 */
export interface RoleNews {
  readonly call: 'role';
  readonly role: RaftState['role'];
  readonly leader: NodeId | null;
  readonly term: number;
}

/**
 * Sent to the host once for each committed entry, in log order. `command` is null for a no-op
 * entry.
 */
export interface Applied {
  readonly call: 'apply';
  readonly index: number;
  readonly term: number;
  readonly command: string | null;
}

/** Runs a handler, then reports newly applied entries and role changes to the layer above. */
function telling<R>(s: RaftState, ctx: RaftContext, handle: () => R): R {
  const { role, leaderHint, lastApplied } = s;
  const { currentTerm } = s.stable;
  const result = handle();
  for (let i = lastApplied; i < s.lastApplied; i++) {
    const entry = at(s.stable.log, i);
    if (entry === undefined) break;
    ctx.up({ call: 'apply', index: i + 1, term: entry.term, command: entry.command });
  }
  if (role !== s.role || leaderHint !== s.leaderHint || currentTerm !== s.stable.currentTerm) {
    ctx.up({ call: 'role', role: s.role, leader: s.leaderHint, term: s.stable.currentTerm });
  }
  return result;
}

type Handlers = Part['on'];
type Timeouts = Part['timeouts'];
type Call = (s: never, call: never, ctx: never) => Json;

function tellingOn(on: Handlers): Handlers {
  return Object.fromEntries(
    Object.entries(on).map(([type, handle]) => [
      type,
      (s: RaftState, m: object, ctx: RaftContext) =>
        telling(s, ctx, () => handle(s, m, ctx as never)),
    ]),
  ) as Handlers;
}

function tellingTimeouts(timeouts: Timeouts): Timeouts {
  return Object.fromEntries(
    Object.entries(timeouts).map(([name, handle]) => [
      name,
      (s: RaftState, ctx: RaftContext, key: string) => telling(s, ctx, () => handle(s, ctx, key)),
    ]),
  ) as Timeouts;
}

/**
 * Hosts do not use leadership transfer, snapshots or leader leases, so their messages and timers
 * are left out.
 */
const messages = Object.fromEntries(
  Object.entries(raft.messages).filter(
    ([type]) => !(type in transferMessages || type in snapshotMessages),
  ),
);
const timers = raft.timers.filter((name) => name !== 'transfer' && name !== 'lease');
const { onSeat: _seat, onRequest: _request, actions: _actions, ...plain } = raft as Part;

/** Downcalls that a host makes with `ctx.down`. */
const calls: { readonly [name: string]: Call } = {
  start: (s: RaftState, _call: object, ctx: RaftContext) => {
    telling(s, ctx, () => raft.onStart(s, ctx));
    return null;
  },
  restart: (s: RaftState, _call: object, ctx: RaftContext) => {
    telling(s, ctx, () => raft.onRestart(s, ctx));
    return null;
  },
  /** Appends a command and returns its log index, or null if this server is not the leader. */
  propose: (s: RaftState, { command }: { command: object }, ctx: RaftContext) => {
    if (s.role !== 'leader') return null;
    const index = s.stable.log.length + 1;
    // The log can store any JSON command, but Raft's request type does not cover a host's commands.
    telling(s, ctx, () => onRequest(s, command as never, ctx));
    return index;
  },
};

/** The layer that a host lists as the innermost layer of a node kind, under the name `raft`. */
export const embeddedRaft: Part = {
  ...plain,
  messages,
  timers,
  on: tellingOn(raft.on as Handlers),
  timeouts: tellingTimeouts(raft.timeouts as Timeouts),
  calls: calls as NonNullable<Part['calls']>,
};

/**
 * Resolves Raft's parameters from a host's, which must use Raft's names, such as
 * `electionTimeoutMs`.
 */
export const resolveRaft = resolveParams;

/** Describes Raft as the second protocol layer of the given node kind. */
export function embeddingIn(kind: string): Embedding {
  return {
    kind,
    part: 'raft',
    place: 1,
    asked: ['CR1', 'CR2', 'CR3'],
    roleOf: (state) => (state as RaftState).role,
    beliefOf: (state) => {
      const { leaderHint, stable } = state as RaftState;
      return { leader: leaderHint, attempt: leaderHint === null ? null : stable.currentTerm };
    },
  };
}

/**
 * Returns the leader of the embedded Raft cluster, or null if no replica is followed by a majority.
 */
export function leaderAmong(world: WorldView, embedding: Embedding): NodeId | null {
  let best: { readonly node: NodeId; readonly attempt: number } | null = null;
  for (const seat of worldInside(world, embedding).seats) {
    if (best === null || seat.attempt > best.attempt) best = seat;
  }
  return best?.node ?? null;
}

const PREFIX = 'raft:';

/**
 * Rules that never apply in a host, which uses no initial state, leadership transfer, membership
 * changes, log compaction, Raft reads or leader leases.
 */
const UNUSED: ReadonlySet<string> = new Set([
  ...Object.keys({ ...transferRules, ...readsRules, ...changingRules, ...snapshotRules }),
  'ST2',
  'CR2',
  'CR3',
  'LL1',
  'LL2',
  'PV4',
]);

/** Returns Raft's rules with their IDs prefixed by the layer path. */
export function embeddedRules(): readonly RuleText[] {
  return rules
    .filter(({ id }) => !UNUSED.has(id))
    .map((rule) => ({ ...rule, id: PREFIX + rule.id, group: `Raft: ${rule.group}` }));
}

/** Returns the conditions that explain why each Raft rule did or did not apply in a host's step. */
export function embeddedGuards(embedding: Embedding): Guards {
  return Object.fromEntries(
    Object.entries(guardsOf(table))
      .filter(([id]) => !UNUSED.has(id))
      .map(([id, ask]) => [
        PREFIX + id,
        (step: Parameters<typeof ask>[0]) => ask(inside(step, embedding)),
      ]),
  );
}

/**
 * Returns the pieces of Raft's presentation that a host merges into its own. Text keys get the
 * prefix `raft.`.
 */
export function embeddedFace(embedding: Embedding) {
  const key = (text: string): string => `raft.${text}`;
  const sentences: { [rule: string]: Face['sentences'][string] } = {};
  for (const [id, say] of Object.entries(face.sentences)) {
    if (UNUSED.has(id)) continue;
    sentences[PREFIX + id] = (step) => {
      const said = say(inside(step, embedding));
      return said === null ? null : { ...said, key: key(said.key) };
    };
  }
  const messages: { [type: string]: Face['messages'][string] } = {};
  for (const [type, look] of Object.entries(face.messages)) {
    messages[`raft/${type}`] = (message) => {
      const looks = look({ ...message, type });
      return { ...looks, word: key(looks.word) };
    };
  }
  const texts: { [key: string]: string } = {};
  for (const [name, text] of Object.entries(face.texts.en)) {
    texts[key(name)] = ofServers(name, text);
  }
  const waits: { [timer: string]: Face['waits'][string] } = {};
  for (const [timer, wait] of Object.entries(face.waits)) {
    const { word, arc, until } = wait;
    waits[timer] = { word: key(word), arc, ...(until !== undefined && { until: key(until) }) };
  }
  return {
    sentences,
    messages,
    texts,
    waits,
    routine: (message: Parameters<Face['routine']>[0]): boolean =>
      message.type.startsWith('raft/') &&
      face.routine({ ...message, type: message.type.slice('raft/'.length) }),
    variables: (state: RaftState): ReturnType<Face['variables']> =>
      face.variables(state).map((one) => ({ ...one, help: key(one.help ?? '') })),
    ornaments: (world: WorldView, node: NodeId): readonly Ornament[] =>
      face
        .ornaments(world.part(node, 'raft'), worldInside(world, embedding), node)
        .map((one) => ('label' in one ? { ...one, label: key(one.label) } : one)) as Ornament[],
  };
}
