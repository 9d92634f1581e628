/** The measured formulas: their chart, tables and export buttons. */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { formatNumber } from '../../../i18n/formatNumber';
import { BYTE_ORDER_MARK, formatCsvRow } from '../../../lib/csvWriter';
import { ExportButton } from '../notices/ExportButton';
import { downloadText } from '../../lib/download';
import { Checkbox } from '../../components/forms/Checkbox';
import { ChartExportButtons } from './ChartExportButtons';
import type { MeasuredLine } from './measureLines';
import { experimentFormStore, updateExperimentForm } from './experimentFormStore';
import { FormulaChart } from './FormulaChart';
import { Table } from '../../components/Table';

/** Says whether the runs agree with their formulas. An average makes no claim about a single run. */
function listVerdicts(t: TFunction, series: readonly MeasuredLine[]): readonly string[] {
  const differences = series.flatMap(({ name, text, points }) => {
    const counts = points
      .filter(({ holds }) => holds === false)
      .map(({ n }) => n)
      .join(', ');
    return counts === '' ? [] : t('batch.formulas.differs', { name, text, counts });
  });
  if (differences.length > 0 || series.some((one) => one.case === 'average')) return differences;
  return [
    t(
      series.some((one) => one.case === 'upperBound')
        ? 'batch.formulas.within'
        : 'batch.formulas.equal',
    ),
  ];
}

function listNotes(t: TFunction, series: readonly MeasuredLine[]): readonly string[] {
  const runs = Math.max(...series.flatMap(({ points }) => points.map((point) => point.runs)));
  return [
    t('batch.formulas.how'),
    ...(runs > 1 ? [t('batch.formulas.random', { count: runs })] : []),
    ...(series.some(({ topology }) => topology) ? [t('batch.formulas.graph')] : []),
    ...listVerdicts(t, series),
  ];
}

function buildCsv(series: readonly MeasuredLine[]): string {
  const rows = series.flatMap(({ case: kind, text, when, points, name }) =>
    points.map(({ n, m = '', diameter = '', runs, expected, measured: { min, mean, max } }) =>
      formatCsvRow([kind, text, when, n, m, diameter, runs, expected, min, mean, max, name]),
    ),
  );
  return ['case,formula,when,n,m,diameter,runs,expected,min,mean,max,algorithm', ...rows].join(
    '\r\n',
  );
}

function FormulaTable({ series }: { readonly series: MeasuredLine }): ReactNode {
  const { t, i18n } = useTranslation();
  const format = (value = 0): string =>
    formatNumber(value, Number.isInteger(value) ? 0 : 1, i18n.language);
  const hasGraph = series.topology !== undefined;
  const headers = ['n', ...(hasGraph ? ['m', 'D'] : []), series.text, t('batch.formulas.measured')];
  return (
    <Table
      className="batch__table"
      caption={t('complexity.caption', { name: series.name, when: series.when })}
      columns={headers}
    >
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

export function FormulaResults({
  series,
}: {
  readonly series: readonly MeasuredLine[];
}): ReactNode {
  const { t } = useTranslation();
  const { isLogarithmic = false } = useStore(experimentFormStore);
  const names = [...new Set(series.map(({ name }) => name))];
  const label = t('batch.formulas.title', { names });
  const notes = listNotes(t, series);
  const chart = <FormulaChart series={series} label={label} isLogarithmic={isLogarithmic} />;
  return (
    <>
      {chart}
      <p className="note" role="status">
        {notes.join(' ')}
      </p>
      <div className="row">
        <Checkbox
          label={t('complexity.logarithmic')}
          checked={isLogarithmic}
          onChange={(checked) => updateExperimentForm({ isLogarithmic: checked })}
        />
      </div>
      <div className="row">
        <ExportButton
          label={t('batch.save')}
          save={() => downloadText('formulas.csv', BYTE_ORDER_MARK + buildCsv(series), 'text/csv')}
        />
        <ChartExportButtons
          chart={chart}
          name="formulas"
          title={names.length > 1 ? t('complexity.slide') : label}
          faults={null}
          notes={notes}
        />
      </div>
      <details className="disclosure batch__numbers">
        <summary>{t('batch.formulas.table')}</summary>
        {series.map((one, at) => (
          <FormulaTable key={at} series={one} />
        ))}
      </details>
    </>
  );
}
