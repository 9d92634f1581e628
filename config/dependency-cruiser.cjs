/**
 * Who may import whom. The table is the one of ARCHITECTURE.md; anything absent from it is forbidden.
 * `scripts/importRules.test.ts` proves that each border bites.
 */

/** The types every room shares: they may be imported by all, as types only. */
const SHARED_TYPES = '^src/(engine/protocol|scenario/types)\\.ts$';
const SESSION_TYPES = '^src/session/types\\.ts$';
const REGISTRY = '^src/algorithms/registry\\.ts$';
/** A run as an embedded part sees it: pure, for whoever judges or explains that part. */
const INSIDE = '^src/engine/inside\\.ts$';
/** Why a command did nothing, in words. */
const MISSED = '^src/engine/missed\\.ts$';
const WORKLOAD_TYPES = '^src/workloads/[^/]+/protocol/types\\.ts$';
const ALGORITHM_TYPES = '^src/algorithms/[^/]+/protocol/.*types\\.ts$';
/** The folders of an algorithm or workload that check it, and so have rules of their own. */
const CHECKS = '^src/(algorithms|workloads)/[^/]+/(properties|fuzz)/';

/** Tests, and the helpers in `testing/` that only tests use. */
const TESTS = '(\\.test\\.tsx?$|/testing/|/tests/)';

/**
 * The packages that the page is made of. All is built before it ships, so package.json has every package among those
 * for development, and nothing else would tell these from tools.
 */
const PAGE_PACKAGES = [
  ...['react', 'react-dom', 'react-aria-components', '@tanstack/react-virtual', 'lucide-react'],
  ...['i18next', 'react-i18next', 'minisearch', 'tinykeys', 'zustand', 'fflate', 'd3'],
  ...['mediabunny', 'gifenc'],
  '@fontsource-variable',
];

const room = (name) => `^src/${name}/`;
const rooms = (...names) => names.map(room);

/** The rooms in the order of the table: what each may import of ours, and which packages. */
const TABLE = {
  lib: { ours: [], packages: ['seedrandom', 'fflate'] },
  engine: { ours: [SHARED_TYPES, ...rooms('lib')], packages: [] },
  sdk: { ours: [SHARED_TYPES, ...rooms('lib')], packages: [] },
  workloads: { ours: [SHARED_TYPES, ...rooms('sdk', 'lib')], packages: [] },
  properties: {
    ours: [SHARED_TYPES, INSIDE, REGISTRY, ALGORITHM_TYPES, WORKLOAD_TYPES, ...rooms('lib')],
    packages: [],
  },
  scenario: {
    ours: [SHARED_TYPES, REGISTRY, ...rooms('engine', 'workloads', 'lib')],
    packages: ['zod', 'fflate', 'jsonc-parser'],
  },
  session: {
    ours: [SHARED_TYPES, ...rooms('engine', 'scenario', 'properties', 'lib')],
    packages: [],
  },
  lab: {
    ours: [SHARED_TYPES, ...rooms('session', 'scenario', 'engine', 'properties', 'lib')],
    packages: [],
  },
  fuzz: {
    ours: [
      SHARED_TYPES,
      ...rooms('session', 'scenario', 'engine', 'workloads', 'properties', 'lib'),
    ],
    packages: [],
  },
  narration: { ours: [SHARED_TYPES, SESSION_TYPES, MISSED, ...rooms('lib')], packages: [] },
  scene: { ours: [SHARED_TYPES, SESSION_TYPES, ...rooms('narration', 'lib')], packages: ['d3'] },
  render: { ours: [SHARED_TYPES, ...rooms('scene', 'lib')], packages: ['react'] },
  i18n: {
    ours: [SHARED_TYPES, ...rooms('session', 'narration')],
    packages: ['i18next', 'react-i18next'],
  },
  styles: { ours: [], packages: [] },
  export: {
    ours: [
      SHARED_TYPES,
      ...rooms('session', 'narration', 'scene', 'render', 'i18n', 'styles', 'lib'),
    ],
    packages: [
      ...['react', 'i18next', '@fontsource-variable', 'stylis', 'css-select', 'css-what'],
      ...['domhandler', 'domutils', 'dom-serializer'],
    ],
  },
  lessons: {
    ours: [SHARED_TYPES, REGISTRY, ...rooms('scenario', 'session', 'properties', 'lib')],
    packages: ['d3', 'htmlparser2'],
  },
  ui: {
    ours: [
      SHARED_TYPES,
      REGISTRY,
      ...rooms('lib', 'workloads', 'properties', 'scenario', 'session', 'lab', 'narration'),
      ...rooms('scene', 'render', 'export', 'lessons', 'i18n', 'styles'),
    ],
    packages: null,
  },
  cli: {
    ours: [
      SHARED_TYPES,
      REGISTRY,
      ...rooms('scenario', 'session', 'lab', 'narration', 'lessons', 'properties', 'workloads'),
      ...rooms('export', 'fuzz'),
    ],
    packages: ['commander', 'uqr'],
  },
};

