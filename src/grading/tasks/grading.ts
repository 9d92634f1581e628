/**
 * Grades answers to a lesson's tasks, extracted from arbitrary submitted text. A link's metadata is
 * not trusted: replaying the run determines which task it belongs to, which actions were taken and
 * whether they solve the task.
 */
import { migrateBullyEventCounts } from '../../scenario/versions/migrateBullyV1';
import { decodeShareLink, validateDecodedLink } from '../../scenario/links/shareLink';
import type { DecodedShareLink } from '../../scenario/links/shareLink';
import type { Result } from '../../scenario/types';
import { hasDifferentVersions } from '../../scenario/versions/simulatorVersions';
import { parseWorkloadKind } from '../../scenario/loadWorkload';
import { listPossibleReleases, withFormerAlgorithm } from '../../scenario/versions/formerReleases';
import { findTaskByTitle } from '../../lessons/findByCurrentOrFormerTitle';
import type { LessonTaskProgress } from '../../lessons/evaluateSceneProgress';
import { SUBMISSION_LINK_PREFIX } from '../../lessons/submission';
import { MAX_GRADED_ANSWERS, MAX_EVENTS_PER_ANSWER } from '../../lessons/limits';
import type { LoadedLesson } from '../../lessons/readLesson';
import { isRunOfLessonScene } from '../../lessons/isRunOfLessonScene';
import { readStudentSubmissions } from '../submissions/readSubmissions';
import type { StudentSubmission } from '../submissions/types';
import { describeKeptPuzzle, toFormerPuzzle } from './formerPuzzles';
import { TaskReplayer } from './taskAnswerReplayer';
import type { IncrementalWork } from './taskAnswerReplayer';

/** The result of replaying one answer against its task. */
export interface GradingResult {
  /**
   * The title of the task. Null if the answer matches no task in this lesson or could not be
   * opened.
   */
  readonly task: string | null;
  readonly solved: boolean;
  /** The event number, as displayed in the app, at which the task's goal was met. */
  readonly event: number | null;
  readonly atMs: number | null;
  /** Number of user actions taken before the goal was met. */
  readonly acts: number | null;
  /** The reason the answer was rejected, if there is one other than missing the goal. If it is solved, why it would not be today. */
  readonly why?: string;
}

export interface GradedAnswer extends GradingResult {
  /** The student name stored in the link. Empty if the link has none. */
  readonly by: string;
  /**
   * The student name found in the input: the name in the table row, the email sender, or the text
   * next to the link.
   */
  readonly note: string;
  /** The `#s=...` URL fragment. Empty if the student submitted no link. */
  readonly link: string;
  readonly columns?: NonNullable<StudentSubmission['columns']>;
}

/**
 * Limits on grading work. Submissions are untrusted, so both the number of answers and the length
 * of each run are capped.
 */
interface GradingLimits {
  readonly answers: number;
  readonly events: number;
}
const DEFAULT_LIMITS: GradingLimits = {
  answers: MAX_GRADED_ANSWERS,
  events: MAX_EVENTS_PER_ANSWER,
};

const createUngradedResult = (why: string): GradingResult => ({
  task: null,
  solved: false,
  event: null,
  atMs: null,
  acts: null,
  why,
});

function createGradingResult(
  { scene, task }: TaskReplayer,
  state: LessonTaskProgress,
  isOtherVersion: boolean,
): GradingResult {
  const { solved, met, at, acts, foul } = state;
  const { atMost = Infinity } = task;
  const why =
    foul ??
    (met && !solved
      ? `The goal was reached with ${acts} ${acts === 1 ? 'action' : 'actions'}, but the limit is ${atMost}.`
      : !solved && isOtherVersion
        ? 'This answer was created with a different version of Conclave, where the run may have had a different outcome.'
        : undefined);
  return {
    task: scene.scene.title,
    solved,
    event: at && at.event,
    atMs: at && at.us / 1000,
    acts,
    ...(why !== undefined && { why }),
  };
}

