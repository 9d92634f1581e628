/** Builds a complete algorithm from its declarations. See src/sdk/README.md. */
/* oxlint-disable conclave/no-restricted-syntax -- the first kind of node and the first variant are the defaults */
import type {
  Algorithm,
  ElectionPropertyChecks,
  ElectionMessages,
  MessageSchema,
  NodeEnv,
  Presentation,
  RuleConditionTable,
  ScenarioParams,
  SpecialCase,
  Step,
} from '../engine/protocol';
import { mapValues } from '../lib/collections/mapValues';
import { buildPresentation } from './buildPresentation';
import { defineLayer } from './defineLayer';
import type { Schemas } from './defineLayer';
import { findLeaderWithMostFollowers } from './findLeaderWithMostFollowers';
import { getNodeTerm } from './inferStatus';
import type { ElectionState } from './inferStatus';
import {
  buildNodeKind,
  getElectionLayer,
  listEmbeddedProtocols,
  listNodes,
  listOwnLayers,
} from './nodeKinds';
import { createParamResolver, createParamSpecs } from './params';
import type { ParamDefinitions } from './params';
import { buildRuleConditionEvaluators, buildPseudocode } from './ruleTable';
import type {
  DefinitionWithVariants,
  EngineOptions,
  LayeredDefinition,
  SimpleDefinition,
  SpecialCaseDefinition,
} from './types';

export type { NodeContext, NodeState } from './types';

type AnySimpleDefinition = SimpleDefinition<
  ElectionState,
  string,
  Schemas,
  string,
  ParamDefinitions
>;

/** A catch-all message schema. All fields of a message are hashed, sorted by name. */
const ANY_FIELDS: MessageSchema = { '*': 'json' };

const ENGINE_OPTIONS = [
  'recovers',
  'forwardsDuplicates',
  'rejoinsBy',
  'quorum',
  'voters',
  'ranksNodes',
  'highestIdWins',
  'storeLeader',
  'onlyLeaderKnows',
  'holdsLease',
  'listLockClaims',
  'matchDetection',
  'textbookTiming',
] as const satisfies readonly (keyof EngineOptions)[];

/**
 * By default, a leader must be elected within this multiple of the failure detection time. The
 * limit allows for several split votes.
 */
const TIME_LIMIT_FACTOR = 10;

/** On a graph, the default limit also allows for this many trips through all nodes, one hop at a time. */
const GRAPH_TRAVERSALS = 6;

/**
 * Selects the correctness properties to check. By default, these are the properties that every
 * election algorithm should have.
 */
function createChecks(
  definition: LayeredDefinition,
  periods: Presentation['periods'],
): ElectionPropertyChecks {
  // The engine passes the resolved parameters, without knowing their type.
  const checks = definition.checks as Partial<ElectionPropertyChecks> | undefined;
  // By default, assume that a message round trip is no longer than the algorithm's shortest
  // periodic interval.
  const { maxDelayUs = (params: object) => periods(params).routineUs / 2 } = checks ?? {};
  return {
    properties: ['eventualLeader', 'agreement', 'stability'],
    timeLimitUs: (params, { nodes, diameter }) =>
      TIME_LIMIT_FACTOR * periods(params).detectionUs +
      (diameter > 1 ? GRAPH_TRAVERSALS * nodes * maxDelayUs(params) : 0),
    maxDelayUs,
    ...checks,
  };
}

const changesLeader = (_: unknown, { effects }: Step): boolean =>
  effects.some((effect) => effect.do === 'believes');

const announcesLeader = (_: unknown, { effects, node }: Step): boolean =>
  effects.some((effect) => effect.do === 'believes' && effect.leader === node);

const isDuringElection = (message: unknown, step: Step): boolean =>
  step.world.leaderships.length === 0 || changesLeader(message, step);

/**
 * Infers which messages count toward the cost of an election. Heartbeats do not count, except for a
 * new leader's first ones. If the algorithm declares no heartbeats, any message might be periodic,
 * so messages count only while there is no agreed leader.
 */
function inferElectionMessages({ nodeKinds, heartbeats }: LayeredDefinition): ElectionMessages {
  const schemas: Schemas = Object.assign(
    {},
    ...listOwnLayers(nodeKinds).map(({ messages }) => messages),
  );
  return mapValues(schemas, (_, type) => {
    if (heartbeats === undefined) return isDuringElection;
    return heartbeats.includes(type) ? announcesLeader : 'always';
  });
}

/** Moves the handlers into one layer, which is named after the algorithm. */
function toLayered(definition: AnySimpleDefinition): LayeredDefinition {
  const { id, checks, messages, onMessage, initialState } = definition;
  const {
    copyState,
    onStart,
    onRestart,
    onInitialState,
    onRequest,
    actions,
    onTimer,
    failureTimer,
  } = definition;
  const createState = (env: NodeEnv<never>): object => {
    const state = initialState?.(env) ?? {};
    if (
      checks?.properties?.includes('oneLeaderPerTerm') === true &&
      getNodeTerm(state) === undefined
    )
      throw new Error(`${id} checks oneLeaderPerTerm, but its initial state has no term.`);
    return state;
  };
  const layer = defineLayer({
    messages: mapValues(onMessage, (_, type) => messages?.[type] ?? ANY_FIELDS),
    initialState: createState,
    copyState,
    onStart,
    onRestart,
    onMessage,
    onTimer,
    failureTimer,
    ...(onInitialState && { onInitialState }),
    ...(onRequest && { onRequest }),
    ...(actions && { actions }),
  } as never);
  return {
    ...(definition as Omit<LayeredDefinition, 'nodeKinds'>),
    nodeKinds: { replica: { layers: { [id]: layer } } },
  };
}

