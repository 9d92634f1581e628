/**
 * Fast Leader Election as an embeddable protocol layer. It wraps the standalone handlers to report
 * role changes and commits to the layer above, and adds calls to propose and read transactions. The
 * standalone algorithm does not use this module.
 */
import { projectStepOntoEmbeddedLayer, getEmbeddedLayerWorldView } from '../../engine/embeddedView';
import type { EmbeddedLayerSpec } from '../../engine/embeddedView';
import type {
  AnyMessage,
  Presentation,
  RuleConditionTable,
  Json,
  NodeId,
  NodeDecoration,
  ProtocolLayer,
  InterLayerCall,
  LayerState,
  PseudocodeRule,
  WorldView,
} from '../../engine/protocol';
import { sliceList } from '../../lib/persistentList';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import { fleLogs, presentation } from './presentation/visuals';
import { fleLayer } from './protocol/handlerTableAndStartup';
import { flePseudocodeRules, fleRuleTable } from './presentation/rules';
import { proposeTransactions } from './protocol/requestAndPingHandlers';
import type {
  FleHandlerContext,
  FleMessages,
  FleParams,
  FleServerState,
  FleTimerName,
  FleRole,
  Zxid,
} from './protocol/types';
import { countEntriesUpToZxid, formatFleRuleValue } from './protocol/zxid';

export type { FleParams, FleServerState } from './protocol/types';

/** Event sent to the layer above when this server's role changes. */
export interface RoleChangeEvent {
  readonly call: 'standing';
  readonly role: FleRole;
  /**
   * The leader this server follows, or its own ID if it is the leader. Null until it is serving.
   */
  readonly leader: NodeId | null;
  /** The epoch this server is serving in, or 0 if it is not serving. */
  readonly epoch: number;
}

/**
 * Derives the server's displayed role from its election state and its phase in the Zab protocol.
 */
export function getFleRole({ state, zab }: FleServerState): FleRole {
  if (state === 'LOOKING') return 'looking';
  if (state === 'LEADING') return zab === 'BROADCAST' ? 'leading' : 'elected';
  return zab === 'BROADCAST' ? 'following' : 'joining';
}

interface PreviousStatus {
  readonly role: FleRole;
  readonly committed: Zxid;
}

/** Reports a handler's changes to the layer above: new commits first, then any role change. */
function notifyUpperLayer(s: FleServerState, before: PreviousStatus, ctx: FleHandlerContext): void {
  if (s.committed > before.committed) ctx.up({ call: 'committed' });
  const role = getFleRole(s);
  if (role === before.role) return;
  const isServing = role === 'leading' || role === 'following';
  const leader = isServing ? s.vote.leader : null;
  const epoch = role === 'leading' ? s.epoch : s.stable.currentEpoch;
  const event: RoleChangeEvent = {
    call: 'standing',
    role,
    leader: role === 'leading' ? ctx.self : leader,
    epoch: isServing ? epoch : 0,
  };
  ctx.up({ ...event });
}

type Handler<A extends readonly unknown[]> = (s: FleServerState, ...rest: A) => void;

/**
 * Wraps a handler so that it notifies the layer above. `ctxIndex` is the position of the context
 * among the arguments after the state.
 */
function wrapHandler<A extends readonly unknown[]>(
  handle: Handler<A>,
  ctxIndex: 0 | 1,
): Handler<A> {
  return (s, ...rest) => {
    const before = { role: getFleRole(s), committed: s.committed };
    handle(s, ...rest);
    notifyUpperLayer(s, before, rest[ctxIndex] as FleHandlerContext);
  };
}

/** Applies `wrapHandler` to every handler in a table. */
function wrapHandlers<T extends object>(table: T, ctxIndex: 0 | 1): T {
  // oxlint-disable-next-line conclave/no-restricted-syntax -- handlers are looked up by name, so key order cannot affect a run
  const entries = Object.entries(table).map(
    ([name, handle]) =>
      [name, wrapHandler(handle as Handler<readonly unknown[]>, ctxIndex)] as readonly [
        string,
        unknown,
      ],
  );
  return Object.fromEntries(entries) as T;
}

/** Proposes the commands as transactions. May only be called on an active leader. */
function onPropose(s: FleServerState, { commands }: InterLayerCall, ctx: FleHandlerContext): Json {
  proposeTransactions(s, commands as readonly string[], ctx);
  return null;
}

/** Returns the committed commands, starting at the zero-based log index `from`. */
function onRead(s: FleServerState, { from }: InterLayerCall): Json {
  const until = Math.max(0, countEntriesUpToZxid(s.stable.log, s.committed));
  return sliceList(s.stable.log, Number(from), until).map(({ command }) => command);
}

/** Returns the log length, including uncommitted transactions. */
function onSize(s: FleServerState): Json {
  return s.stable.log.length;
}

/**
 * The `fle` layer for use below another layer. It omits `onRequest` because the upper layer handles
 * requests.
 */
export const embeddedFleLayer: ProtocolLayer<FleServerState, FleMessages, FleTimerName, FleParams> =
  {
    messages: fleLayer.messages,
    timers: fleLayer.timers,
    suspect: fleLayer.suspect,
    ordered: true,
    init: fleLayer.init,
    copyState: fleLayer.copyState,
    onStart: fleLayer.onStart,
    onRestart: fleLayer.onRestart,
    ...(fleLayer.connection && { connection: fleLayer.connection }),
    ...(fleLayer.refuse && { refuse: fleLayer.refuse }),
    ...(fleLayer.onConnect && { onConnect: fleLayer.onConnect }),
    on: wrapHandlers(fleLayer.on, 1),
    timeouts: wrapHandlers(fleLayer.timeouts, 0),
    calls: {
      start: (s, _call, ctx) => {
        fleLayer.onStart(s, ctx);
        return null;
      },
      restart: (s, _call, ctx) => {
        fleLayer.onRestart(s, ctx);
        return null;
      },
      propose: onPropose,
      read: onRead,
      size: onSize,
    },
  };

