/** The activity, the submissions and the results on the grading page. Grading continues while another page is shown. */
import { createStore } from 'zustand/vanilla';
import type { Activity } from '../../../../assignments/activity';
import { getActivityDocument, readActivityText } from '../../../../assignments/activity';
import { openRosterFile } from '../../../../grading/rosters/rosterFile';
import { requireValue } from '../../../lib/labels/formatProblems';
import { checkTaskAnswers } from './checkTaskAnswers';
import type { Surroundings } from './findGrading';
import { describeVersion, findBuiltInLab, findGradingId, isUnclaimed } from './findGrading';
import type { GradedVersion } from './gradedVersions';
import { gradedVersionsStore, isSameVersion, rememberVersion } from './gradedVersions';
import type { GradedClass, GradingJob, Upload } from './gradedClass';
import { gradeHomeworkClass } from './gradeHomeworkClass';
import type { GradingInputs } from './gradingStorage';
import {
  NO_INPUTS,
  isEmptyInput,
  joinTexts,
  joinUploads,
  listIdsWithInputs,
  loadInputs,
  loadLastActivity,
  removeStoredClass,
  saveInputs,
  saveLastActivity,
} from './gradingStorage';
import { storedMarks } from './storedMarks';

interface GradingState extends GradingInputs {
  readonly activity: Activity | null;
  /** The activity's version, with the ID of its grading. */
  readonly version: GradedVersion | null;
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
  version: null,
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
  const before = gradingStore.getState();
  const { version } = before;
  cancelGrading();
  gradingStore.setState(change);
  if (version === null) return;
  // Material that was only looked at must not claim an ID.
  if (!Object.values(change).every(isEmptyInput)) rememberVersion(version);
  const after = gradingStore.getState();
  void saveInputs(version.id, before, change).then((stored) => showStoredInputs(after, stored));
}

/** Shows another tab's changes, unless this tab has moved on since `saved`. */
function showStoredInputs(saved: GradingState, stored: Partial<GradingInputs>): void {
  const { version, uploads, text, progress, result } = gradingStore.getState();
  const isCurrent = version === saved.version && uploads === saved.uploads && text === saved.text;
  if (!isCurrent || Object.keys(stored).length === 0) return;
  gradingStore.setState(stored);
  if (progress ?? result) void gradeInputs();
}

export const readSurroundings = async (): Promise<Surroundings> => ({
  storedIds: [...new Set([...(await listIdsWithInputs()), ...storedMarks.ids()])],
  graded: gradedVersionsStore.read(),
});

/** Version 0.6 kept only the last graded file. It claims its grading, which a renamed file can then find. */
async function claimLastGrading(): Promise<void> {
  const around = await readSurroundings();
  const text = around.storedIds.some((id) => isUnclaimed(id, around)) && (await loadLastActivity());
  const read = text ? await readActivityText(text) : null;
  if (!read?.ok) return;
  const version = describeVersion(getActivityDocument(read.value));
  // It may be an earlier release's version of that lab.
  if (findBuiltInLab(version.title) || around.graded.some((one) => isSameVersion(one, version)))
    return;
  if (isUnclaimed(version.releasedId, around))
    rememberVersion({ ...version, id: version.releasedId });
}

/** Brings back the activity's stored grading, or the one with `chosenId`, and adds the inputs that belong to no activity yet. */
export async function chooseActivity(activity: Activity, chosenId?: string): Promise<void> {
  await claimLastGrading();
  const around = await readSurroundings();
  const described = describeVersion(getActivityDocument(activity));
  const id = chosenId ?? findGradingId(described, around);
  const version = { ...described, id };
  if (chosenId !== undefined || around.storedIds.includes(id)) rememberVersion(version);
  const stored = await loadInputs(id);
  const before = gradingStore.getState();
  // The result belongs to the former grading, and must not be shown with this one's marks.
  gradingStore.setState({
    activity,
    version,
    ...NO_RESULT,
    ...(before.version?.id !== id && stored),
  });
  if (before.activity === null)
    setInputs({
      ...(before.uploads.length > 0 && { uploads: joinUploads(stored.uploads, before.uploads) }),
      ...(before.text !== '' && { text: joinTexts(stored.text, before.text) }),
      ...(before.roster && { roster: before.roster }),
    });
  void saveLastActivity(JSON.stringify(getActivityDocument(activity)));
  void gradeInputs();
}

/** Leaves the activity's submissions in storage. */
export function closeActivity(): void {
  cancelGrading();
  gradingStore.setState({ activity: null, version: null, ...NO_INPUTS });
}

export async function removeClass(): Promise<void> {
  const { id } = gradingStore.getState().version!;
  closeActivity();
  storedMarks.at(id).clear();
  const others = gradedVersionsStore.read().filter((one) => one.id !== id);
  if (others.length > 0) gradedVersionsStore.save(others);
  else gradedVersionsStore.clear();
  await removeStoredClass(id);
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
  const { activity, version, roster: given } = gradingStore.getState();
  const uploads = listSubmitted(gradingStore.getState());
  if (activity === null || version === null || uploads.length === 0) return;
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
      result: await gradeClass(activity, { id: version.id, uploads, roster, signal, onProgress }),
    });
  } catch (error) {
    update({ progress: null, error: (error as Error).message });
  }
}
