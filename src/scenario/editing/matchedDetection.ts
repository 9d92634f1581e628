/** Gives compared clusters the same failure detection, so that their recovery times can be compared. */
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import type { Algorithm, Json } from '../../engine/protocol';
import { findEntryForVariant } from '../library/algorithmCatalog';
import { mapNodeParams } from '../expandNodeList';
import type { Scenario } from '../types';

export interface DetectingCluster {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

type Params = { readonly [name: string]: Json };

/** The silences that the page offers. Every algorithm supports the longest. */
export const DETECTION_CHOICES_MS = [300, 1200, 3000, 30_000] as const;

/** Undefined if the algorithm has no failure detector, and null if it cannot be set to this silence. */
export function getDetectionParams(
  { scenario, algorithm }: DetectingCluster,
  silenceMs: number,
): Params | null | undefined {
  const params = selectAlgorithmVariant(algorithm, scenario.params).matchDetection?.({
    silenceMs,
    heartbeatMs: (5 * silenceMs) / 12,
    replyMs: (7 * silenceMs) / 12,
  });
  const roundToUs = (_: string, value: Json): Json =>
    typeof value === 'number' ? Math.round(1000 * value) / 1000 : value;
  return params && (JSON.parse(JSON.stringify(params), roundToUs) as Params);
}

export const listDetectionParamNames = (cluster: DetectingCluster): readonly string[] =>
  Object.keys(getDetectionParams(cluster, DETECTION_CHOICES_MS.at(-1)!) ?? {});

/** Null restores the algorithm's own timing. The algorithm must support the silence. */
export function withDetection(cluster: DetectingCluster, silenceMs: number | null): Scenario {
  const { params: given = {}, ...scenario } = cluster.scenario;
  const names = listDetectionParamNames(cluster);
  const omit = (params: Params): Params =>
    Object.fromEntries(Object.entries(params).filter(([name]) => !names.includes(name)));
  const menu = findEntryForVariant(scenario.algorithm, given['variant'] ?? '')?.params;
  const own = Object.entries(menu ?? {}).filter(([name]) => names.includes(name));
  const params = {
    ...omit(given),
    ...(silenceMs === null ? Object.fromEntries(own) : getDetectionParams(cluster, silenceMs)),
  };
  return {
    ...scenario,
    nodes: mapNodeParams(scenario.nodes, omit),
    ...(Object.keys(params).length > 0 && { params }),
  };
}

/** Returns the offered silence that all failure detectors have, or null if there is none. */
export function findSharedDetectionMs(clusters: readonly DetectingCluster[]): number | null {
  const detecting = clusters.filter((one) => listDetectionParamNames(one).length > 0);
  const hasSilence = ({ scenario, algorithm }: DetectingCluster, ms: number): boolean => {
    const wanted = getDetectionParams({ scenario, algorithm }, ms);
    const nodes = typeof scenario.nodes === 'number' ? [{ params: {} }] : scenario.nodes;
    return (
      wanted !== null &&
      nodes.every(({ params }) => {
        const own: Params = { ...scenario.params, ...params };
        return Object.entries(wanted!).every(
          ([name, value]) => JSON.stringify(own[name]) === JSON.stringify(value),
        );
      })
    );
  };
  if (detecting.length === 0) return null;
  return DETECTION_CHOICES_MS.find((ms) => detecting.every((one) => hasSilence(one, ms))) ?? null;
}
