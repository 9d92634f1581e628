/** Replay, Back, the number of the current step, and Next. */
import { ArrowLeft, ArrowRight, Pause, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../components/Button';
import { prefersReducedMotion } from '../../lib/reducedMotion';
import { useApp } from '../../state/context/appContext';
import type { StoryPosition } from './useStoryPosition';
import './stepControls.css';

interface StepControlsProps extends StoryPosition {
  /** A button at the end of the bar. */
  readonly children?: ReactNode;
}

export function StepControls({ story, current, goTo, children }: StepControlsProps): ReactNode {
  const { t } = useTranslation();
  const { stores, controls } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const last = story.steps.length;
  const replay = (): void => (prefersReducedMotion() ? goTo(0) : controls.replay());
  const replayLabel = t(playing ? 'story.pause' : 'story.replay');
  return (
    <div className="step-controls">
      <Button
        label={replayLabel}
        icon={playing ? Pause : RotateCcw}
        onPress={() => (playing ? controls.pause() : replay())}
      >
        <span>{replayLabel}</span>
      </Button>
      <div>
        <Button
          variant="outlined"
          label={t('story.back')}
          icon={ArrowLeft}
          disabledReason={current > 0 ? null : t('story.atFirst')}
          onPress={() => goTo(current - 1)}
        >
          <span>{t('story.back')}</span>
        </Button>
        <p>
          {t(current < 0 ? 'story.beforeFirst' : 'story.position', {
            number: current + 1,
            total: last + 1,
          })}
        </p>
        <Button
          variant={current < last ? 'primary' : 'outlined'}
          className="step-controls__next"
          label={t('story.next')}
          disabledReason={current < last ? null : t('story.atLast')}
          onPress={() => goTo(current + 1)}
        >
          <span>{t('story.next')}</span>
          <ArrowRight size={18} aria-hidden />
        </Button>
      </div>
      {children}
    </div>
  );
}