/** Grades the answers in a text incrementally. Call `advance` until it returns true. */
export class GradingJob {
  /** The answers graded so far, in input order. */
  readonly answers: GradedAnswer[] = [];
  /** Total number of answers to grade. Null until the input has been scanned. */
  found: number | null = null;
  /** Input lines that could not be attributed to any answer. */
  skippedLines: readonly string[] = [];
  /** True if the input exceeds the answer limit, so the remaining answers are not graded. */
  isTruncated = false;
  private readonly work: IncrementalWork<void>;

  constructor(
    lesson: LoadedLesson,
    text: string,
    private readonly most: GradingLimits,
  ) {
    this.work = this.gradeAll(lesson, text);
  }

  /** Does one short slice of work. Returns true when grading is complete. */
  advance(): boolean {
    return this.work.next().done === true;
  }

  private *gradeAll({ scenes }: LoadedLesson, text: string): IncrementalWork<void> {
    const submissions = yield* this.read(text);
    const tasks = scenes.flatMap((scene) => {
      const { task } = scene.scene;
      return task === undefined ? [] : new TaskReplayer(scene, task);
    });
    const known = new Map<string, Omit<GradedAnswer, 'note'>>();
    for (const { fragment, note, columns, missingIn } of submissions) {
      const answer =
        fragment === ''
          ? { by: '', link: '', ...createUngradedResult(describeMissingLink(missingIn)) }
          : (known.get(fragment) ?? (yield* gradeLink(tasks, fragment, this.most.events)));
      known.set(fragment, answer);
      const { by, link, ...verdict } = answer;
      this.answers.push({ by, note, ...verdict, link, ...(columns && { columns }) });
      yield;
    }
  }

  private *read(text: string): IncrementalWork<readonly StudentSubmission[]> {
    const scan = readStudentSubmissions(text);
    let step = scan.next();
    for (; step.done !== true; step = scan.next()) yield;
    const { submissions, skippedLines } = step.value;
    this.skippedLines = skippedLines;
    this.isTruncated = submissions.length > this.most.answers;
    this.found = Math.min(submissions.length, this.most.answers);
    return submissions.slice(0, this.found);
  }
}

function describeMissingLink(column: string | undefined): string {
  const place = column === undefined ? '' : ` in the column "${column}"`;
  return `No link to a run was found${place}.`;
}

function* gradeLink(
  tasks: readonly TaskReplayer[],
  fragment: string,
  eventsMax: number,
): IncrementalWork<Omit<GradedAnswer, 'note'>> {
  if (fragment.startsWith(SUBMISSION_LINK_PREFIX))
    return { by: '', link: fragment, ...createUngradedResult(HOMEWORK_LINK_MESSAGE) };
  const decoded = decodeShareLink(fragment);
  if (!decoded.ok)
    return { by: '', link: fragment, ...createUngradedResult(formatFirstProblem(decoded)) };
  const { answer } = decoded.value;
  const verdict = yield* gradeRun(tasks, decoded.value, eventsMax);
  return { by: answer?.by ?? '', link: fragment, ...verdict };
}

function formatFirstProblem(result: Result<unknown>): string {
  const [first] = result.ok ? [] : result.problems;
  return first === undefined ? '' : `${first.problem} ${first.hint}`;
}

const HOMEWORK_LINK_MESSAGE =
  'This is a homework submission, but this lesson is not a homework. Grade it with its own lesson.';
const UNKNOWN_TASK_MESSAGE = 'This run does not belong to any task in this lesson.';
const OTHER_VERSION_MESSAGE =
  'This answer was created with a different version of Conclave, so its run cannot be compared with the task.';
const MODIFIED_SCENARIO_MESSAGE =
  'This run does not match the task, because the scenario itself was modified.';

