/** Collects everything that the page's layout depends on. */
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { usePageSize } from '../../lib/usePageSize';
import { useApp, useGuide } from '../../state/context/appContext';
import { useComparison, useIsEditorOpen, useIsStoryShown } from '../../state/context/currentMode';
import { useLessonLayout } from '../../state/context/lessonLayout';
import { useIsSidePanelOpen } from '../../state/context/sidePanel';
import { pageStore } from '../../state/stores/globalUiStore';
import { isEditingLesson, isLessonPanelOpen, getLessonStore } from '../../state/stores/lessonStore';
import { useIsQuizOpen } from '../../state/stores/quizStore';
import type { PageState } from './choosePageLayout';

function useActivity(isPresenting: boolean): PageState['activity'] {
  const hasError = useStore(pageStore, ({ loadError }) => loadError !== null);
  const isList = useStore(pageStore, ({ index }) => index !== null);
  const [comparison, isStory, isCode] = [useComparison(), useIsStoryShown(), useIsEditorOpen()];
  const lesson = useLessonLayout();
  if (hasError) return 'error';
  if (isList) return 'list';
  if (comparison !== null) return 'comparison';
  if (isStory) return 'story';
  if (isCode && !isPresenting) return 'code';
  return lesson === undefined ? 'run' : lesson === 'focused' ? 'lesson' : 'explore';
}

/** Returns the panel that is on top, if several are open. */
function usePanel(): PageState['panel'] {
  const app = useApp();
  const [isForm, isQuiz] = [useIsSidePanelOpen(), useIsQuizOpen()];
  const inspector = useStore(app.stores.view, ({ panel }) =>
    panel === null || panel === 'steps' ? panel : 'details',
  );
  const own = useStore(getLessonStore(app), (state) =>
    isEditingLesson(state) ? 'form' : isLessonPanelOpen(state) ? 'lesson' : null,
  );
  return isForm ? 'form' : isQuiz ? 'quiz' : (inspector ?? own);
}

export function usePageState(): PageState {
  const app = useApp();
  const isPresenting = useGuide(({ isProjected }) => isProjected);
  const activity = useActivity(isPresenting);
  const panel = usePanel();
  const scene = useStore(
    getLessonStore(app),
    useShallow(({ active, isChangingId }): PageState['scene'] =>
      isChangingId
        ? { kind: 'still', fillsPage: true }
        : (active?.describeLayout?.(active, isPresenting) ?? null),
    ),
  );
  const isBranch = useStore(app.stores.branch, (branch) => branch !== null);
  const isCovered = activity === 'list' || activity === 'error';
  return {
    activity,
    panel: isCovered || activity === 'code' ? null : panel,
    scene: isCovered ? null : scene,
    isPresenting: isPresenting && activity !== 'list',
    isBranch,
    size: usePageSize(),
  };
}
