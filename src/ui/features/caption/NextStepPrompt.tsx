/**
 * Suggests one next step: a way to recover if the cluster is stuck, otherwise the current
 * onboarding prompt. Its space is always reserved, so that the layout does not shift.
 */
import { ArrowRight, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { StuckClusterDiagnosis } from '../../../narration/cluster-status/stuckClusterDetection';
import { markSuggestionDone, suggestionStore } from '../../state/stores/completedSuggestionsStore';
import { pageStore } from '../../state/stores/globalUiStore';
import type { App } from '../../state/context/appContext';
import { useApp, useSessionTick, useGuide } from '../../state/context/appContext';
import { getQuickAction } from '../../state/player/quickNodeActions';
import { lessonProgressStore, findUnfinishedLesson } from '../../state/stores/lessonProgress';
import type { OnboardingPrompt } from './onboardingPrompts';
import { findWinningEvent, getCurrentOnboardingPrompt } from './onboardingPrompts';
import { Button } from '../../components/Button';
import { getActiveApp } from '../../state/context/currentMode';

export function NextStepPrompt({ end }: { readonly end: StuckClusterDiagnosis | null }): ReactNode {
  const app = useApp();
  const { session, stores } = app;
  const { t } = useTranslation();
  useSessionTick();
  const inLesson = useGuide(({ hasPanel }) => hasPanel);
  const unfinishedLesson = useStore(lessonProgressStore, ({ places }) =>
    findUnfinishedLesson(places),
  );
  const done = useStore(suggestionStore, (state) => state.done);
  const invitation =
    inLesson ||
    end !== null ||
    stores.branch.getState() !== null ||
    session.scenario.branch !== undefined
      ? null
      : getCurrentOnboardingPrompt(done, session, unfinishedLesson !== null);

  if (inLesson) return <div className="next" />;
  if (end !== null) {
    const variant = session.algorithm.presentation.texts.en[`variant.${end.variant}`];
    const label = t(`way.${end.remedy}`, { node: end.node ?? '', variant });
    return (
      <div className="next">
        <Button variant="primary" icon={ArrowRight} onPress={() => applyRemedy(app, end)}>
          {label}
        </Button>
      </div>
    );
  }
  if (invitation === null) return <div className="next" />;
  const label =
    invitation.id === 'lesson' && unfinishedLesson !== null
      ? t('invite.lessonOn', { at: unfinishedLesson.at + 1, of: unfinishedLesson.of })
      : t(`invite.${invitation.id}`, { node: 'node' in invitation ? invitation.node : '' });
  return (
    <div className="next">
      <span className="invitation">
        <Button icon={ArrowRight} onPress={() => acceptInvitation(app, invitation)}>
          {label}
        </Button>
        <Button
          label={t('invite.dismiss')}
          icon={X}
          iconSize={16}
          onPress={() => markSuggestionDone(invitation.id)}
        />
      </span>
    </div>
  );
}

function applyRemedy(app: App, { remedy, node, variant }: StuckClusterDiagnosis): void {
  const { controls } = app;
  switch (remedy) {
    case 'restart':
    case 'resume':
    case 'timeout':
      controls.intervene(getQuickAction(remedy), node ?? null);
      break;
    case 'freeDisk':
      if (node !== undefined) controls.act({ do: 'set', disk: { node, stuck: false } });
      break;
    case 'heal':
      controls.act({ do: 'heal' });
      break;
    case 'unhold':
      controls.unhold();
      break;
    case 'variant':
      return controls.edit({
        algorithm: app.session.scenario.algorithm,
        params: { variant: variant! },
      });
    case 'newSeed':
      return controls.newSeed();
    case 'replay':
      return controls.replay();
  }
  getActiveApp(app).controls.play();
}

/** Performs the action that an onboarding prompt suggests. */
function acceptInvitation(app: App, prompt: OnboardingPrompt): void {
  const { controls, session, stores } = app;
  switch (prompt.id) {
    case 'lesson':
      // Do not mark the prompt as done, because it should stay until the lesson is finished.
      app.modes.resumeLesson(app);
      return;
    case 'why': {
      markSuggestionDone('why');
      const won = findWinningEvent(session, prompt.node);
      if (won !== undefined) controls.seekEvent(won + 1);
      stores.view.setState({ panel: 'steps' });
      return;
    }
    case 'share':
      pageStore.setState({ dialog: 'share' });
      return;
  }
}
