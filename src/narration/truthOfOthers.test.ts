/**
 * Runs the caption accuracy tests for the other half of the algorithms, so that two threads share
 * the work.
 */
import { describe } from 'vitest';
import { registry } from '../algorithms/registry';
import { eachTellsTheTruth } from './testing/tellAll';

describe("captions match what happened in the run", async () => {
  await eachTellsTheTruth(registry.filter((_, place) => place % 2 === 1));
});
