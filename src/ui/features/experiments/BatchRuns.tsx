/** Repeats the open run with many seeds, and shows the results as a chart and a table. */
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { PublishedCurve } from '../../../engine/protocol';
import type { ClusterComparisonRow } from '../../../experiments/clusterComparison';
import { buildScenarioForResultRow } from '../../../experiments/clusterComparison';
import { formatSweepValues } from '../../../experiments/sweepSuggestions';
import { BYTE_ORDER_MARK } from '../../../lib/csvWriter';
import { hasIntervention } from '../../../measure/metrics';
import { pageStore } from '../../state/stores/globalUiStore';
import { RUN_LIMIT_TEXT } from '../../../session/runEndReasonAndTime';
import { getResultOpenCause } from '../../state/actions/branchActions';
import type { App } from '../../state/context/appContext';
import { useApp } from '../../state/context/appContext';
import { useComparison } from '../../state/context/currentMode';
import { listExerciseDifferences } from '../../../session/exercises/exerciseDifferences';
import {
  chooseExperiment,
  experimentChoiceStore,
  openExperiments,
} from '../../state/stores/experimentChoiceStore';
import { Button } from '../../components/Button';
import { Select } from '../../components/forms/Select';
import { Table } from '../../components/Table';
import { ExportButton } from '../notices/ExportButton';
import { countRunsWithSkippedCommands } from '../../../experiments/statistics';
import { downloadText } from '../../lib/download';
import { useTimeFormatter } from '../../../i18n/initTranslations';
import { explainSweepChart, findCurves, SweepChart } from './SweepChart';
import { ChartExportButtons } from './ChartExportButtons';
import { buildExperimentCsv } from './experimentCsv';
import { DotPlot } from './DotPlot';
import { describeFaults, getSweepLabel, listSweepHints } from './experimentLabels';
import type { ExperimentMetric } from './experimentMetrics';
import { getExperimentMetrics } from './experimentMetrics';
import type { ExperimentState, ExperimentResultGroup } from './experimentStore';
import { experimentStore, hasSeveralClusters, restoreExperiment } from './experimentStore';
import { ExperimentForm } from './ExperimentForm';
import { updateExperimentForm } from './experimentFormStore';
import { PropertyResults } from './PropertyResults';
import { listPercentileHeaders, PercentileCells } from './PercentileColumns';
import { serializeScenarios } from './latestExperiment';
import { isRunOfExperiment, recordOpenedRun } from './openedRun';
import { useClusters } from './useClusters';
import { useMetricNameFormatter } from './useMetricFormatters';
import type { TimeFormatter } from '../../../i18n/timeFormatter';

/**
 * Opens the run that a chart dot represents, at the start of its election. A notification links
 * back to the results.
 */
async function openRun(app: App, { report }: ExperimentResultGroup, row: ClusterComparisonRow) {
  pageStore.setState({ dialog: null });
  // The user can play on after the recovery.
  const { untilMs: _, ...run } = buildScenarioForResultRow(report.scenario, row);
  const cause = getResultOpenCause(app);
  const opened = await app.runAccess.openAtPosition(run, { event: 0, us: 0 }, 'push', [], cause);
  if (opened === null) return;
  opened.controls.seekUs(Math.round((row.startMs ?? row.shiftMs) * 1000));
  recordOpenedRun(opened, row.seed);
}

/** Opens the scenario for which a curve was published, and sweeps it over the curve's values. */
async function repeatPublishedSweep(app: App, { scenarioId, param, points }: PublishedCurve) {
  pageStore.setState({ dialog: null });
  await app.modes.navigate({ kind: 'scenario', id: scenarioId });
  updateExperimentForm({ over: param, values: formatSweepValues(points.map(({ at }) => at)) });
  openExperiments({ kind: 'sweep', isRequested: true });
}

