/** The results of a sweep against the formulas: charts, tables and export buttons. */
import type { TFunction } from 'i18next';
import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { formatNumber } from '../../../i18n/formatNumbersAndTimes';
import type { FormulaSeries } from '../../../lab/formulaSweep';
import { BYTE_ORDER_MARK, formatCsvRow } from '../../../lib/csvWriter';
import { Button } from '../../components/Button';
import { downloadText } from '../../lib/download';
import { runExportAndReportErrors } from '../../state/actions/runExportAndReportErrors';
import { ChartExportButtons } from './ChartExportButtons';
import type { ClusterFormulas } from './experimentStore';
import { experimentStore } from './experimentStore';
import { FormulaChart } from './FormulaChart';

/** Formulas share a chart only if they count the same messages. */
function formatHeading(t: TFunction, { starters, types }: FormulaSeries): string {
  const counts = types
    ? t('many.formulas.someTypes', { types: types.join(' and ') })
    : t('many.formulas.allTypes');
  return t(starters ? `many.formulas.group.${starters}` : 'many.formulas.group', { counts });
}

function describeSeries(t: TFunction, { case: kind, text, when, points }: FormulaSeries): string {
  const sentence = t('many.formulas.when', { case: t(`many.formulas.${kind}`), text, when });
  if (kind === 'average') return sentence;
  const failing = points.filter(({ holds }) => holds === false).map(({ n }) => n);
  const verdict =
    failing.length > 0
      ? t('many.formulas.differs', { counts: failing.join(', ') })
      : t(kind === 'upperBound' ? 'many.formulas.within' : 'many.formulas.equal');
  return `${sentence} ${verdict}`;
}

function describeMethod(t: TFunction, series: readonly FormulaSeries[]): string {
  const runs = Math.max(...series.flatMap(({ points }) => points.map((point) => point.runs)));
  const topology = series[0]?.topology;
  return [
    t('many.formulas.how'),
    ...(runs > 1 ? [t('many.formulas.random', { count: runs })] : []),
    ...(topology ? [t('many.formulas.graph', { topology })] : []),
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
  const headers = ['n', ...(hasGraph ? ['m', 'D'] : []), series.text, t('many.formulas.measured')];
  return (
    <table className="many__table">
      <caption>{t(`many.formulas.${series.case}`)}</caption>
      <thead>
        <tr>
          {headers.map((header, at) => (
            <th key={at} scope="col">
              {header}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {series.points.map(({ n, m, diameter, expected, measured: { min, mean, max } }) => (
          <tr key={n}>
            <th scope="row">{n}</th>
            {hasGraph && <td>{format(m)}</td>}
            {hasGraph && <td>{format(diameter)}</td>}
            <td>{format(expected)}</td>
            <td className="many__count-cell">
              {format(mean)} {min < max && `(${format(min)}–${format(max)})`}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function FormulaResults(): ReactNode {
  const formulas = useStore(experimentStore, (state) => state.formulas);
  return formulas.map((one) => <ClusterFormulaResults key={one.name} {...one} />);
}

function ClusterFormulaResults({ name, series }: ClusterFormulas): ReactNode {
  const { t } = useTranslation();
  const outcome = useRef<HTMLDivElement>(null);
  if (series.length === 0) return <p role="status">{t('many.formulas.none')}</p>;
  const title = t('many.formulas.title', { name });
  const method = describeMethod(t, series);
  const headings = [...new Set(series.map((one) => formatHeading(t, one)))];
  return (
    <div ref={outcome} className="many__outcome">
      <p role="status">
        <strong>{title}.</strong> {method}
      </p>
      {headings.map((heading) => {
        const shown = series.filter((one) => formatHeading(t, one) === heading);
        return (
          <section key={heading} className="many__cluster">
            <h3>{heading}</h3>
            <FormulaChart series={shown} label={`${title}. ${heading}`} />
            {shown.map((one) => (
              <p key={one.case} className="many__told">
                {describeSeries(t, one)}
              </p>
            ))}
            <details className="many__numbers">
              <summary>{t('many.formulas.table')}</summary>
              {shown.map((one) => (
                <FormulaTable key={one.case} series={one} />
              ))}
            </details>
          </section>
        );
      })}
      <div className="many__saves">
        <Button
          className="button--outlined"
          label={t('many.save')}
          icon={Download}
          iconSize={18}
          onPress={() =>
            void runExportAndReportErrors(() =>
              downloadText('formulas.csv', BYTE_ORDER_MARK + buildCsv(series), 'text/csv'),
            )
          }
        >
          {t('many.save')}
        </Button>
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
