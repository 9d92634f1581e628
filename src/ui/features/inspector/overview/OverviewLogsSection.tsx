/** The Overview's section on the servers' logs, and its place among the other sections. */
import type { ReactNode } from 'react';
import { Fragment, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { MAX_NODES_FOR_FULL_LABELS } from '../../../../drawing/nodes/labelSizes';
import { MAX_LOG_COLUMNS } from '../../../../drawing/nodes/logGridMarks';
import { logGridTexts } from '../../../../i18n/en/logGrid';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { hasRounds } from '../../../../narration/rounds/rounds';
import { isAnswerReached } from '../../../../session/exercises/exerciseAnswer';
import { haveLogsDiverged } from '../../../../session/logs/haveLogsDiverged';
import { readLogGrid } from '../../../../session/logs/logGrid';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { ExerciseLogsAndVotes, hasInitialLogs } from './ExerciseVotes';
import { LogGridTable } from './LogGridTable';
import { VotePredictionTable } from './VotePredictionTable';
import './logGrid.css';

registerUiTranslations(logGridTexts);

/**
 * Shows the logs collapsed below `children`, until they matter: the scenario gives initial logs, or
 * the logs of the candidates diverge. They then open above `children` and stay there, so that the
 * panel does not jump back and forth during playback. The Log card replaces them, unless it leaves out
 * entries or servers.
 */
export function OverviewLogs({ children }: { readonly children: ReactNode }): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const showsCard = useStore(stores.view, (view) => view.showsLogCard);
  useSessionTick();
  const [isProminent, setProminent] = useState(() => hasInitialLogs(session));
  /** Whether the user opened or closed the section, or null if they did neither. */
  const [choice, setChoice] = useState<boolean | null>(null);
  const { world } = session;
  const grid = readLogGrid(session);
  if (grid !== null && !showsCard && !isProminent && choice === null) {
    const areCandidates = grid.rows.every(({ node }) => world.node(node).candidate);
    if (areCandidates && haveLogsDiverged(grid, world)) setProminent(true);
  }
  const isOnCard =
    showsCard &&
    grid !== null &&
    grid.lastIndex <= MAX_LOG_COLUMNS &&
    grid.rows.length <= MAX_NODES_FOR_FULL_LABELS;
  // An exercise's answer compares the logs before and after the election, which the card cannot.
  const isExercise = hasRounds(session) && (!isOnCard || isAnswerReached(session));
  const isFirst = isProminent && (isExercise || !showsCard);
  const isOpen = choice ?? isFirst;
  const hasOnlyVotes = isOnCard && !isExercise;
  const others = <Fragment key="others">{children}</Fragment>;
  const isEmpty = hasOnlyVotes ? grid.rows.length < 2 : grid?.lastIndex === 0 && !isOpen;
  const logs = grid !== null && !isEmpty && (
    <details key="logs" className="logs" open={isOpen}>
      <summary
        onClick={(event) => {
          event.preventDefault();
          setChoice(!isOpen);
        }}
      >
        <h3>{t(hasOnlyVotes ? 'votes.title' : 'logs.title')}</h3>
        {!isOpen && !hasOnlyVotes && <span>{t('logs.length', { count: grid.lastIndex })}</span>}
      </summary>
      {isOpen && isExercise && <ExerciseLogsAndVotes grid={grid} />}
      {isOpen && !isExercise && !isOnCard && <LogGridTable grid={grid} run={session} />}
      {isOpen && !isExercise && grid.rows.length > 1 && <VotePredictionTable rows={grid.rows} />}
    </details>
  );
  return isFirst ? [logs, others] : [others, logs];
}
