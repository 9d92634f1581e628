/**
 * The side-by-side comparison page: a drawing of each cluster, a table of their costs on a shared
 * time scale, and one playback bar.
 */
import { CirclePause, PowerOff, Scissors, Wrench, X } from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { NodeId } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import { pageStore } from '../../state/stores/globalUiStore';
import { AppContext, useApp, useSessionTick } from '../../state/context/appContext';
import type { ActiveComparison, ComparedCluster } from '../../state/context/appContext';
import { useComparison } from '../../state/context/currentMode';
import { ActionButton } from '../actions/ActionButton';
import { Caption } from '../caption/Caption';
import { useCaption } from '../caption/useCaption';
import { ErrorBoundary, SectionBoundary } from '../../components/ErrorBoundary';
import { ToastNotices } from '../notices/ToastNotices';
import { Button } from '../../components/Button';
import { useDocumentTitle } from '../../lib/useDocumentTitle';
import { NodeCountPicker } from '../settings/RunSetupPickers';
import { prefersReducedMotion } from '../../lib/reducedMotion';
import {
  PlaybackClock,
  SpeedControl,
  PlaybackButtons,
  PlaybackDialog,
} from '../playback/PlaybackBar';
import { compareTexts } from '../../../i18n/en/compare';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { QuickAction } from '../../state/player/quickNodeActions';
import { hasCutLinksOrBlockedMessages, getQuickAction } from '../../state/player/quickNodeActions';
import { isLessonPanelOpen } from '../../state/stores/lessonStore';
import type { RunControls } from '../../state/player/runControls';
import { ClusterStage } from '../stage/Stage';
import { StageTextAlternative } from '../stage/StageTextAlternative';
import { ComparisonTable } from './ComparisonTable';
import { RecoveryAnnouncer, ClusterRecoveryStatus } from './RecoveryStatus';
import { LazyBoundary } from '../../components/LazyBoundary';
import { SeedField } from '../settings/SeedField';
import './compare.css';

export { startComparison, openRunsSideBySide } from './startComparison';
export { GuaranteesDialog } from './GuaranteesDialog';
import { useLayoutFlag } from '../../lib/useLayoutFlag';

registerUiTranslations(compareTexts);

/**
 * The details panel and timeline apply to a single run and do not fit here. Opening one shows a
 * notice instead.
 */
function useDisableDetailPanels(): void {
  const { stores, controls } = useApp();
  const isRequested = useStore(stores.view, ({ panel, timeline }) => panel !== null || timeline);
  useEffect(() => {
    if (!isRequested) return;
    stores.view.setState({ panel: null, timeline: false });
    controls.hold();
  }, [isRequested, stores, controls]);
}

/** Caption length limits when a lesson takes part of the width. */
const MAX_CAPTION_CHARS = { taught: 112, presented: 84 } as const;

/** The longest cluster name that fits on one line with the cluster's recovery status. */
const MAX_SHORT_NAME_LENGTH = 14;

interface ComparisonPageProps {
  readonly lessonPanel: ReactNode;
  readonly presentationControls: ReactNode;
}

export function ComparisonPage({
  lessonPanel,
  presentationControls,
}: ComparisonPageProps): ReactNode {
  const now = useComparison();
  const present = useStore(pageStore, (state) => state.present);
  const { stores } = useApp();
  const hasLesson = useStore(stores.lesson, isLessonPanelOpen);
  useLayoutFlag('comparison');
  useLayoutFlag('lesson', hasLesson);
  if (now === null) return null;
  const { sides } = now;
  return (
    <div
      className="page compare"
      data-panel="closed"
      data-present={present}
      data-clusters={sides.length}
      data-lesson={hasLesson}
      data-names={sides.some(({ name }) => name.length > MAX_SHORT_NAME_LENGTH) ? 'long' : 'short'}
    >
      <SectionBoundary name="title">
        <ComparisonHeader now={now} />
      </SectionBoundary>
      <main className="compare__main">
        <div className="compare__place">
          <div className="compare__stages">
            {sides.map((side, index) => (
              <AppContext key={side.name} value={side.app}>
                <Cluster
                  index={index}
                  side={side}
                  next={sides[(index + 1) % sides.length] ?? side}
                />
              </AppContext>
            ))}
          </div>
          <ErrorBoundary fallback={() => null}>
            <RecoveryAnnouncer />
            <ToastNotices />
          </ErrorBoundary>
        </div>
        <SectionBoundary name="strip">
          <ComparisonTable now={now} />
        </SectionBoundary>
        {lessonPanel}
      </main>
      <SectionBoundary name="transport">
        <SharedPlaybackBar />
      </SectionBoundary>
      {presentationControls}
    </div>
  );
}

function ComparisonHeader({ now }: { readonly now: ActiveComparison }): ReactNode {
  const { t } = useTranslation();
  const dialog = useStore(pageStore, (state) => state.dialog);
  const isLesson = useStore(now.own.stores.lesson, ({ active }) => active !== null);
  const names = now.sides.map(({ short }) => short);
  const title = t('compare.names', { names });
  useDocumentTitle(title);
  return (
    <section className="title-row compare__title" aria-label={t('title.toolbar')}>
      <h1>{title}</h1>
      <div className="title-row__wide">
        <NodeCountPicker />
        <SeedField />
      </div>
      <span className="title-row__gap" />
      <div className="title-row__wide">
        <ActionButton
          action="compare"
          showLabel
          label={t('compare.change')}
          expanded={dialog === 'compare'}
        />
        <ActionButton action="share" showLabel className="button--told" />
        <ActionButton action="present" showLabel className="button--told" />
      </div>
      {/* A comparison opened by a lesson is closed by leaving the lesson. */}
      {!isLesson && (
        <Button variant="outlined" label={t('compare.leave')} icon={X} onPress={now.leave}>
          {t('compare.leaveShort')}
          <span className="visually-hidden"> {t('compare.leaveWhat')}</span>
        </Button>
      )}
    </section>
  );
}

