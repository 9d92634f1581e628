/**
 * Checks that each custom lint rule reports a violating snippet in the modules where it applies, and not elsewhere.
 *
 * @module-tag full
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ROOT, resolveTool } from './lib/project.mjs';

/** Snippets by path. They are all linted in one run, with the project's configuration. */
const snippets = new Map<string, string>();
/** The violated rules by path. */
const violations = new Map<string, Set<string>>();

/** Adds a snippet to a module, or at a file path in which `#` is replaced by a unique name. Returns the path. */
function addSnippet(location: string, code: string): string {
  const path = posix.join('src', /\.\w+$/.test(location) ? location : `${location}/#.ts`);
  const uniquePath = path.replace('#', `snippet${snippets.size}`);
  snippets.set(uniquePath, `${code}\n`);
  return uniquePath;
}

const getViolatedRules = (path: string): readonly string[] => [...(violations.get(path) ?? [])];

const SYNTAX = 'conclave(no-restricted-syntax)';
const GLOBALS = 'eslint(no-restricted-globals)';
const DETERMINISTIC_MODULES =
  'lib engine algorithms/raft workloads properties scenario session experiments'.split(' ');
const DRAWING_MODULES = ['narration', 'drawing', 'lessons'];
const ALL_MODULES = [
  ...DETERMINISTIC_MODULES,
  ...DRAWING_MODULES,
  'render',
  'i18n',
  'ui/features/stage',
  'cli',
  '../bench',
];

type Case = readonly [description: string, code: string, rule: string];

const INEXACT: readonly Case[] = [
  ...'sin cos tan exp log log2 log10 log1p expm1 pow hypot cbrt atan atan2 sinh random'
    .split(' ')
    .map((name): Case => [`Math.${name}`, `export const x = Math.${name}(1, 2);`, SYNTAX]),
  ['a computed member of Math', `const f = 'sin';\nexport const x = Math[f](1);`, SYNTAX],
  ['destructuring Math', 'export const { sin } = Math;', SYNTAX],
  ['the ** operator', 'export const x = 2 ** 3;', SYNTAX],
  ['the **= operator', 'export let x = 2;\nx **= 3;', SYNTAX],
];

const UNORDERED: readonly Case[] = [
  ['sort without comparator', 'export const x = [2, 1].sort();', SYNTAX],
  ['toSorted without comparator', 'export const x = [2, 1].toSorted();', SYNTAX],
  ['localeCompare', `export const x = 'a'.localeCompare('b');`, SYNTAX],
  ['toLocaleString', 'export const x = (1).toLocaleString();', SYNTAX],
  ['for in', 'export const x = [];\nfor (const key in { a: 1 }) x.push(key);', SYNTAX],
];

const IMPURE_GLOBALS: readonly Case[] = [
  ...'Date performance Intl crypto globalThis window document navigator setTimeout setInterval'
    .concat(' requestAnimationFrame queueMicrotask localStorage sessionStorage indexedDB fetch')
    .concat(' process console Worker')
    .split(' ')
    .map((name): Case => [name, `export const x = ${name};`, GLOBALS]),
];

const EVERYWHERE: readonly Case[] = [
  ['innerHTML', `export const f = (e) => (e.innerHTML = '');`, SYNTAX],
  ['innerHTML in brackets', `export const f = (e) => (e['innerHTML'] = '');`, SYNTAX],
  ['outerHTML', 'export const f = (e) => e.outerHTML;', SYNTAX],
  ['insertAdjacentHTML', `export const f = (e) => e.insertAdjacentHTML('beforeend', '');`, SYNTAX],
  ['.html()', `export const f = (e) => e.html('<b>');`, SYNTAX],
  ['a style attribute', `export const f = (e) => e.setAttribute('style', '');`, SYNTAX],
  ['a style attribute of d3', `export const f = (e) => e.attr('style', '');`, SYNTAX],
  ['dangerouslySetInnerHTML', 'export const x = { dangerouslySetInnerHTML: {} };', SYNTAX],
  ['a default export', 'export default 1;', SYNTAX],
  ['an export renamed to default', 'const x = 1;\nexport { x as default };', SYNTAX],
  ['a namespace import of d3', `import * as d3 from 'd3';\nexport const x = d3;`, SYNTAX],
  ['any', 'export const f = (e: any) => e;', 'typescript(no-explicit-any)'],
  [
    'a type imported as a value',
    `import { A } from './a';\nexport const f = (a: A) => a;`,
    'typescript(consistent-type-imports)',
  ],
  ['full zod', `import { z } from 'zod';\nexport const x = z;`, 'eslint(no-restricted-imports)'],
  ['a warning comment', '// TODO later\nexport const x = 1;', 'eslint(no-warning-comments)'],
  ['eval', `export const x = eval('1');`, 'eslint(no-eval)'],
  [
    'a floating promise',
    'const f = async () => 1;\nexport const g = () => {\n  f();\n};',
    'typescript(no-floating-promises)',
  ],
  [
    'a non-exhaustive switch',
    `export const f = (a: 'x' | 'y') => {\n  switch (a) {\n    case 'x':\n      return 1;\n  }\n};`,
    'typescript(switch-exhaustiveness-check)',
  ],
];

