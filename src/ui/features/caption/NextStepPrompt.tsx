/**
 * Suggests one next step: a way to recover if the cluster is stuck, otherwise the current
 * onboarding prompt. Its space is always reserved, so that the layout does not shift.
 */
import type { ReactNode } from 'react';
import { Suspense } from 'react';
import { useStore } from 'zustand';
import type { StuckClusterDiagnosis } from '../../../narration/cluster-status/stuckClusterDetection';
import { createLazyComponent } from '../../components/createLazyComponent';
import { useApp, useSessionTick, useGuide } from '../../state/context/appContext';
import { useSeenBy } from '../../state/context/seenBy';
import { suggestionStore } from '../../state/stores/completedSuggestionsStore';
import { lessonProgressStore, findUnfinishedLesson } from '../../state/stores/lessonProgress';
import type * as NextStepButtons from './NextStepButtons';
import { getCurrentOnboardingPrompt } from './onboardingPrompts';

export const loadNextStepButtons = (): Promise<typeof NextStepButtons> =>
  import('./NextStepButtons');
const RemedyButton = createLazyComponent(async () => (await loadNextStepButtons()).RemedyButton);
const Invitation = createLazyComponent(async () => (await loadNextStepButtons()).Invitation);

export function NextStepPrompt({ end }: { readonly end: StuckClusterDiagnosis | null }): ReactNode {
  const { session, stores } = useApp();
  useSessionTick();
  const inLesson = useGuide(({ hasPanel }) => hasPanel);
  const hasUnfinishedLesson = useStore(
    lessonProgressStore,
    ({ places }) => findUnfinishedLesson(places) !== null,
  );
  const done = useStore(suggestionStore, (state) => state.done);
  const isBranch = stores.branch.getState() !== null || session.scenario.branch !== undefined;
  // A suggestion would name the leader.
  const prompt =
    useSeenBy() || isBranch ? null : getCurrentOnboardingPrompt(done, session, hasUnfinishedLesson);
  const next = end ? <RemedyButton end={end} /> : prompt && <Invitation prompt={prompt} />;
  return <div className="next">{!inLesson && <Suspense>{next}</Suspense>}</div>;
}
