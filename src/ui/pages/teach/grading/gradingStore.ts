/** The activity, the submissions and the results on the grading page. Grading continues while another page is shown. */
import { createStore } from 'zustand/vanilla';
import type { Activity } from '../../../../assignments/activity';
import { getActivityDocument, getActivityId } from '../../../../assignments/activity';
import { openRosterFile } from '../../../../grading/rosters/rosterFile';
import { requireValue } from '../../../lib/labels/formatProblems';
import { checkTaskAnswers } from './checkTaskAnswers';
import type { GradedClass, GradingJob, Upload } from './gradedClass';
import { gradeHomeworkClass } from './gradeHomeworkClass';
import type { GradingInputs } from './gradingStorage';
import {
  NO_INPUTS,
  loadInputs,
  removeStoredClass,
  saveInputs,
  saveLastActivity,
} from './gradingStorage';

interface GradingState extends GradingInputs {
  readonly activity: Activity | null;
  /** Null unless grading is under way. */
  readonly progress: { readonly share: number | null } | null;
  readonly result: GradedClass | null;
  readonly error: string;
  /** The index of the student whose work is shown. */
  readonly opened: number | null;
}

const NO_RESULT = { progress: null, result: null, error: '', opened: null } as const;

export const gradingStore = createStore<GradingState>(() => ({
  activity: null,
  ...NO_INPUTS,
  ...NO_RESULT,
}));

let controller = new AbortController();

export function cancelGrading(): void {
  controller.abort();
  controller = new AbortController();
  gradingStore.setState(NO_RESULT);
}

/** Cancels any grading and clears its result, which is now out of date. */
export function setInputs(change: Partial<GradingInputs>): void {
  const { activity } = gradingStore.getState();
  cancelGrading();
  gradingStore.setState(change);
  if (activity !== null) saveInputs(getActivityId(activity), change);
}

/** A ZIP file or folder that is added again replaces the earlier one. Students' own files often share a name. */
export function joinUploads(earlier: readonly Upload[], added: readonly Upload[]): Upload[] {
  const isReplaced = ({ names, files }: Upload): boolean =>
    files.every(({ path }) => /\/|\.zip$/i.test(path)) &&
    added.some((one) => one.names.join() === names.join());
  return [...earlier.filter((one) => !isReplaced(one)), ...added];
}

export const joinTexts = (earlier: string, added: string): string =>
  earlier.includes(added) ? earlier : `${earlier}\n${added}`.trimStart();

/** Brings back the activity's stored submissions, and adds those that belong to no activity yet. */
export async function chooseActivity(activity: Activity): Promise<void> {
  const id = getActivityId(activity);
  const stored = await loadInputs(id);
  const before = gradingStore.getState();
  const isSame = before.activity !== null && getActivityId(before.activity) === id;
  gradingStore.setState({ activity, ...(!isSame && stored) });
  if (before.activity === null)
    setInputs({
      ...(before.uploads.length > 0 && { uploads: joinUploads(stored.uploads, before.uploads) }),
      text: joinTexts(stored.text, before.text),
      roster: before.roster ?? stored.roster,
    });
  void saveLastActivity(JSON.stringify(getActivityDocument(activity)));
  void gradeInputs();
}

/** Leaves the activity's submissions in storage. */
export function closeActivity(): void {
  cancelGrading();
  gradingStore.setState({ activity: null, ...NO_INPUTS });
}

export async function removeClass(activity: Activity): Promise<void> {
  closeActivity();
  await removeStoredClass(getActivityId(activity));
}

export function listSubmitted({ activity, uploads, text }: GradingState): readonly Upload[] {
  if (text.trim() === '' || activity?.kind === 'assignment') return uploads;
  return [{ names: [], files: [{ path: '', content: text }] }, ...uploads];
}

async function gradeClass(activity: Activity, job: GradingJob): Promise<GradedClass> {
  if (activity.kind === 'assignment')
    return (await import('./gradeProgramClass')).gradeProgramClass(activity.assignment, job);
  return (activity.kind === 'homework' ? gradeHomeworkClass : checkTaskAnswers)(
    activity.loaded,
    job,
  );
}

/** Does nothing without an activity and submissions. */
export async function gradeInputs(): Promise<void> {
  cancelGrading();
  const { signal } = controller;
  const { activity, roster: given } = gradingStore.getState();
  const uploads = listSubmitted(gradingStore.getState());
  if (activity === null || uploads.length === 0) return;
  const update = (change: Partial<GradingState>): void => {
    if (!signal.aborted) gradingStore.setState(change);
  };
  const onProgress = (share: number | null): void => update({ progress: { share } });
  onProgress(null);
  try {
    // Grading without a roster that failed to load would silently give other results.
    const roster =
      given && activity.kind !== 'lesson'
        ? requireValue(await openRosterFile(given.file.content, given.idColumn))
        : null;
    update({
      progress: null,
      result: await gradeClass(activity, { uploads, roster, signal, onProgress }),
    });
  } catch (error) {
    update({ progress: null, error: (error as Error).message });
  }
}
