/**
 * One row per compared run, with its leader bar on a shared time scale and its costs up to the
 * playhead.
 */
import { Award } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { AppContext, useTick } from '../../state/context/app';
import type { Beside, Side } from '../../state/context/beside';
import { Part } from '../../components/ErrorBoundary';
import { Press } from '../../components/Press';
import { openDialog } from '../settings/RunPickers';
import { instant, number } from '../../../i18n/format';
import { Strip } from '../leader-bar/Strip';
import type { Column } from './figures';
import { columnsOf, noticedMs } from './figures';

export function Table({ now }: { readonly now: Beside }): ReactNode {
  const { t, i18n } = useTranslation();
  useTick();
  const { sides, ledUs } = now;
  const columns = columnsOf(
    sides.map(({ app }) => app.session),
    ledUs,
  );
  const since = instant(ledUs, i18n.language);
  return (
    <table className="compare-table">
      <caption className="visually-hidden">{t('compare.figures', { since })}</caption>
      <thead>
        <tr>
          <td>
            <Press
              className="compare-table__promises"
              label={t('compare.promises')}
              tip={t('promises.title')}
              onPress={() => openDialog('promises')}
            >
              {t('compare.promises')}
            </Press>
          </td>
          <th scope="col">{t('compare.since', { since })}</th>
          <th scope="col" className="compare-table__why" data-tip={t('compare.tip.noticed')}>
            {t('compare.figure.noticed')}
          </th>
          {columns.map(({ figure }) => (
            <th key={figure} scope="col" data-tip={t(`compare.tip.${figure}`)}>
              {t(`compare.figure.${figure}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {sides.map((side, index) => (
          <Row key={side.name} side={side} index={index} columns={columns} />
        ))}
      </tbody>
    </table>
  );
}

interface RowProps {
  readonly side: Side;
  readonly index: number;
  readonly columns: readonly Column[];
}

function Row({ side, index, columns }: RowProps): ReactNode {
  const { t } = useTranslation();
  return (
    <tr>
      <th scope="row" title={side.name}>
        {side.short}
      </th>
      <td className="compare-table__strip">
        <AppContext value={side.app}>
          <Part name="strip">
            <Strip />
          </Part>
        </AppContext>
      </td>
      <td className="compare-table__why">
        <Value figure="noticedMs" value={noticedMs(side.app.session)} />
      </td>
      {columns.map(({ figure, values, ongoing, best }) => (
        <td
          key={figure}
          {...(best[index] === true && {
            className: 'compare-table__best',
            'data-tip': t('compare.best'),
          })}
        >
          {ongoing[index] === true && values[index] !== null && (
            <span data-tip={t('compare.ongoing')}>{'≥\u00a0'}</span>
          )}
          <Value figure={figure} value={values[index] ?? null} />
          {best[index] === true && (
            <>
              <Award size={16} aria-hidden />
              <span className="visually-hidden">{t('compare.best')}</span>
            </>
          )}
        </td>
      ))}
    </tr>
  );
}

function Value(props: { readonly figure: string; readonly value: number | null }): ReactNode {
  const { i18n } = useTranslation();
  const { figure, value } = props;
  if (value === null) return '–';
  const written = number(value, 0, i18n.language);
  return figure.endsWith('Ms') ? `${written} ms` : written;
}
