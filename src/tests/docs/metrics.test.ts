/** Checks that the manual defines each metric as the views do. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { METRICS, METRIC_IDS } from '../../measure/metrics';

const PAGE = readFileSync(new URL('../../../docs/reference/metrics.md', import.meta.url), 'utf8');

it.each(METRIC_IDS)('the manual has the name and definition of %s', (id) => {
  const { name, definition } = METRICS[id];
  expect(PAGE).toContain(`| ${name} | \`${id}\` | ${definition} |`);
});
