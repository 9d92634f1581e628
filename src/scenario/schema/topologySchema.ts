/** The schema of a scenario's `topology`. `topologyValidation.ts` checks the graph itself. */
import type { TopologyKind, TopologySpec } from '../../engine/protocol';
import { MAX_NODES } from '../limits';
import { listSchema, pairSchema, selectSchemaByValue } from './schemaCombinators';
import type { FieldSchema } from './schemaCombinators';
import type { ObjectSchemaFactory } from './sharedSchemas';
import { enumSchema, nodeIdSchema } from './valueSchemas';

export const TOPOLOGY_KINDS = [
  'line',
  'ring',
  'star',
  'tree',
  'grid',
  'random',
  'mesh',
] as const satisfies readonly TopologyKind[];

/** Leaves room for every edge in both directions, so that duplicates get their own message. */
const MAX_EDGES = MAX_NODES * MAX_NODES;

export function createTopologySchema(object: ObjectSchemaFactory): FieldSchema<TopologySpec> {
  const byKind = object({ kind: enumSchema(TOPOLOGY_KINDS) });
  const byEdges = object({
    edges: listSchema(pairSchema(nodeIdSchema, 'nodes'), 0, MAX_EDGES, 'edges'),
  });
  return selectSchemaByValue<TopologySpec>((value, report) => {
    const keys = typeof value === 'object' && value !== null ? Object.keys(value) : [];
    const hasKind = keys.includes('kind');
    if (hasKind !== keys.includes('edges')) return hasKind ? byKind : byEdges;
    return report(
      'A topology must have either "kind" or "edges".',
      'Use the form {"kind": "grid"} or {"edges": [[1, 2], [2, 3]]}.',
    );
  });
}
