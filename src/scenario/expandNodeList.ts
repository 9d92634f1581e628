/**
 * Expands a scenario's `nodes` into IDs and priorities. List order is the order in which nodes are
 * processed. This is a separate module so that running a scenario does not load the validation
 * code.
 */
import type { NodeId } from '../engine/protocol';
import { isNumericNodeId } from '../lib/numericNodeId';
import type { Scenario } from './types';

/** Returns the node IDs in list order. A count of N expands to n1..nN. */
export function getCandidateIds(nodes: Scenario['nodes']): NodeId[] {
  if (typeof nodes !== 'number') return nodes.map((node) => node.id);
  return Array.from({ length: nodes }, (_, index) => internString(`n${index + 1}`));
}

/**
 * Using a string as a property key makes V8 intern it, so that comparisons and lookups use its
 * pointer.
 */
function internString(text: string): string {
  return Object.keys({ [text]: true })[0] ?? text;
}

/**
 * Returns the node priorities in list order. A larger value ranks higher. The default is the node's
 * number, or its 1-based position if it has a name.
 */
export function getCandidatePriorities(nodes: Scenario['nodes']): number[] {
  if (typeof nodes !== 'number')
    return nodes.map(
      (node, index) => node.priority ?? (isNumericNodeId(node.id) ? Number(node.id) : index + 1),
    );
  return Array.from({ length: nodes }, (_, index) => index + 1);
}

type NodeParams = NonNullable<Scenario['params']>;

/**
 * Transforms the parameter overrides of each node that has some. An empty result removes them.
 * Returns `nodes` itself if no node has overrides.
 */
export function mapNodeParams(
  nodes: Scenario['nodes'],
  transform: (params: NodeParams, index: number) => NodeParams,
): Scenario['nodes'] {
  if (typeof nodes === 'number' || !nodes.some(({ params }) => params)) return nodes;
  return nodes.map(({ params: own, ...node }, index) => {
    const params = own === undefined ? {} : transform(own, index);
    return Object.keys(params).length === 0 ? node : { ...node, params };
  });
}

/** Removes all parameter overrides, which belong to one algorithm and variant. */
export function omitNodeParams(nodes: Scenario['nodes']): Scenario['nodes'] {
  return mapNodeParams(nodes, () => ({}));
}
