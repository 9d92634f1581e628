/**
 * Checks the docs: their commands run, and their links and example files exist.
 *
 * @module-tag full
 */
import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, describe, expect, it } from 'vitest';
import { algorithmRegistry } from '../src/algorithms/registry';
import { listFormulas } from '../src/session/exercises/exerciseAnswer';
import { isRequiredToHaveAllDocsAndTests } from '../src/algorithms/testing/completeAlgorithms';
import { ROOT } from './lib/project.mjs';

const listPages = (folder: string): string[] =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md'))
    .map((file) => join(folder, file));
const read = (page: string): string => readFileSync(join(ROOT, page), 'utf8');

const MANUAL = ['README.md', ...listPages('docs')];
const ALL_PAGES = [
  ...MANUAL,
  'ARCHITECTURE.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  ...['src', 'e2e', 'bench'].flatMap(listPages),
];

/** The anchors that GitHub gives a page's headings. */
const listAnchors = (page: string): string[] =>
  [...read(page).matchAll(/^#+ (.*)$/gm)].map(([, title = '']) =>
    title
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

it.each(ALL_PAGES)('%s links to files and headings that exist', (page) => {
  const text = read(page);
  const broken = [
    ...text.matchAll(/(?:\]\(|<img src=")(?!https?:)([^)#"\s]*)(?:#([^)]*))?[)"]/g),
  ].filter(([, path = '', anchor]) => {
    const target = path === '' ? page : join(dirname(page), path);
    return (
      !existsSync(join(ROOT, target)) ||
      (anchor !== undefined && !listAnchors(target).includes(anchor))
    );
  });
  const missing = (text.match(/\bexamples\/[\w./-]*\w/g) ?? []).filter(
    (file) => !existsSync(join(ROOT, file)),
  );
  expect([...broken.map(([link]) => link), ...missing]).toEqual([]);
});

const DOCUMENTED = algorithmRegistry.filter(
  ({ id }) =>
    isRequiredToHaveAllDocsAndTests(id) || ALL_PAGES.includes(`src/algorithms/${id}/README.md`),
);

it.each(DOCUMENTED)(
  'the table of algorithms has the variants and formulas of $id',
  async ({ id, load }) => {
    const { variantNames } = (await load()).algorithm;
    const lines = read('docs/reference/algorithms.md').split('\n');
    for (const variant of variantNames.length > 0 ? variantNames : [null]) {
      const cells = `| \`${id}\` |${variant === null ? '' : ` \`${variant}\``} |`;
      const row = lines.find((line) => line.includes(cells));
      expect(row, cells).toBeDefined();
      const formulas = listFormulas({ v: 2, algorithm: id, nodes: 5, params: { variant } });
      for (const { text } of formulas) expect(row).toContain(text);
    }
  },
);

describe('documented commands', () => {
  const folder = mkdtempSync(join(tmpdir(), 'conclave-docs-'));
  cpSync(join(ROOT, 'examples'), join(folder, 'examples'), { recursive: true });
  afterAll(() => rmSync(folder, { recursive: true }));
  const defineCli = `conclave() { '${process.execPath}' '${join(ROOT, 'scripts/sim.mjs')}' "$@"; }`;

  // Blocks that need a cluster or start a server are not marked `sh`.
  const blocks = MANUAL.flatMap((page) =>
    [...read(page).matchAll(/```sh\n([^`]*)```/g)].map(([, script = '']) => ({ page, script })),
  );

  it.each(blocks)('$page: $script', async ({ script }) => {
    const shortened = script.replaceAll(/--runs \d+/g, '--runs 8');
    const run = promisify(execFile)('sh', ['-ec', `${defineCli}\n${shortened}`], {
      cwd: folder,
      maxBuffer: 1e8,
    });
    await expect(run).resolves.toBeDefined();
  });
});
