/** The top bar, the current page and the open dialog. Each section has its own error boundary. */
import { CircleQuestionMark } from 'lucide-react';
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../../state/stores/globalUiStore';
import { AppContext, useApp, useGuide } from '../../state/context/appContext';
import { useComparison, useIsCounterexample } from '../../state/context/currentMode';
import { ClusterStage } from '../../features/stage/Stage';
import { LazyTextAlternative } from '../../features/stage/LazyTextAlternative';
import { LeaderBar } from '../../features/leader-bar/LeaderBar';
import { Caption } from '../../features/caption/Caption';
import { useWhyOnSelection } from '../../features/why/useWhyOnSelection';
import { useMainCaption } from '../../features/caption/useCaption';
import { FaultButtons } from '../../features/actions/FaultButtons';
import { SendWriteButton } from '../../features/actions/SendWriteButton';
import { CrashPage } from './CrashPage';
import { useIsSidePanelOpen } from '../../state/context/sidePanel';
import { useLessonLayout } from '../../state/context/lessonLayout';
import { ErrorBoundary, FailureMessage, SectionBoundary } from '../../components/ErrorBoundary';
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
  LazyPuzzleReplay,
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
import type { App } from '../../state/context/appContext';
import type { AppId } from '../../state/context/routerTypes';
import { useIsQuizOpen } from '../../state/stores/quizStore';
import type { PageLayout, PageState } from './choosePageLayout';
import { choosePageLayout } from './choosePageLayout';
import { usePageState } from './usePageState';
import { QuizDock, QuizTab } from './QuizDock';
import { TruthNote } from '../../features/notices/TruthNote';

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
  const index = useStore(pageStore, (state) => state.index);
  const state = usePageState();
  const layout = choosePageLayout(state);
  const { grid } = layout;
  return (
    <ErrorBoundary fallback={(retry, error) => <CrashPage onRetry={retry} error={error} />}>
      <AppContext value={grid === 'comparison' && comparison ? comparison.combinedApp : app}>
        <div className="app-frame">
          {id === 'branch' && (
            <SectionBoundary name="title">
              <LazyBoundary>
                <LazyBranchBar isPresented={state.isPresenting} />
              </LazyBoundary>
            </SectionBoundary>
          )}
          <div
            className="app"
            data-grid={grid}
            data-size={layout.size}
            data-navigation={layout.navigation}
            data-top-bar={layout.topBar}
            data-scene={state.scene?.kind}
          >
            <SectionBoundary name="title">
              {topBar ?? <TopBar showsTitle={grid !== 'list'} />}
            </SectionBoundary>
            {grid === 'list' && index !== null ? (
              <IndexPage view={index} />
            ) : grid === 'comparison' ? (
              <LazyBoundary>
                <LazyComparisonPage
                  key={id}
                  lessonPanel={<LessonPanelSlot />}
                  presentationControls={<PresentationControls />}
                />
              </LazyBoundary>
            ) : grid === 'story' ? (
              <LazyBoundary>
                <LazyStoryPage presentationControls={<PresentationControls />} />
              </LazyBoundary>
            ) : grid === 'code' ? (
              <CodePageSlot />
            ) : (
              <RunPage id={id} state={state} layout={layout} />
            )}
          </div>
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
    <>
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
      </main>
      <ToastNotices />
    </>
  );
}

interface RunPageProps {
  readonly id: AppId;
  readonly state: PageState;
  readonly layout: PageLayout;
}

/** Fills the grid's slots with a single cluster, or with the error page if a link or file could not be opened. */
function RunPage({ id, state: { scene, isPresenting }, layout }: RunPageProps): ReactNode {
  const isQuiz = useIsQuizOpen();
  const loadError = useStore(pageStore, (state) => state.loadError);
  const isWhatIf = useStore(pageStore, ({ dialog }) => dialog === 'whatIf');
  const messages = useStore(useApp().stores.view, (state) => state.messages);
  return (
    <div
      className="page"
      data-panel={layout.hasPanel ? 'open' : 'closed'}
      data-notices={layout.notices}
      data-captioned={layout.hasCaption}
      data-messages={messages}
      data-present={isPresenting}
    >
      {loadError === null && (
        <SectionBoundary key={`toolbar ${id}`} name="toolbar">
          <RunToolbar />
        </SectionBoundary>
      )}
      <main key={`main ${id}`} className="page__main">
        {scene?.hasReplay ? (
          <LazyBoundary>
            <LazyPuzzleReplay />
          </LazyBoundary>
        ) : loadError === null ? (
          <Cluster hasBanner={!scene?.statesBug} />
        ) : (
          <SectionBoundary name="trouble">
            <LoadErrorPage trouble={loadError} />
          </SectionBoundary>
        )}
      </main>
      <EditCodeButton />
      {loadError === null && (
        <>
          <div className="page__side">
            <Fragment key={id}>
              {!isQuiz && <LessonPanelSlot />}
              {isQuiz ? <QuizDock /> : <DetailsPanelDock />}
            </Fragment>
            {/* A drag in What if? goes on while it opens a branch. */}
            <OpenDialog key={isWhatIf ? '' : `dialog ${id}`} isSidePanel />
            <ErrorBoundary fallback={() => null}>
              <ToastNotices isInPanel={layout.notices === 'panel'} />
            </ErrorBoundary>
          </div>
          <Playback key={id}>
            <QuizTab />
            {!isQuiz && <StepsButton />}
            {!isQuiz && <DetailsPanelTab />}
          </Playback>
        </>
      )}
      <PresentationControls key={id} />
    </div>
  );
}

function Playback({ children }: { readonly children?: ReactNode }): ReactNode {
  const { t } = useTranslation();
  // A presentation has its own bar.
  if (useGuide(({ isProjected, isPuzzle }) => isProjected || isPuzzle)) return null;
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

function PresentationControls(): ReactNode {
  const present = useGuide(({ isProjected }) => isProjected);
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

function ClusterView({ hasBanner = true }: { readonly hasBanner?: boolean }): ReactNode {
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  return (
    <div className="page__stage">
      <SectionBoundary name="stage" fallbackContent={<LazyTextAlternative visible />}>
        <ClusterStage
          banner={hasBanner && <BannerSlot hasBug={session.algorithm.bug !== undefined} />}
        />
        <LazyTextAlternative />
      </SectionBoundary>
    </div>
  );
}

/** The cluster view with its caption. */
function Cluster({ hasBanner }: { readonly hasBanner: boolean }): ReactNode {
  const isQuiz = useIsQuizOpen();
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  return (
    <>
      <ClusterView hasBanner={hasBanner} />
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
    </>
  );
}

function CaptionAndActions(): ReactNode {
  const caption = useMainCaption();
  useWhyOnSelection();
  const isLimited = useGuide(({ seenBy, isPuzzle }) => seenBy ?? isPuzzle);
  // A lesson has the fault buttons in its task. In one node's view, they would tell what is down.
  if (useLessonLayout() === 'focused' || isLimited) return <Caption content={caption} />;
  return (
    <>
      <Caption content={caption} />
      <div className="page__actions">
        <TruthNote />
        <SectionBoundary name="faults">
          <FaultButtons offersRestart={caption.end?.remedy !== 'restart'} />
          <SendWriteButton />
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
      fallback={(retry, error) => (
        <div className="notices notices--floating">
          <div className="floating notice notice--alert" role="alert">
            <FailureMessage name="dialog" error={error} />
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
