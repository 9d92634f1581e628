/**
 * Zod schemas for scenario documents and share link contents. Strict schemas reject unknown keys
 * and loose schemas drop them. Both rebuild every object with its keys in the order declared here.
 * Command schemas and cross-field checks are in separate modules.
 */
import * as z from 'zod/mini';
import { PROGRAM_LANGUAGES } from '../../lib/programs/programLanguage';
import type {
  LessonAnswerMetadata,
  RunInShareLink,
  Scenario,
  ScenarioComment,
  SimulatorVersions,
  WorkloadConfig,
} from '../types';
import { eventConditionSchemaFields, highlightSchemaFields } from './eventConditionSchema';
import type { FieldSchema } from './schemaCombinators';
import type { ObjectSchemaFactory } from './sharedSchemas';
import {
  MAX_DESCRIPTION_CODE_POINTS,
  MAX_CLOCK_DRIFT_PPM,
  MAX_COMMANDS,
  MAX_COMMENTS,
  MAX_COMPARED_CLUSTERS,
  MAX_INITIAL_LOG_ENTRIES,
  MAX_NODES,
  MAX_NOTES_CODE_POINTS,
  MAX_DOCUMENT_INTEGER,
  MAX_PLAYBACK_SPEED,
  MAX_PROGRAM_CODE_POINTS,
  MIN_PLAYBACK_SPEED,
  MAX_EVENTS_PER_RUN,
  MAX_SENTENCE_CODE_POINTS,
  MAX_TIME_MS,
  MAX_PLAYBACK_HINTS,
} from '../limits';
import { createCommandListSchema } from './commandSchema';
import { createNodeListSchema } from './nodeListSchema';
import {
  recordSchema,
  selectSchemaByValue,
  customSchema,
  listSchema,
  pairSchema,
} from './schemaCombinators';
import {
  booleanSchema,
  commandIdSchema,
  TIME_BOUNDS,
  POSITIVE_TIME_BOUNDS,
  nodeIdSchema,
  numberSchema,
  multilineTextSchema,
  parseBoundedNumber,
  sourceCodeSchema,
  rangeSchema,
  paragraphSchema,
  singleLineTextSchema,
  integerSchema,
  enumSchema,
} from './valueSchemas';
import {
  anyJsonSchema,
  networkLinkNameSchema,
  createLinkSettingsSchemaFields,
  looseObjectSchema,
  optionalKey,
  createKeyCollectingSchemaFactory,
  ratioSchema,
  seenBySchema,
  strictObjectSchema,
} from './sharedSchemas';
import { createTopologySchema } from './topologySchema';
import { formatValueForErrorMessage } from '../validation/validationProblems';

function createNodesSchema(object: ObjectSchemaFactory): FieldSchema<Scenario['nodes']> {
  const priority = optionalKey(integerSchema(0, MAX_DOCUMENT_INTEGER));
  return createNodeListSchema(
    object({
      id: nodeIdSchema,
      priority,
      stream: optionalKey(nodeIdSchema),
      params: optionalKey(recordSchema(singleLineTextSchema(), anyJsonSchema)),
    }),
  );
}

/** Workload parameters are validated by the compatibility check, once the workload is loaded. */
const workloadSchema = recordSchema(
  singleLineTextSchema(),
  anyJsonSchema,
) as unknown as FieldSchema<WorkloadConfig>;

export const ELECTION_PROPERTY_IDS = [
  'oneLeaderPerTerm',
  'highestIdWins',
  'lowestIdWins',
  'eventualLeader',
  'agreement',
  'stability',
] as const;

function createProgramSchemaFields(object: ObjectSchemaFactory) {
  const ids = ELECTION_PROPERTY_IDS;
  const options = object({
    properties: optionalKey(listSchema(enumSchema(ids), 0, ids.length, 'properties')),
    leadershipRule: optionalKey(enumSchema(['majority', 'component'])),
    recovers: optionalKey(z.boolean()),
    timeLimitMs: optionalKey(numberSchema(POSITIVE_TIME_BOUNDS)),
  });
  return {
    language: optionalKey(enumSchema(PROGRAM_LANGUAGES)),
    program: optionalKey(sourceCodeSchema(MAX_PROGRAM_CODE_POINTS)),
    programOptions: optionalKey(options),
  };
}

/** Reads only the program from a document, because it has to be loaded before the rest can be validated. */
export const programSchema: FieldSchema<Pick<Scenario, 'language' | 'program' | 'programOptions'>> =
  looseObjectSchema(createProgramSchemaFields(looseObjectSchema));

