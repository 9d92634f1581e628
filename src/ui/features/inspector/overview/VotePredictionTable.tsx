/** Shows which servers would vote for a candidate at the playhead, and why. */
import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useCallback, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type {
  LogPresentation,
  NodeId,
  TranslatablePhrase,
  VotePredictor,
  WorldView,
} from '../../../../engine/protocol';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import type { LogRow } from '../../../../session/logs/logGrid';
import { useApp } from '../../../state/context/appContext';
import { Select } from '../../../components/forms/Select';
import { Table } from '../../../components/Table';
import { useAsyncValue } from '../../../lib/useAsyncValue';

/** Returns the predictor once it has loaded. A failure to load goes to the error boundary. */
export function useVotePredictor(load: LogPresentation['loadVotePredictor']): VotePredictor | null {
  const loadWithTexts = useCallback(async () => {
    if (load === undefined) return null;
    const { votePredictor } = await load();
    registerUiTranslations(votePredictor.texts);
    return votePredictor;
  }, [load]);
  return useAsyncValue(loadWithTexts);
}

interface Props {
  readonly rows: readonly LogRow[];
  /** Predicts from an earlier state instead, with a default candidate and a line that says so. */
  readonly earlier?: {
    readonly world: WorldView;
    readonly candidate: NodeId | undefined;
    readonly premise: string;
  };
}

export function VotePredictionTable({ rows, earlier }: Props): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const { world } = earlier ?? session;
  const { logs } = session.algorithm.presentation;
  const predictor = useVotePredictor(logs?.loadVotePredictor);
  const selected = useStore(stores.selection, (state) => state.node);
  /** The user's choice. It holds until they select another node. */
  const [choice, setChoice] = useState<{ node: NodeId; selected: NodeId | null } | null>(null);
  if (choice !== null && choice.selected !== selected) setChoice(null);
  if (logs === undefined || predictor === null) return null;
  const servers = rows.map(({ node }) => node);
  const candidate = [
    choice?.node,
    selected,
    earlier?.candidate,
    servers.find((node) => predictor.isCandidate(world.part(node, logs.part))),
    rows.find(({ isLeader }) => isLeader)?.node,
    rows.find(({ isUp }) => isUp)?.node,
    servers[0],
  ].find((node) => servers.some((server) => server === node));
  if (typeof candidate !== 'string') return null;
  const { premise, votes, granted, needed, canWin, outcome } = predictor.predict(
    world,
    servers,
    candidate,
  );
  const format = ({ key, values }: TranslatablePhrase): string => t(key, { replace: values });
  return (
    <div className="votes">
      <div className="row row--nowrap votes__question">
        <Select
          label={t('votes.question')}
          layout="cells"
          value={candidate}
          options={servers.map((value) => ({ value, label: value }))}
          onChange={(node) => setChoice({ node, selected })}
        />
        <span aria-hidden>?</span>
      </div>
      {session.scenario.bug !== undefined && <p>{t('votes.ignoresBug')}</p>}
      <p className="muted">{earlier?.premise ?? format(premise)}</p>
      <p className="callout votes__total" data-wins={canWin || undefined}>
        {t('votes.total', { count: granted, needed })} <b>{format(outcome)}</b>
      </p>
      <Table
        className="table--compact votes__table"
        aria-label={t('votes.table', { candidate })}
        columns={[t('votes.server'), t('votes.vote'), t('votes.reason')]}
        hideHeaders
      >
        {votes.map(({ node, isGranted, reason }) => (
          <tr key={node}>
            <th scope="row">{node}</th>
            <td data-granted={isGranted}>
              {isGranted ? <Check size={14} aria-hidden /> : <X size={14} aria-hidden />}
              {t(isGranted ? 'votes.yes' : 'votes.no')}
            </td>
            <td>{format(reason)}</td>
          </tr>
        ))}
      </Table>
    </div>
  );
}
