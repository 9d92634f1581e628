/**
 * Error handling in the npm scripts: a clear message and an exit code, without a stack trace. `npm test` covers their
 * successful paths by running them.
 *
 * @module-tag full
 */
import { spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import {
  LOOPBACK,
  TIMEOUT_EXIT_CODE,
  ROOT,
  findFreePort,
  isStale,
  runNode,
} from './lib/project.mjs';

const folder = mkdtempSync(join(tmpdir(), 'commands-'));
afterAll(() => rmSync(folder, { recursive: true }));

interface ScriptResult {
  readonly code: number | null;
  readonly output: string;
}

/** `preloadSource` runs before the script, so that a test can change its environment. */
function runScript(
  script: string,
  args: string[],
  env: Record<string, string>,
  preloadSource?: string,
) {
  const preload =
    preloadSource === undefined ? [] : ['--import', writeTempFile('before.mjs', preloadSource)];
  return new Promise<ScriptResult>((resolve) => {
    const child = spawn(process.execPath, [...preload, join(ROOT, script), ...args], {
      cwd: ROOT,
      env: { ...process.env, ...env },
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    }
    child.on('close', (code) => resolve({ code, output: output.trim() }));
  });
}

function writeTempFile(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

describe('script errors', () => {
  it.each([
    'start',
    'test',
    'typecheck',
    'sim',
    'bench',
    'checkBundleSize',
    'e2e',
    'screenshots',
    'testPackage',
    'prepare',
    'conclave',
  ])('%s reports an unsupported Node version', async (script) => {
    const old =
      'Object.defineProperty(process, "versions", { value: { ...process.versions, node: "18.20.1" } });';
    const { code, output } = await runScript(`scripts/${script}.mjs`, [], {}, old);
    expect(code).toBe(1);
    expect(output).toMatch(/^Conclave requires Node\.js 26 or later, but found 18\.20\.1\. .+\.$/);
  });

  it('conclave names the command to use in a clone that has not been built', async () => {
    const clone = join(folder, 'clone');
    cpSync(join(ROOT, 'scripts'), join(clone, 'scripts'), { recursive: true });
    cpSync(join(ROOT, 'package.json'), join(clone, 'package.json'));
    const expectAdvice = async (args: string[], command: string): Promise<void> =>
      expect(await runNode([join(clone, 'scripts/conclave.mjs'), ...args])).toEqual({
        code: 1,
        output: `Conclave has not been built in this folder. Run: ${command}\n`,
      });
    await expectAdvice(['run', 'my demo.json'], 'npm run -s sim -- run "my demo.json"');
    await expectAdvice([], 'npm start');
    mkdirSync(join(clone, 'dist'));
    writeFileSync(join(clone, 'dist/index.html'), '');
    const classroom = ['--class', '--host', LOOPBACK, '--port', '0'];
    await expectAdvice(classroom, `npm start -- ${classroom.join(' ')}`);
  });

  it('start reports a port in use and suggests another', async () => {
    const other = createServer();
    const port = await new Promise<number>((resolve) => {
      other.listen(0, LOOPBACK, () => {
        const address = other.address();
        resolve(typeof address === 'object' && address ? address.port : 0);
      });
    });
    const { code, output } = await runScript('scripts/start.mjs', ['--port', String(port)], {});
    other.close();
    expect(code).toBe(1);
    expect(output).toBe(
      `Port ${port} is already in use. Stop the program that is using it, or run: npm start -- --port ${port + 1}`,
    );
  });

  it('start rejects an invalid port', async () => {
    for (const port of ['-1', 'x', '70000', '1.5']) {
      const { code, output } = await runScript('scripts/start.mjs', [], { PORT: port });
      expect([code, output]).toEqual([1, 'The port must be an integer from 0 to 65535.']);
    }
  });

  it('start rejects --host without --class', async () => {
    const { code, output } = await runScript('scripts/start.mjs', ['--host', '127.0.0.2'], {});
    expect([code, output]).toEqual([
      1,
      '--host requires --class. Run: npm start -- --class --host 127.0.0.2',
    ]);
  });

  it('start prints its help, and warns about a misspelled option', async () => {
    const { code, output } = await runScript('scripts/start.mjs', ['--prot', '--help'], {});
    expect(code).toBe(0);
    expect(output).toContain("unknown option '--prot'. Did you mean '--port'?");
    expect(output).toContain('Usage: npm start -- [--port <n>]');
  });

  it('e2e reports a missing browser', async () => {
    const { code, output } = await runScript('scripts/e2e.mjs', [], {
      E2E_CHROMIUM: '/no/such/chromium',
    });
    expect(code).toBe(1);
    expect(output).toBe('E2E_CHROMIUM is set to /no/such/chromium, which does not exist.');
  });
});

describe('the CLI run through npm', () => {
  const npmEnv = { npm_lifecycle_event: 'sim', INIT_CWD: folder };
  const scenario = { v: 2, algorithm: 'raft', nodes: 3, untilMs: 50 };

  it('reads from the current directory, falls back to the project root, and writes to the current directory', async () => {
    writeTempFile('here.json', JSON.stringify(scenario));
    const here = await runScript(
      'scripts/sim.mjs',
      ['run', 'here.json', '--trace', 'out.txt'],
      npmEnv,
    );
    expect(here.code).toBe(0);
    expect(readFileSync(join(folder, 'out.txt'), 'utf8')).toMatch(/^\{"event":0,/);
    expect(existsSync(join(ROOT, 'out.txt'))).toBe(false);
    const inProject = relative(ROOT, join(ROOT, 'src/scenario/testing/example.json'));
    const there = await runScript('scripts/sim.mjs', ['link', inProject], npmEnv);
    expect(there).toMatchObject({
      code: 0,
      output: expect.stringContaining(`Using ${ROOT}`) as string,
    });
    const { code, output } = await runScript('scripts/sim.mjs', ['link', 'nowhere.json'], npmEnv);
    expect([code, output]).toEqual([1, expect.stringContaining("is named 'nowhere.json'.")]);
  });

  it('suggests the correct command if npm consumed an option', async () => {
    const taken = { ...npmEnv, npm_config_seed: '3' };
    const { code, output } = await runScript('scripts/sim.mjs', ['run', 'here.json'], taken);
    expect(code).toBe(1);
    expect(output).toMatch(/Run: npm run -s sim -- run here\.json --seed 3$/);
  });
});

describe('script helpers', () => {
  it('finds a free port', async () => {
    const port = await findFreePort();
    expect(port).toBeGreaterThan(0);
    expect(await findFreePort(Number(port))).toBe(port);
  });

  it('kills a command and its child processes on timeout', async () => {
    const started = writeTempFile('started.txt', '');
    const child = `setTimeout(() => require('fs').writeFileSync(${JSON.stringify(started)}, 'on'), 900)`;
    const script = `require('child_process').spawnSync(process.execPath, ['-e', ${JSON.stringify(child)}])`;
    expect(await runNode(['-e', script], { timeoutMs: 300 })).toEqual({
      code: TIMEOUT_EXIT_CODE,
      output: '',
    });
    await new Promise((resolve) => setTimeout(resolve, 1000));
    expect(readFileSync(started, 'utf8')).toBe('');
  });

  it('considers an output stale if it is missing or a source is newer', () => {
    const source = relative(ROOT, writeTempFile('source.ts', ''));
    const output = relative(ROOT, writeTempFile('output.js', ''));
    utimesSync(join(ROOT, source), 1000, 1000);
    utimesSync(join(ROOT, output), 2000, 2000);
    expect(isStale(output, [source])).toBe(false);
    utimesSync(join(ROOT, source), 3000, 3000);
    expect(isStale(output, [source])).toBe(true);
    expect(isStale('no/such/output.js', [source])).toBe(true);
  });
});
