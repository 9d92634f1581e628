/**
 * Lists the properties that were violated in some runs, with a button that opens the first such
 * run.
 */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CompareRow } from '../../../lab/compare';
import { Press } from '../../components/Press';
import type { Point } from './manyStore';
import { valueText } from './Bands';

interface Props {
  readonly points: readonly Point[];
  readonly onOpen: (point: Point, row: CompareRow) => void;
}

export function Promises({ points, onOpen }: Props): ReactNode {
  const { t } = useTranslation();
  const judged = points.filter(({ report }) => report.claims !== undefined);
  if (judged.length === 0) return null;
  const lines = judged.flatMap((point) =>
    (point.report.claims ?? [])
      .filter(({ broken }) => broken > 0)
      .map((claim) => ({ point, claim })),
  );
  if (lines.length === 0) return <p>{t('many.promises.held')}</p>;
  const isAlone = judged.length === 1;
  return (
    <table className="many__table many__table--promises">
      <caption>{t('many.promises')}</caption>
      <thead>
        <tr>
          {!isAlone && <th scope="col">{t('many.promises.where')}</th>}
          <th scope="col">{t('many.promises.what')}</th>
          <th scope="col">{t('many.promises.broken')}</th>
          <th scope="col">{t('many.promises.here')}</th>
          <th scope="col">{t('many.promises.run')}</th>
        </tr>
      </thead>
      <tbody>
        {lines.map(({ point, claim }) => {
          const row = point.report.perRun.find(({ seed }) => seed === claim.firstSeed);
          const where = point.value === null ? point.name : valueText(point.value);
          return (
            <tr key={`${where} ${claim.id}`}>
              {!isAlone && <td>{where}</td>}
              <th scope="row">{claim.claim}</th>
              <td>{t('many.promises.count', { count: claim.broken })}</td>
              <td>
                {t(claim.bugs + claim.stalled > 0 ? 'many.promises.yes' : 'many.promises.no')}
              </td>
              <td>
                {row !== undefined && (
                  <Press
                    className="button--outlined"
                    label={t('many.promises.open', { seed: row.seed })}
                    onPress={() => onOpen(point, row)}
                  >
                    {t('many.promises.open', { seed: row.seed })}
                  </Press>
                )}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
