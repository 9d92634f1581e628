/** The top bar, the current page and the open dialog. Each section has its own error boundary. */
import { CircleQuestionMark } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { LoadError } from '../../state/stores/globalUiStore';
import { pageStore } from '../../state/stores/globalUiStore';
import { AppContext, useApp } from '../../state/context/appContext';
import {
  useComparison,
  useIsCounterexample,
  useIsEditorOpen,
  useIsStoryShown,
} from '../../state/context/currentMode';
import { ClusterStage } from '../../features/stage/Stage';
import { LazyTextAlternative } from '../../features/stage/LazyTextAlternative';
import { LeaderBar } from '../../features/leader-bar/LeaderBar';
import { Caption } from '../../features/caption/Caption';
import { useCaption } from '../../features/caption/useCaption';
import { FaultButtons } from '../../features/actions/FaultButtons';
import { CrashPage } from './CrashPage';
import { useIsSidePanelOpen } from '../../state/context/sidePanel';
import { useIsPanelOpen } from '../../state/context/useIsPanelOpen';
import { useLessonLayout } from '../../state/context/lessonLayout';
import { ErrorBoundary, SectionBoundary } from '../../components/ErrorBoundary';
import { StepsButton } from './StepsButton';
import { LazyBoundary } from '../../components/LazyBoundary';
import {
  LazyBranchBar,
  LazyBugBanner,
  LazyCodePage,
  LazyDialogHost,
  LazyExploreBanner,
  LazyComparisonPage,
  LazyGradingPage,
  LazyLearnPage,
  LazyStepsPanel,
  LazyStoryPage,
  LazyTeachPage,
  LazyViolationPanel,
} from './lazyComponents';
import { LazyPresentationToolbar } from '../../features/present/presentationLauncher';
import { NextStepPrompt } from '../../features/caption/NextStepPrompt';
import { Tooltips } from '../../components/Tooltips';
import { LoadErrorPage } from './LoadErrorPage';
import { ScenarioHintNotifier } from '../../features/notices/ScenarioHintNotifier';
import { ToastNotices } from '../../features/notices/ToastNotices';
import { LessonPanelSlot, DetailsPanelDock, DetailsPanelTab } from './DetailsPanelDock';
import { Button } from '../../components/Button';
import { isScormPackage } from '../../lib/detectHosting';
import type { IndexView } from '../../lib/route';
import { RunToolbar } from './RunToolbar';
import { TopBar } from './TopBar';
import { PlaybackBar } from '../../features/playback/PlaybackBar';
import { openProgramEditor } from '../../state/actions/editorActions';
import { useLayoutFlag } from '../../lib/useLayoutFlag';
import type { App } from '../../state/context/appContext';
import type { AppId } from '../../state/context/routerTypes';
import { useIsQuizOpen } from '../../state/stores/quizStore';
import { QuizDock, QuizTab } from './QuizDock';

interface MainPageProps {
  readonly router: App['router'];
  readonly topBar?: ReactNode;
}

export function MainPage({ router, topBar }: MainPageProps): ReactNode {
  const id = useStore(router.shown);
  return (
    <AppContext value={router.apps[id]}>
      <ShownPage id={id} topBar={topBar} />
    </AppContext>
  );
}

