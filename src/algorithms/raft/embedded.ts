/**
 * Raft as a protocol layer inside another algorithm's node (the host). It wraps the standalone Raft
 * layer and reports state changes to the layer above. Downcalls: `start`, `restart`, `propose`.
 * Upcalls: `role` (the leader and term) and `apply` (one committed entry). Also provides the rules
 * and presentation that a host needs.
 */
/* oxlint-disable conclave/no-restricted-syntax -- these are lookup tables, so key order cannot affect a run */
import { projectStepOntoEmbeddedLayer, getEmbeddedLayerWorldView } from '../../engine/embeddedView';
import type { EmbeddedLayerSpec } from '../../engine/embeddedView';
import type {
  Presentation,
  RuleConditionTable,
  Json,
  NodeEnv,
  NodeId,
  NodeDecoration,
  ProtocolLayer,
  PseudocodeRule,
  WorldView,
} from '../../engine/protocol';
import { embedAlgorithm } from '../shared/embedAlgorithm';
import type { EmbeddedAlgorithm } from '../shared/embedAlgorithm';
import { algorithm } from './index';
import { getListItem } from '../../lib/persistentList';
import { membershipRules } from './presentation/membershipRules';
import { raftLogs, raftPresentation } from './presentation/visuals';
import { resolveRaftScenarioParams } from './protocol/params';
import { raftLayer } from './protocol/handlerTableAndStartup';
import { getInitialTermAndVote } from './protocol/initialTermsAndVotes';
import { clientReadRules } from './presentation/clientReadRules';
import { onClientRequest } from './protocol/leaderReplication';
import { qualifyRaftLeaderInCaption } from '../shared/qualifyRaftLeaderInCaption';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import { raftPseudocodeRules, raftRuleTable } from './presentation/rules';
import { snapshotMessageStyles, snapshotRules } from './presentation/snapshotRules';
import {
  leadershipTransferMessageStyles,
  leadershipTransferRules,
} from './presentation/leadershipTransferRules';
import type { RaftHandlerContext, RaftParams, RaftState } from './protocol/types';

/**
 * Notifies the algorithm that embeds Raft of a change of role, term or leader. `leader` is null if
 * no leader is known.
 */
export interface RoleChangeUpcall {
  readonly call: 'role';
  readonly role: RaftState['role'];
  readonly leader: NodeId | null;
  readonly term: number;
}

/**
 * Notifies the algorithm that embeds Raft of a committed entry. Sent once per entry, in log order.
 * `command` is null for a no-op.
 */
export interface ApplyEntryUpcall {
  readonly call: 'apply';
  readonly index: number;
  readonly term: number;
  readonly command: string | null;
}

/**
 * Runs a Raft handler, then notifies the algorithm that embeds Raft of newly applied entries and
 * role changes.
 */
function runWithUpcalls<R>(s: RaftState, ctx: RaftHandlerContext, handle: () => R): R {
  const { role, leaderHint, lastApplied } = s;
  const { currentTerm } = s.stable;
  const result = handle();
  for (let i = lastApplied; i < s.lastApplied; i++) {
    const entry = getListItem(s.stable.log, i);
    if (entry === undefined) break;
    ctx.up({ call: 'apply', index: i + 1, term: entry.term, command: entry.command });
  }
  if (role !== s.role || leaderHint !== s.leaderHint || currentTerm !== s.stable.currentTerm) {
    ctx.up({ call: 'role', role: s.role, leader: s.leaderHint, term: s.stable.currentTerm });
  }
  return result;
}

type Handlers = ProtocolLayer['on'];
type Timeouts = ProtocolLayer['timeouts'];
type Call = (s: never, call: never, ctx: never) => Json;

function wrapMessageHandlers(on: Handlers): Handlers {
  return Object.fromEntries(
    Object.entries(on).map(([type, handle]) => [
      type,
      (s: RaftState, m: object, ctx: RaftHandlerContext) =>
        runWithUpcalls(s, ctx, () => handle(s, m, ctx as never)),
    ]),
  ) as Handlers;
}