/** Tests of these rooms set up whole runs, so they may reach every room without a page. */
const RUNNERS =
  'sdk|algorithms|workloads|properties|scenario|session|lab|fuzz|narration|scene|lessons|cli|tests';
const RUNNABLE = [room('lib'), room('engine'), room(`(${RUNNERS})`)];

const tableRules = Object.entries(TABLE).map(([name, { ours }]) => ({
  name: `table-${name}`,
  comment: `${name} imports only what the table of rooms allows it.`,
  severity: 'error',
  from: { path: room(name), pathNot: [TESTS, CHECKS] },
  to: { path: '^src/', pathNot: [room(name), ...ours] },
}));

const packageRules = Object.entries({ ...TABLE, algorithms: { packages: [] } })
  .filter(([, { packages }]) => packages !== null)
  .map(([name, { packages }]) => ({
    name: `packages-${name}`,
    comment: `${name} uses no package but: ${packages.join(', ') || 'none'}.`,
    severity: 'error',
    from: { path: room(name), pathNot: TESTS },
    to: {
      dependencyTypes: ['npm', 'npm-dev', 'npm-optional', 'npm-peer', 'npm-no-pkg', 'npm-unknown'],
      pathNot: packages.map((one) => `node_modules/(@types/)?${one}/`),
    },
  }));

const algorithmRules = [
  {
    name: 'table-algorithms',
    comment:
      'An algorithm imports protocol types, algorithms/shared, lib, itself, and of another algorithm its index, its types or what it offers for embedding.',
    severity: 'error',
    from: { path: '^src/algorithms/([^/]+)/', pathNot: [TESTS, CHECKS, '^src/algorithms/shared/'] },
    to: {
      path: '^src/',
      pathNot: [
        SHARED_TYPES,
        INSIDE,
        '^src/algorithms/$1/',
        '^src/algorithms/shared/',
        '^src/algorithms/[^/]+/(index|embedded)\\.ts$',
        ALGORITHM_TYPES,
        ...rooms('sdk', 'lib'),
      ],
    },
  },
  {
    name: 'properties-are-independent',
    comment: 'A checker shares no code with the handlers that it checks, only their types.',
    severity: 'error',
    from: { path: '^src/(algorithms|workloads)/[^/]+/properties/' },
    to: {
      path: '^src/',
      pathNot: [SHARED_TYPES, INSIDE, ALGORITHM_TYPES, WORKLOAD_TYPES, '/properties/', room('lib')],
    },
  },
  {
    name: 'fuzz-definitions',
    comment:
      'Mutants, fault experiments and coverage goals import their own algorithm and the fuzzer.',
    severity: 'error',
    from: { path: '^src/(algorithms|workloads)/([^/]+)/fuzz/' },
    to: {
      path: '^src/',
      pathNot: [SHARED_TYPES, '^src/$1/$2/', ...rooms('fuzz', 'properties', 'lib')],
    },
  },
  {
    name: 'checks-load-separately',
    comment: 'An algorithm or workload does not import its own properties or mutants.',
    severity: 'error',
    from: { path: '^src/', pathNot: [TESTS, CHECKS] },
    to: { path: CHECKS },
  },
  {
    name: 'table-algorithms-shared',
    comment: 'algorithms/shared knows no algorithm.',
    severity: 'error',
    from: { path: '^src/algorithms/shared/', pathNot: TESTS },
    to: {
      path: '^src/',
      pathNot: [SHARED_TYPES, INSIDE, '^src/algorithms/shared/', ...rooms('sdk', 'lib')],
    },
  },
  {
    name: 'table-registry',
    comment: 'The registry knows each folder by its index only.',
    severity: 'error',
    from: { path: REGISTRY },
    to: { path: '^src/', pathNot: [SHARED_TYPES, '^src/algorithms/[^/]+/(index|running)\\.ts$'] },
  },
  {
    name: 'registry-lazy',
    comment: 'An algorithm is loaded when it is wanted: () => import(...).',
    severity: 'error',
    from: { path: REGISTRY },
    to: {
      path: '^src/algorithms/[^/]+/(index|running)\\.ts$',
      dynamic: false,
      dependencyTypesNot: ['type-only'],
    },
  },
];

