/**
 * Runs the caption accuracy tests for the other half of the algorithms, so that two threads share
 * the work.
 *
 * @module-tag full
 */
import { describe } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import { defineCaptionAccuracyTests } from '../testing/captionAccuracySuite';

describe('captions match what happened in the run', async () => {
  await defineCaptionAccuracyTests(algorithmRegistry.filter((_, index) => index % 2 === 1));
});
