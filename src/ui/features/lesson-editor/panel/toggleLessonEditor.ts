/** Opens and closes the lesson editor panel. */
import { seekSessionToPosition } from '../../../../lessons';
import { markSuggestionDone } from '../../../state/stores/completedSuggestionsStore';
import { showNotice } from '../../../state/stores/noticeStore';
import type { App } from '../../../state/context/appContext';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { isEditingLesson, getLessonStore } from '../../../state/stores/lessonStore';
import { isKeyWithheld } from '../../../state/stores/ownHomework';
import { getDefaultLessonTitle } from '../drafts/buildLesson';
import { createHomeworkDraft, lessonToDraft } from '../drafts/lessonDraft';
import { draftStore, getDraftProgressId } from '../drafts/draftStoreInstance';
import { exportPanelStore } from '../drafts/pickerStore';
import { copyRun } from '../../../state/actions/replaceRun';
import { getComparison, getPageApp } from '../../../state/context/currentMode';
import { openLessonEditorPanel } from './openLessonEditorPanel';

const isEditorShown = (app: App): boolean =>
  isEditingLesson(getLessonStore(app).getState()) && app.stores.view.getState().panel === null;

/** The editor captures the run of Simulate, and the author wants the faults on screen in it. */
function takeBranchToSimulate({ router }: App): void {
  const { branch, simulate } = router.apps;
  const comparison = getComparison(branch);
  const runs = comparison?.sides.map(({ app: { session } }) => ({
    scenario: session.toScenario(),
    playhead: session.playhead,
    hasNoDetection: false,
  }));
  copyRun(branch, simulate);
  seekSessionToPosition(simulate.session, branch.session.playhead);
  if (runs) comparison?.showBranch(simulate, runs);
  router.show('simulate');
  simulate.controls.changed('edited');
}

/** Opens or closes the lesson editor. Also closes any lesson that is playing. */
export function toggleLessonEditor(app: App): void {
  const { simulate } = app.router.apps;
  const isOpen = isEditorShown(app);
  markSuggestionDone('lesson');
  const { active } = getLessonStore(getPageApp(app)).getState();
  if (active !== null) {
    app.router.returnToSimulate();
    if (!isKeyWithheld(active)) offerCopy(active);
  } else if (app.stores.branch.getState() !== null) takeBranchToSimulate(app);
  simulate.stores.view.setState({ panel: null });
  exportPanelStore.setState({ isOpen: false });
  if (isOpen) getLessonStore(simulate).setState({ writing: false });
  else openLessonEditorPanel(app);
}

/** Opens the editor with the homework that the author was working on, or else with a new one. */
export function openHomeworkEditor(app: App): void {
  if (!isEditorShown(app)) toggleLessonEditor(app);
  const { draft } = draftStore.store.getState();
  const { mode, title, scenes } = draft;
  const startNew = (): void => draftStore.begin(createHomeworkDraft());
  if (mode !== 'homework') startNew();
  else if (scenes.length > 0) {
    const values = { title: title || getDefaultLessonTitle(draft) };
    const way = { key: 'writing.newHomework', go: startNew };
    showNotice({ key: 'writing.resumed', values, tone: 'info', way });
  }
}

/** A user who opens the editor from a lesson may want to edit a copy of that lesson. */
function offerCopy({ id, loaded, instance }: ActiveLesson): void {
  if (id === getDraftProgressId()) return;
  const { lesson } = instance?.template ?? loaded;
  const { title } = lesson;
  const way = { key: 'writing.copyIt', go: () => draftStore.begin(lessonToDraft(lesson)) };
  showNotice({ key: 'writing.left', values: { title }, tone: 'info', way });
}
