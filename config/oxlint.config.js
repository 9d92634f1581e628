/**
 * The style that is executed. Beside the usual rules: the determinism guard of the rooms that decide
 * a run, no markup from strings, no default exports, no visible string outside the catalogue.
 * `scripts/lint.test.ts` proves that each rule bites.
 */
import { sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'oxlint';

/** Rooms that decide a run: equal bits in every engine. */
const DECIDING = 'lib,engine,sdk,algorithms,workloads,properties,scenario,session,lab,fuzz'.split(
  ',',
);
/** Rooms that only draw or tell it: pure all the same, but free to use sines. */
const PURE = [...DECIDING, 'narration', 'scene', 'lessons'];
const TESTS = ['**/*.test.{ts,tsx}', '**/testing/**', '**/tests/**'];
const filesOf = (rooms) => rooms.map((room) => `src/${room}/**/*.{ts,tsx}`);

/** The functions of Math that every engine computes to the same bit, and its exact constants. */
const EXACT_MATH =
  '/^(floor|ceil|round|trunc|abs|min|max|imul|sign|sqrt|clz32|fround|PI|E|LN2|LN10|SQRT2)$/';

const NO_MARKUP = [
  {
    selector:
      'MemberExpression[property.name=/^(innerHTML|outerHTML|srcdoc)$/], MemberExpression[property.value=/^(innerHTML|outerHTML|srcdoc)$/]',
    message: 'Markup from strings is a way in: build elements.',
  },
  {
    selector:
      "Property[key.name='dangerouslySetInnerHTML'], Property[key.value='dangerouslySetInnerHTML'], JSXAttribute[name.name='dangerouslySetInnerHTML']",
    message: 'Markup from strings is a way in: build elements.',
  },
  {
    selector:
      'CallExpression[callee.property.name=/^(insertAdjacentHTML|html|createContextualFragment|setHTMLUnsafe|parseHTMLUnsafe|parseFromString)$/]',
    message: 'Markup from strings is a way in: build elements.',
  },
  {
    selector: "CallExpression[callee.object.name='document'][callee.property.name=/^writeln?$/]",
    message: 'Markup from strings is a way in: build elements.',
  },
  {
    selector:
      "CallExpression[callee.property.name=/^(setAttribute|setAttributeNS|attr)$/] > Literal[value='style']",
    message: 'Our policy refuses style attributes: set `element.style.x`.',
  },
];

const NO_DEFAULT_EXPORT = [
  {
    selector: "ExportDefaultDeclaration, ExportSpecifier[exported.name='default']",
    message: 'Export by name, so that a thing is called the same everywhere.',
  },
];

const NAMED_D3 = [
  {
    selector: "ImportDeclaration[source.value='d3'] > ImportNamespaceSpecifier",
    message: 'Import from d3 by name, so that only what is used is loaded.',
  },
];

const NO_CHANCE = [
  {
    selector: "MemberExpression[object.name='Math'][property.name='random']",
    message: 'Draw from a seeded stream.',
  },
];

const EXACT = [
  {
    selector: `MemberExpression[object.name='Math'][computed=false][property.name!=${EXACT_MATH}], MemberExpression[object.name='Math'][computed=true]`,
    message: 'Engines differ in the last bits of this: use integers, + - * /, floor, imul, sqrt.',
  },
  {
    selector: "VariableDeclarator[init.name='Math'], Property[value.name='Math']",
    message: 'Name the function where it is called (`Math.floor`), so that the guard sees it.',
  },
  {
    selector: "BinaryExpression[operator='**'], AssignmentExpression[operator='**=']",
    message: 'Engines differ in the last bits of a power: multiply.',
  },
];

const ORDERED = [
  {
    selector: 'CallExpression[callee.property.name=/^(sort|toSorted)$/][arguments.length=0]',
    message: 'Pass a comparator: the default order is that of strings.',
  },
  {
    selector: 'CallExpression[callee.property.name=/^(localeCompare|toLocale\\w+)$/]',
    message: 'The locale differs from machine to machine.',
  },
  {
    selector: 'ForInStatement',
    message: 'The order of keys must not decide anything: go through a list.',
  },
];

const NO_KEY_ORDER = [
  {
    selector:
      "CallExpression[callee.object.name='Object'][callee.property.name=/^(keys|values|entries|getOwnPropertyNames)$/]",
    message: 'The order of keys must not decide a run: go through a declared list.',
  },
];

const CATALOGUE = [
  {
    selector: 'JSXText[value=/[A-Za-z]{2}/]',
    message: 'A visible string comes from the catalogue: t(key).',
  },
  {
    selector:
      'JSXAttribute[name.name=/^(aria-label|aria-description|aria-roledescription|title|placeholder|alt|label)$/] > Literal[value=/[A-Za-z]{2}/]',
    message: 'A visible string comes from the catalogue: t(key).',
  },
];

const EVERYWHERE = [...NO_MARKUP, ...NO_DEFAULT_EXPORT, ...NAMED_D3];

/** What a room that decides or draws a run cannot reach: clocks, timers, chance, the page, the locale. */
const OUTSIDE = [
  ...'Date performance Intl crypto globalThis window self document navigator location history'.split(
    ' ',
  ),
  ...'setTimeout setInterval setImmediate clearTimeout clearInterval queueMicrotask'.split(' '),
  ...'requestAnimationFrame cancelAnimationFrame requestIdleCallback MessageChannel'.split(' '),
  ...'localStorage sessionStorage indexedDB caches fetch XMLHttpRequest WebSocket Worker'.split(
    ' ',
  ),
  ...'process Buffer require console WeakRef FinalizationRegistry eval Function'.split(' '),
].map((name) => ({ name, message: 'A run is decided by its scenario alone: take it as a value.' }));

const IMPORTS = {
  paths: [
    { name: 'zod', message: "Import 'zod/mini': the full one probes `new Function`." },
    { name: 'seedrandom', message: 'Its index seeds itself from the clock: use lib/alea.js.' },
  ],
};

/** What `categories.correctness` leaves out of ESLint's and typescript-eslint's recommendations. */
const RECOMMENDED = [
  'no-array-constructor no-case-declarations no-empty no-fallthrough no-prototype-builtins',
  'no-redeclare no-regex-spaces no-unexpected-multiline no-useless-assignment',
  'prefer-rest-params prefer-spread preserve-caught-error',
  'typescript/ban-ts-comment typescript/no-empty-object-type typescript/no-explicit-any',
  'typescript/no-namespace typescript/no-require-imports typescript/no-unnecessary-type-constraint',
  'typescript/no-unsafe-function-type',
].flatMap((line) => line.split(' '));

/** What it has beyond them: matters of taste, or wrong about types that are meant to be read. */
const BEYOND = [
  'typescript/no-base-to-string typescript/no-meaningless-void-operator',
  'typescript/no-misused-spread typescript/no-redundant-type-constituents',
  'typescript/require-array-sort-compare typescript/restrict-template-expressions',
  'typescript/unbound-method',
  'react/immutability react/incompatible-library react/purity react/refs react/set-state-in-effect',
].flatMap((line) => line.split(' '));

const syntax = (...lists) => ({ 'conclave/no-restricted-syntax': ['error', ...lists.flat()] });

/** The repository root, with glob metacharacters escaped. */
const ROOT_GLOB = fileURLToPath(new URL('..', import.meta.url))
  .replaceAll(sep, '/')
  .replaceAll(/[*?[\]{}!]/g, '\\$&');

/**
 * Oxlint matches files outside this folder by their absolute path. This lets the overrides below use paths relative to
 * the repository root.
 */
function anchorAtRoot({ files, excludeFiles = [], ...override }) {
  const anchor = (glob) => (glob.startsWith('**/') ? glob : ROOT_GLOB + glob);
  return { ...override, files: files.map(anchor), excludeFiles: excludeFiles.map(anchor) };
}

export default defineConfig({
  plugins: ['typescript', 'react'],
  jsPlugins: ['../scripts/lib/restrictedSyntax.mjs'],
  categories: { correctness: 'error' },
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  env: { builtin: true },
  rules: {
    ...Object.fromEntries(RECOMMENDED.map((rule) => [rule, 'error'])),
    ...Object.fromEntries(BEYOND.map((rule) => [rule, 'off'])),
    eqeqeq: 'error',
    'no-var': 'error',
    'prefer-const': 'error',
    'no-eval': 'error',
    'no-implied-eval': 'error',
    'no-new-func': 'error',
    'no-warning-comments': ['error', { terms: ['todo', 'fixme', 'xxx'] }],
    'no-restricted-imports': ['error', IMPORTS],
    ...syntax(EVERYWHERE),
    'no-unused-vars': [
      'error',
      { argsIgnorePattern: '^_', varsIgnorePattern: '^_', destructuredArrayIgnorePattern: '^_' },
    ],
  },
  overrides: [
    {
      files: ['**/*.{ts,tsx}'],
      rules: {
        'typescript/consistent-type-imports': ['error', { fixStyle: 'separate-type-imports' }],
        'typescript/await-thenable': 'error',
        'typescript/no-floating-promises': 'error',
        'typescript/no-misused-promises': ['error', { checksVoidReturn: { attributes: false } }],
        'typescript/no-for-in-array': 'error',
        'typescript/only-throw-error': 'error',
        'typescript/switch-exhaustiveness-check': [
          'error',
          { considerDefaultExhaustiveForUnions: true },
        ],
      },
    },
    { files: ['src/**/*.{ts,tsx}'], rules: { 'no-console': 'error' } },
    {
      files: ['src/ui/**/*.{ts,tsx}', 'src/main.tsx'],
      rules: {
        'react/rules-of-hooks': 'error',
        'react/exhaustive-deps': 'error',
        'react/set-state-in-render': 'error',
        'react/static-components': 'error',
        ...syntax(EVERYWHERE, NO_CHANCE, CATALOGUE),
      },
    },
    {
      files: [...filesOf(['render', 'i18n', 'cli']), 'bench/**'],
      rules: syntax(EVERYWHERE, NO_CHANCE),
    },
    { files: ['src/cli/**'], rules: { 'no-console': 'off' } },
    {
      files: filesOf(['narration', 'scene', 'lessons']),
      excludeFiles: TESTS,
      rules: {
        'no-restricted-globals': ['error', ...OUTSIDE],
        ...syntax(EVERYWHERE, NO_CHANCE, ORDERED),
      },
    },
    {
      files: filesOf(DECIDING),
      excludeFiles: TESTS,
      rules: {
        'no-restricted-globals': ['error', ...OUTSIDE],
        ...syntax(EVERYWHERE, EXACT, ORDERED),
      },
    },
    {
      // Faces and presets are data about an algorithm, read after the run is decided.
      files: filesOf(['engine', 'sdk', 'algorithms']),
      excludeFiles: [
        ...TESTS,
        'src/algorithms/*/{presentation,properties,fuzz}/**',
        'src/algorithms/*/scenarios.ts',
      ],
      rules: syntax(EVERYWHERE, EXACT, ORDERED, NO_KEY_ORDER),
    },
    {
      // A test may read files and compute as it likes, but a run that is asked twice answers the same.
      files: PURE.flatMap((room) => TESTS.map((test) => `src/${room}/${test}`)),
      rules: {
        'no-restricted-globals': [
          'error',
          ...OUTSIDE.filter(({ name }) =>
            /^(Date|performance|set\w+|requestAnimationFrame|queueMicrotask|fetch)$/.test(name),
          ),
        ],
        ...syntax(EVERYWHERE, NO_CHANCE),
      },
    },
    {
      // Nothing checks the types of these, so a name that does not exist must be found here.
      files: ['**/*.{js,cjs}'],
      env: { node: true },
      rules: { 'no-undef': 'error' },
    },
    {
      // What a tool reads must be a default export.
      files: ['**/*.config.{ts,js}', 'src/lib/alea.d.ts', 'scripts/lib/restrictedSyntax.mjs'],
      rules: { ...syntax(NO_MARKUP), 'typescript/consistent-type-imports': 'off' },
    },
  ].map(anchorAtRoot),
});
