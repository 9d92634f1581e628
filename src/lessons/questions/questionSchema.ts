/** The schema of a scene's question: multiple choice, or an answer that is computed from the run. */
import { MAX_DESCRIPTION_CODE_POINTS } from '../../scenario/limits';
import { listSchema, selectSchemaByValue } from '../../scenario/schema/schemaCombinators';
import type { FieldSchema } from '../../scenario/schema/schemaCombinators';
import { optionalKey } from '../../scenario/schema/sharedSchemas';
import type { ObjectSchemaFactory } from '../../scenario/schema/sharedSchemas';
import type { Goal } from '../../scenario/types';
import {
  booleanSchema,
  enumSchema,
  multilineTextSchema,
  nodeIdSchema,
  numberSchema,
  singleLineTextSchema,
} from '../../scenario/schema/valueSchemas';
import { formatValueForErrorMessage } from '../../scenario/validation/validationProblems';
import { MAX_ANSWER_OPTIONS, MAX_GOAL_METRIC_BOUND, MAX_POINTS } from '../limits';
import type { AnswerSpec, LessonQuestion } from '../types';

export const pointsSchema: FieldSchema<number> = numberSchema({ min: 0, max: MAX_POINTS });

const getKey = (value: unknown, key: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;

function createAnswerSchema(object: ObjectSchemaFactory): FieldSchema<AnswerSpec> {
  const messageType = optionalKey(singleLineTextSchema());
  const wholeRun = optionalKey(booleanSchema);
  const byType = new Map<unknown, FieldSchema<AnswerSpec>>();
  byType.set(
    'number',
    object({
      type: enumSchema(['number']),
      of: singleLineTextSchema(),
      messageType,
      follower: optionalKey(nodeIdSchema),
      tolerance: optionalKey(numberSchema({ min: 0, max: MAX_GOAL_METRIC_BOUND })),
      wholeRun,
    }),
  );
  byType.set(
    'node',
    object({
      type: enumSchema(['node']),
      of: enumSchema(['leader', 'firstLeader', 'chosen']),
      wholeRun,
    }),
  );
  byType.set(
    'nodes',
    object({
      type: enumSchema(['nodes']),
      of: enumSchema([
        'voters',
        'possibleWinners',
        'candidates',
        'senders',
        'inQuorum',
        'rejecting',
        'overwritten',
      ]),
      messageType,
      candidate: optionalKey(nodeIdSchema),
      wholeRun,
    }),
  );
  return selectSchemaByValue<AnswerSpec>((value, report) => {
    const type = getKey(value, 'type');
    return (
      byType.get(typeof type === 'string' ? type.toLowerCase() : type) ??
      report(
        type === undefined
          ? 'The answer has no "type".'
          : `${formatValueForErrorMessage(type)} is not a type of answer.`,
        'Use number, node or nodes, as in {"type": "number", "of": "messages"}.',
      )
    );
  });
}

export function createQuestionSchema(
  object: ObjectSchemaFactory,
  condition: FieldSchema<Goal>,
  flag: FieldSchema<true>,
): FieldSchema<LessonQuestion> {
  const text = multilineTextSchema(MAX_DESCRIPTION_CODE_POINTS);
  const points = optionalKey(pointsSchema);
  const because = optionalKey(text);
  const [shortText, shortBecause] = [optionalKey(text), optionalKey(text)];
  const right = selectSchemaByValue<Goal | boolean>((value) =>
    typeof value === 'boolean' ? booleanSchema : condition,
  );
  const option = object({
    text,
    shortText,
    right: optionalKey(right),
    because,
    shortBecause,
    see: optionalKey(singleLineTextSchema()),
  });
  const choice = object({
    text,
    shortText,
    points,
    options: listSchema(option, 2, MAX_ANSWER_OPTIONS, 'answers'),
    answerOmitted: optionalKey(flag),
  });
  const computed = object({
    text,
    shortText,
    points,
    answer: createAnswerSchema(object),
    because,
    shortBecause,
  });
  return selectSchemaByValue<LessonQuestion>((value, report) => {
    if (getKey(value, 'answer') === undefined) return choice;
    if (getKey(value, 'options') === undefined) return computed;
    return report(
      'A question cannot have both "options" and "answer".',
      'Keep "options" for multiple choice, or "answer" for a number, a node or a set of nodes.',
    );
  });
}
