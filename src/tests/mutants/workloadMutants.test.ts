/**
 * Fault experiments or fuzzing on Raft must detect every workload mutant, and the original workload
 * must pass the same runs.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { findModuleByFolderId } from '../../lib/findGlobbedModule';
import { loadProperties } from '../../properties/registry';
import { loadAlgorithm } from '../../algorithms/registry';
import { addWorkloadToAlgorithm } from '../../workloads/withWorkload';
import { loadWorkload, workloadKinds } from '../../workloads/registry';
import type { Algorithm } from '../../engine/protocol';
import type { Property } from '../../properties/types';
import type { Scenario } from '../../scenario/types';
import { generateFuzzTrial } from '../../fuzz/generateTrial';
import { getFaultExperiments, runToEndCheckingProperties } from '../../fuzz/runFaultExperiment';
import { runFuzzTrial } from '../../fuzz/runTrial';
import type { WorkloadMutant } from '../../fuzz/mutation/types';

const SEEDS = 30;
const files = import.meta.glob<{ readonly mutants: readonly WorkloadMutant[] }>(
  '../../{algorithms,workloads}/*/tests/mutants.ts',
  { eager: true },
);
const mutants = workloadKinds.flatMap((kind) => findModuleByFolderId(files, kind)?.mutants ?? []);

function findBugs(
  scenario: Scenario,
  algorithm: Algorithm,
  properties: readonly Property[],
): readonly string[] {
  const run = runToEndCheckingProperties(scenario, algorithm, properties);
  const findings = run.findings(run.kernel.us);
  return findings
    .filter(({ verdict }) => verdict === 'bug' || verdict === 'stalled')
    .map(({ id }) => id);
}

async function detectMutant(id: string): Promise<string> {
  const mutant = mutants.find((one) => one.id === id);
  const raft = await loadAlgorithm('raft');
  if (mutant === undefined || raft === null) throw new Error(`There is no mutant ${id}`);
  const original = await loadWorkload(mutant.of);
  const algorithm = addWorkloadToAlgorithm(raft, original);
  const broken = addWorkloadToAlgorithm(raft, mutant.broken(original));
  const properties = (await loadProperties('raft', mutant.of)).filter(({ id: name }) =>
    mutant.noticedBy.includes(name),
  );
  // Some bugs need a precisely timed fault, so try the fault experiments first.
  for (const experiment of getFaultExperiments(mutant.of)) {
    for (const isFaulty of [true, false]) {
      const scenario = experiment.scenario('1', isFaulty);
      if (scenario.algorithm !== 'raft') continue;
      const [found] = findBugs(scenario, broken, properties);
      if (found === undefined) continue;
      expect(findBugs(scenario, algorithm, properties), experiment.id).toEqual([]);
      return found;
    }
  }
  for (let seed = 1; seed <= SEEDS; seed++) {
    const trial = generateFuzzTrial(algorithm, String(seed));
    const found = runFuzzTrial(trial, broken, properties).broken.map((one) => one.id);
    if (found.length === 0) continue;
    // The detection counts only if the original workload passes the same trial.
    expect(runFuzzTrial(trial, algorithm, properties).broken, `seed ${seed}`).toEqual([]);
    return found[0] ?? '';
  }
  return `not found in ${SEEDS} seeds`;
}

it('lists every workload mutant in README.md', () => {
  const text = readFileSync(new URL('./README.md', import.meta.url), 'utf8');
  for (const { of, id, breaks, noticedBy } of mutants) {
    expect(text).toContain(`| ${of} | ${id} | ${breaks} | ${noticedBy.join(', ')} |\n`);
  }
});

describe('fuzzing detects', () => {
  it.each(mutants.map(({ of, id, noticedBy }) => [of, id, noticedBy] as const))(
    '%s: %s',
    async (_of, id, noticedBy) => {
      expect(noticedBy).toContain(await detectMutant(id));
    },
  );
});
