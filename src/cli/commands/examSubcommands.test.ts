/** Tests the options and the output of `worksheet` and `quiz`. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runCommandLine } from '../commandLineProgram';
import { EXIT_CODES } from '../exitCodesAndErrors';
import { runCli } from '../testing/runCli';

const files = { 'hw.json': JSON.parse(readFileSync('examples/homework.json', 'utf8')) as unknown };

/** Runs the CLI with a roster, and with stdout redirected to a file. */
async function runRedirected(line: string): Promise<string> {
  const chunks: (string | Uint8Array)[] = [];
  const roster = 'Name,Student ID,Login\nAda Lovelace,1815,ada\n';
  const code = await runCommandLine(line.split(' '), {
    out: (text) => chunks.push(text),
    outBytes: (bytes) => chunks.push(bytes),
    log: () => undefined,
    read: (path) =>
      Promise.resolve(Buffer.from(path === 'hw.json' ? JSON.stringify(files[path]) : roster)),
    lines: () => Promise.reject(new Error('Unexpected output file')),
  });
  expect(code).toBe(0);
  return Buffer.concat(chunks.map((chunk) => Buffer.from(chunk))).toString('utf8');
}

describe('worksheet and quiz', () => {
  it('prints a sheet for each student of a roster', async () => {
    expect(await runRedirected('worksheet hw.json --roster r.csv')).toContain(
      'Ada Lovelace · ID 1815',
    );
    const sheets = await runRedirected(
      'worksheet hw.json --roster r.csv --id-column Login --only sheets',
    );
    expect(sheets).toContain('Ada Lovelace · ID ada');
    expect(sheets).not.toContain('Answer key');
  });

  it('writes a question bank to stdout or to a file, with notes on stderr', async () => {
    expect(await runRedirected('quiz hw.json --count 1 --format moodle')).toMatch(/^<\?xml/);
    expect(await runRedirected('quiz hw.json --count 1 --format qti')).toMatch(/^PK/);
    const { written, stdout, stderr } = await runCli(
      'quiz hw.json --count 1 --out q.zip'.split(' '),
      files,
    );
    expect([written[0]?.slice(0, 2), stdout]).toEqual(['PK', '']);
    expect(stderr).toMatch(/^Note: The task in/);
  });

  it.each([
    ['worksheet hw.json', 'either --count <n> or --roster'],
    ['worksheet hw.json --count 2 --roster r.csv', 'either --count <n> or --roster'],
    ['worksheet hw.json --count 1001', 'from 1 to 1000'],
    ['worksheet hw.json --count 2 --out exam.pdf', 'Use --out exam.html'],
    ['quiz hw.json --format moodle', '--count 20'],
    ['quiz hw.json --count 201 --format moodle', 'from 1 to 200'],
    ['quiz hw.json --count 2', '--format moodle'],
    ['quiz hw.json --count 2 --format qti', 'a terminal cannot show'],
    ['quiz hw.json --count 2 --format qti --out q.xml', 'needs a .zip file'],
  ])('refuses %s', async (line, message) => {
    const { code, stdout, stderr } = await runCli(line.split(' '), files);
    expect([code, stdout]).toEqual([EXIT_CODES.usage, '']);
    expect(stderr).toContain(message);
  });
});