function wrapTimerHandlers(timeouts: Timeouts): Timeouts {
  return Object.fromEntries(
    Object.entries(timeouts).map(([name, handle]) => [
      name,
      (s: RaftState, ctx: RaftHandlerContext, key: string) =>
        runWithUpcalls(s, ctx, () => handle(s, ctx, key)),
    ]),
  ) as Timeouts;
}

/**
 * Algorithms that embed Raft do not use leadership transfer, snapshots or leader leases, so those
 * messages and timers are left out.
 */
const messages = Object.fromEntries(
  Object.entries(raftLayer.messages).filter(
    ([type]) => !(type in leadershipTransferMessageStyles || type in snapshotMessageStyles),
  ),
);
const timers = raftLayer.timers.filter((name) => name !== 'transfer' && name !== 'lease');
const {
  onInitialState: _seat,
  onRequest: _request,
  actions: _actions,
  ...baseLayer
} = raftLayer as ProtocolLayer;

/** The functions that the algorithm embedding Raft can call through `ctx.down`. */
const calls: { readonly [name: string]: Call } = {
  start: (s: RaftState, _call: object, ctx: RaftHandlerContext) => {
    runWithUpcalls(s, ctx, () => raftLayer.onStart(s, ctx));
    return null;
  },
  restart: (s: RaftState, _call: object, ctx: RaftHandlerContext) => {
    runWithUpcalls(s, ctx, () => raftLayer.onRestart(s, ctx));
    return null;
  },
  /** Appends a command and returns its log index, or null if this server is not the leader. */
  propose: (s: RaftState, { command }: { command: object }, ctx: RaftHandlerContext) => {
    if (s.role !== 'leader') return null;
    const index = s.stable.log.length + 1;
    // The log can store any JSON command, but Raft's request type does not cover the embedding
    // algorithm's commands, hence the cast.
    runWithUpcalls(s, ctx, () => onClientRequest(s, command as never, ctx));
    return index;
  },
};

/**
 * Raft packaged for use inside another algorithm. That algorithm must list it as a node's innermost
 * protocol layer, named `raft`.
 */
export const embeddedRaftLayer: ProtocolLayer = {
  ...baseLayer,
  messages,
  timers,
  loadInitialDisk: (s: RaftState, initial, env: NodeEnv<RaftParams>) => {
    Object.assign(s.stable, getInitialTermAndVote(initial, env, env.self));
  },
  on: wrapMessageHandlers(raftLayer.on as Handlers),
  timeouts: wrapTimerHandlers(raftLayer.timeouts as Timeouts),
  calls: calls as NonNullable<ProtocolLayer['calls']>,
};

/**
 * Extracts Raft's parameters from the parameters of an algorithm that embeds Raft. That algorithm
 * must use Raft's parameter names, such as `electionTimeoutMs`.
 */
export const resolveRaftParams = resolveRaftScenarioParams;

