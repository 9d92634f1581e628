/** Opens a package's activity for the student whom the LMS names, saves the work there, and reports the score. */
import i18next from 'i18next';
import { createStore } from 'zustand/vanilla';
import { scormTexts } from '../../../i18n/en/scorm';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { PackagedActivity } from '../../../scorm/packagedActivity';
import { ACTIVITY_FILE } from '../../../scorm/packagedActivity';
import type { App } from '../../state/context/appContext';
import { showNotice } from '../../state/stores/noticeStore';
import type { ActivityPlayer, Assessment } from './activityPlayer';
import { connectToLms } from './lmsConnection';
import type { SaveResult } from './lmsRecord';
import { LmsRecord } from './lmsRecord';

registerUiTranslations(scormTexts);

/** A commit is a synchronous request, so it waits for a pause in typing, but not forever. */
const SAVE_DELAY_MS = 800;
const MAX_SAVE_DELAY_MS = 10_000;

const PLAYERS = {
  lesson: () => import('./lessonPlayer'),
  practice: () => import('./lessonPlayer'),
  homework: () => import('./homeworkPlayer'),
  assignment: () => import('./assignmentPlayer'),
};

export type SubmitResult = 'submitted' | 'submittedWithoutCopy' | 'refused';

interface ScormSession {
  readonly player: ActivityPlayer;
  readonly allowsResubmission: boolean;
  /** True if the LMS has opened the activity without credit, as Moodle's Preview button does. */
  readonly isPreview: boolean;
  /** The result of the latest save. Null before the first. */
  readonly saveResult: SaveResult | null;
  readonly isSavePending: boolean;
  /** The submitted percentage. */
  readonly score: number | null;
  readonly save: () => void;
  readonly submit: (assessment: Assessment) => SubmitResult;
}

export const scormSessionStore = createStore<ScormSession | null>(() => null);

export const hasSaveFailed = ({ saveResult }: ScormSession): boolean =>
  saveResult !== null && saveResult !== 'saved';

/** Saves only changed work, so that a page that was left open does not overwrite another device's. */
function createAutosave(
  record: LmsRecord,
  { getWork }: ActivityPlayer,
): { save: () => void; schedule: () => void } {
  let savedText: string | null = JSON.stringify(getWork());
  let timer: number | undefined;
  let dueAtMs = Infinity;
  const isChanged = (): boolean => JSON.stringify(getWork()) !== savedText;
  const save = (): void => {
    window.clearTimeout(timer);
    dueAtMs = Infinity;
    scormSessionStore.setState({ isSavePending: false });
    if (!isChanged()) return;
    const saveResult = record.saveWork(getWork());
    savedText = saveResult === 'saved' ? JSON.stringify(getWork()) : null;
    scormSessionStore.setState({ saveResult });
  };
  const schedule = (): void => {
    if (!isChanged()) return;
    window.clearTimeout(timer);
    dueAtMs = Math.min(dueAtMs, performance.now() + MAX_SAVE_DELAY_MS);
    timer = window.setTimeout(save, Math.min(SAVE_DELAY_MS, dueAtMs - performance.now()));
    scormSessionStore.setState({ isSavePending: true });
  };
  return { save, schedule };
}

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
export async function startScormSession(app: App): Promise<void> {
  const lms = connectToLms();
  if (lms === null) throw new Error(i18next.t('scorm.noLms'));
  const student = { id: lms.read('core.student_id'), name: lms.read('core.student_name') };
  if (student.id.trim() === '') throw new Error(i18next.t('scorm.noStudent'));
  const activity = (await (
    await fetch(ACTIVITY_FILE, { cache: 'no-cache' })
  ).json()) as PackagedActivity;
  const record = new LmsRecord(lms, activity.kind);
  const saved = record.readWork();
  const { createPlayer } = await PLAYERS[activity.kind]();
  const player = await createPlayer({
    ...activity,
    app,
    student,
    saved: saved ?? undefined,
    onChange: () => schedule(),
  });
  const { save, schedule } = createAutosave(record, player);
  const submit = ({ share, link }: Assessment): SubmitResult => {
    const score = Number((100 * share).toFixed(2));
    save();
    if (!record.submitScore(score)) return 'refused';
    scormSessionStore.setState({ score });
    return link === undefined || record.addComment(link) ? 'submitted' : 'submittedWithoutCopy';
  };
  scormSessionStore.setState(
    {
      player,
      allowsResubmission: activity.allowsResubmission,
      isPreview: lms.read('core.lesson_mode') === 'browse',
      saveResult: null,
      isSavePending: false,
      score: record.readScore(),
      save,
      submit,
    },
    true,
  );
  saveWhenLeaving(save, () => lms.finish());
  document.title = player.title;
  await player.open();
  const { kind } = app.mode.getState();
  // A change of the run's setup would otherwise leave the activity.
  app.mode.subscribe((mode, before) => {
    if (before.kind === kind && mode.kind !== kind) window.setTimeout(() => void player.open());
  });
  if (saved === null)
    showNotice({ key: 'scorm.unreadable', values: {}, tone: 'alert', way: null, isPageWide: true });
}
