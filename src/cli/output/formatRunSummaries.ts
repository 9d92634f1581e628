/** Readable summaries of a scenario, of one run, and of many runs. */
import { getShownAnswer } from '../../experiments/getShownAnswer';
import { getEntryOf } from '../../scenario/library/algorithmEntries';
import { getTimeUnit as getExerciseTimeUnit } from '../../scenario/displayUnit';
import { formatDuration as formatExerciseDuration } from '../../session/exercises/exerciseTime';
import type { Algorithm } from '../../engine/protocol';
import type { BatchStatisticsReport, MetricDistribution } from '../../experiments/statistics';
import type { BatchReportFile } from '../../experiments/mergeShards';
import { getDefaultElectionToMeasure } from '../../experiments/selectElectionsToMeasure';
import {
  METRICS,
  getDisplayed,
  hasIntervention,
  listComparableMetrics,
} from '../../measure/metrics';
import { DEFAULT_SEED } from '../../scenario/defaultSettings';
import type { Scenario } from '../../scenario/types';
import type { Summary } from '../../session/runSummary';
import { formatFinalState } from './formatFinalState';
import { formatBatchVerdicts, formatVerdictReasons, formatVerdicts } from './formatPropertyResults';
import {
  formatCountWithNoun,
  formatMs,
  formatNumber,
  formatNumberTable,
  formatTableSection,
  formatTable,
  wrapText,
} from './terminalFormatting';

/** The maximum length of a list in the text summary. The JSON report has every entry. */
const MAX_ROWS = 8;

function limitRows(rows: readonly string[][]): readonly string[][] {
  if (rows.length <= MAX_ROWS) return rows;
  return [
    ...rows.slice(0, MAX_ROWS - 1),
    ['...', `and ${formatNumber(rows.length - MAX_ROWS + 1)} more`],
  ];
}

/** Under textbook timing, a millisecond stands for one message delay. */
const isExercise = ({ timing }: Scenario): boolean => timing === 'textbook';

const getTimeUnit = (scenario: Scenario): string =>
  getExerciseTimeUnit(scenario).replace('message ', '');

const formatInstant = (ms: number, scenario: Scenario): string =>
  isExercise(scenario) ? `time ${ms}` : formatMs(ms);

const formatDuration = (ms: number, scenario: Scenario): string =>
  formatExerciseDuration(
    scenario,
    isExercise(scenario) ? ms.toLocaleString('en-US') : formatNumber(ms),
  );

/** A state in which an exercise comes to rest is measured up to the end time, which means nothing there. */
function formatTimeInState(ms: number, { scenario, ended, endMs, lastEventMs }: Summary): string {
  const duration = formatDuration(ms, scenario);
  if (!isExercise(scenario) || ms <= 0) return duration;
  if (ended === 'quiet' && ms > lastEventMs) return 'Lasts forever, because nothing more happens';
  return ended === 'quiet'
    ? duration
    : `${duration}, in a run that was stopped at time ${formatNumber(endMs)}`;
}

function formatTitle(scenario: Scenario): string {
  const { name, workload, bug } = scenario;
  const algorithm = getEntryOf(scenario).name;
  const extras = [workload?.kind, bug && `the bug ${bug}`].filter((one) => one !== undefined);
  const setup = extras.length === 0 ? algorithm : `${algorithm} with ${extras.join(' and ')}`;
  return name ? `${name} (${setup})` : setup;
}

export function formatScenarioSummary(scenario: Scenario, width: number): string[] {
  const { about, nodes, seed = DEFAULT_SEED, untilMs, params = {}, commands = [] } = scenario;
  const settings = [
    ['Nodes', `${typeof nodes === 'number' ? nodes : nodes.length}`],
    ['Seed', seed],
    ...(untilMs === undefined ? [] : [['Duration', formatDuration(untilMs, scenario)]]),
    ...Object.entries(params).map(([name, value]) => [name, JSON.stringify(value)]),
  ];
  const rows = commands.map(({ atMs, do: commandName, ...fields }) => [
    [atMs]
      .flat()
      .map((ms) => formatInstant(ms, scenario))
      .join(' to '),
    [
      commandName,
      ...Object.entries(fields).map(([key, value]) => `${key}=${JSON.stringify(value)}`),
    ].join(' '),
  ]);
  return [
    formatTitle(scenario),
    ...(about ? wrapText(about, width) : []),
    '',
    ...formatTable(settings, width),
    ...formatTableSection('Commands', limitRows(rows), width),
  ];
}

