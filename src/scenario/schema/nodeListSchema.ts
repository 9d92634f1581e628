/**
 * Schema for a scenario's `nodes`: a count, or a list of numbers, names and objects. Every list
 * entry becomes an object, so 17 is read as `{"id": "17", "priority": 17}`.
 */
import * as z from 'zod/mini';
import { isNumericNodeId } from '../../lib/numericNodeId';
import { MAX_NODES } from '../limits';
import type { FieldSchema } from './schemaCombinators';
import { listSchema, selectSchemaByValue } from './schemaCombinators';
import type { Scenario } from '../types';
import { formatValueForErrorMessage } from '../validation/validationProblems';
import { integerSchema, nodeIdSchema } from './valueSchemas';

type NodeEntry = Exclude<Scenario['nodes'], number>[number];

function addNumericPriority(node: NodeEntry): NodeEntry {
  const { id, ...rest } = node;
  return isNumericNodeId(id) ? { id, priority: Number(id), ...rest } : node;
}

/** `objectSchema` parses the entries that are written as objects. */
export function createNodeListSchema(
  objectSchema: FieldSchema<NodeEntry>,
): FieldSchema<Scenario['nodes']> {
  const fromObject = z.pipe(objectSchema, z.transform(addNumericPriority));
  const fromId = z.pipe(
    nodeIdSchema,
    z.transform((id: string) => addNumericPriority({ id })),
  );
  const entry = selectSchemaByValue<NodeEntry>((value, report) => {
    if (typeof value === 'number' || typeof value === 'string') return fromId;
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return fromObject;
    return report(
      `Expected a node, but found ${formatValueForErrorMessage(value)}.`,
      'Use a number such as 17, a name such as "A", or an object such as {"id": "n1"}.',
    );
  });
  const list = listSchema(entry, 1, MAX_NODES, 'nodes');
  const count = integerSchema(1, MAX_NODES);
  return selectSchemaByValue<Scenario['nodes']>((value, report) => {
    if (Array.isArray(value)) return list;
    if (typeof value === 'number') return count;
    return report(
      `Expected a number of nodes or a list of nodes, but found ${formatValueForErrorMessage(value)}.`,
      `Use a whole number from 1 to ${MAX_NODES}, or a list such as [3, 17, 24] or ["A", "B", "C"].`,
    );
  });
}