/** The layouts that several pages use have `id` as their key, so that they keep no state of another `App`. */
function ShownPage({ id, topBar }: { readonly id: AppId; readonly topBar: ReactNode }): ReactNode {
  const app = useApp();
  const comparison = useComparison();
  const loadError = useStore(pageStore, (state) => state.loadError);
  const index = useStore(pageStore, (state) => (loadError === null ? state.index : null));
  const isCompared = comparison !== null && loadError === null && index === null;
  const isStory = useIsStoryShown() && loadError === null;
  const isPresenting = useStore(pageStore, (state) => state.present);
  const isCode = useIsEditorOpen() && loadError === null && !isPresenting;
  return (
    <ErrorBoundary fallback={(retry, error) => <CrashPage onRetry={retry} error={error} />}>
      <AppContext value={isCompared ? comparison.combinedApp : app}>
        {id === 'branch' && (
          <SectionBoundary name="title">
            <LazyBoundary>
              <LazyBranchBar />
            </LazyBoundary>
          </SectionBoundary>
        )}
        <div className="app">
          <SectionBoundary name="title">
            {topBar ?? <TopBar showsTitle={index === null} />}
          </SectionBoundary>
          {index !== null ? (
            <IndexPage view={index} />
          ) : isCompared ? (
            <LazyBoundary>
              <LazyComparisonPage
                key={id}
                lessonPanel={<LessonPanelSlot />}
                presentationControls={<PresentationControls />}
              />
            </LazyBoundary>
          ) : isStory ? (
            <LazyBoundary>
              <LazyStoryPage presentationControls={<PresentationControls />} />
            </LazyBoundary>
          ) : isCode ? (
            <CodePageSlot />
          ) : (
            <SingleRunLayout key={id} trouble={loadError} />
          )}
        </div>
        <OpenDialog isSidePanel={false} />
      </AppContext>
      <ErrorBoundary fallback={() => null}>
        <Tooltips />
      </ErrorBoundary>
    </ErrorBoundary>
  );
}

function IndexPage({ view }: { readonly view: IndexView }): ReactNode {
  return (
    <main key={view} className="index-page">
      <SectionBoundary name="trouble">
        <LazyBoundary>
          {view === 'teach' ? (
            <LazyTeachPage />
          ) : view === 'grade' ? (
            <LazyGradingPage />
          ) : (
            <LazyLearnPage showsPractice={view === 'practice'} />
          )}
        </LazyBoundary>
      </SectionBoundary>
      <ToastNotices />
    </main>
  );
}

/** Shows a single cluster, or the error page if a link or file could not be opened. */
function SingleRunLayout({
  trouble: loadError,
}: {
  readonly trouble: LoadError | null;
}): ReactNode {
  const isQuiz = useIsQuizOpen();
  return (
    <PageLayout>
      {loadError === null && (
        <SectionBoundary name="toolbar">
          <RunToolbar />
        </SectionBoundary>
      )}
      <main className="page__main">
        {loadError === null ? (
          <Cluster />
        ) : (
          <SectionBoundary name="trouble">
            <LoadErrorPage trouble={loadError} />
          </SectionBoundary>
        )}
      </main>
      <EditCodeButton />
      {loadError === null && (
        <>
          {!isQuiz && <LessonPanelSlot />}
          {isQuiz ? <QuizDock /> : <DetailsPanelDock />}
          <OpenDialog isSidePanel />
        </>
      )}
      {loadError === null && (
        <Playback>
          <QuizTab />
          {!isQuiz && <StepsButton />}
          {!isQuiz && <DetailsPanelTab />}
        </Playback>
      )}
    </PageLayout>
  );
}

function Playback({ children }: { readonly children?: ReactNode }): ReactNode {
  const { t } = useTranslation();
  // A presentation has its own bar.
  if (useStore(pageStore, (state) => state.present)) return null;
  return (
    <section className="page__time" aria-label={t('app.time')}>
      <SectionBoundary name="transport">
        <PlaybackBar
          leaderBar={
            <SectionBoundary name="strip">
              <LeaderBar />
            </SectionBoundary>
          }
        >
          {children}
        </PlaybackBar>
      </SectionBoundary>
    </section>
  );
}

/** Exposes the view state that affects layout as data attributes for CSS. */
function PageLayout({ children }: { readonly children: ReactNode }): ReactNode {
  const { stores } = useApp();
  const [hasPanel, hasSidePanel] = [useIsPanelOpen(), useIsSidePanelOpen()];
  const lessonLayout = useLessonLayout();
  const messages = useStore(stores.view, (state) => state.messages);
  const present = useStore(pageStore, (state) => state.present);
  useLayoutFlag('panel', hasPanel || hasSidePanel);
  useLayoutFlag('lesson', lessonLayout !== undefined);
  useLayoutFlag('focused-lesson', lessonLayout === 'focused');
  return (
    <div
      className="page"
      data-panel={hasPanel || hasSidePanel ? 'open' : 'closed'}
      data-messages={messages}
      data-present={present}
      data-lesson-layout={lessonLayout}
    >
      {children}
      <PresentationControls />
    </div>
  );
}