/** Adds each case to each module, and returns rows of [description, rule, paths]. */
const addToModules = (modules: readonly string[], cases: readonly Case[]) =>
  cases.map(
    ([description, code, rule]) =>
      [description, rule, modules.map((name) => addSnippet(name, code))] as const,
  );

const findUnreported = (paths: readonly string[], rule: string): readonly string[] =>
  paths.filter((path) => !getViolatedRules(path).includes(rule));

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
    violations.set(filename, (violations.get(filename) ?? new Set()).add(code));
  }
});

describe('the determinism rules', () => {
  it.each(addToModules(DETERMINISTIC_MODULES, INEXACT))(
    'reject %s in deterministic modules',
    (_description, rule, paths) => {
      expect(findUnreported(paths, rule)).toEqual([]);
    },
  );

  it.each(
    addToModules([...DETERMINISTIC_MODULES, ...DRAWING_MODULES], [...UNORDERED, ...IMPURE_GLOBALS]),
  )('reject %s in pure modules', (_description, rule, paths) => {
    expect(findUnreported(paths, rule)).toEqual([]);
  });

  const sine = addSnippet('drawing', 'export const x = Math.sin(1);');
  const randomInScene = addSnippet('drawing', 'export const x = Math.random();');
  it('allow Math.sin but not Math.random in drawing modules', () => {
    expect(getViolatedRules(sine)).toEqual([]);
    expect(getViolatedRules(randomInScene)).toContain(SYNTAX);
  });

  const keys = 'export const x = Object.keys({});';
  const keyed = ['engine', 'algorithms/raft/index.ts'].map((location) =>
    addSnippet(location, keys),
  );
  const unkeyed = ['algorithms/raft/presentation/index.ts', 'scenario'].map((location) =>
    addSnippet(location, keys),
  );
  it('reject Object.keys in the engine and handlers, but not in presentation code', () => {
    expect(findUnreported(keyed, SYNTAX)).toEqual([]);
    expect(unkeyed.map(getViolatedRules)).toEqual([[], []]);
  });

  const exact =
    'export const x = [3, 1].sort((a, b) => a - b).map((v) => Math.floor(Math.sqrt(v)));';
  const exactPaths = DETERMINISTIC_MODULES.map((name) => addSnippet(name, exact));
  it('allow math that is exact in every JavaScript engine', () => {
    expect(exactPaths.flatMap(getViolatedRules)).toEqual([]);
  });

  const inTest = (code: string): string =>
    addSnippet('engine/#.test.ts', `export const x = ${code};`);
  const clocks = ['Date', 'setTimeout'].map(inTest);
  const [random, ofKeys] = [inTest('Math.random()'), inTest('Object.keys({})')];
  it('reject clocks and Math.random in tests of pure modules', () => {
    expect(findUnreported(clocks, GLOBALS)).toEqual([]);
    expect(getViolatedRules(random)).toContain(SYNTAX);
    expect(getViolatedRules(ofKeys)).toEqual([]);
  });
});

describe('every module', () => {
  it.each(addToModules(ALL_MODULES, EVERYWHERE))('must not use %s', (_description, rule, paths) => {
    expect(findUnreported(paths, rule)).toEqual([]);
  });

  const element = `export const A = () => <p dangerouslySetInnerHTML={{ __html: '' }} />;`;
  const markup = addSnippet('ui/#.tsx', element);
  it('must not use dangerouslySetInnerHTML in JSX', () => {
    expect(getViolatedRules(markup)).toContain(SYNTAX);
  });
});

describe('a test', () => {
  it.each(
    [
      ['without an assertion', 'Number(1)', 'vitest(expect-expect)'],
      ['with an assertion that has no matcher', 'expect(1).toBeNull', 'vitest(valid-expect)'],
    ].map(([description, body, rule]) => ({
      description,
      rule,
      path: addSnippet(
        'ui/#.test.ts',
        `import { expect, it } from 'vitest';\nit('x', () => ${body});`,
      ),
    })),
  )('is rejected $description', ({ path, rule }) => {
    expect(getViolatedRules(path)).toContain(rule);
  });
});

describe('the UI', () => {
  it.each([
    ['text', addSnippet('ui/#.tsx', 'export const A = () => <p>Crash the leader</p>;')],
    [
      'an accessible name',
      addSnippet('ui/#.tsx', 'export const A = () => <p aria-label="Stage" />;'),
    ],
  ])('must not hard-code %s', (_description, path) => {
    expect(getViolatedRules(path)).toContain(SYNTAX);
  });

  const effect = `import { useEffect } from 'react';
export const useA = (a: number, f: (a: number) => void) => {
  useEffect(() => f(a), []);
};`;
  const hook = addSnippet('ui', effect);
  it('must list all dependencies of an effect', () => {
    expect(getViolatedRules(hook)).toContain('react-hooks(exhaustive-deps)');
  });

  const frames = 'export const x = [Date, performance, requestAnimationFrame, setTimeout];';
  const free = addSnippet('ui', frames);
  it('may use clocks and animation frames', () => {
    expect(getViolatedRules(free)).toEqual([]);
  });
});

const rawStorage = ['localStorage', 'window.sessionStorage'].map((area) =>
  addSnippet('ui/features/stage', `export const x = ${area}.getItem('a');`),
);
it('rejects raw storage in the page', () => {
  expect(rawStorage.map(getViolatedRules)).toEqual([
    [GLOBALS],
    ['eslint(no-restricted-properties)'],
  ]);
});
