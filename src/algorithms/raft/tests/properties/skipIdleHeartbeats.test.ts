/**
 * Tests that letting the checkers skip idle heartbeats changes no property result.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { generateFuzzTrial } from '../../../../fuzz/generateTrial';
import { runFuzzTrial } from '../../../../fuzz/runTrial';
import { algorithm as raft } from '../../index';
import { mutants } from '../mutants';
import { properties } from '../../properties/index';

const unfiltered = properties.map(({ subscribesTo: _subscribesTo, ...property }) => property);

describe('the checkers find the same with and without their subscription', () => {
  it.each(mutants.map((mutant, index) => [mutant.id, mutant, index + 1] as const))(
    'for mutant %s',
    (_id, mutant, seed) => {
      const trial = generateFuzzTrial(raft, String(seed));
      mutant.runWithBug(raft, (broken) => {
        expect(runFuzzTrial(trial, broken, properties)).toEqual(
          runFuzzTrial(trial, broken, unfiltered),
        );
      });
    },
  );
});
