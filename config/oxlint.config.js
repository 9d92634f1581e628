/**
 * Lint rules. Besides the usual ones, they keep the simulation deterministic and forbid HTML from strings, default
 * exports and hard-coded UI text. `scripts/lint.test.ts` checks that the custom rules report violations.
 */
import { sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'oxlint';

/** Modules that determine the outcome of a run. They must give bit-identical results in every JavaScript engine. */
const DETERMINISTIC_MODULES =
  'lib,engine,sdk,algorithms,workloads,properties,scenario,programs,measure,session,experiments,fuzz,assignments,grading'.split(
    ',',
  );
/** Adds the modules that only draw or describe a run. They are pure too, but may use inexact math such as `Math.sin`. */
const PURE_MODULES = [...DETERMINISTIC_MODULES, 'narration', 'comments', 'drawing', 'lessons'];
const TESTS = ['**/*.test.{ts,tsx}', '**/testing/**', '**/tests/**'];
const getModuleGlobs = (modules) => modules.map((name) => `src/${name}/**/*.{ts,tsx}`);

/** The members of Math that give bit-identical results in every JavaScript engine. */
const EXACT_MATH =
  '/^(floor|ceil|round|trunc|abs|min|max|imul|sign|sqrt|clz32|fround|PI|E|LN2|LN10|SQRT2)$/';

const NO_MARKUP = [
  {
    selector:
      'MemberExpression[property.name=/^(innerHTML|outerHTML|srcdoc)$/], MemberExpression[property.value=/^(innerHTML|outerHTML|srcdoc)$/]',
    message: 'HTML built from strings allows script injection. Create elements instead.',
  },
  {
    selector:
      "Property[key.name='dangerouslySetInnerHTML'], Property[key.value='dangerouslySetInnerHTML'], JSXAttribute[name.name='dangerouslySetInnerHTML']",
    message: 'HTML built from strings allows script injection. Create elements instead.',
  },
  {
    selector:
      'CallExpression[callee.property.name=/^(insertAdjacentHTML|html|createContextualFragment|setHTMLUnsafe|parseHTMLUnsafe|parseFromString)$/]',
    message: 'HTML built from strings allows script injection. Create elements instead.',
  },
  {
    selector: "CallExpression[callee.object.name='document'][callee.property.name=/^writeln?$/]",
    message: 'HTML built from strings allows script injection. Create elements instead.',
  },
  {
    selector:
      "CallExpression[callee.property.name=/^(setAttribute|setAttributeNS|attr)$/] > Literal[value='style']",
    message: 'The Content Security Policy blocks style attributes. Set `element.style.x` instead.',
  },
];

const NO_DEFAULT_EXPORT = [
  {
    selector: "ExportDefaultDeclaration, ExportSpecifier[exported.name='default']",
    message: 'Use a named export, so that every importer uses the same name.',
  },
];

const NAMED_D3 = [
  {
    selector: "ImportDeclaration[source.value='d3'] > ImportNamespaceSpecifier",
    message: 'Use named imports from d3, so that unused code is not bundled.',
  },
];

const NO_MATH_RANDOM = [
  {
    selector: "MemberExpression[object.name='Math'][property.name='random']",
    message: 'Math.random is not reproducible. Use a seeded random stream.',
  },
];

const EXACT_MATH_ONLY = [
  {
    selector: `MemberExpression[object.name='Math'][computed=false][property.name!=${EXACT_MATH}], MemberExpression[object.name='Math'][computed=true]`,
    message:
      'The result may differ between JavaScript engines. Use integers, + - * /, floor, imul or sqrt.',
  },
  {
    selector: "VariableDeclarator[init.name='Math'], Property[value.name='Math']",
    message:
      'Do not alias or destructure Math. Call `Math.floor` directly, so that the linter can check it.',
  },
  {
    selector: "BinaryExpression[operator='**'], AssignmentExpression[operator='**=']",
    message: 'The result of ** may differ between JavaScript engines. Multiply instead.',
  },
];

const STABLE_ORDER = [
  {
    selector: 'CallExpression[callee.property.name=/^(sort|toSorted)$/][arguments.length=0]',
    message: 'Pass a comparator. By default, values are sorted as strings.',
  },
  {
    selector: 'CallExpression[callee.property.name=/^(localeCompare|toLocale\\w+)$/]',
    message: 'The result depends on the locale, which differs between machines.',
  },
  {
    selector: 'ForInStatement',
    message: 'Do not depend on the order of object keys. Iterate over an array instead.',
  },
];

const NO_KEY_ORDER = [
  {
    selector:
      "CallExpression[callee.object.name='Object'][callee.property.name=/^(keys|values|entries|getOwnPropertyNames)$/]",
    message:
      'A run must not depend on the order of object keys. Iterate over a declared array instead.',
  },
];

const NO_HARD_CODED_TEXT = [
  {
    selector: 'JSXText[value=/[A-Za-z]{2}/]',
    message: 'Put UI text in the translation catalog and use t(key).',
  },
  {
    selector:
      'JSXAttribute[name.name=/^(aria-label|aria-description|aria-roledescription|title|placeholder|alt|label)$/] > Literal[value=/[A-Za-z]{2}/]',
    message: 'Put UI text in the translation catalog and use t(key).',
  },
];

const EVERYWHERE = [...NO_MARKUP, ...NO_DEFAULT_EXPORT, ...NAMED_D3];

/** Globals that pure modules must not use: clocks, timers, randomness, the DOM, I/O and the locale. */
const IMPURE_GLOBALS = [
  ...'Date performance Intl crypto globalThis window self document navigator location history'.split(
    ' ',
  ),
  ...'setTimeout setInterval setImmediate clearTimeout clearInterval queueMicrotask'.split(' '),
  ...'requestAnimationFrame cancelAnimationFrame requestIdleCallback MessageChannel'.split(' '),
  ...'localStorage sessionStorage indexedDB caches fetch XMLHttpRequest WebSocket Worker'.split(
    ' ',
  ),
  ...'process Buffer require console WeakRef FinalizationRegistry eval Function'.split(' '),
].map((name) => ({
  name,
  message: 'A run must depend only on its scenario. Pass this value in as an argument.',
}));

const RESTRICTED_IMPORTS = {
  paths: [
    {
      name: 'zod',
      message:
        "Import 'zod/mini'. The full package calls `new Function`, which the Content Security Policy blocks.",
    },
    {
      name: 'seedrandom',
      message:
        'The main module seeds itself from the clock. Import seedrandom/lib/alea.js instead.',
    },
  ],
};

/** Rules that ESLint and typescript-eslint recommend, but that `categories.correctness` does not include. */
const RECOMMENDED = [
  'no-array-constructor no-case-declarations no-empty no-fallthrough no-prototype-builtins',
  'no-redeclare no-regex-spaces no-unexpected-multiline no-useless-assignment',
  'prefer-rest-params prefer-spread preserve-caught-error',
  'typescript/ban-ts-comment typescript/no-empty-object-type typescript/no-explicit-any',
  'typescript/no-namespace typescript/no-require-imports typescript/no-unnecessary-type-constraint',
  'typescript/no-unsafe-function-type',
].flatMap((line) => line.split(' '));

/** Rules in `categories.correctness` that are matters of taste or give false positives here. */
const DISABLED = [
  'typescript/no-base-to-string typescript/no-meaningless-void-operator',
  'typescript/no-misused-spread typescript/no-redundant-type-constituents',
  'typescript/require-array-sort-compare typescript/restrict-template-expressions',
  'typescript/unbound-method',
  'react/immutability react/incompatible-library react/purity react/refs react/set-state-in-effect',
  'vitest/no-conditional-expect vitest/prefer-snapshot-hint vitest/require-mock-type-parameters',
  'vitest/no-conditional-tests vitest/no-standalone-expect vitest/valid-title',
].flatMap((line) => line.split(' '));

const restrictSyntax = (...lists) => ({
  'conclave/no-restricted-syntax': ['error', ...lists.flat()],
});

const ROUTER_ONLY = [{ name: 'history', message: 'Use app.router.' }];
const RAW_STORAGE = ['localStorage', 'sessionStorage'].map((name) => ({
  name,
  message: 'Declare the value with lib/storedStore.ts.',
}));

const restrictWindow = (globals) => ({
  'no-restricted-globals': ['error', ...globals],
  'no-restricted-properties': [
    'error',
    ...globals.map(({ name, message }) => ({ object: 'window', property: name, message })),
  ],
});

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
  plugins: ['typescript', 'react', 'vitest'],
  jsPlugins: ['../scripts/lib/restrictedSyntax.mjs'],
  categories: { correctness: 'error' },
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  env: { builtin: true },
  // Users' programs, which follow their own API.
  ignorePatterns: ['**/examples/programs/**'],
  rules: {
    ...Object.fromEntries(RECOMMENDED.map((rule) => [rule, 'error'])),
    ...Object.fromEntries(DISABLED.map((rule) => [rule, 'off'])),
    eqeqeq: 'error',
    'no-var': 'error',
    'prefer-const': 'error',
    'no-eval': 'error',
    'no-implied-eval': 'error',
    'no-new-func': 'error',
    'no-warning-comments': ['error', { terms: ['todo', 'fixme', 'xxx'] }],
    'vitest/valid-expect': ['error', { maxArgs: 2 }],
    'vitest/expect-expect': [
      'error',
      { assertFunctionNames: ['expect*', 'check*', 'fc.assert', 'takeStep'] },
    ],
    'no-restricted-imports': ['error', RESTRICTED_IMPORTS],
    ...restrictSyntax(EVERYWHERE),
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
        ...restrictSyntax(EVERYWHERE, NO_MATH_RANDOM, NO_HARD_CODED_TEXT),
      },
    },
    {
      files: [...getModuleGlobs(['render', 'i18n', 'cli']), 'bench/**'],
      rules: restrictSyntax(EVERYWHERE, NO_MATH_RANDOM),
    },
    {
      files: ['src/ui/**/*.{ts,tsx}', 'src/main.tsx'],
      excludeFiles: ['src/ui/app/router/browserHistory.ts'],
      rules: restrictWindow(ROUTER_ONLY),
    },
    {
      files: ['src/ui/**/*.{ts,tsx}', 'src/main.tsx'],
      excludeFiles: ['src/ui/app/router/browserHistory.ts', ...TESTS],
      rules: restrictWindow([...ROUTER_ONLY, ...RAW_STORAGE]),
    },
    { files: ['src/cli/**'], rules: { 'no-console': 'off' } },
    {
      files: getModuleGlobs(['narration', 'comments', 'drawing', 'lessons']),
      excludeFiles: TESTS,
      rules: {
        'no-restricted-globals': ['error', ...IMPURE_GLOBALS],
        ...restrictSyntax(EVERYWHERE, NO_MATH_RANDOM, STABLE_ORDER),
      },
    },
    {
      files: getModuleGlobs(DETERMINISTIC_MODULES),
      excludeFiles: TESTS,
      rules: {
        'no-restricted-globals': ['error', ...IMPURE_GLOBALS],
        ...restrictSyntax(EVERYWHERE, EXACT_MATH_ONLY, STABLE_ORDER),
      },
    },
    {
      // These files describe or check an algorithm, so key order in them cannot change a run.
      files: getModuleGlobs(['engine', 'sdk', 'algorithms']),
      excludeFiles: [
        ...TESTS,
        'src/algorithms/*/{presentation,properties,fuzz}/**',
        'src/algorithms/*/{scenarios,plainRules}.ts',
      ],
      rules: restrictSyntax(EVERYWHERE, EXACT_MATH_ONLY, STABLE_ORDER, NO_KEY_ORDER),
    },
    {
      // Tests may read files and use any math, but must not depend on time or randomness.
      files: PURE_MODULES.flatMap((name) => TESTS.map((test) => `src/${name}/${test}`)),
      rules: {
        'no-restricted-globals': [
          'error',
          ...IMPURE_GLOBALS.filter(({ name }) =>
            /^(Date|performance|set\w+|requestAnimationFrame|queueMicrotask|fetch)$/.test(name),
          ),
        ],
        ...restrictSyntax(EVERYWHERE, NO_MATH_RANDOM),
      },
    },
    {
      // These files are not type-checked, so the linter has to catch undefined names.
      files: ['**/*.{js,cjs}'],
      env: { node: true },
      rules: { 'no-undef': 'error' },
    },
    {
      // Tools require a default export from these files.
      files: [
        '**/*.config.{ts,js}',
        'src/lib/alea.d.ts',
        'src/programs/rawImports.d.ts',
        'scripts/lib/restrictedSyntax.mjs',
      ],
      rules: { ...restrictSyntax(NO_MARKUP), 'typescript/consistent-type-imports': 'off' },
    },
    {
      // A program is a default export, and the template names the parameters that students will need.
      files: ['examples/programs/*.js'],
      rules: { ...restrictSyntax(NO_MARKUP), 'no-unused-vars': ['error', { args: 'none' }] },
    },
  ].map(anchorAtRoot),
});
