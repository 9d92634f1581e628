/**
 * The open homework's student and answers. They are stored on this device, separately for each
 * lesson and student. A tab writes only what its user changed.
 */
import { createStore } from 'zustand/vanilla';
import type { Lesson, LoadedLessonScene } from '../../../lessons';
import { normalizeStudentId } from '../../../lessons';
import { followChoice, hashOptions } from '../../../grading/homework/followChoice';
import { CURRENT_REVISION, FIRST_REVISION } from '../../../scenario/versions/formerReleases';
import type { Command } from '../../../engine/protocol';
import type { StoredStore } from '../../lib/storedStore';
import { lessonProgressStore } from './lessonProgress';
import { getHomeworkIdentity } from './ownHomework';
import type { SceneWork, TaskAttempt } from './storedHomework';
import { PROFILE_SUFFIX, storedHomework } from './storedHomework';

export interface Student {
  /** The ID as typed. */
  readonly id: string;
  readonly name: string;
}

type WorkByScene = { readonly [scene: string]: SceneWork };

/** What a returning student gets back besides the answers. */
interface StudentProfile {
  readonly name?: string;
  /** The index of the scene that the student last opened. */
  readonly at?: number;
}

interface HomeworkState {
  readonly student: Student;
  readonly work: WorkByScene;
  /** Null in a preview, which stores nothing. */
  readonly stored: StoredStore<WorkByScene> | null;
  /** True if storage is full or blocked, so the work lasts only until the tab closes. */
  readonly isUnsaved: boolean;
}

export const homeworkStore = createStore<HomeworkState>(() => ({
  student: { id: '', name: '' },
  work: {},
  stored: null,
  isUnsaved: false,
}));

const getWorkId = (lesson: Lesson, id: string): string =>
  `${getHomeworkIdentity(lesson)}\n${normalizeStudentId(id)}`;

const getWorkStore = (workId: string): StoredStore<WorkByScene> =>
  storedHomework.at(workId) as StoredStore<WorkByScene>;

/** Includes the instance, so that an answer is not kept for a question that has since changed. */
const getSceneKey = ({ questionId, instanceHash }: LoadedLessonScene): string =>
  `${instanceHash} ${questionId}`;

/** True if any student has answered a question of the lesson in this browser. */
export function hasSavedAnswers(lesson: Lesson): boolean {
  return storedHomework
    .ids()
    .filter((id) => id.startsWith(getWorkId(lesson, '')) && !id.endsWith(PROFILE_SUFFIX))
    .flatMap((id) => Object.values(getWorkStore(id).read()))
    .some((work) => work?.response ?? work?.attempt);
}

/** Earlier versions stored the name and position of the lesson's last student only. */
function findLegacyProfile(lesson: Lesson, id: string): { readonly [key: string]: unknown } {
  const last = storedHomework.at(getHomeworkIdentity(lesson)).read();
  if (normalizeStudentId(String(last['id'] ?? '')) !== normalizeStudentId(id)) return {};
  const { places } = lessonProgressStore.getState();
  return { ...last, at: places.find((place) => place.id === `file ${lesson.title}`)?.at };
}

export function findStudentProfile(lesson: Lesson, id: string): StudentProfile {
  const stored = storedHomework.at(getWorkId(lesson, id) + PROFILE_SUFFIX).read();
  const { name, at } = Object.keys(stored).length > 0 ? stored : findLegacyProfile(lesson, id);
  return {
    ...(typeof name === 'string' && { name }),
    ...(typeof at === 'number' && Number.isInteger(at) && at >= 0 && { at }),
  };
}

/** The title tells a backup's reader which homework the answers belong to. */
const saveProfile = (lesson: Lesson, id: string, change: StudentProfile): boolean =>
  storedHomework
    .at(getWorkId(lesson, id) + PROFILE_SUFFIX)
    .save({ ...findStudentProfile(lesson, id), ...change, title: lesson.title });

export function saveStudentPosition(lesson: Lesson, id: string, at: number): void {
  saveProfile(lesson, id, { at });
}

export function loadStudentWork(lesson: Lesson, student: Student): void {
  const stored = getWorkStore(getWorkId(lesson, student.id));
  const isUnsaved = !saveProfile(lesson, student.id, { name: student.name }) || stored.isHeld();
  homeworkStore.setState({ student, stored, work: stored.read(), isUnsaved });
}

export function startPreviewWork(id: string): void {
  homeworkStore.setState({
    student: { id, name: '' },
    stored: null,
    work: {},
    isUnsaved: false,
  });
}

export function findSavedWork(
  scene: LoadedLessonScene,
  { work }: HomeworkState = homeworkStore.getState(),
): SceneWork {
  const saved = work[getSceneKey(scene)] ?? {};
  if (saved.response?.type !== 'choice' || saved.options === undefined) return saved;
  const value = followChoice(scene, saved.response.value, saved.options);
  return {
    ...saved,
    response: value < 0 ? undefined : { type: 'choice', value },
  };
}

export function findOldestRevision(scenes: readonly LoadedLessonScene[]): number {
  const revisions = scenes
    .map((scene) => findSavedWork(scene))
    .filter(({ response, attempt }) => response ?? attempt)
    .map(({ revision = FIRST_REVISION }) => revision);
  return Math.min(CURRENT_REVISION, ...revisions);
}

/** Picks up answers that the student gave in another tab. */
export function reloadWork(): void {
  const { stored } = homeworkStore.getState();
  if (stored !== null) homeworkStore.setState({ work: stored.read() });
}

export function saveWork(scene: LoadedLessonScene, change: SceneWork): void {
  reloadWork();
  const { stored, work } = homeworkStore.getState();
  const before = findSavedWork(scene);
  const changed = {
    [getSceneKey(scene)]: {
      ...before,
      ...change,
      options: hashOptions(scene),
      // The answer that is replaced may come from a device whose clock is ahead.
      changedAtMs: Math.max(Date.now(), before.changedAtMs ?? 0),
      revision: CURRENT_REVISION,
    },
  };
  const isUnsaved = stored !== null && !stored.save(changed, true);
  homeworkStore.setState({ work: { ...work, ...changed }, isUnsaved });
}

export const hasSameCommands = (a: readonly Command[] = [], b: readonly Command[] = []): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/**
 * Saves a task's attempt if this tab changed it. `before` holds the actions that this tab's run had
 * when it was opened or last saved. The stored actions may be another tab's.
 */
export function saveAttempt(
  scene: LoadedLessonScene,
  attempt: TaskAttempt,
  before: readonly Command[],
): void {
  const { commands, isSolved } = attempt;
  if (hasSameCommands(commands, before)) {
    // The same actions always have the same outcome, even if this run has not reached it yet.
    if (!isSolved) return;
    const saved = findSavedWork(scene).attempt;
    if (saved?.isSolved === true || !hasSameCommands(commands, saved?.commands)) return;
  }
  saveWork(scene, { attempt: commands.length === 0 && !isSolved ? undefined : attempt });
}

/** Call when the student has copied or downloaded the submission. */
export function markSubmissionExported(): void {
  homeworkStore.getState().stored?.markExported();
}
