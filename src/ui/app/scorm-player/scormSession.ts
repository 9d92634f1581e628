/** Opens a package's activity for the student whom the LMS names, saves the work there, and reports the score. */
import i18next from 'i18next';
import { createStore } from 'zustand/vanilla';
import { scormTexts } from '../../../i18n/en/teach/scorm';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { PackagedActivity } from '../../../grading/scorm/packagedActivity';
import { ACTIVITY_FILE } from '../../../grading/scorm/packagedActivity';
import type { App } from '../../state/context/appContext';
import { showNotice } from '../../state/stores/noticeStore';
import type { ActivityPlayer, Assessment } from './activityPlayer';
import { connectToLms } from './lmsConnection';
import type { SaveStatus } from './lmsAutosave';
import { createLmsAutosave } from './lmsAutosave';
import { LmsRecord, toPercent } from './lmsRecord';
import { accessRescuedWork } from './rescuedWork';

registerUiTranslations(scormTexts);

const PLAYERS = {
  lesson: () => import('./lessonPlayer'),
  practice: () => import('./lessonPlayer'),
  homework: () => import('./homeworkPlayer'),
  assignment: () => import('./assignmentPlayer'),
};

export type SubmitResult = 'submitted' | 'submittedWithoutCopy' | 'refused';

interface ScormSession extends SaveStatus {
  readonly player: ActivityPlayer;
  readonly allowsResubmission: boolean;
  /** True if the LMS has opened the activity only for browsing, as Moodle's Preview button does. */
  readonly isPreview: boolean;
  /** True if the student can submit during this visit, but the LMS is free to ignore it. */
  readonly isWithoutCredit: boolean;
  /** True if `score` was sent during such a visit. */
  readonly isScoreInDoubt: boolean;
  /** The submitted percentage. */
  readonly score: number | null;
  readonly save: () => void;
  readonly submit: (assessment: Assessment) => Promise<SubmitResult>;
}

export const scormSessionStore = createStore<ScormSession | null>(() => null);

export const hasSaveFailed = ({ saveResult }: ScormSession): boolean =>
  saveResult !== null && saveResult !== 'saved';

function saveWhenLeaving(save: () => void, finish: () => void): void {
  // The LMS's own links are outside the frame, and browsers restrict requests once a page is unloading.
  window.addEventListener('blur', save);
  document.addEventListener('visibilitychange', save);
  window.addEventListener('beforeunload', (event) => {
    save();
    if (hasSaveFailed(scormSessionStore.getState()!)) event.preventDefault();
  });
  window.addEventListener('pagehide', ({ persisted }) => {
    save();
    if (!persisted) finish();
  });
}

/** Rejects with a message for the student. */
export async function startScormSession({ apps, shown }: App['router']): Promise<void> {
  const lms = connectToLms();
  if (lms === null) throw new Error(i18next.t('scorm.noLms'));
  const student = { id: lms.read('core.student_id'), name: lms.read('core.student_name') };
  if (student.id.trim() === '') throw new Error(i18next.t('scorm.noStudent'));
  const activity = (await (
    await fetch(ACTIVITY_FILE, { cache: 'no-cache' })
  ).json()) as PackagedActivity;
  const record = new LmsRecord(lms, activity.kind);
  const rescued = accessRescuedWork(student.id, activity.kind);
  const [inLms, inBrowser] = [record.readWork(), await rescued.read()];
  const saved = inBrowser && inBrowser.atMs > (inLms?.atMs ?? 0) ? inBrowser : inLms;
  if (inBrowser && saved === inLms) rescued.write(null);
  const { createPlayer } = await PLAYERS[activity.kind]();
  const appId = activity.kind === 'assignment' ? 'code' : 'learn';
  const player = await createPlayer({
    ...activity,
    app: apps[appId],
    student,
    saved: saved?.work,
    submittedScore: record.readScore(),
    onChange: () => schedule(),
  });
  const { save, schedule } = createLmsAutosave({
    record,
    rescued,
    isSaved: saved === inLms,
    getWork: player.getWork,
    onStatus: (status) => scormSessionStore.setState(status),
  });
  const lessonMode = lms.read('core.lesson_mode');
  const isPreview = lessonMode === 'browse';
  const canSubmit = !isPreview && (activity.allowsResubmission || record.readScore() === null);
  const isWithoutCredit =
    canSubmit && (lms.read('core.credit') === 'no-credit' || lessonMode === 'review');
  const submit = async ({ share, link }: Assessment): Promise<SubmitResult> => {
    const score = toPercent(share);
    save();
    if (!(await record.submitScore(score))) return 'refused';
    scormSessionStore.setState({ score, isScoreInDoubt: isWithoutCredit });
    return link === undefined || (await record.addComment(link))
      ? 'submitted'
      : 'submittedWithoutCopy';
  };
  scormSessionStore.setState(
    {
      player,
      allowsResubmission: activity.allowsResubmission,
      isPreview,
      isWithoutCredit,
      isScoreInDoubt: false,
      saveResult: null,
      isSavePending: false,
      score: record.readScore(),
      save,
      submit,
    },
    true,
  );
  saveWhenLeaving(save, () => lms.finish());
  window.addEventListener('online', save);
  schedule();
  document.title = player.title;
  await player.open();
  // A change of the run's setup would otherwise leave the activity.
  shown.subscribe((id) => {
    if (id !== appId) window.setTimeout(() => void player.open());
  });
  if (saved === null)
    showNotice({ key: 'scorm.unreadable', values: {}, tone: 'alert', way: null, isPageWide: true });
}
