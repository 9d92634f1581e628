/** The page of a counterexample: the cluster and playback in one half, and the steps in the other. */
import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../components/Button';
import { ErrorBoundary, SectionBoundary } from '../../components/ErrorBoundary';
import { ScreenReaderAnnouncer } from '../../components/ScreenReaderAnnouncer';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { getAlgorithmName } from '../../state/context/algorithmName';
import { useApp, useGuide } from '../../state/context/appContext';
import type { PanelId } from '../../state/stores/runViewSettingsStore';
import { ActionButton } from '../actions/ActionButton';
import { GlossaryCardHost } from '../glossary/GlossaryCardHost';
import { ToastNotices } from '../notices/ToastNotices';
import { PlaybackBar } from '../playback/PlaybackBar';
import { ClusterStage } from '../stage/Stage';
import { StageTextAlternative } from '../stage/StageTextAlternative';
import { useBuggyAlgorithm } from './correctedRun';
import { ExplanationSteps } from './ExplanationSteps';
import { ExplanationSummary } from './ExplanationSummary';
import { getMoment } from './story';
import type { RunExplanation } from './useExplanation';
import { useExplanation } from './useExplanation';
import { useStoryPlayback } from './useStoryPlayback';
import { useStoryPosition } from './useStoryPosition';
import { VersionSwitch } from './VersionSwitch';
import './storyPage.css';

/** Returns a function that shows the usual layout, by default with its usual panel. */
function useLeaveStory(): (panel?: PanelId) => void {
  const { view } = useApp().stores;
  return (panel) => {
    view.setState(({ defaultPanel }) => ({ panel: panel ?? defaultPanel }));
    closeDialogAndFocusCaption();
  };
}

function TitleRow(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  const leave = useLeaveStory();
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that led here is gone.
  useEffect(() => {
    if (document.activeElement === document.body) heading.current?.focus();
  }, []);
  const buggy = useBuggyAlgorithm();
  const bug = buggy === 'loading' ? undefined : (buggy ?? session.algorithm).bug;
  const name = getAlgorithmName(session.scenario);
  return (
    <div className="story__title">
      {bug ? (
        <ActionButton action="whatIf" label={t('story.toSwitches')} icon={ArrowLeft} />
      ) : (
        <Button label={t('story.toChecks')} icon={ArrowLeft} onPress={() => leave('checks')} />
      )}
      <h2 ref={heading} tabIndex={-1}>
        {bug?.question ?? t('story.title', { name })}
      </h2>
      <ActionButton action="present" showLabel className="button--text" />
      <ActionButton action="share" showLabel variant="outlined" />
    </div>
  );
}

function StoryParts({ explanation }: { readonly explanation: RunExplanation }): ReactNode {
  const { t } = useTranslation();
  const playing = useStore(useApp().stores.player, (state) => state.playing);
  const leave = useLeaveStory();
  const position = useStoryPosition(explanation);
  useStoryPlayback(position);
  const { current } = position;
  const count = t('story.position', { number: current + 1, total: explanation.steps.length + 1 });
  return (
    <>
      <div className="story__version">
        <VersionSwitch {...explanation} />
      </div>
      <section className="story__bar" aria-label={t('app.time')}>
        <PlaybackBar>
          <Button onPress={() => leave()}>{t('story.explore')}</Button>
        </PlaybackBar>
      </section>
      <section className="story__steps" aria-label={t('story.region')}>
        <ExplanationSummary {...explanation} />
        <div className="story__scroll">
          <ExplanationSteps {...position} />
        </div>
      </section>
      <ScreenReaderAnnouncer
        text={current < 0 ? null : `${count} ${getMoment(explanation, current).text}`}
        playing={playing}
      />
    </>
  );
}

function StoryContent(): ReactNode {
  const explanation = useExplanation();
  return explanation && <StoryParts explanation={explanation} />;
}

export function StoryPage(props: { readonly presentationControls: ReactNode }): ReactNode {
  const messages = useStore(useApp().stores.view, (state) => state.messages);
  const present = useGuide(({ isProjected }) => isProjected);
  const leave = useLeaveStory();
  return (
    <div className="page" data-notices="top" data-messages={messages} data-present={present}>
      <ErrorBoundary fallback={() => null}>
        <ToastNotices />
      </ErrorBoundary>
      <main className="page__content">
        <div className="story" data-present={present}>
          <TitleRow />
          <div className="story__stage">
            <SectionBoundary name="stage">
              <ClusterStage />
              <StageTextAlternative visible={false} />
            </SectionBoundary>
          </div>
          <SectionBoundary name="panel" onClose={() => leave()}>
            <StoryContent />
          </SectionBoundary>
          <GlossaryCardHost />
        </div>
      </main>
      {props.presentationControls}
    </div>
  );
}
