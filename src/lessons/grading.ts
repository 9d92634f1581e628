/**
 * Answers to the tasks of a lesson, found in whatever text they came in, and judged by their runs. A link may say what
 * it likes: whose run it is, what was done in it and whether that solves the task follows from playing it again.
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

/** What came of the task in the run of one answer. */
export interface Verdict {
  /** The title of the scene whose task it is; null: none of this lesson, or it could not be opened. */
  readonly task: string | null;
  readonly solved: boolean;
  /** How many events had happened when the goal was met, as the page counts them, and when that was. */
  readonly event: number | null;
  readonly atMs: number | null;
  /** Commands by hand, up to there. */
  readonly acts: number | null;
  /** Why it does not count, where that is not just the goal. */
  readonly why?: string;
}

export interface GradedAnswer extends Verdict {
  /** Whose it is, as the link says; empty: it does not say. */
  readonly by: string;
  /** Who the input says it is from: the name in its table row, the sender of its email, or the words beside the link. */
  readonly note: string;
  /** `#s=...`; empty for a student who handed in no link. */
  readonly link: string;
  readonly columns?: NonNullable<Submission['columns']>;
}

/** Whoever sends a text decides how long it is, and how much its runs have to do: neither is judged without end. */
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

/** Judges the answers in a text, a little at a time. Call `goOn` until it says true. */
export class Grading {
  /** Judged so far, in the order of the text. */
  readonly answers: GradedAnswer[] = [];
  /** How many there are; null: not known yet. */
  found: number | null = null;
  /** Lines of text that belong to no answer. */
  skippedLines: readonly string[] = [];
  /** There are more answers than are judged at a time. */
  isCut = false;
  private readonly work: Slices<void>;

  constructor(
    lesson: LoadedLesson,
    text: string,
    private readonly most: Most,
  ) {
    this.work = this.all(lesson, text);
  }

  /** Works for a moment; true once all is done. */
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
  // Several tasks may begin with the same run: then it is the one that is named, else one that it solves.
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

/** Links that are asked which lesson they answer. */
const ASKED_MAX = 20;

/** The title of the lesson that the first answer of a text names; null: none does. */
export function lessonNamedIn(text: string): string | null {
  let asked = 0;
  for (const fragment of readSubmissions(text)) {
    const link = decodeLink(fragment);
    if (link.ok && link.value.answer !== undefined) return link.value.answer.lesson;
    if (++asked === ASKED_MAX) break;
  }
  return null;
}

/** Begins to judge the answers in a text. */
export function grade(lesson: LoadedLesson, text: string, most: Most = MOST): Grading {
  return new Grading(lesson, text, most);
}