export function BatchRuns({ isSweep }: { readonly isSweep: boolean }): ReactNode {
  const isOtherKind = useStore(
    experimentStore,
    ({ over, points }) => points.length > 0 && (over !== null) !== isSweep,
  );
  const { t } = useTranslation();
  useEffect(() => void restoreExperiment(isSweep), [isSweep]);
  const isExercise = useApp().session.scenario.timing === 'textbook';
  const [first, ...others] = useComparison()?.sides ?? [];
  const names = others
    .filter(
      ({ app }) => first && listExerciseDifferences(first.app.session, app.session).length > 0,
    )
    .map(({ name }) => name);
  return (
    <>
      <p className="dialog__intro">
        {t(isExercise ? 'batch.intro.exercise' : 'batch.intro')}
        {names.length > 0 && (
          <strong>
            {' '}
            {t('batch.intro.differs', { names, count: names.length, first: first?.name })}
          </strong>
        )}
      </p>
      <ExperimentForm isSweep={isSweep} />
      {!isOtherKind && (
        <>
          <EarlierResultsNote />
          <ExperimentResults />
        </>
      )}
    </>
  );
}

/** Results outlive the run that they were measured for. */
function EarlierResultsNote(): ReactNode {
  const { t } = useTranslation();
  const measured = useStore(experimentStore, (state) => state.clusters);
  const open = useClusters();
  const app = useApp();
  if (open.length === 1 && isRunOfExperiment(app)) return null;
  if (measured.length === 0 || serializeScenarios(measured) === serializeScenarios(open))
    return null;
  return (
    <p>
      <strong>{t('batch.earlier', { names: measured.map(({ name }) => name) })}</strong>
    </p>
  );
}

type TranslateFn = ReturnType<typeof useTranslation>['t'];

function ExperimentResults(): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const app = useApp();
  const getMetricName = useMetricNameFormatter();
  const state = useStore(experimentStore);
  const { points, progress, problems, failed } = state;
  const id = useStore(experimentChoiceStore, (chosen) => chosen.metric);
  const [problem] = problems;
  if (problem !== undefined) {
    const { problem: what, hint } = problem;
    return <p role="alert">{t('batch.refused', { problem: what, hint })}</p>;
  }
  if (failed !== null) return <p role="alert">{t('batch.failed', { why: failed })}</p>;
  const [first] = points;
  const metrics = getExperimentMetrics(points.map(({ report }) => report));
  const metric = metrics.find((one) => one.id === id) ?? metrics[0];
  if (first === undefined || metric === undefined) return null;
  const hasFault = hasIntervention(first.report.scenario);
  const range = t(metric.builtIn && hasFault ? 'batch.range.fault' : 'batch.range.run');
  const about = `${metric.builtIn?.definition ?? ''} ${range}`.trim();
  const notes = listNotes(t, state);
  const faults = describeFaults(t, first.report.scenario);
  const chart = <ResultChart state={state} metric={metric} metrics={metrics} />;
  const offered = state.over === null ? undefined : findCurves(points, state.over, metric).offered;
  const { title, how } = getChartTexts(t, state, getMetricName(metric), metric, times);
  return (
    <section className="stack stack--loose stack--start" aria-busy={progress !== null}>
      <Select
        label={t('batch.figure')}
        layout="row"
        value={metric.id}
        options={metrics.map((one) => ({ value: one.id, label: getMetricName(one) }))}
        onChange={(chosen) => chooseExperiment({ metric: chosen })}
      />
      <p>
        <strong>{faults}</strong> {about}
      </p>
      <Notes state={state} notes={notes} />
      {chart}
      {offered && (
        <p>
          {t('batch.published.other', { source: offered.source })}{' '}
          <Button variant="link" onPress={() => void repeatPublishedSweep(app, offered)}>
            {t('batch.published.repeat')}
          </Button>
        </p>
      )}
      <PropertyResults points={points} onOpen={(point, row) => void openRun(app, point, row)} />
      <div className="row">
        <ExportButton
          label={t('batch.save')}
          save={() =>
            downloadText('runs.csv', BYTE_ORDER_MARK + buildExperimentCsv(state), 'text/csv')
          }
        />
        <ChartExportButtons
          chart={chart}
          name="runs"
          notes={[how, about, ...notes]}
          faults={faults}
          title={title}
        />
      </div>
      <p>{t('batch.column', { column: metric.column })}</p>
    </section>
  );
}

