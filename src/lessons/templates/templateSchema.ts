/** The schema of `vary`, which says what is drawn for each instance of a scene. */
import { MAX_NODES } from '../../scenario/limits';
import {
  customSchema,
  listSchema,
  selectSchemaByValue,
} from '../../scenario/schema/schemaCombinators';
import type { FieldSchema } from '../../scenario/schema/schemaCombinators';
import { optionalKey } from '../../scenario/schema/sharedSchemas';
import type { ObjectSchemaFactory } from '../../scenario/schema/sharedSchemas';
import { TOPOLOGY_KINDS } from '../../scenario/schema/topologySchema';
import { enumSchema, rangeSchema } from '../../scenario/schema/valueSchemas';
import { MAX_DRAWN_ID } from '../limits';
import type { CountRange, SceneTemplate } from '../types';

const trueSchema = customSchema<true>((value, report) =>
  value === true ? value : report('The only valid value is true.', 'Use true, or remove this key.'),
);

const countSchema = (min: number, max = MAX_NODES): FieldSchema<CountRange> =>
  rangeSchema({ min, max, whole: true });

export function createTemplateSchema(object: ObjectSchemaFactory): FieldSchema<SceneTemplate> {
  const idRange = countSchema(0, MAX_DRAWN_ID) as FieldSchema<readonly [number, number]>;
  const [starters, all, groups] = [countSchema(1), enumSchema(['all']), countSchema(1)];
  const kind = enumSchema(TOPOLOGY_KINDS);
  const kinds = listSchema(kind, 1, TOPOLOGY_KINDS.length, 'kinds of graph');
  return object({
    nodes: optionalKey(countSchema(2)),
    ids: optionalKey(
      selectSchemaByValue<true | readonly [number, number]>((value, report) => {
        if (value === true) return trueSchema;
        if (Array.isArray(value)) return idRange;
        return report('Expected true or a range of IDs.', 'Use true, or a range such as [1, 99].');
      }),
    ),
    order: optionalKey(enumSchema(['random', 'ascending', 'descending'])),
    topology: optionalKey(
      selectSchemaByValue<NonNullable<SceneTemplate['topology']>>((value) =>
        Array.isArray(value) ? kinds : kind,
      ),
    ),
    down: optionalKey(countSchema(0)),
    starters: optionalKey(
      selectSchemaByValue<CountRange | 'all'>((value) =>
        typeof value === 'string' && !/\d/.test(value) ? all : starters,
      ),
    ),
    logs: optionalKey(trueSchema),
    leaderLogs: optionalKey(trueSchema),
    zxids: optionalKey(trueSchema),
    draws: optionalKey(trueSchema),
    capacities: optionalKey(trueSchema),
    partition: optionalKey(
      selectSchemaByValue<CountRange | true>((value) =>
        typeof value === 'boolean' ? trueSchema : groups,
      ),
    ),
    seed: optionalKey(trueSchema),
  });
}
