/** How one run ends: as a small leader bar, and in a few words. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useTimeFormatter } from '../../../i18n/initTranslations';
import { listStatusIntervals, mergeIntervals } from '../../../measure/statusHistory';
import type { Endings, Harm } from './findEndings';
import type { Trial } from './trials';
import { hasRounds } from '../../../narration/rounds/rounds';
import { formatSpan } from '../../../narration/steps/rowLabels';
import { formatNodes } from '../../../narration/steps/rowTemplate';
import { useApp } from '../../state/context/appContext';

/** The shares of the bar before the election, and after the latest change of any row. */
const LEAD_IN = 0.08;
const TAIL = 0.27;

/** All bars of a list have one time axis. */
export function EndingBar({ trial, endings }: { trial: Trial; endings: Endings }): ReactNode {
  const { from, to, statusChanges } = trial;
  const trials = [endings.original, ...endings.rows.map((row) => row.trial)];
  const spanUs = Math.max(1, ...trials.map((one) => (one.statusChanges.at(-1)?.us ?? 0) - from.us));
  const usPerBar = spanUs / (1 - LEAD_IN - TAIL);
  const start = { event: from.event, us: from.us - (from.us > 0 ? LEAD_IN * usPerBar : 0) };
  const range = { from: start, to: { event: to.event, us: start.us + usPerBar } };
  const intervals = mergeIntervals(
    listStatusIntervals(statusChanges, range),
    ({ working, conflicting }) => conflicting.join() || working,
  );
  const toShare = (us: number): string => `${(100 * us) / usPerBar}%`;
  return (
    <span className="endings__bar" aria-hidden translate="no">
      {intervals.map(({ fromUs, toUs, working, conflicting }) => (
        <span
          key={fromUs}
          data-conflict={conflicting.length > 0 || undefined}
          style={{ left: toShare(fromUs - start.us), width: toShare(toUs - fromUs) }}
        >
          {toUs === range.to.us && <span>{conflicting.join(', ') || working}</span>}
        </span>
      ))}
    </span>
  );
}

export function EndingResult({ trial, harm }: { trial: Trial; harm: Harm }): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session } = useApp();
  const { result, cost, unaware } = trial;
  const format = (ms: number): string =>
    hasRounds(session) ? times.duration(ms * 1000) : formatSpan(session, ms * 1000);
  const [main, rest] = {
    splitBrain: [t('endings.splitBrain'), t('endings.lasts')],
    twoLeaders: [
      t('endings.twoLeaders'),
      t('endings.for', { span: format(cost.twoActiveLeadersMs) }),
    ],
    noLeader: [t(result.kind === 'unstable' ? 'endings.unstable' : 'endings.noLeader')],
    unaware: [
      formatNodes(session.world.ids, unaware, 'Node', 1),
      t('endings.unaware', { count: unaware.length }),
    ],
    outage: [format(cost.outageMs), t('endings.outage')],
  }[harm];
  return (
    <span className="endings__result">
      <b>{main}</b> {rest}
      {result.kind === 'leader' && (
        <span className="visually-hidden">. {t('endings.leads', { node: result.leader })}</span>
      )}
    </span>
  );
}
