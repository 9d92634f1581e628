/** Grades a class's homework, with one result for each student. The page and the CLI both use it. */
import { groupBy } from '../../lib/collections/groupBy';
import type { Result } from '../../scenario/types';
import {
  failWithProblem,
  formatValueForErrorMessage,
} from '../../scenario/validation/validationProblems';
import { MAX_GRADED_ANSWERS } from '../../lessons/limits';
import type { LoadedLesson } from '../../lessons/readLesson';
import { requireAuthorsFile } from '../../lessons/studentsCopy';
import type { HomeworkSubmission } from '../../lessons/submission';
import { sumPoints } from '../../lessons/sumPoints';
import { normalizeStudentId } from '../../lessons/templates/instanceIdentity';
import type { AssignedItem, Person } from '../submissions/assignToStudents';
import { assignToStudents } from '../submissions/assignToStudents';
import { findLatestTime } from '../submissions/attemptTimes';
import { findSeenInstance } from './findSeenInstance';
import type { Attempt, StudentWork } from './flagSubmissions';
import { countMismatches, createFlagger, isIdUnverifiable } from './flagSubmissions';
import type { ClassGrades, Flag, GradeColumn, Score, StudentGrade } from '../gradeTypes';
import { noteGroup, warnOfAnonymity } from '../rosters/lmsAccounts';
import type { ReceivedItem } from '../submissions/receiveSubmissions';
import { receiveSubmissions } from '../submissions/receiveSubmissions';
import type { Roster } from '../rosters/roster';
import { listUnclearNamesakes } from '../rosters/rosterIndex';
import { warnOfStaff } from '../rosters/rosterNotes';
import { hasMostQuestions, scoreSubmission } from './scoreSubmission';
import { describeSender } from '../submissions/senders';
import type { StudentInstance } from './studentInstance';
import { createStudentInstance, listGradeColumns } from './studentInstance';
import type { InputFile } from '../submissions/submissionFiles';

export interface GradingProgress {
  readonly done: number;
  /** Null while the files are being read. */
  readonly all: number | null;
}

/** Yields after each short slice of work. */
type Work<T> = AsyncGenerator<GradingProgress, T>;

/** Runs `work`, and yields `progress` whenever it pauses. */
function* withProgress<T>(
  work: Generator<void, T>,
  progress: GradingProgress,
): Generator<GradingProgress, T> {
  for (let step = work.next(); ; step = work.next()) {
    if (step.done === true) return step.value;
    yield progress;
  }
}

/** Rejects another lesson's submission. One with most of these questions means that the lesson was renamed. */
function checkLesson(item: ReceivedItem, title: string, instance: StudentInstance): ReceivedItem {
  const { submission } = item;
  if (submission === null || submission.lesson === title) return item;
  if (hasMostQuestions(submission, instance)) return item;
  const problem = `The submission of ${submission.studentId} is for another lesson, "${submission.lesson}".`;
  return { ...item, submission: null, problem, claimedId: submission.studentId };
}

/** Drops the attempts that the LMS dates earlier, and another student's if the student sent their own. */
function listLatestAttempts(attempts: readonly Attempt[]): Attempt[] {
  const own = attempts.filter(({ owner }) => owner === undefined);
  const candidates = own.length > 0 ? own : attempts;
  // If a table does not show whether the day or the month comes first, either reading may be right.
  const latest = [0, 1].flatMap((reading) => {
    const times = candidates.map(
      ({ sender }) => sender?.sentAt ?? sender?.tableTime?.readings[reading],
    );
    const last = findLatestTime(times);
    return candidates.filter((_, at) => (times[at] ?? last) === last);
  });
  return candidates.filter((one) => latest.includes(one));
}

/** A student's clock may be wrong, so it decides only what the LMS's times leave open. */
function chooseAttempt(attempts: readonly Attempt[]): Attempt | null {
  const getTime = ({ submission }: Attempt): number => submission.createdAtMs ?? 0;
  return (
    listLatestAttempts(attempts)
      .toSorted((a, b) => getTime(a) - getTime(b))
      .at(-1) ?? null
  );
}

const describeProblem = ({ source, problem }: ReceivedItem): string =>
  source === '' ? `${problem}` : `${source}: ${problem}`;

function describeUnassigned(item: AssignedItem): string {
  const { sender, source, problem } = item;
  const who =
    sender === null || (source.includes(sender.name) && sender.kind === 'label')
      ? ''
      : describeSender(sender);
  return [source, who, problem ?? 'No submission link was found.'].filter(Boolean).join(': ');
}