/** Declares that nodes of the given kind run Raft as their second protocol layer. */
export function createRaftEmbedding(kind: string): EmbeddedLayerSpec {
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
export function findEmbeddedRaftLeader(
  world: WorldView,
  embedding: EmbeddedLayerSpec,
): NodeId | null {
  let best: { readonly node: NodeId; readonly attempt: number } | null = null;
  for (const leadership of getEmbeddedLayerWorldView(world, embedding).leaderships) {
    if (best === null || leadership.attempt > best.attempt) best = leadership;
  }
  return best?.node ?? null;
}

const PREFIX = 'raft:';

/**
 * Raft rules that never apply when Raft is embedded in another algorithm. They cover initial state,
 * leadership transfer, membership changes, log compaction, reads and leader leases.
 */
const UNUSED_RULES: ReadonlySet<string> = new Set([
  ...Object.keys({
    ...leadershipTransferRules,
    ...clientReadRules,
    ...membershipRules,
    ...snapshotRules,
  }),
  'ST2',
  'CR2',
  'CR3',
  'LL1',
  'LL2',
  'PV4',
  'PV7',
]);

/** Packages Raft to run in the nodes of this kind, below their own layer. */
export function embedRaft(kind: string): EmbeddedAlgorithm {
  return embedAlgorithm(algorithm, {
    spec: createRaftEmbedding(kind),
    layer: embeddedRaftLayer,
    title: 'Raft',
    unusedRules: [...UNUSED_RULES],
    reword: (text, key) => qualifyRaftLeaderInCaption(key, text),
  });
}

/**
 * Returns Raft's pseudocode rules for an algorithm that embeds Raft. Each rule ID is prefixed with
 * the path of the Raft layer.
 */
export function getEmbeddedRaftRules(): readonly PseudocodeRule[] {
  return raftPseudocodeRules
    .filter(({ id }) => !UNUSED_RULES.has(id))
    .map((rule) => ({ ...rule, id: PREFIX + rule.id, group: `Raft: ${rule.group}` }));
}

/**
 * Returns, for each rule of the embedded Raft, the conditions that the UI shows to explain why the
 * rule did or did not apply.
 */
export function getEmbeddedRaftRuleConditions(embedding: EmbeddedLayerSpec): RuleConditionTable {
  return Object.fromEntries(
    Object.entries(buildRuleConditionEvaluators(raftRuleTable))
      .filter(([id]) => !UNUSED_RULES.has(id))
      .map(([id, evaluate]) => [
        PREFIX + id,
        (step: Parameters<typeof evaluate>[0]) =>
          evaluate(projectStepOntoEmbeddedLayer(step, embedding)),
      ]),
  );
}

/**
 * Returns Raft's display settings and texts for an algorithm that embeds Raft. Text keys get the
 * prefix `raft.`.
 */
export function createEmbeddedRaftPresentation(embedding: EmbeddedLayerSpec) {
  const key = (text: string): string => `raft.${text}`;
  const sentences: { [rule: string]: Presentation['sentences'][string] } = {};
  for (const [id, buildCaption] of Object.entries(raftPresentation.sentences)) {
    if (UNUSED_RULES.has(id)) continue;
    sentences[PREFIX + id] = (step) => {
      const caption = buildCaption(projectStepOntoEmbeddedLayer(step, embedding));
      return caption === null ? null : { ...caption, key: key(caption.key) };
    };
  }
  const messages: { [type: string]: Presentation['messages'][string] } = {};
  for (const [type, getStyle] of Object.entries(raftPresentation.messages)) {
    messages[`raft/${type}`] = (message) => {
      const style = getStyle({ ...message, type });
      return { ...style, word: key(style.word) };
    };
  }
  const texts: { [key: string]: string } = {};
  for (const [name, text] of Object.entries(raftPresentation.texts.en)) {
    texts[key(name)] = qualifyRaftLeaderInCaption(name, text);
  }
  const waits: { [timer: string]: Presentation['waits'][string] } = {};
  for (const [timer, wait] of Object.entries(raftPresentation.waits)) {
    const { word, arc, until } = wait;
    waits[timer] = { word: key(word), arc, ...(until !== undefined && { until: key(until) }) };
  }
  return {
    sentences,
    messages,
    texts,
    waits,
    logs: { ...raftLogs, kind: embedding.kind },
    routine: (message: Parameters<Presentation['routine']>[0]): boolean =>
      message.type.startsWith('raft/') &&
      raftPresentation.routine({ ...message, type: message.type.slice('raft/'.length) }),
    variables: (state: RaftState): ReturnType<Presentation['variables']> =>
      raftPresentation.variables(state).map((item) => ({ ...item, help: key(item.help ?? '') })),
    decorations: (world: WorldView, node: NodeId): readonly NodeDecoration[] =>
      raftPresentation
        .decorations(world.part(node, 'raft'), getEmbeddedLayerWorldView(world, embedding), node)
        .map((item) =>
          'label' in item ? { ...item, label: key(item.label) } : item,
        ) as NodeDecoration[],
  };
}
