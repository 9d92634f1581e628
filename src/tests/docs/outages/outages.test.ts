/**
 * Checks the table of service outages in docs/figures.md against real runs. By default, only the
 * fastest column is measured. CONCLAVE_DEEP=1 measures all, and UPDATE_OUTAGES=1 rewrites the
 * table.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import type { Service } from './outages';
import { OUTAGES, SERVICES, cellOf } from './outages';
import { isDeep } from '../../../lib/testing/amount';

const PAGE = new URL('../../../../docs/figures.md', import.meta.url);
const isUpdate = process.env['UPDATE_OUTAGES'] === '1';
const isWhole = isUpdate || isDeep;
const HEAD = '| fault |';

/** Returns the table's rows as arrays of cells. */
function written(text: string): readonly (readonly string[])[] {
  const lines = text.slice(text.indexOf(HEAD)).split('\n');
  const rows = lines.slice(0, lines.indexOf(''));
  return rows.map((line) => line.split('|').map((cell) => cell.trim()));
}

async function column(service: Service): Promise<readonly string[]> {
  const algorithm = await loadAlgorithm(service.algorithm);
  if (algorithm === null) throw new Error(`There is no ${service.algorithm}`);
  const cells = OUTAGES.map((outage) => cellOf(service, outage, algorithm));
  return [service.algorithm, '---', service.promise, ...cells];
}

it("reproduces the service outage table in docs/figures.md", async () => {
  const text = readFileSync(PAGE, 'utf8');
  const shown = written(text);
  const services = isWhole ? SERVICES : SERVICES.slice(-1);
  const columns = await Promise.all(services.map(column));
  if (isUpdate) {
    const names = ['fault', '---', 'documented behavior', ...OUTAGES.map(({ what }) => what)];
    const rows = names.map((name, at) => [name, ...columns.map((one) => one[at])].join(' | '));
    const table = rows.map((row) => `| ${row} |`).join('\n');
    const rest = text.slice(text.indexOf(HEAD));
    writeFileSync(
      PAGE,
      text.replace(rest.slice(0, rest.indexOf('\n\n')), () => table),
    );
    return;
  }
  for (const [at, cells] of columns.entries()) {
    const place = 2 + SERVICES.length - services.length + at;
    expect(shown.map((row) => row[place])).toEqual(cells);
  }
}, 120_000);
