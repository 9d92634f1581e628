/**
 * Tests that the example algorithm in docs/adding-an-algorithm.md matches the source, stays short
 * and runs correctly.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { measureFuzzCoverageGoals } from '../fuzz/measureCoverage';
import { defineCaptionAccuracyTest } from '../narration/testing/captionAccuracySuite';
import { getAlgorithmLibraryEntries } from '../scenario/scenarioLibrary';
import { buildRunSummary } from '../session/runSummary';
import { algorithm } from './testing/heartbeatAlgorithm';
import { listViolations, runScenario } from './testing/runScenario';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

it('is printed in the tutorial, and has fewer than 80 lines', () => {
  const source = read('./testing/heartbeatAlgorithm.ts');
  expect(read('../../docs/adding-an-algorithm.md')).toContain(`\`\`\`ts\n${source}\`\`\``);
  expect(source.split('\n').length).toBeLessThan(80);
});

it.each([
  ['election', ['n5']],
  ['leader-crash', ['n5', 'n4', 'n5']],
  ['partition', ['n5', 'n4']],
])('elects the highest live ID in the default scenario %s', (name, leaders) => {
  const loaded = getAlgorithmLibraryEntries(algorithm)
    .find(({ id }) => id === `heartbeat/${name}`)
    ?.load();
  if (loaded?.ok !== true) throw new Error(`Scenario ${name} is missing or invalid.`);
  const session = runScenario(algorithm, loaded.value.scenario);
  expect(buildRunSummary(session).reigns.map(({ leader }) => leader)).toEqual(leaders);
  expect(session.world.leaderships.map(({ node }) => node)).toEqual(['n5']);
  expect(listViolations(session)).toEqual({});
});

it('has only coverage goals that the fuzzer reaches', () => {
  expect(measureFuzzCoverageGoals(algorithm, 4).filter(({ verdict }) => verdict !== 'ok')).toEqual(
    [],
  );
});

defineCaptionAccuracyTest('has true captions', 2, algorithm);
