/** Keeps the declared layouts out of the page's first load. */
import type { Algorithm } from '../engine/protocol';
import { buildClusterScene, getClusterNodeLayout } from './clusterScene';

const CLUSTER_BUILDER = {
  buildStageScene: buildClusterScene,
  getTargetNodeLayout: getClusterNodeLayout,
};
type SceneBuilder = typeof CLUSTER_BUILDER;

let fullBuilder: SceneBuilder | null = null;

/** Returns null if the run has to wait for `loadSceneBuilder`. */
export function getSceneBuilder(
  { workload, presentation }: Algorithm,
  hasLogCards: boolean,
): SceneBuilder | null {
  return hasLogCards || workload || presentation.store || presentation.card
    ? fullBuilder
    : CLUSTER_BUILDER;
}

export async function loadSceneBuilder(algorithm: Algorithm, hasLogCards = false): Promise<void> {
  if (getSceneBuilder(algorithm, hasLogCards) !== null) return;
  const { buildStageScene, getTargetNodeLayout } = await import('./buildScene');
  fullBuilder = { buildStageScene, getTargetNodeLayout };
}