function* gradeRun(
  tasks: readonly TaskReplayer[],
  link: DecodedShareLink,
  eventsMax: number,
): IncrementalWork<GradingResult> {
  const { answer, made } = link;
  const kind = parseWorkloadKind(link.document);
  const sameAlgorithmTasks = tasks.filter(
    ({ scene: { algorithm } }) =>
      algorithm.id === link.algorithm && kind.ok && algorithm.workload?.id === kind.value,
  );
  const scenes = tasks.map(({ scene }) => scene);
  const title = findTaskByTitle(scenes, answer?.task)?.scene.title;
  const isNamed = ({ scene }: TaskReplayer): boolean => scene.scene.title === title;
  const mismatch = sameAlgorithmTasks.some(isNamed)
    ? MODIFIED_SCENARIO_MESSAGE
    : UNKNOWN_TASK_MESSAGE;
  const bug: unknown = Reflect.get(Object(link.document), 'bug');
  const firstTask = sameAlgorithmTasks.find(
    ({ scene }) =>
      scene.algorithm.bug?.id === bug && scene.algorithm.program === link.document['program'],
  );
  if (firstTask === undefined) return createUngradedResult(mismatch);
  const { algorithm } = firstTask.scene;
  const isOtherVersion = hasDifferentVersions(made, algorithm);
  const content = validateDecodedLink(link, algorithm);
  if (!content.ok) return createUngradedResult(formatFirstProblem(content));
  const { scenario } = migrateBullyEventCounts(
    { scenario: content.value.scenario },
    made,
    algorithm,
  );
  const matchingTasks = sameAlgorithmTasks.filter(({ scene }) =>
    isRunOfLessonScene(scene.scenario, scenario),
  );
  // Several tasks may start from the same run. Prefer the task that the link names, or else any
  // task that the run solves.
  const named = matchingTasks.filter(isNamed);
  let verdict: GradingResult | null = null;
  for (const task of named.length > 0 ? named : matchingTasks) {
    const state = yield* task.replay(scenario, eventsMax);
    const next =
      state === null
        ? { ...createUngradedResult('The run is too long to grade.'), task: task.scene.scene.title }
        : createGradingResult(task, state, isOtherVersion);
    if (next.solved) return next;
    verdict ??= next;
    // The answer also counts if it solved the task in the run as the student saw it.
    const formerRuns = listPossibleReleases(made, task.scene.scenario)
      .filter(({ hasOtherMetrics }) => isOtherVersion || hasOtherMetrics)
      .map(({ revision }) => withFormerAlgorithm(task.scene, revision));
    for (const scene of formerRuns) {
      const formerState = yield* new TaskReplayer(scene, task.task).replay(scenario, eventsMax);
      if (formerState?.solved === true) return createGradingResult(task, formerState, true);
    }
    // Links have a revision since the release that changed the rules of puzzles.
    const lenient = answer?.revision === undefined && toFormerPuzzle(task.task);
    if (!lenient || !state?.foul) continue;
    for (const scene of [task.scene, ...formerRuns]) {
      const formerState = yield* new TaskReplayer(scene, lenient).replay(scenario, eventsMax);
      if (formerState?.solved === true)
        return {
          ...createGradingResult(task, formerState, true),
          why: describeKeptPuzzle(state.foul),
        };
    }
  }
  if (verdict !== null) return verdict;
  return createUngradedResult(isOtherVersion ? OTHER_VERSION_MESSAGE : mismatch);
}

/** Maximum number of links to inspect when looking for the lesson title. */
const MAX_LINKS_INSPECTED = 20;

/**
 * Returns the lesson title recorded in the first answer link in `text`, or null if there is none.
 */
export function findLessonTitleInAnswers(text: string): string | null {
  let inspected = 0;
  for (const fragment of readStudentSubmissions(text)) {
    const link = decodeShareLink(fragment);
    if (link.ok && link.value.answer !== undefined) return link.value.answer.lesson;
    if (++inspected === MAX_LINKS_INSPECTED) break;
  }
  return null;
}

export function startGradingAnswers(
  lesson: LoadedLesson,
  text: string,
  most: GradingLimits = DEFAULT_LIMITS,
): GradingJob {
  return new GradingJob(lesson, text, most);
}