function noteStudentClock({ attempts, counted }: StudentWork): string[] {
  const open = listLatestAttempts(attempts);
  if (open.every(({ link }) => link === counted?.link)) return [];
  const times = open.flatMap(({ sender }) => sender?.tableTime ?? []);
  const unread = times.find(({ readings }) => readings.includes(undefined));
  const unclear = times.find(({ readings }) => readings[0] !== readings[1]);
  if (times.length === 0 && counted?.sender?.kind !== 'account') return [];
  const reason = unread
    ? `The time ${formatValueForErrorMessage(unread.text)} could not be read`
    : unclear && times.some(({ text }) => text !== unclear.text)
      ? `The day or the month may come first in ${formatValueForErrorMessage(unclear.text)}`
      : 'No readable time in the download tells which is later';
  return [`${reason}, so the student's clock decided.`];
}

function listNotes(work: StudentWork, items: readonly AssignedItem[]): string[] {
  const { attempts, counted } = work;
  const count = new Set(attempts.map(({ link }) => link)).size;
  // Next to a submission, a file without a link is just a comment or a drawing.
  const problems = items.filter(
    ({ problem, link }) => problem && (counted === null || link !== ''),
  );
  return [
    ...noteGroup(counted?.sender),
    ...(count > 1
      ? [`Sent ${count} submissions. The latest with the student's own ID counts.`]
      : []),
    ...noteStudentClock(work),
    ...new Set(problems.map(describeProblem)),
  ];
}

type Marks = Pick<StudentGrade, 'total' | 'scores' | 'scoresIfAccepted'>;

function* scoreAttempt(attempt: Attempt | null): Generator<void, Marks> {
  if (attempt === null) return { total: null, scores: [] };
  const earned = yield* scoreSubmission(attempt.submission, attempt.instance);
  if (attempt.owner === undefined)
    return { total: sumPoints(earned.map(({ points }) => points)), scores: earned };
  // Reasons can reach the student as feedback, so they do not name the other student.
  const scores = earned.map(({ reason, keptBecause: _, feedback: _feedback, ...score }) => ({
    ...score,
    points: 0,
    reason:
      reason === undefined
        ? "Correct, but for another student's ID."
        : "The submission has another student's ID, and no correct answer to this question.",
  }));
  return { total: 0, scores, scoresIfAccepted: earned };
}

const flagKeptPoints = (scores: readonly Score[], columns: readonly GradeColumn[]): Flag[] =>
  scores.flatMap(({ keptBecause }, at) =>
    keptBecause ? { kind: 'pointsKept', message: `${columns[at]!.title}: ${keptBecause}` } : [],
  );

/** Leaves out the roster's namesakes who have their rows as accounts. */
function removeUnclearNamesakes(
  people: readonly Person[],
  items: readonly AssignedItem[],
): Person[] {
  const senders = new Set(items.map(({ person }) => person));
  const namesakes = listUnclearNamesakes(
    people.flatMap((one) => (senders.has(one) ? [] : (one.onRoster ?? []))),
    people.flatMap(({ account }) => (account?.lmsId ? account.name : [])),
  );
  return people.filter(({ onRoster }) => !onRoster || !namesakes.includes(onRoster));
}

const warnOfUnverifiedIds = (works: readonly StudentWork[]): string[] =>
  works.some(({ counted }) => counted && isIdUnverifiable(counted))
    ? [
        'The roster has no student numbers, so the IDs that students entered were checked only against each other.',
      ]
    : [];

function listWarnings(works: readonly StudentWork[], students: readonly StudentGrade[]): string[] {
  const isChanged = students.some(({ flags }) =>
    flags.some(({ kind }) => kind === 'lessonChanged'),
  );
  if (!isChanged) return [];
  const count = countMismatches(works);
  return [
    `${count} ${count === 1 ? 'submission does' : 'submissions do'} not match this version of the lesson. If you edited the lesson after handing it out, grade with the version that the students got.`,
  ];
}

function listUnanswerableQuestions(works: readonly StudentWork[]): string[] {
  const scenes = works.flatMap(({ counted }) => counted?.instance ?? []);
  const warnings = scenes.flatMap(({ questionId, answeredByRelease }) =>
    answeredByRelease === undefined
      ? []
      : `The simulator has been corrected, and some variants of "${questionId}" no longer have exactly one correct answer. They were graded with the answer that version ${answeredByRelease} gave, so check this question.`,
  );
  return [...new Set(warnings)];
}

export interface EarlierVersions {
  /** The lesson with the variants that it had under each former title, for the submissions that name it. */
  readonly byTitle: ReadonlyMap<string, LoadedLesson>;
  /** The versions with other runs that students may have got, latest first. */
  readonly handedOut: readonly LoadedLesson[];
}