export function formatRunSummaryLines(
  summary: Summary,
  algorithm: Algorithm,
  width: number,
): string[] {
  const { scenario, seed, endMs, events, leaders, messages, workload = {} } = summary;
  const totals = [
    ...(summary.bug ? [['Bug switched on', summary.bug.question]] : []),
    [METRICS.outageMs.name, formatTimeInState(summary.outageMs, summary)],
    [METRICS.twoActiveLeadersMs.name, formatTimeInState(summary.twoActiveLeadersMs, summary)],
    ['Messages', `${formatNumber(messages.sent)} sent, ${formatNumber(messages.dropped)} dropped`],
    ['Properties', formatVerdicts(summary)],
    ['Trace hash', summary.traceHash],
  ];
  const periods = leaders.map(({ leader, fromMs, toMs }) => [
    leader ?? 'none',
    `from ${formatInstant(fromMs, scenario)} to ${toMs === endMs ? 'the end of the run' : formatInstant(toMs, scenario)}`,
  ]);
  const serverLeaders = (summary.serverLeaders ?? []).map(({ leader, atMs }) => [
    leader,
    `became their leader at ${formatInstant(atMs, scenario)}`,
  ]);
  const skipped = summary.commands
    .filter(({ effect }) => effect === 'missed')
    .map(({ index, why }) => [`commands[${index}]`, why]);
  const metrics = Object.entries(workload).map(([name, value]) => [name, formatNumber(value)]);
  return [
    `${formatTitle(scenario)}, seed ${seed}: ${formatCountWithNoun(events, 'event')}${isExercise(scenario) ? '' : ` in ${formatMs(endMs)} of simulated time`}`,
    '',
    ...formatTable(totals, width),
    ...formatVerdictReasons(summary, width),
    ...formatTableSection('Working leader', limitRows(periods), width),
    ...formatTableSection('Elections among the servers', limitRows(serverLeaders), width),
    ...formatFinalState(summary, algorithm, width),
    ...formatTableSection('Commands that had no effect', limitRows(skipped), width),
    ...formatTableSection('Workload', metrics, width),
  ];
}

type Measures = BatchStatisticsReport['measures'];

type LabeledMetric = readonly [label: string, measure: MetricDistribution];

type MeasuredBatch = Pick<BatchReportFile, 'scenario' | 'election'>;

/** An exercise shows its answer in place of the election messages. */
function listMetrics(
  measures: Measures,
  unit: string,
  scenarios: readonly Scenario[],
): LabeledMetric[] {
  const answer = getShownAnswer(measures, scenarios);
  const totals = getDisplayed(measures);
  const answers: LabeledMetric[] = answer
    ? [
        ['Messages in total', answer.total],
        [`Time in ${unit.replace('delays', 'message delays')}`, answer.duration],
      ]
    : [];
  const metrics = listComparableMetrics(scenarios).flatMap((id): LabeledMetric[] => {
    const { name, unit: own } = METRICS[id];
    if (totals === undefined || (answer && id === 'electionMessages')) return [];
    return [[own === 'ms' ? `${name} (${unit})` : name, totals[id]]];
  });
  return [...answers, ...metrics];
}

/** `--election` selects one election. Older shards have nothing else. */
const showsOneElection = (
  { scenario, election }: MeasuredBatch,
  { afterFault }: Measures,
): boolean => afterFault === undefined || election !== getDefaultElectionToMeasure(scenario);

function listBatchMetrics(batch: MeasuredBatch, measures: Measures): LabeledMetric[] {
  const unit = getTimeUnit(batch.scenario);
  if (!showsOneElection(batch, measures)) return listMetrics(measures, unit, [batch.scenario]);
  return [
    [`Time until elected (${unit})`, measures.electedMs],
    ['Rounds', measures.rounds],
    ['Messages', measures.messages],
  ];
}

const formatRange = (scenario: Scenario): string =>
  `measured from the ${hasIntervention(scenario) ? 'first intervention' : 'start'}`;

function formatScope(batch: MeasuredBatch, measures: Measures): string {
  const { scenario, election } = batch;
  if (!showsOneElection(batch, measures)) return formatRange(scenario);
  if (election === 'fault') return 'measuring the first election after the first fault';
  if (election === 'all') return 'measuring every election';
  return `measuring ${typeof election === 'number' ? `election ${election}` : `the ${election} election`}`;
}