function createCommentSchema(object: ObjectSchemaFactory): FieldSchema<ScenarioComment> {
  const sentence = paragraphSchema(MAX_SENTENCE_CODE_POINTS);
  const { when, ...filter } = eventConditionSchemaFields;
  return object({
    after: optionalKey(commandIdSchema),
    when: optionalKey(when),
    ...filter,
    atMs: optionalKey(numberSchema(TIME_BOUNDS)),
    was: optionalKey(sentence),
    leaders: optionalKey(listSchema(nodeIdSchema, 0, MAX_NODES, 'nodes')),
    title: optionalKey(paragraphSchema()),
    say: sentence,
  });
}

/** The strict and the loose schema of one comment. */
export const commentSchemas = [
  createCommentSchema(strictObjectSchema),
  createCommentSchema(looseObjectSchema),
] as const;

function createScenarioSchema(object: ObjectSchemaFactory): FieldSchema<Scenario> {
  const rules = createLinkSettingsSchemaFields(object);
  const clock = object({
    ppm: optionalKey(integerSchema(-MAX_CLOCK_DRIFT_PPM, MAX_CLOCK_DRIFT_PPM)),
    offsetMs: optionalKey(numberSchema({ min: -MAX_TIME_MS, max: MAX_TIME_MS, ms: true })),
  });
  const log = listSchema(
    // An empty slot is stored as 0.
    customSchema((value, report) =>
      parseBoundedNumber(value ?? 0, { min: 0, max: MAX_DOCUMENT_INTEGER, whole: true }, report),
    ),
    0,
    MAX_INITIAL_LOG_ENTRIES,
    'terms',
  );
  const vote = selectSchemaByValue<string | null>((value) =>
    value === null ? z.null() : nodeIdSchema,
  );
  const pace = selectSchemaByValue<'auto' | number>((value) =>
    typeof value === 'number'
      ? numberSchema({ min: MIN_PLAYBACK_SPEED, max: MAX_PLAYBACK_SPEED })
      : enumSchema(['auto']),
  );
  const watchEntry = object({
    beat: integerSchema(0, MAX_EVENTS_PER_RUN),
    say: paragraphSchema(MAX_SENTENCE_CODE_POINTS),
  });
  return object({
    v: z.literal(2),
    name: optionalKey(paragraphSchema()),
    about: optionalKey(multilineTextSchema(MAX_DESCRIPTION_CODE_POINTS)),
    algorithm: singleLineTextSchema(),
    ...createProgramSchemaFields(object),
    nodes: createNodesSchema(object),
    topology: optionalKey(createTopologySchema(object)),
    seed: optionalKey(singleLineTextSchema()),
    timing: optionalKey(enumSchema(['textbook'])),
    counting: optionalKey(
      object({
        toCrashedNodes: optionalKey(booleanSchema),
        toSuspectedLeader: optionalKey(booleanSchema),
      }),
    ),
    params: optionalKey(recordSchema(singleLineTextSchema(), anyJsonSchema)),
    workload: optionalKey(workloadSchema),
    bug: optionalKey(singleLineTextSchema()),
    network: optionalKey(
      object({
        ...rules,
        links: optionalKey(recordSchema(networkLinkNameSchema, object(rules))),
        crashedInbox: optionalKey(enumSchema(['lost', 'kept'])),
      }),
    ),
    disk: optionalKey(
      object({
        writeMs: optionalKey(rangeSchema(TIME_BOUNDS)),
        nodes: optionalKey(recordSchema(nodeIdSchema, rangeSchema(TIME_BOUNDS))),
      }),
    ),
    clocks: optionalKey(recordSchema(nodeIdSchema, clock)),
    initial: optionalKey(
      object({
        timers: optionalKey(enumSchema(['fresh', 'random'])),
        leader: optionalKey(nodeIdSchema),
        logs: optionalKey(recordSchema(nodeIdSchema, log)),
        down: optionalKey(listSchema(nodeIdSchema, 0, MAX_NODES, 'nodes')),
        terms: optionalKey(recordSchema(nodeIdSchema, integerSchema(0, MAX_DOCUMENT_INTEGER))),
        votedFor: optionalKey(recordSchema(nodeIdSchema, vote)),
        commitIndex: optionalKey(
          recordSchema(nodeIdSchema, integerSchema(0, MAX_DOCUMENT_INTEGER)),
        ),
      }),
    ),
    commands: optionalKey(createCommandListSchema(object)),
    untilMs: optionalKey(numberSchema(POSITIVE_TIME_BOUNDS)),
    shiftMs: optionalKey(rangeSchema(TIME_BOUNDS)),
    branch: optionalKey(object({ scriptEndMs: optionalKey(numberSchema(TIME_BOUNDS)) })),
    point: optionalKey(
      object({
        ...highlightSchemaFields,
        steps: optionalKey(
          listSchema(object(highlightSchemaFields), 0, MAX_PLAYBACK_HINTS, 'steps'),
        ),
      }),
    ),
    watch: optionalKey(listSchema(watchEntry, 0, MAX_PLAYBACK_HINTS, '"watch" entries')),
    comments: optionalKey(listSchema(createCommentSchema(object), 0, MAX_COMMENTS, 'comments')),
    resultOnly: optionalKey(listSchema(commandIdSchema, 0, MAX_COMMANDS, 'command IDs')),
    notes: optionalKey(multilineTextSchema(MAX_NOTES_CODE_POINTS)),
    view: optionalKey(
      object({
        at: optionalKey(integerSchema(0, MAX_EVENTS_PER_RUN)),
        pace: optionalKey(pace),
        messages: optionalKey(enumSchema(['focus', 'all'])),
        replicas: optionalKey(booleanSchema),
        minimal: optionalKey(booleanSchema),
        select: optionalKey(nodeIdSchema),
        seenBy: optionalKey(seenBySchema),
        explain: optionalKey(singleLineTextSchema()),
        withoutBug: optionalKey(singleLineTextSchema()),
        windowMs: optionalKey(pairSchema(numberSchema(TIME_BOUNDS), 'times in ms')),
        seats: optionalKey(
          recordSchema(nodeIdSchema, pairSchema(ratioSchema, 'numbers from 0 to 1')),
        ),
      }),
    ),
  });
}

