/**
 * Grades answers to a lesson's tasks, extracted from arbitrary submitted text. A link's metadata is
 * not trusted: replaying the run determines which task it belongs to, which actions were taken and
 * whether they solve the task.
 */
import { migrateEventCounts } from '../scenario/bullyVersion1';
import { decodeLink, openLink } from '../scenario/link';
import type { DecodedLink } from '../scenario/link';
import type { Result } from '../scenario/types';
import { otherVersions } from '../scenario/versions';
import { workloadOf } from '../scenario/withWorkload';
import { findTaskByTitle } from './formerTitles';
import type { TaskState } from './judge';
import { ANSWERS_MAX, ANSWER_EVENTS_MAX } from './limits';
import type { LoadedLesson } from './read';
import { isRunOf } from './sameRun';
import { readSubmissions } from './submissions/read';
import type { Submission } from './submissions/types';
import { TaskRun } from './taskRun';
import type { Slices } from './taskRun';

/** The result of replaying one answer against its task. */
export interface Verdict {
  /**
   * Title of the task's scene. Null if the answer matches no task in this lesson or could not be
   * opened.
   */
  readonly task: string | null;
  readonly solved: boolean;
  /** The event count (as displayed in the app) and the time at which the goal was met. */
  readonly event: number | null;
  readonly atMs: number | null;
  /** Number of user actions taken before the goal was met. */
  readonly acts: number | null;
  /** The reason the answer was rejected, if there is one other than missing the goal. */
  readonly why?: string;
}

export interface GradedAnswer extends Verdict {
  /** The student name stored in the link. Empty if the link has none. */
  readonly by: string;
  /**
   * The student name found in the input: the name in the table row, the email sender, or the text
   * next to the link.
   */
  readonly note: string;
  /** The `#s=...` URL fragment. Empty if the student submitted no link. */
  readonly link: string;
  readonly columns?: NonNullable<Submission['columns']>;
}

/**
 * Limits on grading work. Submissions are untrusted, so both the number of answers and the length
 * of each run are capped.
 */
interface Most {
  readonly answers: number;
  readonly events: number;
}
const MOST: Most = { answers: ANSWERS_MAX, events: ANSWER_EVENTS_MAX };

const unjudged = (why: string): Verdict => ({
  task: null,
  solved: false,
  event: null,
  atMs: null,
  acts: null,
  why,
});

