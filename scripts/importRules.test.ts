/**
 * Runs the project's dependency-cruiser rules on a generated tree of files with one import each. Allowed imports are
 * tested too, so a rule that rejects everything also fails.
 *
 * @module-tag full
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ROOT, resolveTool } from './lib/project.mjs';

/** `rule` is the rule that the import violates, or null if the import is allowed. */
type Case = readonly [file: string, statement: string, rule: string | null];

/** A target that starts with `type ` gives a type import, and one that starts with `=` is a package. */
const createImport = (path: string, to: string): string => {
  const [bindings, target] = to.startsWith('type ') ? ['type { A }', to.slice(5)] : ['{ a }', to];
  const up = '../'.repeat(path.split('/').length - 1);
  return `import ${bindings} from '${target.startsWith('=') ? target.slice(1) : `${up}${target}`}';`;
};

const PROTOCOL = 'engine/protocol';
const SCENARIO_TYPES = 'scenario/types';

/** For each module, examples of allowed and forbidden imports. */
const MODULE_EXAMPLES: readonly (readonly [
  moduleName: string,
  allowed: string,
  forbidden: string,
])[] = [
  ['lib', '=fflate', 'engine/world =react'],
  ['engine', 'lib/a', 'scenario/a algorithms/registry =d3'],
  ['algorithms/raft', 'lib/a algorithms/shared/a algorithms/bully/index', 'engine/world =d3'],
  ['algorithms/shared', 'lib/a', 'algorithms/raft/index engine/world'],
  ['workloads', 'lib/a', 'engine/world algorithms/registry algorithms/raft/index'],
  [
    'properties',
    'lib/a algorithms/raft/protocol/types',
    'algorithms/raft/index engine/world session/a',
  ],
  [
    'scenario',
    'engine/world algorithms/registry workloads/a lib/a =zod',
    'session/a algorithms/raft/index =react',
  ],
  [
    'session',
    'engine/world scenario/a properties/a lib/a',
    'experiments/a ui/a algorithms/registry =zustand',
  ],
  ['experiments', 'session/a scenario/a engine/world', 'narration/a fuzz/a ui/a'],
  ['fuzz', 'session/a scenario/a engine/world properties/a', 'experiments/a narration/a ui/a'],
  ['narration', 'lib/a', 'session/a engine/world drawing/a'],
  ['drawing', 'narration/a lib/a =d3', 'session/a engine/world render/a =react'],
  ['render', 'drawing/a lib/a =react', 'narration/a session/a ui/a =d3'],
  [
    'export',
    'session/a narration/a drawing/a render/a lib/a i18n/a =i18next',
    'scenario/a engine/world ui/a cli/a =zustand',
  ],
  ['lessons', 'scenario/a session/a properties/a lib/a', 'drawing/a ui/a'],
  ['i18n', 'session/a narration/a lib/a =i18next', 'export/a ui/a =zustand'],
  [
    'ui',
    'session/a drawing/a render/a export/a i18n/a narration/a experiments/a algorithms/registry =react',
    'engine/world cli/a algorithms/raft/index',
  ],
  [
    'cli',
    'scenario/a session/a experiments/a narration/a properties/a workloads/a export/a algorithms/registry node',
    'engine/world lib/a ui/a drawing/a',
  ],
];

const moduleCases: Case[] = MODULE_EXAMPLES.flatMap(([moduleName, allowed, forbidden]) => {
  const short = moduleName.replace('algorithms/raft', 'algorithms').replace('/', '-');
  const cases = (list: string, getExpectedRule: (target: string) => string | null) =>
    list.split(' ').flatMap((target, index): Case[] => {
      const file = `${moduleName}/${getExpectedRule(target) === null ? 'good' : 'bad'}${index}.ts`;
      const path = target === 'node' ? '=node:fs' : target === '=zod' ? '=zod/mini' : target;
      return [[file, createImport(file, path), getExpectedRule(target)]];
    });
  return [
    ...cases(allowed, () => null),
    ...cases(forbidden, (to) =>
      to.startsWith('=') ? `packages-${short.split('-')[0]}` : `imports-${short}`,
    ),
  ];
});

const typeCases: Case[] = MODULE_EXAMPLES.filter(([moduleName]) => moduleName !== 'lib').flatMap(
  ([moduleName]): Case[] => [
    [`${moduleName}/types1.ts`, createImport(`${moduleName}/x.ts`, `type ${PROTOCOL}`), null],
    [
      `${moduleName}/types2.ts`,
      createImport(`${moduleName}/x.ts`, `type ${SCENARIO_TYPES}`),
      moduleName === 'engine' ? 'imports-engine' : null,
    ],
    [
      `${moduleName}/types3.ts`,
      createImport(`${moduleName}/x.ts`, PROTOCOL),
      'shared-types-are-types',
    ],
  ],
);

