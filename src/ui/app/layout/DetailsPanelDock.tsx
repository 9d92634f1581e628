/**
 * The edge tab that opens the details panel, and the panel's container: a sidebar on wide screens
 * and a bottom sheet on narrow ones. The content loads on first use.
 */
import { PanelRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { useIsSidePanelOpen } from '../../state/context/sidePanel';
import { isLessonPanelOpen, isEditingLesson, getLessonStore } from '../../state/stores/lessonStore';
import { Button } from '../../components/Button';
import { SectionBoundary } from '../../components/ErrorBoundary';
import { LazyBoundary } from '../../components/LazyBoundary';
import { LessonLoading } from '../../features/lesson/player/LessonLoading';
import { setInspectorOpen } from './openOverviewByDefault';
import {
  LazyLessonDock,
  LazyInspectorPanels,
  LazyLessonEditorDock,
  LazyStepsPanel,
  LazyViolationPanel,
} from './lazyComponents';
import { useHasPainted } from '../../lib/useHasPainted';

export function DetailsPanelTab(): ReactNode {
  const app = useApp();
  const { stores } = app;
  const { t } = useTranslation();
  const open = useStore(stores.view, ({ panel }) => panel !== null);
  if (open) return null;
  return (
    <Button
      className="edge-tab"
      icon={PanelRight}
      expanded={false}
      onPress={() => setInspectorOpen(app, true)}
    >
      {t('app.panels')}
    </Button>
  );
}

export function DetailsPanelDock(): ReactNode {
  const app = useApp();
  const { stores } = app;
  const { t } = useTranslation();
  const panel = useStore(stores.view, (state) => state.panel);
  const hasPainted = useHasPainted();
  const isCovered = useIsSidePanelOpen();
  const close = (): void => setInspectorOpen(app, false);
  if (panel === null) return null;
  return (
    <aside className="panel" data-tab={panel} hidden={isCovered} aria-label={t('app.panels')}>
      <SectionBoundary name="panel" onClose={close}>
        <LazyBoundary fallback={<p className="panel__loading">{t('panel.loading')}</p>}>
          {hasPainted && (
            <LazyInspectorPanels
              open={panel}
              onClose={close}
              Steps={LazyStepsPanel}
              Violation={LazyViolationPanel}
            />
          )}
        </LazyBoundary>
      </SectionBoundary>
    </aside>
  );
}

/**
 * Renders the lesson panel. The details panel uses the same place on the page, so the lesson is
 * hidden while that panel is open.
 */
export function LessonPanelSlot(): ReactNode {
  const app = useApp();
  const { stores } = app;
  const { t } = useTranslation();
  const hasDetails = useStore(stores.view, ({ panel }) => panel !== null);
  const isCovered = useIsSidePanelOpen() || hasDetails;
  const isShown = useStore(getLessonStore(app), isLessonPanelOpen);
  const isEditing = useStore(getLessonStore(app), isEditingLesson);
  if (!isShown) return null;
  const close = (): void =>
    isEditing ? getLessonStore(app).setState({ writing: false }) : app.router.returnToSimulate();
  return (
    <aside
      className={isEditing ? 'panel panel--writing' : 'panel panel--lesson'}
      hidden={isCovered}
      aria-label={t(isEditing ? 'writing.frame' : 'lesson.frame')}
    >
      <SectionBoundary key={String(isEditing)} name="lesson" onClose={close}>
        <LazyBoundary fallback={<LessonLoading />}>
          {isEditing ? <LazyLessonEditorDock /> : <LazyLessonDock />}
        </LazyBoundary>
      </SectionBoundary>
    </aside>
  );
}
