/**
 * Each rule of ours bites: a snippet that breaks it, in a room where it holds, and the same snippet in
 * a room where it does not. Not a test of Oxlint's own rules.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ROOT, resolveTool } from './lib/project.mjs';

/** All snippets by their path; all are judged at once, by the project's own rules. */
const snippets = new Map<string, string>();
/** The rules that each breaks. */
const broken = new Map<string, Set<string>>();

/** Puts a snippet into a room, or into a file of that name: `#` makes it one of its own. */
function place(where: string, code: string): string {
  const path = posix.join('src', /\.\w+$/.test(where) ? where : `${where}/#.ts`);
  const own = path.replace('#', `snippet${snippets.size}`);
  snippets.set(own, `${code}\n`);
  return own;
}

const rulesOf = (path: string): readonly string[] => [...(broken.get(path) ?? [])];

const SYNTAX = 'conclave(no-restricted-syntax)';
const GLOBALS = 'eslint(no-restricted-globals)';
const DECIDING = 'lib engine algorithms/raft workloads properties scenario session lab'.split(' ');
const DRAWING = ['narration', 'scene', 'lessons'];
const EVERY_ROOM = [
  ...DECIDING,
  ...DRAWING,
  'render',
  'i18n',
  'ui/features/stage',
  'cli',
  '../bench',
];

/** [what, the snippet, the rule it breaks] */
type Case = readonly [what: string, code: string, rule: string];

const INEXACT: readonly Case[] = [
  ...'sin cos tan exp log log2 log10 log1p expm1 pow hypot cbrt atan atan2 sinh random'
    .split(' ')
    .map((name): Case => [`Math.${name}`, `export const x = Math.${name}(1, 2);`, SYNTAX]),
  ['a computed name', `const f = 'sin';\nexport const x = Math[f](1);`, SYNTAX],
  ['names taken out of Math', 'export const { sin } = Math;', SYNTAX],
  ['a power', 'export const x = 2 ** 3;', SYNTAX],
  ['a power assigned', 'export let x = 2;\nx **= 3;', SYNTAX],
];

const UNORDERED: readonly Case[] = [
  ['sort without comparator', 'export const x = [2, 1].sort();', SYNTAX],
  ['toSorted without comparator', 'export const x = [2, 1].toSorted();', SYNTAX],
  ['localeCompare', `export const x = 'a'.localeCompare('b');`, SYNTAX],
  ['toLocaleString', 'export const x = (1).toLocaleString();', SYNTAX],
  ['for in', 'export const x = [];\nfor (const key in { a: 1 }) x.push(key);', SYNTAX],
];

const OUTSIDE: readonly Case[] = [
  ...'Date performance Intl crypto globalThis window document navigator setTimeout setInterval'
    .concat(' requestAnimationFrame queueMicrotask localStorage sessionStorage indexedDB fetch')
    .concat(' process console Worker')
    .split(' ')
    .map((name): Case => [name, `export const x = ${name};`, GLOBALS]),
];

const EVERYWHERE: readonly Case[] = [
  ['innerHTML', `export const f = (e) => (e.innerHTML = '');`, SYNTAX],
  ['innerHTML by name', `export const f = (e) => (e['innerHTML'] = '');`, SYNTAX],
  ['outerHTML', 'export const f = (e) => e.outerHTML;', SYNTAX],
  ['insertAdjacentHTML', `export const f = (e) => e.insertAdjacentHTML('beforeend', '');`, SYNTAX],
  ['.html()', `export const f = (e) => e.html('<b>');`, SYNTAX],
  ['a style attribute', `export const f = (e) => e.setAttribute('style', '');`, SYNTAX],
  ['a style attribute of d3', `export const f = (e) => e.attr('style', '');`, SYNTAX],
  ['dangerouslySetInnerHTML', 'export const x = { dangerouslySetInnerHTML: {} };', SYNTAX],
  ['a default export', 'export default 1;', SYNTAX],
  ['a default export by name', 'const x = 1;\nexport { x as default };', SYNTAX],
  ['all of d3', `import * as d3 from 'd3';\nexport const x = d3;`, SYNTAX],
  ['any', 'export const f = (e: any) => e;', 'typescript(no-explicit-any)'],
  [
    'a type imported as a value',
    `import { A } from './a';\nexport const f = (a: A) => a;`,
    'typescript(consistent-type-imports)',
  ],
  ['full zod', `import { z } from 'zod';\nexport const x = z;`, 'eslint(no-restricted-imports)'],
  [
    'an unkept promise of work',
    '// TODO later\nexport const x = 1;',
    'eslint(no-warning-comments)',
  ],
  ['eval', `export const x = eval('1');`, 'eslint(no-eval)'],
  [
    'a promise that nobody waits for',
    'const f = async () => 1;\nexport const g = () => {\n  f();\n};',
    'typescript(no-floating-promises)',
  ],
  [
    'a case that is left out',
    `export const f = (a: 'x' | 'y') => {\n  switch (a) {\n    case 'x':\n      return 1;\n  }\n};`,
    'typescript(switch-exhaustiveness-check)',
  ],
];