const otherCases: Case[] = [
  ['lib/types.ts', createImport('lib/x.ts', `type ${PROTOCOL}`), 'imports-lib'],
  ['narration/session1.ts', createImport('narration/x.ts', 'type session/types'), null],
  [
    'narration/session2.ts',
    createImport('narration/x.ts', 'session/types'),
    'session-types-are-types',
  ],
  [
    'algorithms/raft/other.ts',
    createImport('algorithms/raft/x.ts', 'algorithms/bully/rules'),
    'imports-algorithms',
  ],
  ['algorithms/raft/properties/good.ts', `import type { A } from '../protocol/types';`, null],
  [
    'algorithms/raft/properties/bad.ts',
    `import { a } from '../index';`,
    'properties-are-independent',
  ],
  ['algorithms/raft/fuzz/good.ts', `import { a } from '../../../fuzz/a';`, null],
  ['algorithms/raft/fuzz/bad.ts', `import { a } from '../../bully/index';`, 'fuzz-definitions'],
  ['algorithms/raft/checks.ts', `import { a } from './properties/a';`, 'checks-load-separately'],
  ['algorithms/registry.ts', `export const l = () => import('./raft/index');`, null],
  ['engine/clock.ts', `import { a } from 'node:fs';`, 'node-only-in-cli'],
  ['ui/dev.ts', `import { a } from 'vitest';`, 'no-dev-package-in-product'],
  ['session/test.ts', createImport('session/x.ts', 'engine/testing/driver'), 'no-test-in-product'],
  ['ui/root.ts', createImport('ui/x.ts', 'main'), 'no-entry-point-import'],
  ['ui/features/stage/parent.ts', `import { a } from './child/a';`, 'ui-no-subfolder-import'],
  ['ui/pages/teach/other.ts', `import { a } from '../learn/a';`, 'ui-pages-are-independent'],
  ...['lesson', 'quiz', 'presentation'].flatMap((name): Case[] => {
    const store = `ui/state/stores/${name}Store`;
    const importStore = (file: string, rule: string | null): Case => [
      file,
      createImport(file, store),
      rule,
    ];
    return [
      [`${store}.ts`, 'export const a = 1;', null],
      importStore(`ui/features/caption/${name}.ts`, 'ui-ask-the-guide'),
      importStore(`ui/state/player/${name}.ts`, 'ui-ask-the-guide'),
      importStore(`ui/features/present/${name}.ts`, null),
    ];
  }),
  ['ui/lib/browserStorage.ts', 'export const a = 1;', null],
  ['ui/lib/storedStore.ts', `import { a } from './browserStorage';`, null],
  ['ui/app/backup/raw.ts', `import { a } from '../../lib/browserStorage';`, null],
  [
    'ui/pages/code/raw.ts',
    `import { a } from '../../lib/browserStorage';`,
    'ui-storage-is-declared',
  ],
  ['ui/state/stores/hook.ts', `import { a } from 'react';`, 'ui-stores-without-react'],
  ['ui/app/sheet.css', '', null],
  ['export/styled.ts', `import css from '../ui/app/sheet.css?raw';`, 'imports-export'],
  ['ui/nowhere.ts', `import { a } from './missing';`, 'no-unresolved'],
  ['lib/one.ts', `import { a } from './two';`, 'no-circular'],
  ['lib/two.ts', `import { b } from './one';`, null],
  ['engine/a.test.ts', createImport('engine/x.ts', `type ${SCENARIO_TYPES}`), 'tests-lib-engine'],
  [
    'engine/testing/a.ts',
    createImport('engine/testing/x.ts', `type ${SCENARIO_TYPES}`),
    'tests-lib-engine',
  ],
  ['lib/a.test.ts', createImport('lib/x.ts', 'scenario/a'), 'tests-lib-engine'],
  [
    'algorithms/raft/raft.test.ts',
    createImport('algorithms/raft/x.ts', 'engine/testing/driver'),
    null,
  ],
  [
    'algorithms/raft/page.test.ts',
    createImport('algorithms/raft/x.ts', 'ui/a'),
    'tests-without-dom',
  ],
];

const UI_FOLDERS = ['lib', 'components', 'state/player', 'features/stage', 'pages/learn', 'app'];

/** For each layer of the UI, the folders above that it must not import. */
const UI_FORBIDDEN: Readonly<Record<string, readonly string[]>> = {
  lib: ['components', 'state/player', 'features/stage', 'pages/learn', 'app'],
  components: ['state/player', 'features/stage', 'pages/learn', 'app'],
  'state/player': ['components', 'features/stage', 'pages/learn', 'app'],
  'features/stage': ['pages/learn', 'app'],
  'pages/learn': ['app'],
};

/** An import from every layer of the UI into every layer. */
const uiLayerCases = UI_FOLDERS.flatMap((source) =>
  UI_FOLDERS.map((target, index): Case => {
    const file = `ui/${source}/import${index}.ts`;
    const isForbidden = UI_FORBIDDEN[source]?.includes(target) === true;
    const rule = isForbidden ? `ui-layer-${source.split('/')[0]}` : null;
    return [file, createImport(file, `ui/${target}/a`), rule];
  }),
);

