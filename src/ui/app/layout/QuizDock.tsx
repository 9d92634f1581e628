/** The button that opens Quiz me, and the container of its panel. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { SectionBoundary } from '../../components/ErrorBoundary';
import { LazyBoundary } from '../../components/LazyBoundary';
import { ActionButton } from '../../features/actions/ActionButton';
import { hasQuiz, LazyQuizPanel } from '../../features/quiz/quizLauncher';
import { useApp } from '../../state/context/appContext';
import { useIsSidePanelOpen } from '../../state/context/sidePanel';
import { isPlainMode } from '../../state/modes/modeTransitions';
import { closeQuiz, useIsQuizOpen } from '../../state/stores/quizStore';
import { isScormPackage } from '../../lib/detectHosting';
import { useIsFirstScreen } from '../../state/persistence/useIsFirstScreen';

export function QuizTab(): ReactNode {
  const { t } = useTranslation();
  const isOpen = useIsQuizOpen();
  const { session, stores, mode } = useApp();
  const isPlain = useStore(mode, isPlainMode);
  const isFirstScreen = useIsFirstScreen();
  const isOffered = useStore(stores.player, () => hasQuiz(session.scenario.algorithm));
  if (!isPlain || !isOffered || isScormPackage || (isFirstScreen && !isOpen)) return null;
  return (
    <ActionButton
      action="quizMe"
      className="edge-tab edge-tab--quiz"
      aria-label={t('button.quizMe')}
      pressed={isOpen}
      showLabel
    />
  );
}

export function QuizDock(): ReactNode {
  const { t } = useTranslation();
  const isCovered = useIsSidePanelOpen();
  return (
    <aside className="panel panel--quiz" hidden={isCovered} aria-label={t('button.quizMe')}>
      <SectionBoundary name="panel" onClose={closeQuiz}>
        <LazyBoundary>
          <LazyQuizPanel />
        </LazyBoundary>
      </SectionBoundary>
    </aside>
  );
}
