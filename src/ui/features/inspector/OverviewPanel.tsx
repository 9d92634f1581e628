/**
 * The Overview panel: the leader, the election, the nodes and their logs at the playhead, for any
 * algorithm. Under textbook timing, the answer replaces the leader and the election.
 */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { useStore } from 'zustand';
import { exerciseAnswerTexts } from '../../../i18n/en/exerciseAnswer';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { hasRounds } from '../../../narration/rounds';
import { useApp } from '../../state/context/appContext';
import { DEFAULT_SCENARIO } from '../../state/persistence/defaultScenario';
import { CourseInvitation } from '../syllabus/CourseInvitation';
import { answeredExerciseStore } from '../../state/stores/completedActivities';
import { createLazyComponent } from '../../components/createLazyComponent';
import { LazyBoundary } from '../../components/LazyBoundary';
import { OverviewAnswer } from './OverviewAnswerSection';
import { OverviewElection } from './OverviewElectionSection';
import { OverviewFormulas } from './OverviewFormulasSection';
import { OverviewLeader } from './OverviewLeaderSection';
import { OverviewLogs } from './OverviewLogsSection';
import { OverviewNodes } from './OverviewNodeTables';
import './overview.css';

registerUiTranslations(exerciseAnswerTexts);

const NextActivities = createLazyComponent(
  async () => (await import('../syllabus/NextActivities')).NextActivities,
);

export function OverviewPanel(): ReactNode {
  const { session, stores } = useApp();
  const opened = useStore(stores.player, (state) => state.opened);
  const isExercise = hasRounds(session);
  const completed = useStore(answeredExerciseStore, (last) =>
    last?.scenario === session.scenario ? last.id : undefined,
  );
  return (
    <div className="overview">
      {/* Switching a convention reopens the run. The answer has no key, so that the focus stays in it. */}
      {isExercise && <OverviewAnswer />}
      {completed !== undefined && (
        <LazyBoundary>
          <NextActivities after={{ kind: 'scenario', id: completed }} />
        </LazyBoundary>
      )}
      <Fragment key={opened}>
        <OverviewLeader onlyIfDisputed={isExercise} />
        <OverviewLogs>
          {isExercise && <OverviewFormulas />}
          <OverviewNodes />
          {!isExercise && <OverviewElection />}
          {!isExercise && <OverviewFormulas />}
        </OverviewLogs>
      </Fragment>
      {session.scenario === DEFAULT_SCENARIO && <CourseInvitation />}
    </div>
  );
}
