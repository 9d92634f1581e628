/**
 * Plays the draft in the regular lesson player or in presentation mode. Leaving the lesson returns
 * to the editor.
 */
import { useLayoutEffect } from 'react';
import { getInstanceKey } from '../../../../lessons';
import { chooseScenes } from '../../../../lessons/templates/sceneGroups';
import { pageStore } from '../../../state/stores/globalUiStore';
import type { App } from '../../../state/context/appContext';
import { useApp, useGuide } from '../../../state/context/appContext';
import { previewLesson } from '../../lesson/control/openLessonInstance';
import { reservePanelWhileLoading, getLessonStore } from '../../../state/stores/lessonStore';
import { draftStore, getDraftProgressId } from '../drafts/draftStoreInstance';
import { previewStudentStore } from '../drafts/previewInstance';
import { buildPreviewLesson } from '../drafts/buildLesson';

async function playFrom(app: App, at: number): Promise<void> {
  const built = await buildPreviewLesson(draftStore.store.getState().draft);
  if (!built.ok)
    return pageStore.setState({ loadError: { from: 'file', problems: built.problems } });
  const { lesson, scenes } = built.value;
  const { studentId } = previewStudentStore.getState();
  // The student gets only one scene of each pool, so the scene's position differs.
  const position = chooseScenes(lesson, getInstanceKey(lesson, studentId)).findIndex(
    ({ title, pool = title }) => pool === scenes[at]?.questionId,
  );
  await previewLesson(app, built.value, getDraftProgressId(), Math.max(0, position), studentId);
}

/**
 * Plays the draft lesson from the scene that is expanded in the editor, or else from its first
 * scene.
 */
export function playDraftLesson(app: App): Promise<void> {
  const { draft, open } = draftStore.store.getState();
  return playFrom(
    app,
    Math.max(
      0,
      draft.scenes.findIndex(({ key }) => key === open),
    ),
  );
}

/**
 * Hides the lesson editor in presentation mode, because the audience must never see teacher notes.
 * The draft lesson is played instead, unless it is empty.
 */
export function useHideEditorWhilePresenting(): void {
  const app = useApp();
  const present = useGuide(({ isProjected }) => isProjected);
  useLayoutEffect(() => {
    if (!present) return;
    const lesson = getLessonStore(app);
    const isEmpty = draftStore.store.getState().draft.scenes.length === 0;
    if (!isEmpty) void reservePanelWhileLoading(lesson, playFrom(app, 0));
    lesson.setState({ writing: false });
    const unsubscribe = app.guide.subscribe(({ isProjected }) => {
      if (isProjected) return;
      unsubscribe();
      lesson.setState({ writing: true });
    });
  }, [present, app]);
}
