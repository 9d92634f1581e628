/**
 * Checks the table of service outages in docs/figures.md against real runs. By default, only the
 * fastest column is measured. CONCLAVE_DEEP=1 measures all, and UPDATE_OUTAGES=1 rewrites the
 * table.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import type { CoordinationServiceDefaults } from './measureServiceOutages';
import {
  SERVICE_FAULTS,
  COORDINATION_SERVICE_DEFAULTS,
  formatOutageTableCell,
} from './measureServiceOutages';
import { isDeepTestRun } from '../../../lib/testing/testDepth';

const PAGE = new URL('../../../../docs/figures.md', import.meta.url);
const isUpdate = process.env['UPDATE_OUTAGES'] === '1';
const isFullRun = isUpdate || isDeepTestRun;
const HEAD = '| fault |';

/** Returns the table's rows as arrays of cells. */
function parseTable(text: string): readonly (readonly string[])[] {
  const lines = text.slice(text.indexOf(HEAD)).split('\n');
  const rows = lines.slice(0, lines.indexOf(''));
  return rows.map((line) => line.split('|').map((cell) => cell.trim()));
}

async function measureColumn(service: CoordinationServiceDefaults): Promise<readonly string[]> {
  const algorithm = await loadAlgorithm(service.algorithm);
  if (algorithm === null) throw new Error(`Unknown algorithm ${service.algorithm}`);
  const cells = SERVICE_FAULTS.map((outage) => formatOutageTableCell(service, outage, algorithm));
  return [service.algorithm, '---', service.documentedBehavior, ...cells];
}

it('reproduces the service outage table in docs/figures.md', async () => {
  const text = readFileSync(PAGE, 'utf8');
  const documented = parseTable(text);
  const services = isFullRun
    ? COORDINATION_SERVICE_DEFAULTS
    : COORDINATION_SERVICE_DEFAULTS.slice(-1);
  const columns = await Promise.all(services.map(measureColumn));
  if (isUpdate) {
    const names = [
      'fault',
      '---',
      'documented behavior',
      ...SERVICE_FAULTS.map(({ what }) => what),
    ];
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
    const columnIndex = 2 + COORDINATION_SERVICE_DEFAULTS.length - services.length + at;
    expect(documented.map((row) => row[columnIndex])).toEqual(cells);
  }
}, 120_000);
