/** The results of a sweep against the formulas: charts, tables and export buttons. */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { formatNumber } from '../../../i18n/formatNumbersAndTimes';
import type { FormulaSeries } from '../../../lab/formulaSweep';
import { BYTE_ORDER_MARK, formatCsvRow } from '../../../lib/csvWriter';
import { ExportButton } from '../notices/ExportButton';
import { downloadText } from '../../lib/download';
import { ChartExportButtons } from './ChartExportButtons';
import type { ClusterFormulas } from './experimentStore';
import { experimentStore } from './experimentStore';
import { FormulaChart } from './FormulaChart';
import { Table } from '../../components/Table';

/** Formulas share a chart only if they count the same messages. */
function formatHeading(t: TFunction, { starters, types }: FormulaSeries): string {
  const counts = types
    ? t('batch.formulas.someTypes', { types: types.join(' and ') })
    : t('batch.formulas.allTypes');
  return t(starters ? `batch.formulas.group.${starters}` : 'batch.formulas.group', { counts });
}

function describeSeries(t: TFunction, { case: kind, text, when, points }: FormulaSeries): string {
  const sentence = t('batch.formulas.when', { case: t(`batch.formulas.${kind}`), text, when });
  if (kind === 'average') return sentence;
  const failing = points.filter(({ holds }) => holds === false).map(({ n }) => n);
  const verdict =
    failing.length > 0
      ? t('batch.formulas.differs', { counts: failing.join(', ') })
      : t(kind === 'upperBound' ? 'batch.formulas.within' : 'batch.formulas.equal');
  return `${sentence} ${verdict}`;
}

function describeMethod(t: TFunction, series: readonly FormulaSeries[]): string {
  const runs = Math.max(...series.flatMap(({ points }) => points.map((point) => point.runs)));
  const topology = series[0]?.topology;
  return [
    t('batch.formulas.how'),
    ...(runs > 1 ? [t('batch.formulas.random', { count: runs })] : []),
    ...(topology ? [t('batch.formulas.graph', { topology })] : []),
  ].join(' ');
}

function buildCsv(series: readonly FormulaSeries[]): string {
  const rows = series.flatMap(({ case: kind, text, when, points }) =>
    points.map(({ n, m = '', diameter = '', runs, expected, measured: { min, mean, max } }) =>
      formatCsvRow([kind, text, when, n, m, diameter, runs, expected, min, mean, max]),
    ),
  );
  return ['case,formula,when,n,m,diameter,runs,expected,min,mean,max', ...rows].join('\r\n');
}

function FormulaTable({ series }: { readonly series: FormulaSeries }): ReactNode {
  const { t, i18n } = useTranslation();
  const format = (value = 0): string =>
    formatNumber(value, Number.isInteger(value) ? 0 : 1, i18n.language);
  const hasGraph = series.topology !== undefined;
  const headers = ['n', ...(hasGraph ? ['m', 'D'] : []), series.text, t('batch.formulas.measured')];
  return (
    <Table className="batch__table" caption={t(`batch.formulas.${series.case}`)} columns={headers}>
      {series.points.map(({ n, m, diameter, expected, measured: { min, mean, max } }) => (
        <tr key={n}>
          <th scope="row">{n}</th>
          {hasGraph && <td>{format(m)}</td>}
          {hasGraph && <td>{format(diameter)}</td>}
          <td>{format(expected)}</td>
          <td className="batch__count-cell">
            {format(mean)} {min < max && `(${format(min)}–${format(max)})`}
          </td>
        </tr>
      ))}
    </Table>
  );
}

export function FormulaResults(): ReactNode {
  const formulas = useStore(experimentStore, (state) => state.formulas);
  return formulas.map((one) => <ClusterFormulaResults key={one.name} {...one} />);
}

function ClusterFormulaResults({ name, series }: ClusterFormulas): ReactNode {
  const { t } = useTranslation();
  const outcome = useRef<HTMLDivElement>(null);
  if (series.length === 0) return <p role="status">{t('batch.formulas.none')}</p>;
  const title = t('batch.formulas.title', { name });
  const method = describeMethod(t, series);
  const headings = [...new Set(series.map((one) => formatHeading(t, one)))];
  return (
    <div ref={outcome} className="stack stack--loose stack--start">
      <p role="status">
        <strong>{title}.</strong> {method}
      </p>
      {headings.map((heading) => {
        const shown = series.filter((one) => formatHeading(t, one) === heading);
        return (
          <section key={heading} className="batch__cluster">
            <h3>{heading}</h3>
            <FormulaChart series={shown} label={`${title}. ${heading}`} />
            {shown.map((one) => (
              <p key={one.case} className="batch__told">
                {describeSeries(t, one)}
              </p>
            ))}
            <details className="disclosure batch__numbers">
              <summary>{t('batch.formulas.table')}</summary>
              {shown.map((one) => (
                <FormulaTable key={one.case} series={one} />
              ))}
            </details>
          </section>
        );
      })}
      <div className="row">
        <ExportButton
          label={t('batch.save')}
          save={() => downloadText('formulas.csv', BYTE_ORDER_MARK + buildCsv(series), 'text/csv')}
        />
        <ChartExportButtons
          within={outcome}
          name="formulas"
          title={title}
          faults={null}
          how={method}
          notes={series.map((one) => describeSeries(t, one))}
        />
      </div>
    </div>
  );
}
