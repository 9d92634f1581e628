/**
 * The logs and votes in an exercise. The prediction is collapsed until the answer is shown, because it
 * gives the answer away. It then uses the initial logs, which the winner has overwritten by that time.
 */
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { createSession } from '../../../../session/createSession';
import type { LogGrid } from '../../../../session/logs/logGrid';
import { readLogGrid } from '../../../../session/logs/logGrid';
import { countStartupEvents } from '../../../../lib/countStartupEvents';
import type { RunView } from '../../../../session/types';
import { isAnswerReached } from '../../../../session/exercises/exerciseAnswer';
import { useApp } from '../../../state/context/appContext';
import { LogGridTable } from './LogGridTable';
import { useVotePredictor, VotePredictionTable } from './VotePredictionTable';
import { RadioGroup } from '../../../components/forms/Checkbox';

const LOG_TIMES = ['start', 'end'] as const;

export function hasInitialLogs({ scenario }: Pick<RunView, 'scenario'>): boolean {
  return Object.values(scenario.initial?.logs ?? {}).some((log) => log.length > 0);
}

/** Returns a copy of the open run that stays where the nodes have just loaded their initial state. */
function useRunAtStart(): RunView {
  const { scenario, algorithm } = useApp().session;
  return useMemo(() => {
    const copy = createSession(scenario, algorithm, undefined, () => []);
    copy.computeTo(0, Infinity);
    copy.seekEvent(countStartupEvents(copy));
    return copy;
  }, [scenario, algorithm]);
}

/** Lists the servers whose initial logs would let them win, whichever of them runs first. */
export function PossibleWinners(): ReactNode {
  const { t } = useTranslation();
  const start = useRunAtStart();
  const predictor = useVotePredictor(start.algorithm.presentation.logs?.loadVotePredictor);
  const canWin = predictor?.canWinNewTerm;
  if (canWin === undefined) return null;
  const servers = readLogGrid(start)?.rows.map(({ node }) => node) ?? [];
  const winners = servers.filter(
    (node) => start.world.node(node).up && canWin(start.world, servers, node),
  );
  return (
    <p>
      {t(winners.length > 0 ? 'exerciseAnswer.canWin' : 'exerciseAnswer.noneCanWin', {
        servers: winners.join(', '),
      })}
    </p>
  );
}

export function ExerciseLogsAndVotes({ grid }: { readonly grid: LogGrid }): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const start = useRunAtStart();
  const [chosen, setChosen] = useState<(typeof LOG_TIMES)[number] | null>(null);
  const { rows } = grid;
  const hasVotes =
    rows.length > 1 && session.algorithm.presentation.logs?.loadVotePredictor !== undefined;
  if (!isAnswerReached(session)) {
    return (
      <>
        <LogGridTable grid={grid} run={session} />
        {hasVotes && (
          <details className="disclosure">
            <summary>{t('exerciseAnswer.predict')}</summary>
            <VotePredictionTable rows={rows} />
          </details>
        )}
      </>
    );
  }
  const time = chosen ?? (hasVotes && hasInitialLogs(session) ? 'start' : 'end');
  const run = time === 'start' ? start : session;
  const candidate =
    rows.find(({ isLeader }) => isLeader)?.node ??
    session.facts.findLast((fact) => fact.fact === 'attempt')?.node;
  const premise = t(`exerciseAnswer.initialLogs.${time}`);
  return (
    <>
      <RadioGroup
        label={t('exerciseAnswer.logTime')}
        options={LOG_TIMES.map((value) => ({ value, label: t(`exerciseAnswer.logTime.${value}`) }))}
        value={time}
        onChange={setChosen}
      />
      <LogGridTable grid={readLogGrid(run) ?? grid} run={run} />
      {hasVotes && (
        <VotePredictionTable rows={rows} earlier={{ world: start.world, candidate, premise }} />
      )}
    </>
  );
}
