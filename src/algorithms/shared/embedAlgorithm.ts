/** Packages an algorithm to run inside another one's nodes, with its own prefix on every rule, message and text key. */
/* oxlint-disable conclave/no-restricted-syntax -- these are lookup tables, so key order cannot affect a run */
import { getEmbeddedLayerWorldView, projectStepOntoEmbeddedLayer } from '../../engine/embeddedView';
import type { EmbeddedLayerSpec } from '../../engine/embeddedView';
import type {
  Algorithm,
  AnyMessage,
  LayerState,
  NodeDecoration,
  NodeId,
  Presentation,
  ProtocolLayer,
  Step,
  WorldView,
} from '../../engine/protocol';
import { mapValues } from '../../lib/collections/mapValues';
import type { EmbeddedProtocol } from '../../sdk/nodeKinds';

export interface EmbeddingOptions {
  /** Says which kind of node runs the algorithm, and how to read its role and leader. */
  readonly spec: EmbeddedLayerSpec;
  /** The algorithm's layer, changed to start on a call from the host and to report to it. */
  readonly layer: ProtocolLayer;
  /** Precedes the headings of the pseudocode. */
  readonly title: string;
  /** The rules that never apply inside the host. */
  readonly unusedRules: readonly string[];
  /** Rewords a text, so that the embedded algorithm's leader is not mistaken for the host's. */
  readonly reword: (text: string, key: string) => string;
}

export interface EmbeddedAlgorithm extends EmbeddedProtocol {
  readonly spec: EmbeddedLayerSpec;
  /** Returns what the algorithm would draw on this node. The host decides whether to show it. */
  readonly decorations: (world: WorldView, node: NodeId) => readonly NodeDecoration[];
}

function prefixKeys<T>(
  prefix: string,
  record: { readonly [key: string]: T },
): { readonly [key: string]: T } {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [prefix + key, value]));
}

export function embedAlgorithm(
  { rules, guards = {}, presentation: own }: Algorithm,
  { spec, layer, title, unusedRules, reword }: EmbeddingOptions,
): EmbeddedAlgorithm {
  const { kind, part: name } = spec;
  const key = (text: string): string => `${name}.${text}`;
  const used = rules.filter(({ id }) => !unusedRules.includes(id));
  const byRule = <T>(describe: (id: string, step: Step) => T) =>
    Object.fromEntries(
      used.map(({ id }) => [
        `${name}:${id}`,
        (step: Step) => describe(id, projectStepOntoEmbeddedLayer(step, spec)),
      ]),
    );
  const sentences = byRule((id, step) => {
    const phrase = own.sentences[id]?.(step) ?? null;
    return phrase && { ...phrase, key: key(phrase.key) };
  });
  const messages = mapValues(own.messages, (getStyle, type) => (message: AnyMessage) => {
    const style = getStyle({ ...message, type });
    return { ...style, word: key(style.word) };
  });
  const waits = mapValues(own.waits, ({ word, arc, until }) => ({
    word: key(word),
    arc,
    ...(until !== undefined && { until: key(until) }),
  }));
  const isRoutine = (message: AnyMessage): boolean =>
    message.type.startsWith(`${name}/`) &&
    own.routine({ ...message, type: message.type.slice(name.length + 1) });
  const variables = (state: LayerState) =>
    own.variables(state).map((one) => ({ ...one, help: key(one.help ?? '') }));
  const addTo = (host: Presentation): Presentation => {
    const style = host.kinds?.[kind];
    return {
      ...host,
      ...(style && {
        kinds: { ...host.kinds, [kind]: { ...style, parts: { [name]: { variables } } } },
      }),
      messages: { ...host.messages, ...prefixKeys(`${name}/`, messages) },
      routine: (message) => isRoutine(message) || host.routine(message),
      waits: { ...waits, ...host.waits },
      actions: { ...prefixKeys(`${name}.`, own.actions), ...host.actions },
      sentences: { ...host.sentences, ...sentences },
      ...(own.logs && { logs: { ...own.logs, kind } }),
      texts: {
        en: { ...prefixKeys(`${name}.`, mapValues(own.texts.en, reword)), ...host.texts.en },
      },
    };
  };
  return {
    name,
    layer,
    spec,
    rules: used.map((rule) => ({
      ...rule,
      id: `${name}:${rule.id}`,
      group: `${title}: ${rule.group}`,
    })),
    guards: byRule((id, step) => guards[id]?.(step) ?? null),
    addTo,
    decorations: (world, node) =>
      own
        .decorations(world.part(node, name), getEmbeddedLayerWorldView(world, spec), node)
        .map((one) => ('label' in one && one.label ? { ...one, label: key(one.label) } : one)),
  };
}