/** Fails only if the lesson cannot be graded, or there are too many submissions. */
export async function* gradeHomework(
  lesson: LoadedLesson,
  files: readonly InputFile[],
  roster: Roster | null,
  { byTitle, handedOut }: EarlierVersions = { byTitle: new Map(), handedOut: [] },
): Work<Result<ClassGrades>> {
  const usable = requireAuthorsFile({ ok: true, value: lesson });
  if (!usable.ok) return usable;
  const { title } = lesson.lesson;
  const columns = listGradeColumns(lesson);
  if (columns.length === 0)
    return failWithProblem('', 'The lesson has no questions or tasks.', 'Choose another lesson.');
  const received = yield* withProgress(receiveSubmissions(files), { done: 0, all: null });
  const submitted = received.flatMap(({ submission }) => submission ?? []);
  if (submitted.length > MAX_GRADED_ANSWERS) {
    const problem = `There are more than ${MAX_GRADED_ANSWERS} submissions.`;
    return failWithProblem('', problem, 'Grade one section at a time.');
  }

  const onRoster = roster?.students.map(({ id }) => ({ lesson: title, studentId: id })) ?? [];
  const getKey = (one: Pick<HomeworkSubmission, 'lesson' | 'studentId'>): string =>
    JSON.stringify([byTitle.has(one.lesson) && one.lesson, normalizeStudentId(one.studentId)]);
  const ids = groupBy([...submitted, ...onRoster], getKey);
  const instances = new Map<string, StudentInstance>();
  // Each student takes two steps: recreating the instance, and scoring.
  const all = 2 * ids.size;
  for (const [key, [first]] of ids) {
    const version = byTitle.get(first!.lesson) ?? lesson;
    const instance = await createStudentInstance(version, first!.studentId);
    if (!instance.ok) return instance;
    instances.set(key, instance.value);
    yield { done: instances.size, all };
  }
  const seen = new Map<HomeworkSubmission | null, StudentInstance>();
  for (const one of submitted) {
    seen.set(one, await findSeenInstance(one, instances.get(getKey(one))!, handedOut));
    if (handedOut.length > 0) yield { done: instances.size, all };
  }
  const getInstance = (submission: HomeworkSubmission | null): StudentInstance =>
    seen.get(submission) ?? [];

  const checked = received.map((item) => checkLesson(item, title, getInstance(item.submission)));
  const { people, items } = assignToStudents(checked, roster?.students ?? []);
  const itemsByPerson = groupBy(items, ({ person }) => person);
  const works = people.map((person): StudentWork => {
    const attempts = (itemsByPerson.get(person) ?? []).flatMap(({ submission, ...item }) =>
      submission ? { ...item, person, submission, instance: getInstance(submission) } : [],
    );
    const counted = chooseAttempt(attempts);
    const own = counted?.owner === undefined ? counted?.instance : undefined;
    return {
      person,
      attempts,
      counted,
      instance: own ?? instances.get(getKey({ lesson: title, studentId: person.id })) ?? null,
    };
  });

  const listFlags = createFlagger(works);
  const students: StudentGrade[] = [];
  const listed = new Set(removeUnclearNamesakes(people, items));
  for (const work of works.filter(({ person }) => listed.has(person))) {
    const { person, counted } = work;
    const sent = itemsByPerson.get(person) ?? [];
    const lmsId = [counted, ...sent].find((one) => one?.sender?.lmsId)?.sender?.lmsId;
    const progress = { done: Math.min(all, ids.size + students.length), all };
    const marks = yield* withProgress(scoreAttempt(counted), progress);
    const notes = listNotes(work, sent);
    // The roster decides who is missing. An empty row in a table may be a total or a teacher.
    if (roster !== null && !person.onRoster && counted === null && notes.length === 0) continue;
    const own = counted?.owner === undefined ? counted?.submission : undefined;
    students.push({
      id: person.onRoster?.id ?? own?.studentId.trim() ?? person.id,
      name: person.name || (own?.name ?? ''),
      email: person.email,
      status: counted !== null ? 'graded' : notes.length > 0 ? 'unreadable' : 'missing',
      ...marks,
      flags: [...listFlags(work), ...flagKeptPoints(marks.scores, columns)],
      notes,
      source: counted?.source ?? '',
      link: counted?.link ?? '',
      roster: person.onRoster?.columns ?? null,
      ...(lmsId && { lmsId }),
    });
  }
  const value: ClassGrades = {
    lesson: title,
    columns,
    maxTotal: sumPoints(columns.map(({ maxPoints }) => maxPoints)),
    hasRoster: roster !== null,
    students,
    unassigned: (itemsByPerson.get(null) ?? []).map(describeUnassigned),
    warnings: [
      ...listWarnings(works, students),
      ...listUnanswerableQuestions(works),
      ...warnOfUnverifiedIds(works),
      ...warnOfAnonymity(students),
      ...warnOfStaff(
        roster?.header ?? [],
        students.some(({ status }) => status === 'missing'),
      ),
    ],
  };
  return { ok: true, value };
}