/** The layers of `src/ui`, lowest first, each with the layers that it may import. */
const UI_LAYERS = {
  lib: [],
  components: ['lib'],
  state: ['lib'],
  features: ['lib', 'components', 'state'],
  app: ['lib', 'components', 'state', 'features'],
};

const uiLayer = (name) => `^src/ui/${name}/`;

const uiRules = [
  ...Object.entries(UI_LAYERS).map(([name, allowed]) => ({
    name: `ui-layer-${name}`,
    comment: `Within ui, ${name} may import: ${[name, ...allowed].join(', ')}.`,
    severity: 'error',
    from: { path: uiLayer(name) },
    to: { path: '^src/ui/', pathNot: [name, ...allowed].map(uiLayer) },
  })),
  {
    name: 'ui-no-folder-cycle',
    comment: 'Folders in ui form no cycle. Type imports, dynamic imports and tests count.',
    severity: 'error',
    scope: 'folder',
    from: { path: '^src/ui/' },
    to: { circular: true },
  },
  {
    name: 'ui-no-subfolder-import',
    comment:
      'A file does not import from a subfolder of its own folder. The cycle rule cannot see such imports.',
    severity: 'error',
    from: { path: '^(src/ui/.+)/[^/]+$' },
    to: { path: '^$1/[^/]+/' },
  },
  {
    name: 'ui-stores-without-react',
    comment: 'Stores hold plain data and do not depend on React.',
    severity: 'error',
    from: { path: uiLayer('state/stores'), pathNot: TESTS },
    to: { path: 'node_modules/', pathNot: 'node_modules/zustand/' },
  },
];

module.exports = {
  forbidden: [
    ...tableRules,
    ...algorithmRules,
    ...packageRules,
    ...uiRules,
    {
      name: 'shared-types-are-types',
      comment: 'protocol.ts and scenario/types.ts hold types only: `import type`.',
      severity: 'error',
      from: { path: '^src/' },
      to: { path: SHARED_TYPES, dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'session-types-are-types',
      comment: 'narration and scene know the session by its types: `import type`.',
      severity: 'error',
      from: { path: '^src/(narration|scene)/', pathNot: TESTS },
      to: { path: SESSION_TYPES, dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'tests-lib-engine',
      comment: 'lib and engine are tested on their own.',
      severity: 'error',
      from: { path: `^src/(lib|engine)/.*${TESTS}` },
      to: { path: '^src/', pathNot: rooms('lib', 'engine').concat(SHARED_TYPES) },
    },
    {
      name: 'tests-runners',
      comment: 'The tests of a room without a page need no page.',
      severity: 'error',
      from: { path: `^src/(${RUNNERS})/.*${TESTS}` },
      to: { path: '^src/', pathNot: RUNNABLE },
    },
    {
      name: 'no-test-in-product',
      comment: 'What ships imports no test and no test helper.',
      severity: 'error',
      from: { path: '^src/', pathNot: TESTS },
      to: { path: TESTS },
    },
    {
      name: 'root-is-alone',
      comment: 'Only the page starts main.tsx.',
      severity: 'error',
      from: { path: '^src/' },
      to: { path: '^src/main\\.tsx$' },
    },
    {
      name: 'node-only-in-command',
      comment: 'Only the headless command, the benchmarks and tests may use Node.',
      severity: 'error',
      from: { path: '^src/', pathNot: [TESTS, room('cli'), '^src/tidy'] },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'no-dev-package-in-product',
      comment: 'The page is made of the packages listed here, and of no tool.',
      severity: 'error',
      from: { path: ['^src/main\\.tsx$', room('ui')], pathNot: [TESTS, '\\.d\\.ts$'] },
      to: {
        dependencyTypes: ['npm', 'npm-dev', 'npm-no-pkg', 'npm-unknown'],
        dependencyTypesNot: ['type-only'],
        pathNot: PAGE_PACKAGES.map((one) => `node_modules/(@types/)?${one}/`),
      },
    },
    {
      name: 'no-circular',
      comment:
        'Two files that need each other are one thing. What loads on first use is not needed.',
      severity: 'error',
      from: { path: '^src/' },
      to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only', 'dynamic-import'] } },
    },
    {
      name: 'no-unresolved',
      comment: 'An import leads somewhere.',
      severity: 'error',
      from: { path: '^src/' },
      to: { couldNotResolve: true, pathNot: '^(virtual:|\\./.*\\?)' },
    },
  ],
  options: {
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    doNotFollow: { path: 'node_modules' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'require', 'node', 'default', 'types'],
    },
  },
};
