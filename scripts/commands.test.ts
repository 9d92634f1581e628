/**
 * What the commands say where they cannot go on: one clear sentence and an exit code, no stack trace.
 * Their good ways are shown by using them: `npm test` itself builds, serves and measures.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { LOOPBACK, OVERDUE, ROOT, freePort, isStale, node } from './lib/project.mjs';

const folder = mkdtempSync(join(tmpdir(), 'commands-'));
afterAll(() => rmSync(folder, { recursive: true }));

interface Answer {
  readonly code: number | null;
  readonly said: string;
}

/** Runs a script of ours; `--import` lets a test change what it finds. */
function say(script: string, args: string[], env: Record<string, string>, before?: string) {
  const preload = before === undefined ? [] : ['--import', file('before.mjs', before)];
  return new Promise<Answer>((done) => {
    const child = spawn(process.execPath, [...preload, join(ROOT, script), ...args], {
      cwd: ROOT,
      env: { ...process.env, ...env },
    });
    let said = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (chunk: Buffer) => (said += chunk.toString()));
    }
    child.on('close', (code) => done({ code, said: said.trim() }));
  });
}

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

describe('where a command cannot go on', () => {
  it.each([
    'start',
    'test',
    'types',
    'slice',
    'deep',
    'sim',
    'bench',
    'size',
    'e2e',
    'shots',
    'packed',
    'prepare',
    'conclave',
  ])('%s tells an old Node in one sentence', async (script) => {
    const old =
      'Object.defineProperty(process, "versions", { value: { ...process.versions, node: "18.20.1" } });';
    const { code, said } = await say(`scripts/${script}.mjs`, [], {}, old);
    expect(code).toBe(1);
    expect(said).toMatch(
      /^Conclave requires Node\.js 20\.19 or later, but found 18\.20\.1\. .+\.$/,
    );
  });

  it('start tells a port in use, and what to do', async () => {
    const other = createServer();
    const port = await new Promise<number>((done) => {
      other.listen(0, LOOPBACK, () => {
        const address = other.address();
        done(typeof address === 'object' && address ? address.port : 0);
      });
    });
    const { code, said } = await say('scripts/start.mjs', ['--port', String(port)], {});
    other.close();
    expect(code).toBe(1);
    expect(said).toBe(
      `Port ${port} is already in use. Stop the program that is using it, or run: npm start -- --port ${port + 1}`,
    );
  });

  it('start tells what a port is', async () => {
    for (const port of ['0', 'x', '70000', '1.5']) {
      const { code, said } = await say('scripts/start.mjs', [], { PORT: port });
      expect([code, said]).toEqual([1, 'The port must be an integer from 1 to 65535.']);
    }
  });

  it('start serves no other address unless it is told of a class', async () => {
    const { code, said } = await say('scripts/start.mjs', ['--host', '127.0.0.2'], {});
    expect([code, said]).toEqual([
      1,
      '--host requires --class. Run: npm start -- --class --host 127.0.0.2',
    ]);
  });

  it('start prints its help, and warns about a misspelled option', async () => {
    const { code, said } = await say('scripts/start.mjs', ['--prot', '--help'], {});
    expect(code).toBe(0);
    expect(said).toContain("unknown option '--prot'. Did you mean '--port'?");
    expect(said).toContain('Usage: npm start -- [--port <n>]');
  });

  it('the slice of the deep tests tells what a time is', async () => {
    for (const minutes of ['0', 'soon']) {
      const { code, said } = await say('scripts/slice.mjs', [minutes], {});
      expect([code, said]).toEqual([
        1,
        'The time must be a number of minutes above 0: `npm run test:slice -- 8`.',
      ]);
    }
  });

  it('the browser tests tell a browser that is not there', async () => {
    const { code, said } = await say('scripts/e2e.mjs', [], { E2E_CHROMIUM: '/no/such/chromium' });
    expect(code).toBe(1);
    expect(said).toBe('E2E_CHROMIUM names /no/such/chromium, but there is no such file.');
  });
});

describe('the command as npm calls it', { timeout: 60_000 }, () => {
  const called = { npm_lifecycle_event: 'sim', INIT_CWD: folder };
  const scenario = { v: 2, algorithm: 'raft', nodes: 3, untilMs: 50 };

  it('reads where one stands, then in the project, and writes where one stands', async () => {
    file('here.json', JSON.stringify(scenario));
    const here = await say('scripts/sim.mjs', ['run', 'here.json', '--trace', 'out.txt'], called);
    expect(here.code).toBe(0);
    expect(readFileSync(join(folder, 'out.txt'), 'utf8')).toMatch(/^\{"event":0,/);
    expect(existsSync(join(ROOT, 'out.txt'))).toBe(false);
    const inProject = relative(ROOT, join(ROOT, 'src/scenario/testing/example.json'));
    const there = await say('scripts/sim.mjs', ['link', inProject], called);
    expect(there).toMatchObject({
      code: 0,
      said: expect.stringContaining(`Using ${ROOT}`) as string,
    });
    const { code, said } = await say('scripts/sim.mjs', ['link', 'nowhere.json'], called);
    expect([code, said]).toEqual([1, expect.stringContaining("is named 'nowhere.json'.")]);
  });

  it('says which line was meant where npm took an option for itself', async () => {
    const taken = { ...called, npm_config_seed: '3' };
    const { code, said } = await say('scripts/sim.mjs', ['run', 'here.json'], taken);
    expect(code).toBe(1);
    expect(said).toMatch(/Run: npm run -s sim -- run here\.json --seed 3$/);
  });
});

describe('the project', () => {
  it('names a free port, and none that is taken', async () => {
    const port = await freePort();
    expect(port).toBeGreaterThan(0);
    expect(await freePort(Number(port))).toBe(port);
  });

  it('ends a command that takes too long, with what it has started', async () => {
    const started = file('started.txt', '');
    const child = `setTimeout(() => require('fs').writeFileSync(${JSON.stringify(started)}, 'on'), 900)`;
    const script = `require('child_process').spawnSync(process.execPath, ['-e', ${JSON.stringify(child)}])`;
    expect(await node(['-e', script], { limitMs: 300 })).toEqual({ code: OVERDUE, output: '' });
    await new Promise((done) => setTimeout(done, 1000));
    expect(readFileSync(started, 'utf8')).toBe('');
  });

  it('calls an output stale when it is missing or a source is newer', () => {
    const source = relative(ROOT, file('source.ts', ''));
    const output = relative(ROOT, file('output.js', ''));
    utimesSync(join(ROOT, source), 1000, 1000);
    utimesSync(join(ROOT, output), 2000, 2000);
    expect(isStale(output, [source])).toBe(false);
    utimesSync(join(ROOT, source), 3000, 3000);
    expect(isStale(output, [source])).toBe(true);
    expect(isStale('no/such/output.js', [source])).toBe(true);
  });
});
