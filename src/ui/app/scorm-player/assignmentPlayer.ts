/** Plays a programming assignment in a SCORM package. The program in the editor is the one that is submitted. */
import i18next from 'i18next';
import { testInWorker } from '../../lib/workers/testInWorker';
import {
  assignmentStore,
  isStarter,
  openAssignment,
  resolveAssignment,
  selectAssignment,
} from '../../pages/code/drafts/assignmentStore';
import type { Draft } from '../../state/programs/storedPrograms';
import {
  createDraft,
  draftStore,
  getDraftLanguage,
  listDrafts,
  selectDraft,
  updateDraft,
} from '../../pages/code/drafts/draftStore';
import { downloadDraft } from '../../pages/code/drafts/programFiles';
import type { ActivityPlayer, PlayerContext } from './activityPlayer';

type SavedDraft = Pick<Draft, 'name' | 'source'>;

export async function createPlayer({
  app,
  text,
  saved = [],
  onChange,
}: PlayerContext): Promise<ActivityPlayer> {
  const choice = resolveAssignment(text)!;
  const { assignment } = choice;
  for (const { name, source } of (saved as readonly SavedDraft[]).toReversed()) {
    selectDraft(createDraft(name, source));
    updateDraft({ assignment: text });
  }
  if (listDrafts().length === 0) openAssignment(choice);
  selectAssignment(choice);
  // The tutorial's examples would select another assignment.
  assignmentStore.subscribe((state) => {
    if (state.choice?.key !== choice.key) selectAssignment(choice);
  });
  draftStore.subscribe(onChange);
  // The draft in the editor comes first. Space is scarce, so starters are left out.
  const getWork = (): SavedDraft[] => {
    const { draft } = draftStore.getState();
    return [draft, ...listDrafts().filter(({ id }) => id !== draft.id)]
      .filter((one) => !isStarter(choice, one))
      .map(({ name, source }) => ({ name, source }));
  };
  const assess: ActivityPlayer['assess'] = async (signal, onProgress) => {
    const { draft } = draftStore.getState();
    const all = assignment.tests.length;
    let done = 0;
    const job = { assignment, program: draft.source, language: getDraftLanguage(draft) };
    const { points, tests } = await testInWorker(job, signal, () => onProgress(++done / all));
    const failed = tests.filter((test) => !test.passed);
    if (points === undefined)
      throw new Error(failed.find(({ graded }) => graded === false)?.actual);
    const { total, max, note = '' } = points;
    const passed = all - failed.length;
    return {
      share: max === 0 ? passed / all : total / max,
      summary: i18next.t('submit.program', { name: draft.name, passed, all, total, max, note }),
    };
  };
  const open = async (): Promise<void> => app.router.show('code');
  return { title: assignment.title, open, getWork, assess, download: downloadDraft };
}
