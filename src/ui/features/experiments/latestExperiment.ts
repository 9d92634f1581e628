/** The tab's latest experiment. Its results can exceed the storage, but its seeds are fixed, so a reload computes them again. */
import * as z from 'zod/mini';
import type { Command, Json } from '../../../engine/protocol';
import { stringifySorted } from '../../../scenario/schema/canonicalKeyOrder';
import type { Scenario } from '../../../scenario/types';
import { createStoredStore } from '../../lib/storedStore';
import type { ExperimentCluster, ExperimentRequest } from './planExperiment';

type StoredCluster = Omit<ExperimentCluster, 'algorithm'>;

interface StoredExperiment extends Omit<ExperimentRequest, 'clusters'> {
  readonly clusters: readonly StoredCluster[];
  /** Set while a comparison shows the results in place of its own: the time of its playhead. */
  readonly shownAtUs?: number | undefined;
  /** The run that was last opened from the results, with a hash of its scenario. */
  readonly openedRun?: { readonly seed: string; readonly hash: number };
}

/** The scenarios are validated when the experiment is planned. */
const schema = z.looseObject({
  clusters: z
    .array(
      z.object({
        name: z.string(),
        scenario: z.custom<Scenario>((one) => typeof (one as Scenario).algorithm === 'string'),
        manualCommands: z.optional(z.array(z.custom<Command>())),
      }),
    )
    .check(z.minLength(1)),
  runs: z.int(),
  over: z.nullable(z.object({ name: z.string(), values: z.array(z.custom<Json>()) })),
});

export const latestExperimentStore = createStoredStore<StoredExperiment | null>({
  key: 'experiment',
  lifetime: 'tab',
  initial: null,
  parse: (stored) => schema.parse(stored) as unknown as StoredExperiment,
});

export function updateLatestExperiment(change: Partial<StoredExperiment>): void {
  const latest = latestExperimentStore.read();
  if (latest !== null) latestExperimentStore.save({ ...latest, ...change });
}

/** A reload can reorder a scenario's keys. */
export const serializeScenarios = (clusters: readonly StoredCluster[]): string =>
  stringifySorted(clusters.map(({ scenario }) => scenario));
