/** What is entered in the Experiments dialog, so that the form still matches its results when it reopens. */
import * as z from 'zod/mini';
import { createStoredStore } from '../../lib/storedStore';

export const RUN_COUNTS = [100, 1000, 10_000];

const schema = z.object({
  runs: z.literal(RUN_COUNTS),
  /** The swept parameter. Empty selects the first one. */
  over: z.string(),
  /** The values as typed for that parameter. Null selects the suggested ones. */
  values: z.nullable(z.string()),
  randomizeFaultTimes: z.boolean(),
  shuffleNodes: z.boolean(),
  checkProperties: z.boolean(),
  /** The cluster sizes of the message counts, as typed. */
  nodeCounts: z.nullable(z.string()),
  /** The plotted formulas, and a hash of the scenarios that were open when they were chosen. */
  formulas: z.optional(z.object({ openHash: z.number(), ids: z.array(z.string()) })),
  isLogarithmic: z.optional(z.boolean()),
});

type ExperimentFormValues = z.infer<typeof schema>;

export const experimentFormStore = createStoredStore<ExperimentFormValues>({
  key: 'experimentForm',
  lifetime: 'tab',
  initial: {
    runs: 1000,
    over: '',
    values: null,
    randomizeFaultTimes: true,
    shuffleNodes: true,
    checkProperties: false,
    nodeCounts: null,
  },
  parse: (stored) => schema.parse(stored),
});

export function updateExperimentForm(change: Partial<ExperimentFormValues>): void {
  experimentFormStore.save({ ...experimentFormStore.read(), ...change });
}
