/** Loads, edits and reopens the clusters of a comparison. */
import type { Micros } from '../../../engine/protocol';
import { RUN_START } from '../../../measure/statusHistory';
import { areBugTwins } from '../../../scenario/bugSettings';
import { getCandidateIds } from '../../../scenario/expandNodeList';
import type { Scenario } from '../../../scenario/types';
import type { ComparedCluster } from '../../../session/alignComparedClusterLeaders';
import { findElectableLeader } from '../../../session/alignComparedClusterLeaders';
import type { Playhead } from '../../../session/types';
import type { ActiveComparison, App } from '../../state/context/appContext';
import { getComparison } from '../../state/context/currentMode';
import type { ScenarioEdit } from '../../../scenario/editing/editScenario';
import { editScenarioAndTopology } from '../../state/player/editScenarioAndTopology';
import { notifyOfScenarioEdit } from '../../state/player/scenarioEditNotices';
import { loadScenarioCode } from '../../state/persistence/openRuns';

/** Resolves to null if an algorithm fails to load, or if another run has been opened meanwhile. */
export async function loadClusters(
  own: App,
  scenarios: readonly Scenario[],
): Promise<readonly ComparedCluster[] | null> {
  const signal = own.mode.beginLoad();
  const algorithms = await Promise.all(scenarios.map(loadScenarioCode));
  if (algorithms.includes(null) || signal.aborted) return null;
  return scenarios.map((scenario, index) => ({ scenario, algorithm: algorithms[index]! }));
}

/** Opens the clusters as they are, paused at a time, or at a position of the first. Resolves to the `App` that shows them. */
export async function openAsGiven(
  own: App,
  [first, ...others]: readonly ComparedCluster[],
  at: Micros | Playhead,
  cause: 'open' | 'revise',
): Promise<App | null> {
  const app = await own.runAccess.openAtPosition(first!.scenario, RUN_START, 'push', others, cause);
  const controls = app && getComparison(app)?.combinedApp.controls;
  if (typeof at === 'number') controls?.seekUs(at);
  else controls?.seekEvent(at.event, at.us);
  return app;
}

/** A cluster of another size still starts with a leader, and with the same script. */
function restoreStart(before: Scenario, cluster: ComparedCluster): ComparedCluster {
  const { scenario } = cluster;
  if (before.timing === 'textbook') return cluster;
  const scripted = {
    ...scenario,
    commands: (before.commands ?? []).filter(({ origin }) => origin !== 'hand'),
  };
  if (before.initial?.leader === undefined || scenario.initial)
    return { ...cluster, scenario: scripted };
  const withLeader = (leader = ''): ComparedCluster => ({
    ...cluster,
    scenario: { ...scripted, initial: { leader } },
  });
  return withLeader(findElectableLeader(withLeader(getCandidateIds(scenario.nodes).at(-1))));
}

/** Applies a new seed or node count to all clusters. Resolves to null if nothing is left to start. */
export async function editAllScenarios(
  { own, sides }: ActiveComparison,
  change: ScenarioEdit,
): Promise<readonly ComparedCluster[] | null> {
  const before = sides.map(({ app }) => app.session.scenario);
  const clusters = await loadClusters(
    own,
    await Promise.all(before.map((one) => editScenarioAndTopology(one, change))),
  );
  if (clusters === null) return null;
  const [first, twin, third] = clusters.map(({ scenario }) => scenario);
  // Twins keep their script as written, because a bug may depend on the exact timing.
  if (!third && areBugTwins(first!, twin!)) {
    notifyOfScenarioEdit(before[0]!, first!);
    await openAsGiven(own, clusters, 0, 'revise');
    return null;
  }
  const restored = clusters.map((one, index) => restoreStart(before[index]!, one));
  notifyOfScenarioEdit(before[0]!, restored[0]!.scenario);
  return restored;
}
