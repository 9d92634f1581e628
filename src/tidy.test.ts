/**
 * Repository conventions that the linter cannot check: file headers, forbidden strings and algorithm folders.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
import { COMPLETE_ALGORITHMS } from './algorithms/testing/completeAlgorithms';

const ROOT = join(import.meta.dirname, '..');
const IGNORED =
  /^(node_modules|dist|dist-cli|dist-e2e|dist-file|dist-bench|coverage|playwright-report|test-results|shots|\.bench|\.git)$/;

/** Paths are relative to the root and use forward slashes. */
function listFiles(folder: string): string[] {
  return readdirSync(folder).flatMap((name) => {
    if (folder === ROOT && IGNORED.test(name)) return [];
    const path = join(folder, name);
    if (statSync(path).isDirectory()) return listFiles(path);
    return [relative(ROOT, path).replaceAll('\\', '/')];
  });
}

const FILES = listFiles(ROOT);
const CODE = FILES.filter((file) => /^(src|bench|e2e|scripts)\/.*\.(ts|tsx|mjs)$/.test(file));
const TEXT = FILES.filter((file) => !/\.(png|woff2?|gif|webm|ico)$/.test(file));

const texts = new Map<string, string>();

function read(file: string): string {
  const text = texts.get(file) ?? readFileSync(join(ROOT, file), 'utf8');
  texts.set(file, text);
  return text;
}

/** Returns `file:line` for each line that matches. */
function findLines(files: readonly string[], isMatch: (line: string) => boolean): string[] {
  return files.flatMap((file) =>
    read(file)
      .split('\n')
      .flatMap((line, index) => (isMatch(line) ? [`${file}:${index + 1}`] : [])),
  );
}

describe('files', () => {
  it('have lines of at most 160 characters, not counting string literals', () => {
    const code = FILES.filter((file) => /\.(ts|tsx|mjs|cjs|js|css|html|sh|yml)$/.test(file));
    const withoutStrings = (line: string) => line.replaceAll(/(['"`]).*\1/g, "''");
    expect(findLines(code, (line) => withoutStrings(line).length > 160)).toEqual([]);
  });

  it('start with a comment', () => {
    expect(CODE.filter((file) => !/^(#!.*\n)?(\/\*|\/\/)/.test(read(file)))).toEqual([]);
  });

  it('belong to a known module', () => {
    const modules =
      'lib|engine|algorithms|workloads|properties|scenario|programs|diagnosis|assignments|grading|session|measure|sdk|experiments|fuzz|tests|narration|comments|drawing|render|export|lessons|i18n|styles|ui/(lib|components|state|features/[^/]+|pages/(simulate|learn|code|teach)|app)|cli';
    const known = new RegExp(
      `^src/((${modules})/|main\\.tsx$|ui/README\\.md$|[\\w-]+\\.(css|html|d\\.ts|test\\.ts)$)`,
    );
    expect(FILES.filter((file) => file.startsWith('src/') && !known.test(file))).toEqual([]);
  });
});

describe('file contents', () => {
  // Each pattern is split in two so that this file does not match itself.
  const FORBIDDEN_PATTERNS = [
    ['/wo', 'rk/'],
    ['/ho', 'me/'],
    ['/Us', 'ers/'],
    ['\\.\\./sh', 'ared/\\w+\\.md'],
    ['https?://[a-z.]*(np', 'm|deb', 'ian)[a-z]*\\.org'],
    ['\\.lib', 'rary/'],
  ].map((halves) => halves.join(''));

  it('mention no local path and no package registry', () => {
    const expression = new RegExp(FORBIDDEN_PATTERNS.join('|'));
    expect(findLines(TEXT, (line) => expression.test(line))).toEqual([]);
  });

  it('have no merge conflict marker', () => {
    expect(findLines(TEXT, (line) => /^([<>|=])\1{6}(\s|$)/.test(line))).toEqual([]);
  });

  it('give a reason for each lint or type suppression', () => {
    const suppression = /oxlint-disable|eslint-disable|@ts-(ignore|nocheck|expect-error)/;
    const files = CODE.filter((file) => file !== 'src/tidy.test.ts');
    expect(
      findLines(files, (line) => suppression.test(line) && !/ -- .{12}|error .{12}/.test(line)),
    ).toEqual([]);
  });

  it('skip no test', () => {
    const skipped = /\b(it|test|describe)\.(skip|only|todo|fails|fixme)\b/;
    expect(findLines(CODE, (line) => skipped.test(line.replaceAll(/\/.*\//g, '')))).toEqual([]);
  });
});

const REQUIRED_FILES = [
  'index.ts',
  'protocol/params.ts',
  'protocol/types.ts',
  'presentation/rules.ts',
  'properties/index.ts',
  'scenarios.ts',
  'tests/mutants.ts',
  'README.md',
];
/** The layout in ARCHITECTURE.md. */
const ENTRY_POINT =
  /^(index|scenarios|exercise|decisions|diagrams|plainRules|why|embedded|metrics)\.ts$/;
const ALLOWED_PATH =
  /^(README\.md$|lessons\/(lesson|practice).*json$|(protocol|presentation|scenarios|properties|fuzz|tests)\/)/;

describe('algorithm folders', () => {
  it('all have the same layout, as do the workloads', () => {
    const folder = /^src\/(algorithms|workloads)\/(?!shared\/|testing\/)[^/]+\//;
    const inFolders = FILES.filter((file) => folder.test(file));
    expect(inFolders.length).toBeGreaterThan(100);
    const isAllowed = (path: string) => ENTRY_POINT.test(path) || ALLOWED_PATH.test(path);
    expect(inFolders.filter((file) => !isAllowed(file.replace(folder, '')))).toEqual([]);
  });

  describe.each(COMPLETE_ALGORITHMS)('%s', (name) => {
    const own = FILES.filter((file) => file.startsWith(`src/algorithms/${name}/`));

    it('has the required files, tests and traces', () => {
      const missing = REQUIRED_FILES.filter(
        (file) => !own.includes(`src/algorithms/${name}/${file}`),
      );
      expect(missing).toEqual([]);
      expect(own.filter((file) => file.endsWith('.test.ts'))).not.toEqual([]);
      expect(own.filter((file) => file.includes('/traces/'))).not.toEqual([]);
    });

    it('documents its assumptions and non-guarantees in its README', () => {
      const readme = own.includes(`src/algorithms/${name}/README.md`)
        ? read(`src/algorithms/${name}/README.md`)
        : '';
      expect(readme).toMatch(/assum/i);
      expect(readme).toMatch(/not guarantee|no guarantee|non-guarantee/i);
    });
  });
});
