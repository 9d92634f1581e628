/**
 * Fuzz tests of single-decree Paxos and Multi-Paxos. No fault may violate a required property, and
 * the log must grow once the faults stop.
 *
 * @module-tag full
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { generateFuzzTrial } from '../../../fuzz/generateTrial';
import { runFuzzTrial } from '../../../fuzz/runTrial';
import { loadProperties, getLoadedProperties } from '../../../properties/registry';
import { algorithm } from '../index';
import { chooseRuns } from '../../../lib/testing/testDepth';

beforeAll(() => loadProperties('paxos'));

const { seed: FIRST_SEED, numRuns: SEEDS } = chooseRuns(0, 20);

describe('random trials', () => {
  it.each(['single', 'multi'])('finds no violation in variant %s', (variant) => {
    const failures: string[] = [];
    let trials = 0;
    for (let number = FIRST_SEED; trials < SEEDS; number++) {
      const trial = generateFuzzTrial(algorithm, String(number));
      if (trial.scenario.params?.['variant'] !== variant) continue;
      trials += 1;
      const outcome = runFuzzTrial(trial, algorithm, getLoadedProperties('paxos'));
      if (outcome.verdict !== 'fine')
        failures.push(`seed ${number}: ${outcome.verdict}, ${outcome.why}`);
    }
    expect(failures).toEqual([]);
  });
});