const keys = new Set<string>();

/** The scenario schema that rejects unknown keys. */
export const strictScenarioSchema: FieldSchema<Scenario> = createScenarioSchema(
  createKeyCollectingSchemaFactory(keys),
);
/** All keys that can appear anywhere in a scenario, excluding node IDs and parameter names. */
export const SCENARIO_KEYS: readonly string[] = [...keys];
/** The scenario schema that drops unknown keys. */
export const looseScenarioSchema: FieldSchema<Scenario> = createScenarioSchema(looseObjectSchema);

/** Schema for the simulator versions recorded in a link or a file (its `made` key). */
export const versionsSchema: FieldSchema<SimulatorVersions> = strictObjectSchema({
  engine: integerSchema(1, MAX_DOCUMENT_INTEGER),
  algorithm: integerSchema(1, MAX_DOCUMENT_INTEGER),
  workload: optionalKey(integerSchema(1, MAX_DOCUMENT_INTEGER)),
});

export type UnvalidatedLinkRun = Omit<RunInShareLink, 'scenario'> & { readonly scenario: unknown };

const linkRunFields = {
  scenario: z.unknown(),
  at: optionalKey(
    strictObjectSchema({
      event: integerSchema(0, MAX_EVENTS_PER_RUN),
      hash: customSchema((value, report) =>
        typeof value === 'string' && /^[0-9a-f]{32}$/.test(value)
          ? value
          : report(
              `${formatValueForErrorMessage(value)} is not a valid trace hash.`,
              'Copy the link again.',
            ),
      ),
      us: optionalKey(integerSchema(0, Number.MAX_SAFE_INTEGER)),
      chosen: optionalKey(booleanSchema),
    }),
  ),
  made: versionsSchema,
};

/** Strict schema for the contents of a share link. The scenarios in it are validated separately. */
export const linkEnvelopeSchema: FieldSchema<
  UnvalidatedLinkRun & {
    readonly answer?: LessonAnswerMetadata;
    readonly beside?: readonly UnvalidatedLinkRun[];
  }
> = strictObjectSchema({
  ...linkRunFields,
  answer: optionalKey(
    strictObjectSchema({
      task: singleLineTextSchema(),
      lesson: singleLineTextSchema(),
      by: optionalKey(singleLineTextSchema()),
      revision: optionalKey(integerSchema(1, MAX_DOCUMENT_INTEGER)),
    }),
  ),
  beside: optionalKey(
    listSchema(
      strictObjectSchema(linkRunFields),
      1,
      MAX_COMPARED_CLUSTERS - 1,
      'additional clusters',
    ),
  ),
});