/** The folders import each other although no two files do. */
const uiCycleCases: Case[] = [
  ['ui/features/static1/b.ts', `import { a } from '../static2/a';`, null],
  ['ui/features/static2/b.ts', `import { a } from '../static1/a';`, null],
  ['ui/features/typed/b.ts', `import type { A } from '../lazy/a';`, null],
  ['ui/features/lazy/b.ts', `export const load = () => import('../typed/a');`, null],
  ['ui/features/acyclic/b.ts', `import { a } from '../typed/a';`, null],
];

/** Stub files for the cases to import. */
const TARGETS = [
  ...UI_FOLDERS.map((name) => `ui/${name}/a`),
  ...['static1', 'static2', 'typed', 'lazy', 'stage/child'].map((name) => `ui/features/${name}/a`),
  ...'lib/a engine/world engine/testing/driver workloads/a properties/a scenario/a session/a experiments/a'.split(
    ' ',
  ),
  ...'session/types narration/a drawing/a render/a export/a lessons/a i18n/a ui/a cli/a main'.split(
    ' ',
  ),
  ...'algorithms/raft/index algorithms/raft/protocol/types algorithms/bully/index algorithms/bully/rules'.split(
    ' ',
  ),
  ...'algorithms/shared/a algorithms/raft/properties/a fuzz/a engine/protocol scenario/types'.split(
    ' ',
  ),
];

const folder = mkdtempSync(join(tmpdir(), 'import-rules-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Returns the violated rules by file. */
function findViolations(cases: readonly Case[]): Map<string, string[]> {
  rmSync(join(folder, 'src'), { recursive: true, force: true });
  const files = [
    ...TARGETS.map(
      (file) =>
        [
          `${file}${file === 'main' ? '.tsx' : '.ts'}`,
          'export const a = 1; export type A = number;',
        ] as const,
    ),
    ...cases.map(([file, statement]) => [file, `${statement}\nexport const b = 1;`] as const),
  ];
  for (const [file, text] of files) {
    mkdirSync(dirname(join(folder, 'src', file)), { recursive: true });
    writeFileSync(join(folder, 'src', file), text);
  }
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [
      resolveTool('dependency-cruiser/bin/dependency-cruiser.mjs'),
      '--config',
      'config/dependency-cruiser.cjs',
      '--output-type',
      'json',
      'src',
    ],
    { cwd: folder, encoding: 'utf8', maxBuffer: 1e8 },
  );
  if (!stdout.startsWith('{')) throw new Error(stderr || stdout);
  const { summary } = JSON.parse(stdout) as {
    summary: { violations: { from: string; rule: { name: string } }[] };
  };
  const found = new Map<string, string[]>();
  for (const { from: file, rule } of summary.violations) {
    const name = file.replace(/^src\//, '');
    found.set(name, [...(found.get(name) ?? []), rule.name]);
  }
  return found;
}

describe('the import rules', () => {
  const cases = [...moduleCases, ...typeCases, ...otherCases, ...uiLayerCases, ...uiCycleCases];
  let found: Map<string, string[]>;

  beforeAll(() => {
    for (const file of ['config/dependency-cruiser.cjs', 'tsconfig.json', 'package.json']) {
      cpSync(join(ROOT, file), join(folder, file));
    }
    symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
    found = findViolations(cases);
  });

  it.each(MODULE_EXAMPLES.map(([moduleName]) => moduleName))(
    '%s may import only its allowed modules and packages',
    (moduleName) => {
      const own = [...moduleCases, ...typeCases].filter(([file]) => dirname(file) === moduleName);
      expect(own.map(([file, statement]) => [statement, found.get(file) ?? []])).toEqual(
        own.map(([, statement, rule]) => [statement, rule === null ? [] : [rule]]),
      );
    },
  );

  it.each(otherCases)('%s: %s', (file, _statement, rule) => {
    const rules = found.get(file) ?? [];
    if (rule === null) expect(rules).toEqual([]);
    else expect(rules).toContain(rule);
  });

  it('lets each layer of the UI import only the layers below it', () => {
    expect(uiLayerCases.map(([file]) => [file, found.get(file) ?? []])).toEqual(
      uiLayerCases.map(([file, , rule]) => [file, rule === null ? [] : [rule]]),
    );
  });

  it('rejects a cycle between two UI folders', () => {
    expect(found.get('ui/features/static1')).toEqual(['ui-no-folder-cycle']);
  });

  it('rejects a folder cycle that consists of a type import and a dynamic import', () => {
    expect(found.get('ui/features/typed')).toEqual(['ui-no-folder-cycle']);
  });

  it('lets one feature import another without a cycle', () => {
    expect(found.get('ui/features/acyclic')).toBeUndefined();
    expect(found.get('ui/features/acyclic/b.ts')).toBeUndefined();
  });

  it('rejects a static import of an algorithm in the registry', () => {
    const eager = findViolations([
      ['algorithms/registry.ts', createImport('algorithms/x.ts', 'algorithms/raft/index'), null],
    ]);
    expect(eager.get('algorithms/registry.ts')).toEqual(['registry-lazy']);
  });
});
