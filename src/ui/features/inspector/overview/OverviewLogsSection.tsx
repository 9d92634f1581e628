/** The Overview's section on the servers' logs, and its place among the other sections. */
import type { ReactNode } from 'react';
import { Fragment, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { logGridTexts } from '../../../../i18n/en/logGrid';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { hasRounds } from '../../../../narration/rounds/rounds';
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
 * panel does not jump back and forth during playback.
 */
export function OverviewLogs({ children }: { readonly children: ReactNode }): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  useSessionTick();
  const [isProminent, setProminent] = useState(() => hasInitialLogs(session));
  /** Whether the user opened or closed the section, or null if they did neither. */
  const [choice, setChoice] = useState<boolean | null>(null);
  const { world } = session;
  const grid = readLogGrid(session);
  if (grid !== null && !isProminent && choice === null) {
    const areCandidates = grid.rows.every(({ node }) => world.node(node).candidate);
    if (areCandidates && haveLogsDiverged(grid, world)) setProminent(true);
  }
  const isOpen = choice ?? isProminent;
  const isExercise = hasRounds(session);
  const others = <Fragment key="others">{children}</Fragment>;
  const logs = grid !== null && (grid.lastIndex > 0 || isOpen) && (
    <details key="logs" className="logs" open={isOpen}>
      <summary
        onClick={(event) => {
          event.preventDefault();
          setChoice(!isOpen);
        }}
      >
        <h3>{t('logs.title')}</h3>
        {!isOpen && <span>{t('logs.length', { count: grid.lastIndex })}</span>}
      </summary>
      {isOpen && isExercise && <ExerciseLogsAndVotes grid={grid} />}
      {isOpen && !isExercise && <LogGridTable grid={grid} run={session} />}
      {isOpen && !isExercise && grid.rows.length > 1 && <VotePredictionTable rows={grid.rows} />}
    </details>
  );
  return isProminent ? [logs, others] : [others, logs];
}
