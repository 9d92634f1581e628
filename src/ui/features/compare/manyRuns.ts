/** "Run 100 times": repeats the comparison with other seeds. Its results are shown until the comparison changes or plays. */
import { createStore } from 'zustand/vanilla';
import type { BatchStatisticsReport } from '../../../experiments/statistics';
import type { RunView } from '../../../session/types';
import type { ActiveComparison } from '../../state/context/appContext';
import { showNotice } from '../../state/stores/noticeStore';
import { experimentStore, hasExperiment, runExperiment } from '../experiments/experimentStore';
import {
  latestExperimentStore,
  serializeScenarios,
  updateLatestExperiment,
} from '../experiments/latestExperiment';
import type { ExperimentCluster } from '../experiments/planExperiment';
import { getComparedClusters } from '../experiments/useClusters';

export const RUN_COUNT = 100;

interface ManyRuns {
  readonly runs: readonly RunView[];
  readonly moment: string;
  /** Null until the runs have finished. */
  readonly reports: readonly BatchStatisticsReport[] | null;
}

export const manyRunsStore = createStore<{ readonly shown: ManyRuns | null }>(() => ({
  shown: null,
}));

export function showBars(): void {
  manyRunsStore.setState({ shown: null });
  updateLatestExperiment({ shownAtUs: undefined });
}

const getMoment = ({ commands, playhead }: RunView): string =>
  JSON.stringify([playhead.us, commands.map(({ command }) => command)]);

export function findManyRuns(runs: readonly RunView[]): ManyRuns | null {
  const { shown } = manyRunsStore.getState();
  return shown?.runs.at(-1) === runs.at(-1) && shown?.moment === getMoment(runs[0]!) ? shown : null;
}

export async function runManyTimes(
  runs: readonly RunView[],
  clusters: readonly ExperimentCluster[],
): Promise<void> {
  const shown = { runs, moment: getMoment(runs[0]!), reports: null };
  manyRunsStore.setState({ shown });
  const finished = runExperiment({
    clusters,
    runs: RUN_COUNT,
    randomizeFaultTimes: true,
    checkProperties: false,
    over: null,
  });
  updateLatestExperiment({ shownAtUs: runs[0]!.playhead.us });
  await finished;
  if (manyRunsStore.getState().shown !== shown) return;
  const { clusters: measured, points, problems, failed } = experimentStore.getState();
  const reports = points.map(({ report }) => report);
  const isComplete =
    measured === clusters &&
    reports.length === runs.length &&
    reports.every(({ perRun }) => perRun.length === RUN_COUNT);
  manyRunsStore.setState({ shown: isComplete ? { ...shown, reports } : null });
  const why = failed ?? (problems[0] && `${problems[0].problem} ${problems[0].hint}`);
  if (why !== undefined)
    showNotice({ key: 'compare.runsFailed', values: { why }, tone: 'alert', way: null });
}

/** Shows the results again if this comparison showed them before a reload. */
export function restoreManyRuns({ sides }: ActiveComparison): void {
  const latest = latestExperimentStore.read();
  const runs = sides.map(({ app }) => app.session);
  if (hasExperiment() || latest?.shownAtUs !== runs[0]!.playhead.us) return;
  const clusters = getComparedClusters(sides);
  if (serializeScenarios(latest.clusters) === serializeScenarios(clusters))
    void runManyTimes(runs, clusters);
}
