/**
 * Lists the properties that were violated in some runs, with a button that opens the first such
 * run, and the properties that some runs did not confirm.
 */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClusterComparisonRow } from '../../../experiments/clusterComparison';
import { Button } from '../../components/Button';
import { Table } from '../../components/Table';
import type { ExperimentResultGroup } from './experimentStore';
import { hasSeveralClusters } from './experimentStore';
import { formatSweepValue } from './experimentLabels';

interface Props {
  readonly points: readonly ExperimentResultGroup[];
  readonly onOpen: (point: ExperimentResultGroup, row: ClusterComparisonRow) => void;
}

function formatPlace(
  t: TFunction,
  { name, value }: ExperimentResultGroup,
  points: Props['points'],
): string {
  if (value === null) return name;
  return `${hasSeveralClusters(points) ? `${name}, ` : ''}${formatSweepValue(t, value)}`;
}

export function PropertyResults({ points, onOpen }: Props): ReactNode {
  const checked = points.filter(({ report }) => report.claims !== undefined);
  if (checked.length === 0) return null;
  return (
    <>
      <ViolationsTable points={checked} onOpen={onOpen} />
      <InconclusiveTable points={checked} />
    </>
  );
}

function InconclusiveTable({ points }: Pick<Props, 'points'>): ReactNode {
  const { t } = useTranslation();
  const rows = points.flatMap((point) =>
    (point.report.claims ?? []).flatMap(({ id, claim, inconclusive }) =>
      inconclusive ? [{ where: formatPlace(t, point, points), id, claim, ...inconclusive }] : [],
    ),
  );
  if (rows.length === 0) return null;
  return (
    <Table
      className="batch__table batch__table--promises"
      caption={t('batch.inconclusive')}
      columns={[
        points.length > 1 && t('batch.promises.where'),
        t('batch.promises.what'),
        t('batch.runs'),
        t('batch.inconclusive.why'),
      ]}
    >
      {rows.map(({ where, id, claim, runs, why }) => (
        <tr key={`${where} ${id}`}>
          {points.length > 1 && <td>{where}</td>}
          <th scope="row">{claim}</th>
          <td>{t('batch.promises.count', { count: runs })}</td>
          <td>{why}</td>
        </tr>
      ))}
    </Table>
  );
}

function ViolationsTable({ points, onOpen }: Props): ReactNode {
  const { t } = useTranslation();
  const rows = points.flatMap((point) =>
    (point.report.claims ?? [])
      .filter(({ broken }) => broken > 0)
      .map((claim) => ({ point, claim })),
  );
  if (rows.length === 0) {
    const isOpen = points.some(({ report }) => report.claims?.some((one) => one.inconclusive));
    return <p>{t(isOpen ? 'batch.promises.none' : 'batch.promises.held')}</p>;
  }
  const isSinglePoint = points.length === 1;
  return (
    <Table
      className="batch__table batch__table--promises"
      caption={t('batch.promises')}
      columns={[
        !isSinglePoint && t('batch.promises.where'),
        t('batch.promises.what'),
        t('batch.promises.broken'),
        t('batch.promises.here'),
        t('batch.promises.run'),
      ]}
    >
      {rows.map(({ point, claim }) => {
        const row = point.report.perRun.find(({ seed }) => seed === claim.firstSeed);
        const where = formatPlace(t, point, points);
        return (
          <tr key={`${where} ${claim.id}`}>
            {!isSinglePoint && <td>{where}</td>}
            <th scope="row">{claim.claim}</th>
            <td>{t('batch.promises.count', { count: claim.broken })}</td>
            <td>
              {t(claim.bugs + claim.stalled > 0 ? 'batch.promises.yes' : 'batch.promises.no', {
                why: claim.unmet,
              })}
            </td>
            <td>
              {row !== undefined && (
                <Button variant="outlined" onPress={() => onOpen(point, row)}>
                  {t('batch.promises.open', { seed: row.seed })}
                </Button>
              )}
            </td>
          </tr>
        );
      })}
    </Table>
  );
}