/** [what, the rule, the snippet in each of these rooms] */
const inRooms = (rooms: readonly string[], cases: readonly Case[]) =>
  cases.map(([what, code, rule]) => [what, rule, rooms.map((room) => place(room, code))] as const);

const allowedIn = (paths: readonly string[], rule: string): readonly string[] =>
  paths.filter((path) => !rulesOf(path).includes(rule));

const folder = mkdtempSync(join(tmpdir(), 'lint-'));
afterAll(() => rmSync(folder, { recursive: true }));

beforeAll(() => {
  for (const file of [
    'config/oxlint.config.js',
    'scripts/lib/restrictedSyntax.mjs',
    'tsconfig.json',
  ]) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    cpSync(join(ROOT, file), join(folder, file));
  }
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  for (const [path, code] of snippets) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), code);
  }
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [
      resolveTool('oxlint/bin/oxlint'),
      '-c',
      'config/oxlint.config.js',
      '--format',
      'json',
      'src',
      'bench',
    ],
    { cwd: folder, encoding: 'utf8', maxBuffer: 1e8 },
  );
  if (!stdout.startsWith('{')) throw new Error(stderr || stdout);
  const { diagnostics } = JSON.parse(stdout) as {
    diagnostics: { filename: string; code?: string }[];
  };
  for (const { filename, code = 'unreadable' } of diagnostics) {
    broken.set(filename, (broken.get(filename) ?? new Set()).add(code));
  }
}, 60_000);

describe('the determinism guard', () => {
  it.each(inRooms(DECIDING, INEXACT))('refuses %s where a run is decided', (_what, rule, paths) => {
    expect(allowedIn(paths, rule)).toEqual([]);
  });

  it.each(inRooms([...DECIDING, ...DRAWING], [...UNORDERED, ...OUTSIDE]))(
    'refuses %s where a run is decided or drawn',
    (_what, rule, paths) => {
      expect(allowedIn(paths, rule)).toEqual([]);
    },
  );

  const sine = place('scene', 'export const x = Math.sin(1);');
  const chance = place('scene', 'export const x = Math.random();');
  it('lets the drawing rooms use sines, but not chance', () => {
    expect(rulesOf(sine)).toEqual([]);
    expect(rulesOf(chance)).toContain(SYNTAX);
  });

  const keys = 'export const x = Object.keys({});';
  const keyed = ['engine', 'algorithms/raft/index.ts'].map((where) => place(where, keys));
  const unkeyed = ['algorithms/raft/presentation/visuals.ts', 'scenario'].map((where) =>
    place(where, keys),
  );
  it('keeps key order out of the engine and of handlers, not out of faces', () => {
    expect(allowedIn(keyed, SYNTAX)).toEqual([]);
    expect(unkeyed.map(rulesOf)).toEqual([[], []]);
  });

  const exact =
    'export const x = [3, 1].sort((a, b) => a - b).map((v) => Math.floor(Math.sqrt(v)));';
  const exactPaths = DECIDING.map((room) => place(room, exact));
  it('allows what every engine computes alike', () => {
    expect(exactPaths.flatMap(rulesOf)).toEqual([]);
  });

  const inTest = (code: string): string => place('engine/#.test.ts', `export const x = ${code};`);
  const clocks = ['Date', 'setTimeout'].map(inTest);
  const [random, ofKeys] = [inTest('Math.random()'), inTest('Object.keys({})')];
  it('keeps clocks and chance out of the tests of these rooms too', () => {
    expect(allowedIn(clocks, GLOBALS)).toEqual([]);
    expect(rulesOf(random)).toContain(SYNTAX);
    expect(rulesOf(ofKeys)).toEqual([]);
  });
});

describe('everywhere', () => {
  it.each(inRooms(EVERY_ROOM, EVERYWHERE))('refuses %s', (_what, rule, paths) => {
    expect(allowedIn(paths, rule)).toEqual([]);
  });

  const element = `export const A = () => <p dangerouslySetInnerHTML={{ __html: '' }} />;`;
  const markup = place('ui/#.tsx', element);
  it('refuses markup in elements', () => {
    expect(rulesOf(markup)).toContain(SYNTAX);
  });
});

describe('the page', () => {
  it.each([
    ['text', place('ui/#.tsx', 'export const A = () => <p>Crash the leader</p>;')],
    ['an accessible name', place('ui/#.tsx', 'export const A = () => <p aria-label="Stage" />;')],
  ])('takes %s from the catalogue', (_what, path) => {
    expect(rulesOf(path)).toContain(SYNTAX);
  });

  const effect = `import { useEffect } from 'react';
export const useA = (a: number, f: (a: number) => void) => {
  useEffect(() => f(a), []);
};`;
  const hook = place('ui', effect);
  it('names all that an effect depends on', () => {
    expect(rulesOf(hook)).toContain('react-hooks(exhaustive-deps)');
  });

  const frames = 'export const x = [Date, performance, requestAnimationFrame, setTimeout];';
  const free = place('ui', frames);
  it('may use clocks and frames', () => {
    expect(rulesOf(free)).toEqual([]);
  });
});
