/** Builds a workload from its declarations. Every text key of a workload starts with its ID and a dot. */
/* oxlint-disable conclave/no-restricted-syntax -- the order of declaration is the order of the nodes and rules */
import type {
  HostAlgorithmInfo,
  LayerState,
  Method,
  NodeDecoration,
  NodeId,
  ProtocolLayer,
  ScenarioPreset,
  Step,
  Texts,
  TranslatablePhrase,
  Workload,
  WorkloadPresentation,
  WorkloadRuntimeInfo,
  WorldView,
} from '../engine/protocol';
import { mapValues } from '../lib/collections/mapValues';
import type { Layer } from './defineLayer';
import { buildNodeKind, listNodes } from './nodeKinds';
import type { NodeList } from './nodeKinds';
import { createParamResolver, createParamSpecs, createParamTexts } from './params';
import type { ParamDefinitions } from './params';
import {
  buildActions,
  buildCaptionFunctions,
  buildCaptionTexts,
  buildImportances,
  buildPseudocode,
  buildRuleConditionEvaluators,
} from './ruleTable';
import type { CommonCaptionValuesGetter, RuleTable } from './ruleTable';
import { buildStyles } from './styles';
import type { StyleOptions } from './styles';

type Decorator = Method<
  [state: LayerState, world: WorldView, node: NodeId],
  readonly NodeDecoration[]
>;

/** `WorkloadPresentation` documents the hooks. Those for candidates receive the state of the workload's layer. */
export interface WorkloadPresentationOptions
  extends StyleOptions, Pick<WorkloadPresentation, 'routine' | 'panels' | 'supervision'> {
  readonly onCandidate: Decorator;
  readonly decorations: Decorator;
  readonly underLeader?: Method<
    [state: LayerState, world: WorldView, leader: NodeId],
    TranslatablePhrase | null
  >;
  readonly onWaking?: Method<[state: LayerState, world: WorldView], string | null>;
  readonly getCaptionValues?: CommonCaptionValuesGetter;
  readonly texts: Texts;
  /** For the rows among `texts`. */
  readonly actions?: WorkloadPresentation['actions'];
}

/** Every layer needs `manualStatus`, because only the election may report who leads. */
export interface WorkloadDefinition
  extends Omit<WorkloadRuntimeInfo, 'params'>, Pick<Workload, 'getParamWarnings'> {
  /** The purpose of the workload, in one sentence. */
  readonly description: string;
  /** Handlers find the resolved values in `ctx.params.workload`. */
  readonly params: ParamDefinitions;
  readonly deriveParams?: Method<[params: object, host: HostAlgorithmInfo], object>;
  /** The layer that runs on every candidate, above the election. It learns who leads through `onLeads`. */
  readonly candidateLayer: Layer;
  /** The workload's own kinds of node. */
  readonly nodeKinds: {
    readonly [kind: string]: { readonly layer: Layer; readonly nodes: NodeList };
  };
  /** The IDs of rules that run on candidates have the prefix `app:`. */
  readonly rules: RuleTable;
  readonly presentation: WorkloadPresentationOptions;
  readonly scenarios: readonly ScenarioPreset[];
}

/** The algorithm may use the same rule ID, such as PD1, so a rule applies only on the nodes that it is written for. */
function restrictToOwnSteps<T>(byRule: { readonly [id: string]: (step: Step) => T | null }) {
  return mapValues(byRule, (describe, id) => (step: Step) => {
    const { node, world } = step;
    return node !== null && world.node(node).candidate === id.startsWith('app:')
      ? describe(step)
      : null;
  });
}

function buildPresentation({
  id,
  params,
  candidateLayer,
  nodeKinds,
  rules,
  presentation,
}: WorkloadDefinition): WorkloadPresentation {
  const prefix = `${id}.`;
  // i18next treats a colon as a namespace separator.
  const toKey = (key: string): string => prefix + key.replace('app:', '');
  const { timers: _, getCaptionValues, texts, ...hooks } = presentation;
  const prefixKeys = <T>(byKey: { readonly [key: string]: T }): { readonly [key: string]: T } =>
    Object.fromEntries(Object.entries(byKey).map(([key, value]) => [toKey(key), value]));
  const layers = [candidateLayer, ...Object.values(nodeKinds).map(({ layer }) => layer)];
  const styles = buildStyles(presentation, { layers, prefix });
  const captions = mapValues(
    buildCaptionFunctions(rules, getCaptionValues),
    (getCaption) => (step: Step) => {
      const phrase = getCaption(step);
      return phrase && { ...phrase, key: toKey(phrase.key) };
    },
  );
  return {
    ...hooks,
    ...styles,
    // The algorithm's badge cannot read the state of a workload's node.
    kinds: mapValues(styles.kinds, (style) => ({ badge: () => null, ...style })),
    actions: { ...prefixKeys(buildActions(rules)), ...hooks.actions },
    importances: prefixKeys(buildImportances(rules)),
    sentences: restrictToOwnSteps(captions),
    texts: {
      en: {
        ...styles.texts,
        ...createParamTexts(params, prefix),
        ...prefixKeys(buildCaptionTexts(rules)),
        ...texts,
      },
    },
  };
}

/** A workload's messages have no layer prefix, and a `timeout` command never picks one of its timers by default. */
const toWorkloadLayer = (layer: Layer): ProtocolLayer => ({ ...layer, plain: true, suspect: '' });

export function defineWorkload(definition: WorkloadDefinition): Workload {
  const {
    description,
    params,
    deriveParams,
    candidateLayer,
    nodeKinds,
    rules,
    presentation: _,
    scenarios,
    ...info
  } = definition;
  const resolve = createParamResolver(params);
  return {
    ...info,
    idea: description,
    params: createParamSpecs(params, `${info.id}.`),
    resolveParams: (given, host) => {
      const resolved = resolve(given);
      return Object.assign(resolved, deriveParams?.(resolved, host));
    },
    app: toWorkloadLayer(candidateLayer),
    kinds: mapValues(nodeKinds, ({ layer }) =>
      buildNodeKind({ layers: { app: toWorkloadLayer(layer) } }),
    ),
    otherNodes: (given) => listNodes(nodeKinds, given),
    rules: buildPseudocode(rules),
    guards: restrictToOwnSteps(buildRuleConditionEvaluators(rules)),
    presentation: buildPresentation(definition),
    presets: scenarios,
  };
}
