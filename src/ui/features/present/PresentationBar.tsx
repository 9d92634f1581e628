/** The bar below a presentation. It holds every control, tooltip and notice, so that none covers the picture. */
import { Pause, Play, SlidersHorizontal, StepBack, StepForward } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { MAX_LABELED_CLUSTERS } from '../../../drawing/leader-bar/comparisonSummary';
import { Button } from '../../components/Button';
import { SectionBoundary } from '../../components/ErrorBoundary';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { useComparison } from '../../state/context/currentMode';
import { ActionButton } from '../actions/ActionButton';
import { LeaderBar } from '../leader-bar/LeaderBar';
import { ToastNotices } from '../notices/ToastNotices';
import { PlaybackClock, PlaybackDialogHost } from '../playback/PlaybackBar';
import { isPlainExercise } from './exerciseRounds';
import { PresentationMenu } from './PresentationMenu';
import { getPresentedCaption } from './presentedRun';
import { usePresenterFaults } from './usePresenterFaults';
import { stepBack, stepForward } from './stepButtons';
import { describeMessageCount } from './describeMessageCount';
import { useCanExplore } from '../../state/context/canExplore';
import { useSeenBy } from '../../state/context/seenBy';
import { pageStore } from '../../state/stores/globalUiStore';
import { presentationStore } from '../../state/stores/presentationStore';
import { TruthNote } from '../notices/TruthNote';
import './presentationBar.css';

export function PresentationBar(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const playing = useStore(app.stores.player, (state) => state.playing);
  const moving = useStore(app.stores.player, (state) => state.moving);
  const sides = useComparison()?.sides ?? [];
  const isCompared = sides.length > 0;
  // The faults on offer would tell what is down.
  const seenBy = useStore(app.guide, (guide) => guide.seenBy);
  const hasTime = useStore(app.guide, (guide) => !guide.isPuzzle);
  const speed = useStore(presentationStore, (state) => state.speed);
  useSessionTick();
  return (
    <>
      <div className="present-bar__controls card" role="toolbar" aria-label={t('present.bar')}>
        <div className="present-bar__steps">
          <Button label={t('button.storyBack')} icon={StepBack} onPress={() => stepBack(app)} />
          {hasTime && (
            <ActionButton
              action="toggle"
              variant="primary"
              className="button--play"
              label={t(playing ? 'time.pause' : 'time.play')}
              icon={playing ? Pause : Play}
              disabledReason={null}
            />
          )}
          <Button
            label={t('button.storyForward')}
            icon={StepForward}
            onPress={() => stepForward(app)}
          />
        </div>
        {hasTime && (
          <div className="present-bar__status">
            <b>{t(playing || moving ? 'present.playing' : 'present.paused')}</b>{' '}
            <span aria-live="polite">{speed !== 1 && t('present.speed', { speed })}</span>
            <PlaybackClock />
          </div>
        )}
        {hasTime && !isCompared && !isPlainExercise(app) && (
          <>
            <div className="present-bar__leaders">
              <SectionBoundary name="strip">
                <LeaderBar isPresented />
              </SectionBoundary>
            </div>
            <MessageCount />
          </>
        )}
        {/* These clusters have no captions to ask the question. */}
        {sides.length > MAX_LABELED_CLUSTERS && (
          <b className="present-bar__prompt" role="status">
            {!moving && sides.map((side) => getPresentedCaption(side.app)?.prompt).find(Boolean)}
          </b>
        )}
        {hasTime && !seenBy && <FaultButtons />}
        <PresentationMenu />
        <div className="present-bar__tip" data-tooltip-dock />
        <ToastNotices isPresented />
      </div>
      {!isCompared && <PlaybackDialogHost />}
    </>
  );
}

/** Keeps its room while it is empty, so that the leader bar keeps its width. */
function MessageCount(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  useStore(app.guide);
  useSeenBy();
  const count = describeMessageCount(app);
  return (
    <p className="present-bar__count" data-tip={count && t('present.countTip')}>
      {count && (
        <>
          <b>{count.messages}</b> <span>{count.since}</span>
        </>
      )}
    </p>
  );
}

function FaultButtons(): ReactNode {
  const isOpen = useStore(pageStore, ({ dialog }) => dialog === 'whatIf');
  return (
    <div className="present-bar__faults">
      <TruthNote />
      {useCanExplore() && (
        <ActionButton action="whatIf" showLabel icon={SlidersHorizontal} expanded={isOpen} />
      )}
      {/* The index is the key, so that Partition keeps the focus when it becomes Heal. */}
      {usePresenterFaults().map(({ run, label, ...fault }, index) => (
        <Button key={index} {...fault} onPress={run}>
          {label}
        </Button>
      ))}
      <ActionButton action="undo" showLabel />
    </div>
  );
}
