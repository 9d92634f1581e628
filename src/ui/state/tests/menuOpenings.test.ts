/**
 * Measures how each entry of the algorithm menu opens, and checks the tables in menuOpenings.snapshot.md.
 * `-u` regenerates the rows of the entries that ran, and `SHOW_STEPS=1` prints their steps.
 *
 * @module-tag full
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isUpdating } from '../../../lib/testing/isUpdating';
import { getMenuEntry, menuEntries, menuGroups } from '../../../scenario/library/algorithmCatalog';
import type { Election, Opening } from '../testing/measureOpening';
import { measureOpening } from '../testing/measureOpening';

const SNAPSHOT = new URL('./menuOpenings.snapshot.md', import.meta.url);
const MAX = { steps: 15, seconds: 20 };
/** The entries that a class sees, which must keep to the limits. */
const MAIN = menuGroups[0]!.algorithms.map(({ id }) => id);
const TAUGHT = [...MAIN, 'etcd'];
const OTHER_SEEDS = ['1', '2', '3', '4', '5'];

function formatRange(values: readonly number[]): string {
  const [low, high] = [Math.min(...values), Math.max(...values)].map(Math.round);
  return low === high ? `${low}` : `${low}–${high}`;
}

function formatElections(elections: readonly Election[]): string {
  if (elections.some(({ seconds }) => seconds === null)) return 'no leader';
  const steps = formatRange(elections.map(({ rows }) => rows.length));
  return `${steps} ${steps === '1' ? 'step' : 'steps'}, ${formatRange(elections.map(({ seconds }) => seconds!))} s`;
}

function expectRecordedRow(name: string, openings: readonly Opening[]): void {
  const cells = [
    name,
    formatElections(openings.map(({ first }) => first)),
    formatElections(openings.map(({ failover }) => failover)),
    formatRange(openings.map(({ leftovers }) => leftovers.length)),
  ];
  const row = `| ${cells.join(' | ')} |`;
  const recorded = new RegExp(`^\\| ${name} \\|.*$`, 'm');
  if (isUpdating()) writeFileSync(SNAPSHOT, readFileSync(SNAPSHOT, 'utf8').replace(recorded, row));
  expect(recorded.exec(readFileSync(SNAPSHOT, 'utf8'))?.[0]).toBe(row);
}

it.for(menuEntries)('opens $id', async (entry) => {
  const opening = await measureOpening(entry);
  if (process.env['SHOW_STEPS']) process.stdout.write(`${JSON.stringify(opening, null, 2)}\n`);
  expectRecordedRow(entry.name, [opening]);
  if (!TAUGHT.includes(entry.id)) return;
  // etcd's losers read the winner's name only after it has won, and must watch the key before the failover.
  if (MAIN.includes(entry.id)) expect(opening.leftovers).toEqual([]);
  for (const { rows, seconds } of [opening.first, opening.failover]) {
    expect(rows.length, rows.join('\n')).toBeLessThanOrEqual(MAX.steps);
    expect(seconds ?? Infinity).toBeLessThanOrEqual(MAX.seconds);
  }
});

it.for(MAIN.map(getMenuEntry))('reports other seeds of $id', async (entry) => {
  const openings = await Promise.all(OTHER_SEEDS.map((seed) => measureOpening(entry, { seed })));
  expectRecordedRow(`${entry.name}, seeds 1–5`, openings);
});
