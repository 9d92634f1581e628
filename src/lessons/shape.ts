/**
 * The schema of a lesson document: its keys and their allowed values. Embedded scenarios are
 * checked by the scenario validator, and anything that needs a run by the semantic checks.
 */
import { conditionFields, someNodes } from '../scenario/conditionShape';
import { either, field, listOf } from '../scenario/field';
import type { Field } from '../scenario/field';
import {
  TIME,
  TIME_NOT_ZERO,
  nodeId,
  numberIn,
  proseOf,
  textOf,
  wholeIn,
  wordOf,
} from '../scenario/fields';
import { readShape } from '../scenario/issues';
import type { Mode } from '../scenario/issues';
import {
  ABOUT_POINTS_MAX,
  CLUSTERS_MAX,
  LABEL_POINTS_MAX,
  NOTES_POINTS_MAX,
  PACE_MAX,
  PACE_MIN,
} from '../scenario/limits';
import { anyJson, loosely, maybe, noting } from '../scenario/linkShape';
import type { ObjectMaker } from '../scenario/linkShape';
import { isJsonObject, plainJson } from '../scenario/plain';
import { oneOf, quote, refuseAt } from '../scenario/problems';
import { speltBy } from '../scenario/spelling';
import type { Goal, Lasting, Result, Scenario } from '../scenario/types';
import { ACTS_MAX, FIGURE_MAX, GOALS_MAX, GOAL_DEPTH_MAX, OPTIONS_MAX, SCENES_MAX } from './limits';
import type { Lesson, LessonVersion, Moment, Scene } from './types';

const LASTING_WORDS = ['led', 'rivals', 'leaderless', 'majorityLost'] as const;
const isLastingWord = (word: unknown): boolean => LASTING_WORDS.some((one) => one === word);
/** Keys that identify the kind of a goal. A goal has exactly one of them. */
const KINDS = ['when', 'figure', 'all', 'any', 'not', 'then'] as const;

const has = (value: unknown, key: string): boolean =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, key);

const version: Field<LessonVersion> = field((value, say) => {
  if (value === 1) return 1;
  if (typeof value === 'number' && Number.isInteger(value) && value > 1) {
    const problem = `This lesson was saved by a newer version of Conclave (format version ${value}).`;
    return say(problem, 'Update Conclave, or reload the page.');
  }
  return say(`${quote(value)} is not a valid lesson format version.`, 'Use 1.');
});

function goal(object: ObjectMaker, depth = GOAL_DEPTH_MAX): Field<Goal> {
  const lasting: Field<Lasting> = object({
    when: wordOf(LASTING_WORDS),
    node: maybe(someNodes),
    forMs: numberIn(TIME_NOT_ZERO),
  });
  const amount = numberIn({ min: 0, max: FIGURE_MAX });
  const simple = {
    when: object(conditionFields),
    figure: object({ figure: textOf(), atLeast: maybe(amount), atMost: maybe(amount) }),
  };
  const inner = depth > 1 ? goal(object, depth - 1) : null;
  const list = inner && listOf(inner, 1, GOALS_MAX, 'conditions');
  const joined = inner &&
    list && {
      all: object({ all: list }),
      any: object({ any: list }),
      not: object({ not: inner }),
      then: object({ then: list }),
    };
  return either<Goal>((value, say) => {
    const given = KINDS.filter((key) => has(value, key));
    const [kind] = given;
    if (kind === undefined || given.length > 1) {
      const what =
        kind === undefined
          ? `${quote(value)} is not a valid condition.`
          : `A condition can have only one of ${given.join(' and ')}.`;
      return say(what, `Use an object with one of these keys: ${oneOf(KINDS)}.`);
    }
    if (kind === 'figure') return simple.figure;
    if (kind === 'when') {
      const when: unknown = Reflect.get(value as object, 'when');
      // `rivals` (split brain) is an event condition by default, and a state condition when it has
      // `forMs`.
      const lasts = has(value, 'forMs') || (isLastingWord(when) && when !== 'rivals');
      return lasts ? lasting : simple.when;
    }
    const hint = `Nest conditions at most ${GOAL_DEPTH_MAX} levels deep.`;
    return joined?.[kind] ?? say('The conditions are nested too deeply.', hint);
  });
}

function lesson(object: ObjectMaker): Field<Lesson> {
  const condition = goal(object);
  const instant = object({ atMs: numberIn(TIME) });
  const moment = either<Moment>((value) => (has(value, 'atMs') ? instant : condition));
  const title = textOf(LABEL_POINTS_MAX);
  const prose = proseOf(ABOUT_POINTS_MAX);
  const scenario = either<Scene['scenario']>((value) =>
    // A value that is not a library ID is checked later by the scenario validator.
    typeof value === 'string' ? textOf() : (anyJson as unknown as Field<Scene['scenario']>),
  );
  const option = object({ text: prose, right: condition, because: prose, see: maybe(title) });
  const scene: Field<Scene> = object({
    title,
    part: maybe(title),
    scenario,
    beside: maybe(
      listOf(anyJson as unknown as Field<Scenario>, 1, CLUSTERS_MAX - 1, 'additional clusters'),
    ),
    from: maybe(moment),
    until: maybe(moment),
    say: maybe(prose),
    ask: maybe(object({ text: prose, options: listOf(option, 2, OPTIONS_MAX, 'answers') })),
    task: maybe(
      object({
        text: prose,
        goal: condition,
        atMost: maybe(wholeIn(1, ACTS_MAX)),
        hint: maybe(prose),
        done: maybe(prose),
      }),
    ),
    notes: maybe(proseOf(NOTES_POINTS_MAX)),
    show: maybe(
      object({
        select: maybe(nodeId),
        messages: maybe(wordOf(['focus', 'all'])),
        pace: maybe(numberIn({ min: PACE_MIN, max: PACE_MAX })),
      }),
    ),
  });
  return object({
    v: version,
    title,
    about: maybe(prose),
    scenes: listOf(scene, 1, SCENES_MAX, 'scenes'),
    end: maybe(prose),
  });
}

const keys = new Set<string>();
const strictLesson: Field<Lesson> = lesson(noting(keys));
const looseLesson: Field<Lesson> = lesson(loosely);

/**
 * Copies the document as plain JSON and validates only its structure. In `file` mode, keys are
 * case-insensitive.
 */
export function lessonShape(document: unknown, mode: Mode): Result<Lesson> {
  const plain = plainJson(document);
  if (!plain.ok) return plain;
  if (!isJsonObject(plain.value)) {
    const problem = `A lesson must be a JSON object, not ${quote(plain.value)}.`;
    return refuseAt('', problem, 'Open a lesson file, or use one as a template.');
  }
  const written = readShape(strictLesson, looseLesson, plain.value, mode);
  if (mode === 'link' || (written.ok && written.notes === undefined)) return written;
  const { document: mended, notes } = speltBy(plain.value, [...keys], ['scenario', 'beside']);
  if (notes.length === 0) return written;
  const read = readShape(strictLesson, looseLesson, mended, mode);
  if (read.ok) return { ...read, notes: [...notes, ...(read.notes ?? [])] };
  return written.ok ? written : read;
}
