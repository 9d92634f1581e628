/**
 * Lists the properties that were violated in some runs, with a button that opens the first such
 * run.
 */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClusterComparisonRow } from '../../../lab/clusterComparison';
import { Button } from '../../components/Button';
import type { ExperimentResultGroup } from './experimentStore';
import { formatSweepValue } from './experimentLabels';

interface Props {
  readonly points: readonly ExperimentResultGroup[];
  readonly onOpen: (point: ExperimentResultGroup, row: ClusterComparisonRow) => void;
}

export function ViolationsTable({ points, onOpen }: Props): ReactNode {
  const { t } = useTranslation();
  const checked = points.filter(({ report }) => report.claims !== undefined);
  if (checked.length === 0) return null;
  const rows = checked.flatMap((point) =>
    (point.report.claims ?? [])
      .filter(({ broken }) => broken > 0)
      .map((claim) => ({ point, claim })),
  );
  if (rows.length === 0) return <p>{t('many.promises.held')}</p>;
  const isSinglePoint = checked.length === 1;
  return (
    <table className="many__table many__table--promises">
      <caption>{t('many.promises')}</caption>
      <thead>
        <tr>
          {!isSinglePoint && <th scope="col">{t('many.promises.where')}</th>}
          <th scope="col">{t('many.promises.what')}</th>
          <th scope="col">{t('many.promises.broken')}</th>
          <th scope="col">{t('many.promises.here')}</th>
          <th scope="col">{t('many.promises.run')}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ point, claim }) => {
          const row = point.report.perRun.find(({ seed }) => seed === claim.firstSeed);
          const where = point.value === null ? point.name : formatSweepValue(t, point.value);
          return (
            <tr key={`${where} ${claim.id}`}>
              {!isSinglePoint && <td>{where}</td>}
              <th scope="row">{claim.claim}</th>
              <td>{t('many.promises.count', { count: claim.broken })}</td>
              <td>
                {t(claim.bugs + claim.stalled > 0 ? 'many.promises.yes' : 'many.promises.no')}
              </td>
              <td>
                {row !== undefined && (
                  <Button
                    className="button--outlined"
                    label={t('many.promises.open', { seed: row.seed })}
                    onPress={() => onOpen(point, row)}
                  >
                    {t('many.promises.open', { seed: row.seed })}
                  </Button>
                )}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
