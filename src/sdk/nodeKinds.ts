/** Declares the kinds of node in an algorithm, such as clients and servers, and the layers that each runs. */
/* oxlint-disable conclave/no-restricted-syntax -- the order of declaration is the order of the layers and nodes */
import type {
  Json,
  NodeId,
  NodeKind,
  NonCandidateNode,
  Presentation,
  ProtocolLayer,
  PseudocodeRule,
  RuleConditionTable,
  ScenarioParams,
} from '../engine/protocol';
import type { Layer } from './defineLayer';

/** Another algorithm that runs inside a node, below the node's own layer. Its `embedded.ts` provides this. */
export interface EmbeddedProtocol {
  /** The name of its layer, which also prefixes its messages, rules and text keys. */
  readonly name: string;
  readonly layer: ProtocolLayer;
  readonly rules: readonly PseudocodeRule[];
  readonly guards: RuleConditionTable;
  /** Adds its captions, messages, timers, variables and log to the host's presentation. */
  readonly addTo: (host: Presentation) => Presentation;
}

/** Returns the nodes of one kind. The parameters include the defaults, but may not have been validated yet. */
export type NodeList = (
  params: ScenarioParams,
) => readonly (NodeId | Omit<NonCandidateNode, 'kind'>)[];

export interface NodeKindDefinition {
  /** The layers by name, outermost first. Most kinds have one. */
  readonly layers: { readonly [name: string]: Layer };
  readonly embeds?: EmbeddedProtocol;
  /** Required for every kind but the first, whose nodes the scenario lists. */
  readonly nodes?: NodeList;
}

/** The nodes of the first kind are the candidates. The others cannot become the leader. */
export type NodeKinds = { readonly [kind: string]: NodeKindDefinition };

/** Returns IDs such as s1, s2 and so on. A count that is not a whole number up to `max` gives `fallback` nodes. */
export function numberNodes(
  letter: string,
  count: Json | undefined,
  max: number,
  fallback = 0,
): readonly NodeId[] {
  const given = Number(count);
  const isValid = Number.isSafeInteger(given) && given >= fallback && given <= max;
  return Array.from({ length: isValid ? given : fallback }, (_, index) => `${letter}${index + 1}`);
}

export function listOwnLayers(kinds: NodeKinds): readonly Layer[] {
  return Object.values(kinds).flatMap(({ layers }) => Object.values(layers));
}

export function listEmbeddedProtocols(kinds: NodeKinds): readonly EmbeddedProtocol[] {
  return Object.values(kinds).flatMap(({ embeds }) => embeds ?? []);
}

/** Returns the candidates' outermost layer. */
export function getElectionLayer(kinds: NodeKinds): Layer {
  const [layer] = listOwnLayers(kinds);
  if (layer === undefined) throw new Error('nodeKinds needs a kind of node with a layer.');
  return layer;
}

export function buildNodeKind({ layers, embeds }: NodeKindDefinition): NodeKind {
  const parts = { ...layers, ...(embeds && { [embeds.name]: embeds.layer }) };
  return { parts, order: Object.keys(parts) };
}

/** Lists the nodes of every kind that has `nodes`. */
export function listNodes(
  kinds: { readonly [kind: string]: Pick<NodeKindDefinition, 'nodes'> },
  params: ScenarioParams,
): readonly NonCandidateNode[] {
  return Object.entries(kinds).flatMap(([kind, { nodes }]) =>
    (nodes?.(params) ?? []).map((node) =>
      typeof node === 'string' ? { id: node, kind } : { ...node, kind },
    ),
  );
}
