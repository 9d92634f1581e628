/**
 * Fuzzing must detect every mutant within its seed budget, and no mutant may leak into later runs.
 * Each search starts at the seed listed in README.md and stops at the first detection. `npm run
 * unit` checks every third mutant. CONCLAVE_DEEP=1 (`npm run test:deep`) runs all seeds, prints the
 * table and compares it with README.md. UPDATE_MUTANTS=1 adds missing rows or, with
 * CONCLAVE_DEEP=1, rewrites the table.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadAlgorithm, registry } from '../../algorithms/registry';
import { COMPLETE_ALGORITHMS } from '../../algorithms/testing/complete';
import { Kernel } from '../../engine/kernel';
import type { Algorithm } from '../../engine/protocol';
import { loadProperties } from '../../properties/registry';
import { assemble } from '../../scenario/assemble';
import type { Scenario } from '../../scenario/types';
import { TABLE_HEAD, collection, labelOf, rowOf, seedsFor } from './collection';
import { engineMutants } from './engine';
import { Trials, hunt } from './hunt';
import type { Mutant } from '../../fuzz/mutation/types';
import { isDeep, part } from '../../lib/testing/amount';

const isUpdate = process.env['UPDATE_MUTANTS'] === '1';
const README = new URL('./README.md', import.meta.url);
const trials = new Map<string, Trials>();
const rows: string[] = [];

/** Engine mutants run with Raft, which uses every engine feature. */
const playedBy = (of: string): string => (of === 'engine' ? 'raft' : of);

async function algorithmOf(id: string): Promise<Algorithm> {
  const algorithm = await loadAlgorithm(id);
  if (algorithm === null) throw new Error(`There is no algorithm ${id}`);
  return algorithm;
}

beforeAll(async () => {
  for (const { id } of registry) {
    trials.set(id, new Trials(await algorithmOf(id), await loadProperties(id)));
  }
}, 60_000);

/** Returns the rows of the table in README.md. */
function shownRows(): readonly string[] {
  const text = readFileSync(README, 'utf8');
  const start = text.indexOf(TABLE_HEAD);
  return start < 0
    ? []
    : text
        .slice(start + TABLE_HEAD.length)
        .trim()
        .split('\n');
}

/** Returns undefined if the table has no up-to-date row for the mutant. */
function shownRow(mutant: Mutant): string | undefined {
  return shown.find((one) => one.startsWith(`${labelOf(mutant)} seed `));
}

/** Returns the first detecting seed listed in the table, or 1 if none is listed. */
function shownSeed(mutant: Mutant): number {
  return Number(/\| seed (\d+), /.exec(shownRow(mutant) ?? '')?.[1] ?? 1);
}

/** Rewrites the table in README.md. */
function writeRows(): void {
  const text = readFileSync(README, 'utf8');
  const start = text.indexOf(TABLE_HEAD);
  const kept = start < 0 ? text : text.slice(0, start);
  writeFileSync(README, `${kept}${TABLE_HEAD}\n${rows.join('\n')}\n`);
}

const shown = shownRows();

describe("fuzzing detects", () => {
  it.each(
    (isUpdate ? collection : part(collection)).map(
      (mutant) => [mutant.of, mutant.id, mutant] as const,
    ),
  )(
    '%s: %s',
    (_of, _id, mutant) => {
      const known = isUpdate && !isDeep ? shownRow(mutant) : undefined;
      if (known !== undefined) {
        rows.push(known);
        return;
      }
      const swarm = trials.get(playedBy(mutant.of));
      if (swarm === undefined) throw new Error(`No trials for ${mutant.of}`);
      const untilFound = isDeep || isUpdate ? null : shownSeed(mutant);
      const hunted = hunt(mutant, swarm, seedsFor(mutant), { untilFound });
      rows.push(rowOf(hunted));
      expect(hunted.firstSeed, rowOf(hunted)).not.toBeNull();
    },
    isDeep || isUpdate ? 600_000 : 60_000,
  );
});

describe("the mutant list", () => {
  it("has unique IDs and at least five mutants for each algorithm and the engine", () => {
    for (const of of [...COMPLETE_ALGORITHMS, 'engine']) {
      expect(collection.filter((mutant) => mutant.of === of).length, of).toBeGreaterThanOrEqual(5);
    }
    const ids = collection.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });

  it("matches the table in README.md", () => {
    if (isDeep) process.stdout.write(`\n${TABLE_HEAD}\n${rows.join('\n')}\n\n`);
    if (isUpdate) writeRows();
    const now = shownRows();
    expect(now.map((row) => row.split(' |').slice(0, 4).join(' |') + ' |')).toEqual(
      collection.map(labelOf),
    );
    for (const row of now) expect(row).not.toMatch(/never \||\b0 of/);
    if (isDeep) expect(now).toEqual(rows);
  });
});

describe("mutants do not leak into later runs", () => {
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
    const kernel = new Kernel(assemble(scenario, algorithm));
    while (kernel.step());
    return kernel.hash();
  };

  it.each(engineMutants.map((mutant) => [mutant.id, mutant] as const))(
    "%s is removed even if the run throws",
    async (_id, mutant) => {
      const raft = await algorithmOf('raft');
      const before = hashOf(raft);
      const throws = (): never => {
        throw new Error('stopped');
      };
      expect(() => mutant.exhibit(raft, throws)).toThrow('stopped');
      expect(hashOf(raft)).toBe(before);
    },
  );

  it("the original algorithm is left unchanged", async () => {
    const raft = await algorithmOf('raft');
    const before = hashOf(raft);
    for (const mutant of collection.filter(({ of }) => of === 'raft')) {
      mutant.exhibit(raft, (changed) => expect(changed).not.toBe(raft));
    }
    expect(hashOf(raft)).toBe(before);
  });
});