function PresentationControls(): ReactNode {
  const present = useStore(pageStore, (state) => state.present);
  useLayoutFlag('presentation', present);
  if (!present) return null;
  return (
    <SectionBoundary name="present">
      <LazyBoundary>
        <LazyPresentationToolbar />
      </LazyBoundary>
    </SectionBoundary>
  );
}

function CodePageSlot(): ReactNode {
  return (
    <SectionBoundary name="trouble">
      <LazyBoundary>
        <LazyCodePage
          cluster={<ClusterView />}
          caption={<CaptionAndActions />}
          playback={<Playback />}
          details={<DetailsPanelDock />}
          Steps={LazyStepsPanel}
          Violation={LazyViolationPanel}
        />
      </LazyBoundary>
    </SectionBoundary>
  );
}

function EditCodeButton(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  useStore(app.stores.player, (state) => state.opened);
  if (app.session.scenario.program === undefined || isScormPackage) return null;
  return (
    <Button variant="outlined" className="page__edit-code" onPress={() => openProgramEditor(app)}>
      {t('editor.showCode')}
    </Button>
  );
}

function BannerSlot({ hasBug }: { readonly hasBug: boolean }): ReactNode {
  const isExploring = useIsCounterexample();
  return (
    <LazyBoundary>{isExploring ? <LazyExploreBanner /> : hasBug && <LazyBugBanner />}</LazyBoundary>
  );
}

function ClusterView(): ReactNode {
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  return (
    <div className="page__stage">
      <SectionBoundary name="stage" fallbackContent={<LazyTextAlternative visible />}>
        <ClusterStage banner={<BannerSlot hasBug={session.algorithm.bug !== undefined} />} />
        <LazyTextAlternative />
      </SectionBoundary>
    </div>
  );
}

/** The cluster view with its caption and notices. */
function Cluster(): ReactNode {
  const isQuiz = useIsQuizOpen();
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  return (
    <>
      <ClusterView />
      <div className="caption-row">
        <SectionBoundary name="caption">
          <CaptionAndActions />
        </SectionBoundary>
      </div>
      {session.scenario.watch !== undefined && !isQuiz && (
        <ErrorBoundary fallback={() => null}>
          <ScenarioHintNotifier />
        </ErrorBoundary>
      )}
      <ErrorBoundary fallback={() => null}>
        <ToastNotices />
      </ErrorBoundary>
    </>
  );
}

function CaptionAndActions(): ReactNode {
  const caption = useCaption();
  // A lesson has the fault buttons in its task.
  if (useLessonLayout() === 'focused') return <Caption content={caption} />;
  return (
    <>
      <Caption content={caption} />
      <div className="page__actions">
        <SectionBoundary name="faults">
          <FaultButtons offersRestart={caption.end?.remedy !== 'restart'} />
        </SectionBoundary>
        <SectionBoundary name="next">
          <NextStepPrompt end={caption.end} />
        </SectionBoundary>
        <LegendButton />
      </div>
    </>
  );
}

/** Stands in for the legend beside Steps. */
function LegendButton(): ReactNode {
  const { t } = useTranslation();
  return (
    <Button
      className="page__legend"
      icon={CircleQuestionMark}
      onPress={() => pageStore.setState({ dialog: 'legend' })}
    >
      {t('legend.region')}
    </Button>
  );
}

function OpenDialog({ isSidePanel }: { readonly isSidePanel: boolean }): ReactNode {
  const { t } = useTranslation();
  const dialog = useStore(pageStore, (state) => state.dialog);
  if (useIsSidePanelOpen() !== isSidePanel || dialog === null) return null;
  return (
    <ErrorBoundary
      key={dialog}
      fallback={(retry) => (
        <div className="notices">
          <div className="notice notice--alert" role="alert">
            <p>{t('part.failed', { part: t('part.dialog') })}</p>
            <Button variant="outlined" onPress={retry}>
              {t('part.again')}
            </Button>
            <Button onPress={() => pageStore.setState({ dialog: null })}>
              {t('notice.close')}
            </Button>
          </div>
        </div>
      )}
    >
      <LazyBoundary>
        <LazyDialogHost open={dialog} isSidePanel={isSidePanel} />
      </LazyBoundary>
    </ErrorBoundary>
  );
}
