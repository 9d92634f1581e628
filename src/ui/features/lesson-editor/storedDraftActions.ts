/** What the Teach page does with the lecturer's own material. */
import type { LoadedLesson } from '../../../lessons';
import { loadPracticeTemplate } from '../../../lessons';
import { generateRandomId } from '../../lib/randomId';
import { openLessonEditorPanel } from '../../state/actions/editorActions';
import type { App } from '../../state/context/appContext';
import { pageStore } from '../../state/stores/globalUiStore';
import { openGrading } from '../homework/HomeworkActions';
import { previewLesson } from '../lesson/openLessonInstance';
import { openQuizExport, openWorksheetDialog } from '../worksheet/worksheetLauncher';
import { buildPlayableLesson } from './buildLesson';
import { deleteStoredDraft, draftStore, getDraftProgressId } from './draftStoreInstance';
import { createHomeworkDraft } from './lessonDraft';
import { openLessonFileInEditor } from './openLessonFile';
import { exportPanelStore } from './pickerStore';
import { previewStudentStore } from './previewInstance';
import { addReadyMadeQuestion } from './sceneGroupEdits';

function showEditor(app: App, showsExport: boolean): void {
  exportPanelStore.setState({ isOpen: showsExport });
  app.stores.view.setState({ panel: null });
  openLessonEditorPanel(app);
}

type DraftAction = (app: App, id: string) => void | Promise<void>;

/** Reopening the draft that the editor already has would drop its undo history. */
function selectDraft(id: string): void {
  if (draftStore.store.getState().id === id || draftStore.open(id)) return;
  throw new Error('The draft cannot be read.');
}

const editDraft =
  (showsExport: boolean): DraftAction =>
  (app, id) => {
    selectDraft(id);
    showEditor(app, showsExport);
  };

/** A draft with problems opens in the editor, which lists them. */
const withLesson =
  (use: (lesson: LoadedLesson, app: App) => void | Promise<void>): DraftAction =>
  async (app, id) => {
    selectDraft(id);
    const built = await buildPlayableLesson(draftStore.store.getState().draft);
    if (built.ok) await use(built.value, app);
    else showEditor(app, true);
  };

export const STORED_DRAFT_ACTIONS = {
  edit: editDraft(false),
  share: editDraft(true),
  present: withLesson(async (lesson, app) => {
    const { studentId } = previewStudentStore.getState();
    await previewLesson(app, lesson, getDraftProgressId(), 0, studentId, 'teach');
    if (pageStore.getState().loadError === null) app.modes.togglePresentation(app.stores);
  }),
  grade: withLesson((lesson) => openGrading(lesson, getDraftProgressId())),
  print: withLesson(({ lesson }) => openWorksheetDialog(lesson)),
  export: withLesson(({ lesson }) => openQuizExport(lesson)),
  delete: (_app, id) => deleteStoredDraft(id),
} satisfies Record<string, DraftAction>;

export function createDraft(app: App, kind: 'lesson' | 'homework'): void {
  draftStore.begin(kind === 'homework' ? createHomeworkDraft() : undefined);
  showEditor(app, false);
}

/** Starts a homework with all questions of these practice topics. */
export async function createReadyMadeHomework(
  app: App,
  title: string,
  topicIds: readonly string[],
): Promise<void> {
  let draft = { ...createHomeworkDraft(), title };
  for (const id of topicIds) {
    const { lesson, scenes } = await loadPracticeTemplate(id);
    const topic = { id, title: lesson.title };
    for (const { scene, sharedBy = [scene] } of scenes)
      draft = addReadyMadeQuestion(generateRandomId(), topic, scene, sharedBy)(draft);
  }
  draftStore.begin(draft);
  showEditor(app, false);
}

export async function openDraftFile(app: App, file: File): Promise<void> {
  if (await openLessonFileInEditor(file)) showEditor(app, false);
}
