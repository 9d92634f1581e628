/** The result and the cost of one election, up to the playhead at most. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../../i18n/formatNumber';
import { countMessages } from '../../../../measure/measureAtPlayhead';
import { sumCounts } from '../../../../measure/messageTotals';
import { METRICS } from '../../../../measure/metrics';
import type { MeasuredElection } from '../../../../measure/elections';
import { isAfter } from '../../../../measure/positions';
import { describeOutcome } from '../../../../narration/outcomes/describeOutcome';
import { findElection } from '../../../../narration/outcomes/findElection';
import { listOutcomes } from '../../../../narration/outcomes/findOutcomes';
import { hasRounds } from '../../../../narration/rounds/rounds';
import type { Playhead, RunView } from '../../../../session/types';
import { Button } from '../../../components/Button';
import { useApp, useGuide, useSessionTick } from '../../../state/context/appContext';
import { usePhraseFormatter } from '../../../lib/translateCaptions';
import { useTimeFormatter } from '../../../../i18n/initTranslations';
import { getClockUs } from '../../../../session/clockTime';

/** Lists the elections from the one with this event up to the playhead. */
function listElectionsFrom(run: RunView, event: number): readonly MeasuredElection[] {
  const all = [findElection(run, { event: run.playhead.event, us: getClockUs(run) })];
  while (all[0]!.from.event > event) all.unshift(findElection(run, all[0]!.from));
  return all;
}

/** The latest election has a result once it has had its outcome, for as long as nothing changes. */
function findResult(run: RunView, { from, to, result }: MeasuredElection): Playhead | undefined {
  if (to.event < run.playhead.event) return to;
  return listOutcomes(run, from.event + 1, to.event).findLast(
    (one) => !isAfter(one, to) && (one.quietUntil >= to.event || result.kind === 'unstable'),
  );
}

function Result({ election }: { readonly election: MeasuredElection }): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { revision } = session;
  const say = usePhraseFormatter(session.algorithm);
  const { event, us = 0 } = findResult(session, election) ?? {};
  const title = useMemo(() => {
    void revision;
    return event === undefined ? null : describeOutcome(session, { event, us }, say).title;
  }, [session, revision, event, us, say]);
  return <p className="overview__result">{title ?? t('overview.unsettled')}</p>;
}

export function OverviewTotals(): ReactNode {
  const { t, i18n } = useTranslation();
  const times = useTimeFormatter();
  const { session } = useApp();
  const say = usePhraseFormatter(session.algorithm);
  useSessionTick();
  const hidesResult = useGuide(({ hidesOutcomes, isSilent }) => hidesOutcomes || isSilent);
  /** An event of the election that the user selected, or infinite for the latest. */
  const [chosen, setChosen] = useState(Infinity);
  const shown = listElectionsFrom(session, chosen);
  const range = shown[0]!;
  const totals = range.cost;
  const [isFirst, isLatest] = [range.from.event === 0, shown.length === 1];
  const { election, other } = countMessages(session, range);
  const format = (count: number): string => formatNumber(count, 0, i18n.language);
  const otherTypes = [...other].map(([type, count]) => `${type}\u00a0${format(count)}`).join(', ');
  const titleKey = !isLatest
    ? 'overview.range'
    : isFirst
      ? 'overview.sinceStart'
      : 'overview.since';
  return (
    <section className="overview__election">
      <div className="overview__heading">
        <h3>
          {t(titleKey, { from: times.instant(range.from.us), to: times.instant(range.to.us) })}
        </h3>
        {!(isFirst && isLatest) && (
          <>
            <Button
              label={t('overview.previous')}
              icon={ChevronLeft}
              disabledReason={isFirst ? t('overview.isFirst') : null}
              onPress={() => setChosen(range.from.event - 1)}
            />
            <Button
              label={t('overview.next')}
              icon={ChevronRight}
              disabledReason={isLatest ? t('overview.isLatest') : null}
              onPress={() => setChosen(shown.length > 2 ? range.to.event : Infinity)}
            />
          </>
        )}
      </div>
      {!hidesResult && !hasRounds(session) && <Result election={range} />}
      <dl className="overview__facts">
        {(['outageMs', 'twoActiveLeadersMs', 'attempts'] as const).map((id) => (
          <div key={id} data-tip={METRICS[id].definition}>
            <dt>{METRICS[id].name}</dt>
            <dd>
              {METRICS[id].unit === 'ms'
                ? times.duration(Math.round(1000 * totals[id]))
                : format(totals[id])}
            </dd>
          </div>
        ))}
      </dl>
      <div className="overview__protocol">
        <table className="overview__counts" aria-label={METRICS.electionMessages.name}>
          <tbody>
            <tr className="overview__total" data-tip={METRICS.electionMessages.definition}>
              <th scope="row">{METRICS.electionMessages.name}</th>
              <td>{format(totals.electionMessages)}</td>
            </tr>
            {[...election].map(([type, count]) => (
              <tr key={type}>
                <th scope="row" translate="no">
                  {type}
                </th>
                <td>{format(count)}</td>
              </tr>
            ))}
          </tbody>
        </table>
        {'countingNote' in session.algorithm.presentation.texts.en && (
          <p className="note">{say({ key: 'countingNote', values: {} })}</p>
        )}
      </div>
      <p className="overview__other" data-tip={otherTypes || undefined}>
        <span>{t('overview.other')}</span> <span>{format(sumCounts(other))}</span>
      </p>
      <p className="visually-hidden">{otherTypes}</p>
    </section>
  );
}