const UNFINISHED = 'unfinished';

function formatStatistic(measure: MetricDistribution, key: keyof MetricDistribution): string {
  const value = measure[key];
  if (value !== null) return formatNumber(value);
  return measure.neverRecovered > 0 ? UNFINISHED : '-';
}

function formatStatistics(rows: readonly (readonly string[])[]): string[] {
  const hasUnfinished = rows
    .slice(1)
    .some((row) => row.slice(1).some((cell) => cell.includes(UNFINISHED)));
  const legend = `'${UNFINISHED}' means that this was not over at the end of the run.`;
  return [...formatNumberTable(rows), ...(hasUnfinished ? ['', legend] : [])];
}

export function formatBatchReportSummary(file: BatchReportFile, width: number): string[] {
  const { scenario, runs, measures, claims } = file;
  const keys = ['min', 'p50', 'p95', 'p99', 'max'] as const;
  const rows = [
    ...listBatchMetrics(file, measures),
    ...Object.entries(measures.workload ?? {}),
  ].map(([label, measure]) => [label, ...keys.map((key) => formatStatistic(measure, key))]);
  return [
    ...wrapText(
      `${formatTitle(scenario)}: ${formatCountWithNoun(runs, 'run')}, ${formatScope(file, measures)}`,
      width,
    ),
    '',
    ...formatStatistics([['', 'Minimum', 'Median', '95th pct', '99th pct', 'Maximum'], ...rows]),
    ...(claims === undefined ? [] : formatBatchVerdicts(claims, width)),
  ];
}

interface Series {
  readonly label: string;
  readonly measures: Measures;
}

const formatSpread = (measure: MetricDistribution): string =>
  `${formatStatistic(measure, 'p50')} / ${formatStatistic(measure, 'p95')}`;

/** Formats one row per cluster or swept value, and one column per metric. */
function formatSeriesTable(
  heading: string,
  series: readonly Series[],
  list: (measures: Measures) => readonly LabeledMetric[],
): string[] {
  const rows = series.map(({ label, measures }) => [label, new Map(list(measures))] as const);
  const columns = [...new Set(rows.flatMap(([, metrics]) => [...metrics.keys()]))];
  return formatStatistics([
    [heading, ...columns],
    ...rows.map(([label, metrics]) => [
      label,
      ...columns.map((column) => (metrics.has(column) ? formatSpread(metrics.get(column)!) : '-')),
    ]),
  ]);
}

export function formatClusterComparisonTable(
  clusters: readonly Series[],
  runs: number,
  scenarios: readonly Scenario[],
): string[] {
  const areExercises = clusters.every(({ measures }) => measures.answer);
  const listOwn = ({ answer: _, ...measures }: Measures): LabeledMetric[] =>
    listMetrics(measures, 'ms', scenarios);
  const workloads = clusters.filter(({ measures }) => measures.workload);
  return [
    `${formatCountWithNoun(runs, 'run')} per cluster, ${formatRange(scenarios[0]!)} (median / 95th percentile)`,
    '',
    ...formatSeriesTable(
      '',
      clusters,
      areExercises ? (measures) => listMetrics(measures, 'delays', scenarios) : listOwn,
    ),
    ...(workloads.length === 0 ? [] : ['', ...formatWorkloads(workloads)]),
  ];
}

/** A workload has too many metrics for one row per cluster. */
function formatWorkloads(clusters: readonly Series[]): string[] {
  const names = new Set(clusters.flatMap(({ measures }) => Object.keys(measures.workload ?? {})));
  return formatNumberTable([
    ['Whole run', ...clusters.map(({ label }) => label)],
    ...[...names].map((name) => [
      name,
      ...clusters.map(({ measures: { workload } }) =>
        workload?.[name] ? formatSpread(workload[name]) : '-',
      ),
    ]),
  ]);
}

export function formatParameterSweepTable(
  name: string,
  points: readonly Series[],
  runs: number,
  batch: MeasuredBatch,
): string[] {
  return [
    `${formatCountWithNoun(runs, 'run')} per value, ${formatScope(batch, points[0]!.measures)} (median / 95th percentile)`,
    '',
    ...formatSeriesTable(name, points, (measures) => listBatchMetrics(batch, measures)),
  ];
}
