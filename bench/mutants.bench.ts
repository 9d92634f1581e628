/**
 * Gives the counterexample search and the swarm fuzzer the same CPU time for each mutant, and prints
 * which of them finds it. `BENCH_SECONDS` sets the time, and `BENCH_EVERY=10` takes every tenth mutant.
 */
import { loadAlgorithm } from '../src/algorithms/registry';
import type { Algorithm, Json } from '../src/engine/protocol';
import type { Mutant } from '../src/fuzz/mutation/types';
import { RANKS } from '../src/fuzz/search/searchGoal';
import { runSearchJob } from '../src/fuzz/search/searchJobs';
import { ANY_PROPERTY, resolveSearchOptions } from '../src/fuzz/search/searchOptions';
import type { SearchRangeResult, SearchTarget } from '../src/fuzz/search/types';
import { loadProperties } from '../src/properties/registry';
import type { Property } from '../src/properties/types';
import type { Scenario } from '../src/scenario/types';
import { validateScenario } from '../src/scenario/validation/validateScenario';
import { ALL_MUTANTS } from '../src/tests/mutants/allMutants';
import { FuzzTrialCache, runFuzzTrialsOnMutant } from '../src/tests/mutants/fuzzMutant';
import { getCpuSeconds } from './measure';
import { formatTable } from './report';
import type { Bench, BenchResult } from './types';

const BUDGET_SECONDS = Number(process.env['BENCH_SECONDS'] ?? 10);
const EVERY = Number(process.env['BENCH_EVERY'] ?? 1);
const NODES = 5;
const RUNS_PER_TURN = 12;

/** Returns the CPU seconds until an attempt succeeds, or null if the budget runs out first. */
function timeAttempts(attempt: (index: number) => boolean): number | null {
  const startSeconds = getCpuSeconds();
  for (let index = 0; ; index++) {
    const isFound = attempt(index);
    const seconds = getCpuSeconds() - startSeconds;
    if (seconds > BUDGET_SECONDS) return null;
    if (isFound) return seconds;
  }
}

/**
 * The search keeps a scenario's settings, but a mutant may be in any variant or optional feature. So
 * each variant is tried with its defaults, and with its optional features turned on.
 */
function listSettings(algorithm: Algorithm): readonly Scenario[] {
  const variants = algorithm.variantNames.length === 0 ? [undefined] : algorithm.variantNames;
  return variants.flatMap((variant) => {
    const specs = algorithm.variants?.[variant ?? '']?.params ?? algorithm.params;
    const features = specs.flatMap(({ name, shape, typical }): [string, Json][] =>
      shape === 'flag' ? [[name, true]] : typical === undefined ? [] : [[name, typical]],
    );
    return (features.length === 0 ? [[]] : [[], features]).map((entries) => {
      const params = { ...Object.fromEntries(entries), ...(variant && { variant }) };
      const checked = validateScenario(
        { v: 2, algorithm: algorithm.id, nodes: NODES, params },
        algorithm,
        'link',
      );
      if (!checked.ok) throw new Error(`Invalid settings: ${JSON.stringify(checked.problems)}`);
      return checked.value;
    });
  });
}

function timeSearch(
  mutant: Mutant,
  correct: Algorithm,
  properties: readonly Property[],
): number | null {
  const settings = listSettings(correct);
  return mutant.runWithBug(correct, (algorithm) =>
    timeAttempts((turn) => {
      const scenario = settings[turn % settings.length] as Scenario;
      // An engine mutant is in effect for the correct algorithm too, so there is nothing to compare with.
      const bug = mutant.of !== 'engine' && { bug: { property: ANY_PROPERTY, correct } };
      const target: SearchTarget = { scenario, algorithm, properties, ...bug };
      const from = Math.floor(turn / settings.length) * RUNS_PER_TURN;
      const options = resolveSearchOptions(target, {});
      const job = { task: 'search', scenario, options, from, to: from + RUNS_PER_TURN } as const;
      const { findings } = runSearchJob(target, job) as SearchRangeResult;
      return findings.some(({ rank }) => rank < RANKS.expected);
    }),
  );
}

function timeSwarm(
  mutant: Mutant,
  correct: Algorithm,
  properties: readonly Property[],
): number | null {
  return timeAttempts((index) => {
    const trials = new FuzzTrialCache(correct, properties, index + 1);
    return runFuzzTrialsOnMutant(mutant, trials, 1).found > 0;
  });
}

export const bench: Bench = {
  name: 'mutants',
  isOptIn: true,
  async run(): Promise<readonly BenchResult[]> {
    const rows = [];
    for (const mutant of ALL_MUTANTS.filter((_, index) => index % EVERY === 0)) {
      const id = mutant.of === 'engine' ? 'raft' : mutant.of;
      const correct = await loadAlgorithm(id);
      if (correct === null) throw new Error(`Unknown algorithm '${id}'`);
      const properties = await loadProperties(id);
      const search = timeSearch(mutant, correct, properties);
      rows.push({ mutant, search, swarm: timeSwarm(mutant, correct, properties) });
    }
    const format = (seconds: number | null): string => seconds?.toFixed(2) ?? 'not found';
    const cells = rows.map(({ mutant, search, swarm }) => [
      mutant.id,
      mutant.of,
      format(search),
      format(swarm),
    ]);
    console.log(`${formatTable(['mutant', 'of', 'search (CPU s)', 'swarm (CPU s)'], cells)}\n`);
    const count = (name: string, value: number): BenchResult => ({
      id: `mutants/${name}`,
      value,
      unit: 'count',
    });
    return [
      count('tried', rows.length),
      count('found-by-search', rows.filter(({ search }) => search !== null).length),
      count('found-by-swarm', rows.filter(({ swarm }) => swarm !== null).length),
    ];
  },
};