/** Returns the title and explanation for an exported chart. */
function getChartTexts(
  t: TranslateFn,
  { over, points }: ExperimentState,
  title: string,
  metric: ExperimentMetric,
  times: TimeFormatter,
): { readonly title: string; readonly how: string } {
  const [first] = points;
  const count = first?.report.perRun.length ?? 0;
  return over === null || first === undefined
    ? {
        title: points.length > 1 ? title : `${title}: ${first?.name}`,
        how: t('batch.chart.dots', { count }),
      }
    : {
        title: t('batch.bands', {
          figure: hasSeveralClusters(points) ? title : `${first.name}: ${title}`,
          over: getSweepLabel(t, points, over, times),
        }),
        how: explainSweepChart(t, points, over, metric),
      };
}

interface ResultChartProps {
  readonly metrics: readonly ExperimentMetric[];
  readonly state: ExperimentState;
  readonly metric: ExperimentMetric;
}

function ResultChart({ state: { over, points }, metric, metrics }: ResultChartProps): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const getMetricName = useMetricNameFormatter();
  const [first] = points;
  if (first === undefined) return null;
  if (over !== null) {
    return (
      <SweepChart
        points={points}
        over={over}
        sweepLabel={getSweepLabel(t, points, over, times)}
        metric={metric}
      />
    );
  }
  // Use one scale for all clusters, so that they can be compared at a glance.
  const values = points.flatMap(({ report }) => report.perRun.map(metric.getValue));
  const max = values.filter(Number.isFinite).reduce((a, b) => Math.max(a, b), 0);
  return (
    <>
      {points.map((point, index) => (
        <section key={point.name} className="batch__cluster">
          {points.length > 1 && <h3>{point.name}</h3>}
          <DotPlot
            cluster={{ name: point.name, index, count: points.length }}
            report={point.report}
            metric={metric}
            max={max}
            hasCensored={values.includes(Infinity)}
            onOpen={(row) => void openRun(app, point, row)}
          />
        </section>
      ))}
      <Summary
        lines={
          points.length > 1
            ? points.map(({ name, report }) => ({ name, metric: metric, report }))
            : metrics.map((one) => ({
                name: getMetricName(one),
                metric: one,
                report: first.report,
              }))
        }
      />
    </>
  );
}

interface SummaryRow {
  readonly name: string;
  readonly metric: ExperimentMetric;
  readonly report: ExperimentResultGroup['report'];
}

/** Shows all metrics for a single cluster, or the selected metric for several clusters. */
function Summary({ lines }: { readonly lines: readonly SummaryRow[] }): ReactNode {
  const { t } = useTranslation();
  const hasCensored = lines.some(({ metric, report }) => metric.measure(report).neverRecovered > 0);
  const subject = t(lines[0]?.metric === lines[1]?.metric ? 'batch.cluster' : 'batch.what');
  return (
    <Table
      className="batch__table"
      caption={t('batch.table')}
      columns={[subject, ...listPercentileHeaders(t, hasCensored)]}
    >
      {lines.map(({ name, metric, report }) => (
        <tr key={name}>
          <th scope="row">{name}</th>
          <PercentileCells metric={metric} report={report} hasCensored={hasCensored} />
        </tr>
      ))}
    </Table>
  );
}

/** Explains a changed setup and a sweep without effect, on the page and in an exported chart. */
function listNotes(t: TranslateFn, { points, over, progress }: ExperimentState): readonly string[] {
  const skipped = points.reduce((sum, { report }) => sum + countRunsWithSkippedCommands(report), 0);
  const isResized = over === 'nodes' && points[0]?.report.scenario.timing === 'textbook';
  return [
    ...(points.some(({ isShuffled }) => isShuffled) ? [t('batch.shuffled')] : []),
    ...(skipped > 0 ? [t('batch.skipped', { count: skipped })] : []),
    ...(isResized ? [t('batch.resized')] : []),
    ...(over !== null && progress === null ? listSweepHints(t, over, points) : []),
  ];
}

function Notes({
  state,
  notes,
}: {
  readonly state: ExperimentState;
  readonly notes: readonly string[];
}) {
  const { t } = useTranslation();
  const runCount = state.points.reduce((sum, { report }) => sum + report.perRun.length, 0);
  const limits = [...new Set(state.limited.map(({ reason }) => RUN_LIMIT_TEXT[reason]))].join(
    ' or ',
  );
  return (
    <p role="status">
      {state.isStopped && t('batch.stopped', { count: runCount })}{' '}
      {limits !== '' && t('batch.limited', { count: state.limited.length, limits })}{' '}
      {[...notes, ...state.deviations].join(' ')}
    </p>
  );
}
