/**
 * Measures how each entry of the algorithm menu opens, and checks the table in docs/results/openings.md.
 * `-u` regenerates the rows of the entries that ran.
 *
 * @module-tag full
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isUpdating } from '../../../lib/testing/isUpdating';
import { menuEntries } from '../../../scenario/library/algorithmCatalog';
import type { Election } from '../testing/measureOpening';
import { measureOpening } from '../testing/measureOpening';

const PAGE = new URL('../../../../docs/results/openings.md', import.meta.url);

const formatElection = ({ rows, seconds }: Election): string =>
  seconds === null ? 'no leader' : `${rows.length} steps, ${seconds.toFixed(0)} s`;

it.for(menuEntries)('opens $id', async (entry) => {
  const opening = await measureOpening(entry);
  const { first, failover, leftovers } = opening;
  if (process.env['SHOW_STEPS']) process.stdout.write(`${JSON.stringify(opening, null, 2)}\n`);
  const cells = [entry.name, formatElection(first), formatElection(failover), leftovers.length];
  const row = `| ${cells.join(' | ')} |`;
  const documented = new RegExp(`^\\| ${entry.name} \\|.*$`, 'm');
  if (isUpdating()) writeFileSync(PAGE, readFileSync(PAGE, 'utf8').replace(documented, row));
  expect(documented.exec(readFileSync(PAGE, 'utf8'))?.[0]).toBe(row);
});