function pickEngineOptions(options: EngineOptions): EngineOptions {
  return Object.fromEntries(
    ENGINE_OPTIONS.flatMap((name) => (options[name] === undefined ? [] : [[name, options[name]]])),
  );
}

/** Builds the parts of an algorithm that each variant has its own copy of. */
function buildVariant(definition: LayeredDefinition) {
  const { nodeKinds, params = {}, deriveParams, getParamWarnings, rules = {} } = definition;
  const [candidates = '', ...others] = Object.keys(nodeKinds);
  const unlisted = others.find((kind) => nodeKinds[kind]?.nodes === undefined);
  if (unlisted !== undefined)
    throw new Error(
      `The kind ${unlisted} of ${definition.id} needs \`nodes\`, which lists its IDs.`,
    );
  if (definition.leadershipRule === 'granted' && definition.authority === undefined)
    throw new Error(
      `${definition.id} has the leadership rule granted, so it needs \`authority\` to say who holds the grant.`,
    );
  if (others.length > 0 && definition.topology !== undefined && 'build' in definition.topology)
    throw new Error(
      `${definition.id} has several kinds of node, so it needs a full mesh. Remove \`topology\`.`,
    );
  const resolve = createParamResolver(params);
  return {
    leadershipRule: definition.leadershipRule ?? 'component',
    params: createParamSpecs(params),
    resolveParams: (given: ScenarioParams): object => {
      const resolved = resolve(given);
      // A spread would give each run's parameters a new hidden class in V8, which slows the handlers.
      return Object.assign(resolved, deriveParams?.(resolved, given));
    },
    ...(getParamWarnings && { getParamWarnings }),
    kinds: mapValues(nodeKinds, buildNodeKind),
    candidates,
    ...(others.length > 0 && {
      otherNodes: (given: ScenarioParams) => listNodes(nodeKinds, given),
    }),
    authority: definition.authority ?? findLeaderWithMostFollowers,
    electionMessages: definition.electionMessages ?? inferElectionMessages(definition),
    rules: [
      ...buildPseudocode(rules),
      ...listEmbeddedProtocols(nodeKinds).flatMap((one) => one.rules),
    ],
    presentation: buildPresentation(definition),
  };
}

function buildSpecialCase(
  shared: LayeredDefinition,
  { when, unusedParams, ...own }: SpecialCaseDefinition,
): SpecialCase {
  const { rules, presentation } = buildVariant({ ...shared, ...own });
  const overrides = { idea: own.description, rules, presentation, ...pickEngineOptions(own) };
  return { when, unusedParams, overrides };
}

function listGuards({
  nodeKinds,
  rules = {},
  presentation,
}: LayeredDefinition): readonly RuleConditionTable[] {
  const own = buildRuleConditionEvaluators(rules, presentation?.formatRuleValue);
  return [own, ...listEmbeddedProtocols(nodeKinds).map(({ guards }) => guards)];
}

function buildAlgorithm(
  shared: LayeredDefinition,
  variants: DefinitionWithVariants['variants'] = {},
): Algorithm {
  const definitions = Object.values(variants).map((variant) => ({ ...shared, ...variant }));
  const [first = shared] = definitions;
  const base = buildVariant(first);
  // The base is the first variant. If that replaces nothing, so that the base is the shared definition,
  // no empty variant needs an override.
  const isEmpty = (variant: object = {}): boolean => Object.keys(variant).length === 0;
  const isBaseShared = isEmpty(Object.values(variants)[0]);
  const overrides = Object.entries(variants)
    .filter(([, variant]) => !(isBaseShared && isEmpty(variant)))
    .map(([name, variant]) => [
      name,
      {
        ...buildVariant({ ...shared, ...variant }),
        ...pickEngineOptions(variant),
        ...(variant.description !== undefined && { idea: variant.description }),
      },
    ]);
  const hasChecks = shared.checks !== undefined || getElectionLayer(first.nodeKinds).infersStatus;
  return {
    id: shared.id,
    version: shared.version ?? 1,
    idea: shared.description ?? 'The nodes exchange messages to elect a leader.',
    variantNames: Object.keys(variants),
    ...(overrides.length > 0 && { variants: Object.fromEntries(overrides) }),
    ...(shared.specialCase && { specialCase: buildSpecialCase(shared, shared.specialCase) }),
    ...base,
    ...pickEngineOptions(shared),
    guards: Object.assign({}, ...[first, ...definitions.slice(1)].flatMap(listGuards)),
    ...(hasChecks && { checks: createChecks(shared, base.presentation.periods) }),
    ...(shared.topology && { topology: shared.topology }),
  };
}

/** Defines an algorithm from `nodeKinds` or `variants`. */
export function defineAlgorithm<const P extends ParamDefinitions = Record<never, never>>(
  definition: LayeredDefinition<P> | DefinitionWithVariants<P>,
): Algorithm;
/** Defines an algorithm in which all nodes run the same handlers. Only `id` and `onMessage` are required. */
export function defineAlgorithm<
  Type extends string,
  S extends Partial<ElectionState> & { readonly [name: string]: unknown } = Record<never, never>,
  const M extends Schemas = Record<never, never>,
  Timer extends string = never,
  const P extends ParamDefinitions = Record<never, never>,
>(definition: SimpleDefinition<S, Type, M, Timer, P>): Algorithm;
export function defineAlgorithm(definition: object): Algorithm {
  if ('onMessage' in definition)
    return buildAlgorithm(toLayered(definition as AnySimpleDefinition));
  const { variants, ...shared } = definition as LayeredDefinition & Partial<DefinitionWithVariants>;
  return buildAlgorithm(shared, variants);
}
