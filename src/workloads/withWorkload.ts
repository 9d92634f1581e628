/**
 * Combines a workload with an algorithm. The result is an ordinary algorithm whose candidates have
 * one more protocol layer, plus the workload's own nodes. The original algorithm is not modified.
 */
import type {
  Algorithm,
  Presentation,
  Step,
  VariantOverrides,
  Json,
  NodeKind,
  ScenarioParams,
  Workload,
} from '../engine/protocol';
import { changeSpecialCase } from '../sdk/changeSpecialCase';

/** The name of the workload's protocol layer, on candidates and on the workload's own nodes. */
export const WORKLOAD_LAYER_NAME = 'app';

/** Returns a value for every workload parameter: the scenario's value, or the default. */
export function fillWorkloadDefaults(
  { params }: Workload,
  given: Json | undefined,
): ScenarioParams {
  const chosen = (typeof given === 'object' && given !== null ? given : {}) as ScenarioParams;
  return Object.fromEntries(
    params.map(({ name, default: defaultValue }) => [
      name,
      Object.hasOwn(chosen, name) ? (chosen[name] ?? null) : defaultValue,
    ]),
  );
}

function isWorkloadNode({ node, world }: Step, workloadKinds: Workload['kinds']): boolean {
  return node !== null && Object.hasOwn(workloadKinds, world.node(node).kind);
}

/** Lists the pseudocode of both layers. Rules that share an ID are distinguished by the acting node. */
function mergePseudocode(algorithm: Algorithm, workload: Workload): Algorithm['rules'] {
  const markShared = (own: Algorithm['rules'], other: Algorithm['rules'], isWorkload: boolean) =>
    own.map((rule) =>
      other.some(({ id }) => id === rule.id)
        ? {
            ...rule,
            belongsTo: (step: Step) => isWorkloadNode(step, workload.kinds) === isWorkload,
          }
        : rule,
    );
  return [
    ...markShared(algorithm.rules, workload.rules, false),
    ...markShared(workload.rules, algorithm.rules, true),
  ];
}

type FunctionsByRule<T> = { readonly [rule: string]: (step: Step) => T | null };

/**
 * Merges the captions or the rule conditions of an algorithm and a workload. Both may use the same
 * rule ID, such as PD1. The algorithm's rules never apply to the workload's own nodes.
 */
function mergeByRule<T>(
  ofAlgorithm: FunctionsByRule<T>,
  ofWorkload: FunctionsByRule<T>,
  workloadKinds: Workload['kinds'],
): FunctionsByRule<T> {
  const shared = Object.entries(ofAlgorithm).map(([id, describe]) => [
    id,
    (step: Step) =>
      isWorkloadNode(step, workloadKinds) ? (ofWorkload[id]?.(step) ?? null) : describe(step),
  ]);
  return { ...ofWorkload, ...Object.fromEntries(shared) };
}

/**
 * Uses the workload's presentation for its own nodes and messages, and the algorithm's for the
 * rest.
 */
function mergePresentations(
  presentation: Presentation,
  { presentation: own, kinds }: Workload,
): Presentation {
  const isOwnKind = (kind: string): boolean => Object.hasOwn(kinds, kind);
  return {
    ...presentation,
    roles: { ...presentation.roles, ...own.roles },
    kinds: { ...presentation.kinds, ...own.kinds },
    messages: { ...presentation.messages, ...own.messages },
    routine: (message) =>
      Object.hasOwn(own.messages, message.type)
        ? own.routine(message)
        : presentation.routine(message),
    ...(own.panels && { panels: own.panels }),
    waits: { ...presentation.waits, ...own.waits },
    sentences: mergeByRule(presentation.sentences, own.sentences, kinds),
    ...(own.supervision && { supervision: own.supervision }),
    actions: { ...presentation.actions, ...own.actions },
    importances: { ...presentation.importances, ...own.importances },
    decorations: (state, world, node) => {
      const { kind, candidate } = world.node(node);
      if (isOwnKind(kind)) return own.decorations(state, world, node);
      const marks = presentation.decorations(state, world, node);
      return candidate
        ? [...marks, ...own.onCandidate(world.part(node, WORKLOAD_LAYER_NAME), world, node)]
        : marks;
    },
    underLeader: (world, leader) =>
      own.underLeader?.(world.part(leader, WORKLOAD_LAYER_NAME), world, leader) ??
      presentation.underLeader?.(world, leader) ??
      null,
    onWaking: (world, node) => own.onWaking?.(world.part(node, WORKLOAD_LAYER_NAME), world) ?? null,
    texts: { en: { ...presentation.texts.en, ...own.texts.en } },
  };
}

