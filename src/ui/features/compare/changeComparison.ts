/** Starts and changes comparisons. Every change keeps the other clusters and the faults. */
import { hasSetup } from '../../../scenario/library/algorithmEntries';
import { menuEntries } from '../../../scenario/library/algorithmCatalog';
import {
  CUT_OFF_LEADER,
  FIVE_WAYS,
  FIVE_WAYS_DETECTION_MS,
  FIVE_WAYS_FAULT_MS,
} from '../../../scenario/library/fiveWaysComparison';
import {
  DETECTION_CHOICES_MS,
  findSharedDetectionMs,
  getDetectionParams,
  listDetectionParamNames,
  withDetection,
} from '../../../scenario/editing/matchedDetection';
import type { Scenario } from '../../../scenario/types';
import type { ComparedCluster } from '../../../session/alignComparedClusterLeaders';
import { isTiedToRun } from '../../../session/commands/faultIntent';
import type { ActiveComparison, App } from '../../state/context/appContext';
import { openSceneAsBranch } from '../../state/actions/branchActions';
import { getComparison, getShownApp } from '../../state/context/currentMode';
import { captureRun } from './exitComparison';
import { loadClusters, openAsGiven } from './openClusters';
import { startComparison } from './startComparison';

const matchAll = (
  clusters: readonly ComparedCluster[],
  ms: number | null,
): readonly ComparedCluster[] =>
  clusters.map((one) => ({ ...one, scenario: withDetection(one, ms) }));

/** The partition is the user's own action, so acting before it replaces it. */
export async function compareAllFive(own: App): Promise<void> {
  const commands = [
    { id: 'action-1', atMs: FIVE_WAYS_FAULT_MS, origin: 'hand', ...CUT_OFF_LEADER } as const,
  ];
  const clusters = await loadClusters(
    own,
    FIVE_WAYS.map((scenario) => ({ ...scenario, commands })),
  );
  if (clusters === null) return;
  const replacedRun = captureRun(own.router.apps.simulate);
  const app = await openAsGiven(
    own,
    matchAll(clusters, FIVE_WAYS_DETECTION_MS),
    1000 * FIVE_WAYS_FAULT_MS - 1000,
    'open',
  );
  // A branch has its own way back.
  if (app?.stores.branch.getState() === null) app.stores.view.setState({ replacedRun });
  app?.controls.changed('edited');
}

/** False if the run depends on its timing: on its own timeouts, a bug, or a single message. */
function mayChangeTiming(cluster: ComparedCluster): boolean {
  const { scenario } = cluster;
  const text = JSON.stringify([
    scenario.nodes,
    scenario.commands,
    menuEntries.some((entry) => hasSetup(entry, scenario)) || scenario.params,
  ]);
  const hasOwnTimeouts = listDetectionParamNames(cluster).some((name) =>
    text.includes(`"${name}"`),
  );
  return !hasOwnTimeouts && !scenario.bug && !scenario.commands?.some(isTiedToRun);
}

/** Returns the failure detection that the clusters should share after `added` have joined, or null to change none. */
export function chooseDetectionMs(
  existing: readonly ComparedCluster[],
  added: readonly ComparedCluster[],
): number | null {
  const [first, all] = [existing[0]!, [...existing, ...added]];
  const detecting = all.filter((one) => listDetectionParamNames(one).length > 0);
  const isNew =
    existing.length === 1 &&
    mayChangeTiming(first) &&
    new Set(detecting.map(({ algorithm }) => algorithm.id)).size > 1;
  const least = findSharedDetectionMs(existing) ?? (isNew ? 0 : null);
  if (least === null || first.scenario.timing === 'textbook') return null;
  return (
    DETECTION_CHOICES_MS.find(
      (ms) => ms >= least && all.every((one) => getDetectionParams(one, ms) !== null),
    ) ?? null
  );
}

/** Adds clusters beside the open run or comparison. `keepsTiming` leaves their failure detection as it is. */
export async function addClusters(
  from: App,
  scenarios: readonly Scenario[],
  keepsTiming: boolean,
): Promise<void> {
  const { ownsRun, isProjected } = from.guide.getState();
  if ((ownsRun || isProjected) && from.stores.branch.getState() === null) openSceneAsBranch(from);
  const own = getShownApp(from);
  const runs = getComparison(own)?.sides.map(({ app }) => app.session) ?? [own.session];
  const all = await loadClusters(own, [...runs.map((run) => run.toScenario()), ...scenarios]);
  if (all === null) return;
  const ms = keepsTiming
    ? null
    : chooseDetectionMs(all.slice(0, runs.length), all.slice(runs.length));
  startComparison(own, ms === null ? all : matchAll(all, ms), runs.length > 1 ? 'revise' : 'open');
}

export async function removeCluster(
  { own, sides }: ActiveComparison,
  index: number,
): Promise<void> {
  const kept = sides.filter((_, at) => at !== index).map(({ app }) => app.session);
  const clusters = await loadClusters(
    own,
    kept.map((run) => run.toScenario()),
  );
  if (clusters) await openAsGiven(own, clusters, kept[0]!.playhead, 'revise');
}

export async function changeDetection(
  { own, sides }: ActiveComparison,
  ms: number | null,
): Promise<void> {
  const clusters = await loadClusters(
    own,
    sides.map(({ app }) => app.session.toScenario()),
  );
  if (clusters) startComparison(own, matchAll(clusters, ms), 'revise');
}
