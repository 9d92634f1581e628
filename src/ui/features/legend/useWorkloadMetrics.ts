/**
 * Provides the workload's metrics at the playhead, such as charges, uptime or wrong answers.
 * The workload defines the metrics and their labels.
 */
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { WorkloadMetricLabel } from '../../../drawing/workloadMetricLabels';
import { getWorkloadMetricLabels } from '../../../drawing/workloadMetricLabels';
import { createAlgorithmTranslator } from '../../lib/labels/nodeDescriptionsAndLabels';
import { useApp, useSessionTick } from '../../state/context/appContext';

/** The largest fraction of wall-clock time to spend on computing metrics. */
const TIME_BUDGET_FRACTION = 1 / 20;

interface CachedMetrics {
  readonly figures: readonly WorkloadMetricLabel[];
  readonly us: number;
  readonly algorithm: unknown;
  /** The earliest wall-clock time to recompute. Long histories are slow to evaluate. */
  readonly nextMs: number;
}

/**
 * Returns the workload's metrics at the playhead. During playback, they are recomputed only as
 * often as `TIME_BUDGET_FRACTION` allows.
 */
export function useWorkloadMetrics(): readonly WorkloadMetricLabel[] {
  const { session, stores } = useApp();
  const { t } = useTranslation();
  useSessionTick();
  const playing = useStore(stores.player, (state) => state.playing);
  const cache = useRef<CachedMetrics | null>(null);
  const { us } = session.playhead;
  const startMs = performance.now();
  const last = cache.current;
  const isNew = last === null || last.algorithm !== session.algorithm;
  if (isNew || !playing || (last.us !== us && startMs >= last.nextMs)) {
    const words = createAlgorithmTranslator(t, () => session.algorithm);
    const figures = getWorkloadMetricLabels(session, words);
    const endMs = performance.now();
    const nextMs = endMs + (endMs - startMs) / TIME_BUDGET_FRACTION;
    cache.current = { figures, us, algorithm: session.algorithm, nextMs };
  }
  return cache.current?.figures ?? [];
}