function verdictOf({ scene, task }: TaskRun, state: TaskState, isForeign: boolean): Verdict {
  const { solved, met, at, acts } = state;
  const { atMost = Infinity } = task;
  const why =
    met && !solved
      ? `The goal was reached with ${acts} ${acts === 1 ? 'action' : 'actions'}, but the limit is ${atMost}.`
      : !solved && isForeign
        ? 'This answer was created with a different version of Conclave, where the run may have had a different outcome.'
        : undefined;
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
export class Grading {
  /** The answers graded so far, in input order. */
  readonly answers: GradedAnswer[] = [];
  /** Total number of answers to grade. Null until the input has been scanned. */
  found: number | null = null;
  /** Input lines that could not be attributed to any answer. */
  skippedLines: readonly string[] = [];
  /** True if the input exceeds the answer limit, so the remaining answers are not graded. */
  isCut = false;
  private readonly work: Slices<void>;

  constructor(
    lesson: LoadedLesson,
    text: string,
    private readonly most: Most,
  ) {
    this.work = this.all(lesson, text);
  }

  /** Does one short slice of work. Returns true when grading is complete. */
  goOn(): boolean {
    return this.work.next().done === true;
  }

  private *all({ scenes }: LoadedLesson, text: string): Slices<void> {
    const submissions = yield* this.read(text);
    const tasks = scenes.flatMap((scene) => {
      const { task } = scene.scene;
      return task === undefined ? [] : new TaskRun(scene, task);
    });
    const known = new Map<string, Omit<GradedAnswer, 'note'>>();
    for (const { fragment, note, columns, missingIn } of submissions) {
      const answer =
        fragment === ''
          ? { by: '', link: '', ...unjudged(describeMissingLink(missingIn)) }
          : (known.get(fragment) ?? (yield* judged(tasks, fragment, this.most.events)));
      known.set(fragment, answer);
      const { by, link, ...verdict } = answer;
      this.answers.push({ by, note, ...verdict, link, ...(columns && { columns }) });
      yield;
    }
  }

  private *read(text: string): Slices<readonly Submission[]> {
    const scan = readSubmissions(text);
    let step = scan.next();
    for (; step.done !== true; step = scan.next()) yield;
    const { submissions, skippedLines } = step.value;
    this.skippedLines = skippedLines;
    this.isCut = submissions.length > this.most.answers;
    this.found = Math.min(submissions.length, this.most.answers);
    return submissions.slice(0, this.found);
  }
}

function describeMissingLink(column: string | undefined): string {
  const place = column === undefined ? '' : ` in the column "${column}"`;
  return `No link to a run was found${place}.`;
}

function* judged(
  tasks: readonly TaskRun[],
  fragment: string,
  eventsMax: number,
): Slices<Omit<GradedAnswer, 'note'>> {
  const decoded = decodeLink(fragment);
  if (!decoded.ok) return { by: '', link: fragment, ...unjudged(wordsOf(decoded)) };
  const { answer } = decoded.value;
  const verdict = yield* judgedRun(tasks, decoded.value, eventsMax);
  return { by: answer?.by ?? '', link: fragment, ...verdict };
}

function wordsOf(result: Result<unknown>): string {
  const [first] = result.ok ? [] : result.problems;
  return first === undefined ? '' : `${first.problem} ${first.hint}`;
}

const NOT_OURS = 'This run does not belong to any task in this lesson.';
const FOREIGN =
  'This answer was created with a different version of Conclave, so its run cannot be compared with the task.';
const REWRITTEN = 'This run does not match the task, because the scenario itself was modified.';

function* judgedRun(
  tasks: readonly TaskRun[],
  link: DecodedLink,
  eventsMax: number,
): Slices<Verdict> {
  const { answer, made } = link;
  const kind = workloadOf(link.document);
  const alike = tasks.filter(
    ({ scene: { algorithm } }) =>
      algorithm.id === link.algorithm && kind.ok && algorithm.workload?.id === kind.value,
  );
  const [like] = alike;
  if (like === undefined) return unjudged(NOT_OURS);
  const { algorithm } = like.scene;
  const isForeign = otherVersions(made, algorithm);
  const content = openLink(link, algorithm);
  if (!content.ok) return unjudged(wordsOf(content));
  const { scenario } = migrateEventCounts({ scenario: content.value.scenario }, made, algorithm);
  const own = alike.filter(({ scene }) => isRunOf(scene.scenario, scenario));
  // Several tasks may start from the same run. Prefer the task that the link names, or else any
  // task that the run solves.
  const scenes = tasks.map(({ scene }) => scene);
  const title = findTaskByTitle(scenes, answer?.task)?.scene.title;
  const isNamed = ({ scene }: TaskRun): boolean => scene.scene.title === title;
  const named = own.filter(isNamed);
  let verdict: Verdict | null = null;
  for (const task of named.length > 0 ? named : own) {
    const state = yield* task.with(scenario, eventsMax);
    const next =
      state === null
        ? { ...unjudged('The run is too long to grade.'), task: task.scene.scene.title }
        : verdictOf(task, state, isForeign);
    if (next.solved) return next;
    verdict ??= next;
  }
  if (verdict !== null) return verdict;
  if (isForeign) return unjudged(FOREIGN);
  return unjudged(alike.some(isNamed) ? REWRITTEN : NOT_OURS);
}

/** Maximum number of links to inspect when looking for the lesson title. */
const ASKED_MAX = 20;

/**
 * Returns the lesson title recorded in the first answer link in `text`, or null if there is none.
 */
export function lessonNamedIn(text: string): string | null {
  let asked = 0;
  for (const fragment of readSubmissions(text)) {
    const link = decodeLink(fragment);
    if (link.ok && link.value.answer !== undefined) return link.value.answer.lesson;
    if (++asked === ASKED_MAX) break;
  }
  return null;
}

export function grade(lesson: LoadedLesson, text: string, most: Most = MOST): Grading {
  return new Grading(lesson, text, most);
}