/** Returns the fields of an algorithm variant that must be replaced to add the workload to it. */
function buildVariantOverrides(
  algorithm: Algorithm,
  workload: Workload,
): VariantOverrides & Pick<Algorithm, 'rules' | 'presentation'> {
  const { candidates, kinds, otherNodes, leadershipRule } = algorithm;
  const kind = kinds[candidates];
  if (kind === undefined) throw new Error(`${algorithm.id} has no node kind named ${candidates}`);
  const taken = Object.keys(workload.kinds).find((name) => Object.hasOwn(kinds, name));
  if (taken !== undefined)
    throw new Error(`${algorithm.id} already has a node kind named ${taken}`);
  const host: NodeKind = {
    parts: { ...kind.parts, [WORKLOAD_LAYER_NAME]: workload.app },
    order: [...kind.order, WORKLOAD_LAYER_NAME],
  };
  return {
    kinds: { ...kinds, [candidates]: host, ...workload.kinds },
    otherNodes: (given) => {
      const own = otherNodes?.(given) ?? [];
      const added = workload.otherNodes(fillWorkloadDefaults(workload, given['workload']));
      const shared = own.find(({ id }) => added.some((node) => node.id === id));
      if (shared === undefined) return [...own, ...added];
      throw new Error(
        `${algorithm.id} and the ${workload.id} workload both have a node ${shared.id}. Give the algorithm's nodes another prefix.`,
      );
    },
    resolveParams: (given) => ({
      ...algorithm.resolveParams(given),
      workload: workload.resolveParams(fillWorkloadDefaults(workload, given['workload']), {
        leadershipRule,
        candidates,
      }),
    }),
    getParamWarnings: (params) => [
      ...(algorithm.getParamWarnings?.(params) ?? []),
      ...(workload.getParamWarnings?.(Reflect.get(params, 'workload')) ?? []),
    ],
    rules: mergePseudocode(algorithm, workload),
    presentation: mergePresentations(algorithm.presentation, workload),
  };
}

const cache = new WeakMap<Algorithm, Map<Workload, Algorithm>>();

/**
 * Adds the workload to every variant of the algorithm. Cached, so the same pair always gives the
 * same object.
 */
export function addWorkloadToAlgorithm(algorithm: Algorithm, workload: Workload): Algorithm {
  let byWorkload = cache.get(algorithm);
  if (byWorkload === undefined) cache.set(algorithm, (byWorkload = new Map()));
  let combined = byWorkload.get(workload);
  if (combined === undefined)
    byWorkload.set(workload, (combined = composeAlgorithm(algorithm, workload)));
  return combined;
}

function composeAlgorithm(algorithm: Algorithm, workload: Workload): Algorithm {
  const { variants } = algorithm;
  const { id, version, params, metrics, levels, ongoing } = workload;
  return {
    ...algorithm,
    ...buildVariantOverrides(algorithm, workload),
    ...changeSpecialCase(algorithm, (special) => buildVariantOverrides(special, workload)),
    guards: mergeByRule(algorithm.guards ?? {}, workload.guards, workload.kinds),
    workload: {
      id,
      version,
      params,
      metrics,
      ...(levels && { levels }),
      ...(ongoing && { ongoing }),
      messages: Object.keys(workload.presentation.messages),
    },
    ...(variants && {
      variants: Object.fromEntries(
        // The variants are only looked up by name, so their order does not affect a run.
        Object.entries(variants).map(([name, variant]) => [
          name,
          { ...variant, ...buildVariantOverrides({ ...algorithm, ...variant }, workload) },
        ]),
      ),
    }),
  };
}
