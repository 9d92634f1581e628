/** The score of a quiz that a reload or another page has closed. Quiz me on the same run continues with it. */
import * as z from 'zod/mini';
import { createStoredStore } from '../../lib/storedStore';

const count = z.int().check(z.minimum(0));
const schema = z.object({
  /** A hash of the run. */
  run: z.number(),
  score: z.object({
    streak: count,
    best: count,
    right: count,
    answered: count,
    skipped: z.prefault(count, 0),
  }),
  /** The events whose answers were shown. */
  revealed: z.array(count),
});

export const interruptedQuizStore = createStoredStore<z.infer<typeof schema> | null>({
  key: 'quiz',
  lifetime: 'tab',
  initial: null,
  parse: (stored) => schema.parse(stored),
});
