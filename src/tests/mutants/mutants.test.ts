/**
 * Fuzzing must detect every mutant within its seed budget, and no mutant may leak into later runs.
 * Each search starts at the seed listed in README.md and stops at the first detection.
 * A deep run tries all seeds and compares the counts with the table, and `-u` rewrites the rows.
 *
 * @module-tag full
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadAlgorithm, algorithmRegistry } from '../../algorithms/registry';
import { COMPLETE_ALGORITHMS } from '../../algorithms/testing/completeAlgorithms';
import { Kernel } from '../../engine/kernel';
import type { Algorithm } from '../../engine/protocol';
import { loadProperties } from '../../properties/registry';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import type { Scenario } from '../../scenario/types';
import {
  MUTANT_TABLE_HEADER,
  ALL_MUTANTS,
  formatMutantDescriptionCells,
  formatMutantTableRow,
  getMutantSeedBudget,
} from './allMutants';
import { engineMutants } from './engineMutants';
import { FuzzTrialCache, runFuzzTrialsOnMutant } from './fuzzMutant';
import type { Mutant } from '../../fuzz/mutation/types';
import { isDeepTestRun } from '../../lib/testing/testDepth';
import { isUpdating } from '../../lib/testing/isUpdating';

const README = new URL('./README.md', import.meta.url);
const trials = new Map<string, FuzzTrialCache>();

/** Engine mutants run with Raft, which uses every engine feature. */
const getHostAlgorithmId = (of: string): string => (of === 'engine' ? 'raft' : of);

async function requireAlgorithm(id: string): Promise<Algorithm> {
  const algorithm = await loadAlgorithm(id);
  if (algorithm === null) throw new Error(`There is no algorithm ${id}`);
  return algorithm;
}

beforeAll(async () => {
  for (const { id } of algorithmRegistry) {
    trials.set(id, new FuzzTrialCache(await requireAlgorithm(id), await loadProperties(id)));
  }
});

/** Returns the rows of the table in README.md. */
function readDocumentedRows(): readonly string[] {
  const text = readFileSync(README, 'utf8');
  const start = text.indexOf(MUTANT_TABLE_HEADER);
  return start < 0
    ? []
    : text
        .slice(start + MUTANT_TABLE_HEADER.length)
        .trim()
        .split('\n');
}

/**
 * Returns the mutant's row in the README.md table, or undefined if the row is missing or outdated.
 */
function findDocumentedRow(mutant: Mutant): string | undefined {
  return readDocumentedRows().find((one) =>
    one.startsWith(`${formatMutantDescriptionCells(mutant)} seed `),
  );
}

/** Returns the first detecting seed listed in the table, or 1 if none is listed. */
function getDocumentedSeed(mutant: Mutant): number {
  return Number(/\| seed (\d+), /.exec(findDocumentedRow(mutant) ?? '')?.[1] ?? 1);
}

/** Writes the mutant's row to README.md, and drops the rows of mutants that no longer exist. */
function writeRow(mutant: Mutant, row: string): void {
  const text = readFileSync(README, 'utf8');
  const rows = ALL_MUTANTS.flatMap((one) =>
    one === mutant ? row : (findDocumentedRow(one) ?? []),
  );
  const intro = text.slice(0, text.indexOf(MUTANT_TABLE_HEADER));
  writeFileSync(README, `${intro}${MUTANT_TABLE_HEADER}\n${rows.join('\n')}\n`);
}

describe('fuzzing detects', () => {
  it.each(ALL_MUTANTS.map((mutant) => [mutant.of, mutant.id, mutant] as const))(
    '%s: %s',
    (_of, _id, mutant) => {
      const swarm = trials.get(getHostAlgorithmId(mutant.of));
      if (swarm === undefined) throw new Error(`No trials for ${mutant.of}`);
      const triesAllSeeds = isDeepTestRun || isUpdating();
      const result = runFuzzTrialsOnMutant(mutant, swarm, getMutantSeedBudget(mutant), {
        untilFound: triesAllSeeds ? null : getDocumentedSeed(mutant),
      });
      const row = formatMutantTableRow(result);
      expect(result.firstSeed, row).not.toBeNull();
      if (isUpdating()) writeRow(mutant, row);
      if (triesAllSeeds) expect(findDocumentedRow(mutant)).toBe(row);
    },
  );
});

describe('the mutant list', () => {
  it('has unique IDs and at least five mutants for each algorithm and the engine', () => {
    for (const of of [...COMPLETE_ALGORITHMS, 'engine']) {
      expect(ALL_MUTANTS.filter((mutant) => mutant.of === of).length, of).toBeGreaterThanOrEqual(5);
    }
    const ids = ALL_MUTANTS.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });

  it('matches the table in README.md', () => {
    const now = readDocumentedRows();
    expect(now.map((row) => row.split(' |').slice(0, 4).join(' |') + ' |')).toEqual(
      ALL_MUTANTS.map(formatMutantDescriptionCells),
    );
    for (const row of now) expect(row).not.toMatch(/never \||\b0 of/);
  });
});

describe('mutants do not leak into later runs', () => {
  const scenario: Scenario = {
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    seed: '1',
    untilMs: 3000,
    network: { delayMs: [5, 15], loss: 0.1, fifo: true },
    disk: { writeMs: [1, 5] },
    commands: [
      { atMs: 900, do: 'crash', node: 'leader' },
      { atMs: 1400, do: 'restart', node: 'crashed' },
    ],
  };
  const hashOf = (algorithm: Algorithm): string => {
    const kernel = new Kernel(buildRunSpec(scenario, algorithm));
    while (kernel.step());
    return kernel.hash();
  };

  it.each(engineMutants.map((mutant) => [mutant.id, mutant] as const))(
    '%s is removed even if the run throws',
    async (_id, mutant) => {
      const raft = await requireAlgorithm('raft');
      const before = hashOf(raft);
      const throws = (): never => {
        throw new Error('stopped');
      };
      expect(() => mutant.runWithBug(raft, throws)).toThrow('stopped');
      expect(hashOf(raft)).toBe(before);
    },
  );

  it('the original algorithm is left unchanged', async () => {
    const raft = await requireAlgorithm('raft');
    const before = hashOf(raft);
    for (const mutant of ALL_MUTANTS.filter(({ of }) => of === 'raft')) {
      mutant.runWithBug(raft, (changed) => expect(changed).not.toBe(raft));
    }
    expect(hashOf(raft)).toBe(before);
  });
});
