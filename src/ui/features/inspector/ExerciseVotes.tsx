/**
 * The votes in an exercise. The prediction is collapsed until the answer is shown, because it gives
 * the answer away. It then uses the initial logs, which the winner has overwritten by that time.
 */
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { createSession } from '../../../session/createSession';
import type { LogRow } from '../../../session/logGrid';
import { isAnswerReached } from '../../state/actions/exerciseActions';
import { useApp } from '../../state/context/appContext';
import { seekToStart } from '../../state/player/seekToStart';
import { VotePredictionTable } from './VotePredictionTable';

export function ExerciseVotes({ rows }: { readonly rows: readonly LogRow[] }): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { scenario, algorithm, facts } = session;
  const world = useMemo(() => {
    const copy = createSession(scenario, algorithm, undefined, () => []);
    seekToStart(copy);
    return copy.world;
  }, [scenario, algorithm]);
  if (algorithm.presentation.logs?.loadVotePredictor === undefined) return null;
  if (!isAnswerReached(session)) {
    return (
      <details>
        <summary>{t('exerciseAnswer.predict')}</summary>
        <VotePredictionTable rows={rows} />
      </details>
    );
  }
  const candidate =
    rows.find(({ isLeader }) => isLeader)?.node ??
    facts.findLast((fact) => fact.fact === 'attempt')?.node;
  const premise = t('exerciseAnswer.initialLogs');
  return <VotePredictionTable rows={rows} earlier={{ world, candidate, premise }} />;
}