function scrollToCluster({ name }: ComparedCluster): void {
  const behavior = prefersReducedMotion() ? 'instant' : 'smooth';
  document.querySelector(`[data-cluster="${CSS.escape(name)}"]`)?.scrollIntoView({ behavior });
}

interface ClusterProps {
  readonly index: number;
  readonly side: ComparedCluster;
  /** The cluster that the Next button scrolls to on phones, which show one cluster at a time. */
  readonly next: ComparedCluster;
}

/** Renders one compared cluster with its name and caption. */
function Cluster({ index, side, next }: ClusterProps): ReactNode {
  const { t } = useTranslation();
  const label = t('compare.next', { name: next.short });
  useDisableDetailPanels();
  return (
    <section className="compare__cluster" aria-label={side.name} data-cluster={side.name}>
      <header className="compare__head">
        <h2>{side.name}</h2>
        <ClusterRecoveryStatus index={index} />
      </header>
      <Button variant="link" className="compare__next" onPress={() => scrollToCluster(next)}>
        {label}
      </Button>
      <div className="compare__stage">
        <SectionBoundary
          name="stage"
          fallbackContent={<StageTextAlternative visible clusterName={side.name} />}
        >
          <ClusterStage />
          <StageTextAlternative clusterName={side.name} />
        </SectionBoundary>
      </div>
      <SectionBoundary name="caption">
        <ClusterCaption who={side.short} />
      </SectionBoundary>
    </section>
  );
}

/**
 * Announces captions only while paused, because several simultaneous announcements are
 * unintelligible.
 */
function ClusterCaption({ who }: { readonly who: string }): ReactNode {
  const { stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const present = useStore(pageStore, (state) => state.present);
  const lesson = useStore(stores.lesson, isLessonPanelOpen);
  const content = useCaption(
    lesson ? (present ? MAX_CAPTION_CHARS.presented : MAX_CAPTION_CHARS.taught) : Infinity,
  );
  return <Caption content={{ ...content, aloud: content.aloud && !playing }} speaker={who} />;
}

function SharedPlaybackBar(): ReactNode {
  const { t } = useTranslation();
  return (
    <section className="page__time" aria-label={t('app.time')}>
      <div className="transport compare__transport">
        <PlaybackClock />
        <PlaybackButtons />
        <SpeedControl />
        <FaultButtons />
        <div className="transport__group transport__tools">
          <ActionButton action="undo" />
          <ActionButton action="redo" />
        </div>
        <PlaybackDialogHost />
      </div>
    </section>
  );
}

const FAULT_BUTTONS: readonly (readonly [QuickAction['id'], LucideIcon])[] = [
  ['crash', PowerOff],
  ['pause', CirclePause],
  ['cutOff', Scissors],
];

function getFaultyNodes({
  world,
}: RunView): Readonly<Record<'down' | 'paused', readonly NodeId[]>> {
  const { candidates } = world;
  return {
    down: candidates.filter((id) => !world.node(id).up),
    paused: candidates.filter((id) => world.node(id).up && world.node(id).paused),
  };
}

function isHealthy(run: RunView): boolean {
  const { down, paused } = getFaultyNodes(run);
  return down.length === 0 && paused.length === 0 && !hasCutLinksOrBlockedMessages(run);
}

function repair(run: RunView, controls: RunControls): void {
  const { down, paused } = getFaultyNodes(run);
  if (down.length > 0) controls.act({ do: 'restart', node: down });
  if (paused.length > 0) controls.act({ do: 'resume', node: paused });
  if (hasCutLinksOrBlockedMessages(run)) controls.act({ do: 'heal' });
}

/** Buttons that apply a fault to every cluster's leader at once. */
function FaultButtons(): ReactNode {
  const { t } = useTranslation();
  const { session, controls } = useApp();
  useSessionTick();
  return (
    <div className="transport__group compare__faults" role="group" aria-label={t('compare.faults')}>
      <span aria-hidden>{t('compare.faults')}</span>
      {FAULT_BUTTONS.map(([id, icon]) => (
        <Button
          key={id}
          variant="outlined"
          label={`${t(`compare.do.${id}`)} ${t('compare.everyLeader')}`}
          icon={icon}
          onPress={() => controls.intervene(getQuickAction(id), null)}
        >
          {t(`compare.do.${id}`)}
          <span className="visually-hidden"> {t('compare.everyLeader')}</span>
        </Button>
      ))}
      <Button
        variant="outlined"
        tip={t('compare.repairTip')}
        icon={Wrench}
        disabledReason={isHealthy(session) ? t('compare.whole') : null}
        onPress={() => repair(session, controls)}
      >
        {t('compare.do.repair')}
      </Button>
    </div>
  );
}

/**
 * Shows the playback dialogs during a comparison. The breakpoints dialog is unavailable, because
 * breakpoints belong to a single run.
 */
function PlaybackDialogHost(): ReactNode {
  const { stores, controls } = useApp();
  const dialog = useStore(stores.time, (state) => state.sheet);
  const isSingleRunOnly = dialog === 'stops';
  useEffect(() => {
    if (!isSingleRunOnly) return;
    stores.time.setState({ sheet: null });
    controls.hold();
  }, [isSingleRunOnly, stores, controls]);
  if (dialog === null || isSingleRunOnly) return null;
  return (
    <ErrorBoundary fallback={() => null}>
      <LazyBoundary>
        <PlaybackDialog open={dialog} />
      </LazyBoundary>
    </ErrorBoundary>
  );
}