/**
 * Returns the settings for running Fast Leader Election as the second protocol layer in nodes of
 * the given kind.
 */
export function createFleEmbedding(kind: string): EmbeddedLayerSpec {
  return {
    kind,
    part: 'fle',
    place: 1,
    asked: ['RQ1'],
    roleOf: (state) => getFleRole(state as FleServerState),
    beliefOf: (state) => {
      const s = state as FleServerState;
      const { leader } = s.vote;
      if (s.state === 'LEADING' && s.zab === 'BROADCAST') return { leader, attempt: s.epoch };
      return s.state === 'FOLLOWING' && s.synced
        ? { leader, attempt: s.stable.currentEpoch }
        : { leader: null, attempt: null };
    },
  };
}

const RULE_PREFIX = 'fle:';
const MESSAGE_PREFIX = 'fle/';

/**
 * Returns the election's pseudocode rules with `fle:` added to their IDs, leaving out
 * `excludedRules`, which never apply when embedded.
 */
export function getEmbeddedFleRules(excludedRules: readonly string[]): readonly PseudocodeRule[] {
  return flePseudocodeRules
    .filter(({ id }) => !excludedRules.includes(id))
    .map((rule) => ({ ...rule, id: RULE_PREFIX + rule.id, group: `Ensemble: ${rule.group}` }));
}

/**
 * Builds the functions that explain why each FLE rule did or did not apply in a step of the host
 * algorithm.
 */
export function createEmbeddedFleRuleConditions(
  embedding: EmbeddedLayerSpec,
  excludedRules: readonly string[],
): RuleConditionTable {
  const guards = buildRuleConditionEvaluators(fleRuleTable, formatFleRuleValue);
  const found: { [rule: string]: RuleConditionTable[string] } = {};
  for (const { id } of flePseudocodeRules) {
    const explain = guards[id];
    if (explain === undefined || excludedRules.includes(id)) continue;
    found[RULE_PREFIX + id] = (step) => explain(projectStepOntoEmbeddedLayer(step, embedding));
  }
  return found;
}

/**
 * In the ZooKeeper recipe, "the leader" is the elected client, so captions call the servers' own
 * leader "the ensemble leader".
 */
function nameEnsembleLeader(text: string, key: string): string {
  return key.startsWith('say.') ? text.replaceAll('the leader', 'the ensemble leader') : text;
}

/**
 * Builds the FLE presentation that a host algorithm merges into its own. Text keys get the prefix
 * `fle.`.
 */
export function createEmbeddedFlePresentation(
  embedding: EmbeddedLayerSpec,
  excludedRules: readonly string[],
) {
  const key = (text: string): string => `fle.${text}`;
  const sentences: { [rule: string]: Presentation['sentences'][string] } = {};
  for (const { id } of flePseudocodeRules) {
    const describe = presentation.sentences[id];
    if (describe === undefined || excludedRules.includes(id)) continue;
    sentences[RULE_PREFIX + id] = (step) => {
      const sentence = describe(projectStepOntoEmbeddedLayer(step, embedding));
      return sentence === null ? null : { ...sentence, key: key(sentence.key) };
    };
  }
  return {
    sentences,
    logs: { ...fleLogs, kind: embedding.kind },
    messages: mapEntries(
      presentation.messages,
      (type) => MESSAGE_PREFIX + type,
      (getStyle, type) => (message: AnyMessage) => {
        const style = getStyle({ ...message, type });
        return { ...style, word: key(style.word) };
      },
    ),
    texts: mapEntries(presentation.texts.en, key, nameEnsembleLeader),
    waits: mapEntries(
      presentation.waits,
      (timer) => timer,
      ({ word, arc, until }) => ({
        word: key(word),
        arc,
        ...(until !== undefined && { until: key(until) }),
      }),
    ),
    routine: ({ type, ...message }: AnyMessage): boolean =>
      type.startsWith(MESSAGE_PREFIX) &&
      presentation.routine({ ...message, type: type.slice(MESSAGE_PREFIX.length) }),
    variables: (state: LayerState): ReturnType<Presentation['variables']> =>
      presentation.variables(state).map((one) => ({ ...one, help: key(one.help ?? '') })),
    decorations: (world: WorldView, node: NodeId): readonly NodeDecoration[] =>
      presentation
        .decorations(world.part(node, 'fle'), getEmbeddedLayerWorldView(world, embedding), node)
        .map((one) => ('label' in one && one.label ? { ...one, label: key(one.label) } : one)),
  };
}

/** Maps both the keys and the values of an object. */
function mapEntries<A, B>(
  table: { readonly [name: string]: A },
  name: (name: string) => string,
  make: (value: A, name: string) => B,
): { readonly [name: string]: B } {
  // oxlint-disable-next-line conclave/no-restricted-syntax -- this is a lookup table, so key order cannot affect a run
  const entries = Object.entries(table).map(
    ([oldName, value]) => [name(oldName), make(value, oldName)] as const,
  );
  return Object.fromEntries(entries);
}
