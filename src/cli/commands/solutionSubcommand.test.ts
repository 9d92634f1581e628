/** Tests `solution` and `picture --bare`, and the library functions that give the same files. */
import { describe, expect, it } from 'vitest';
import { EXIT_CODES } from '../exitCodesAndErrors';
import { Refused, renderBareFigure, renderSolution } from '../library';
import { runCli } from '../testing/runCli';

const RING = { v: 2, algorithm: 'ring', nodes: [3, 1, 2], params: { initiators: [3] } };
const FILES = { 'exercise.json': { ...RING, timing: 'textbook' }, 'realistic.json': RING };
const EXERCISE = JSON.stringify(FILES['exercise.json']);

describe('solution', () => {
  it('writes the same document as the library', async () => {
    const { code, stdout } = await runCli(['solution', 'exercise.json'], FILES);
    expect(code).toBe(0);
    expect(stdout).toContain('3 wins. The election takes 6 messages');
    expect(await renderSolution(EXERCISE)).toBe(stdout);
  });

  it('solves a split vote whose timeouts and link delays are given in milliseconds', async () => {
    const delays = { 'B>C': 25, 'B>D': 10, 'B>E': 30, 'C>D': 15, 'C>E': 5, 'D>E': 20 };
    const links = Object.entries(delays).flatMap(([name, delayMs]) =>
      [name, name.split('>').toReversed().join('>')].map((one) => [one, { delayMs }]),
    );
    const nodes = Object.entries({ B: 150, C: 150, D: 450, E: 480 }).map(
      ([id, electionTimeoutMs]) => ({ id, params: { electionTimeoutMs } }),
    );
    const files = {
      'a.json': {
        v: 2,
        algorithm: 'raft',
        nodes: ['A', ...nodes],
        network: { links: Object.fromEntries(links) },
        initial: { leader: 'A', down: ['A'] },
        untilMs: 290,
      },
    };
    expect(JSON.parse((await runCli(['run', 'a.json'], files)).stdout).answer).toMatchObject({
      winner: null,
      total: 14,
      duration: 60,
      votes: [
        { candidate: 'B', voters: ['D'] },
        { candidate: 'C', voters: ['E'] },
      ],
    });
    const { stdout } = await runCli(['solution', 'a.json'], files);
    expect(stdout).toContain('Election timeout: 150 ms for servers B and C;');
    expect(stdout).toContain('25 ms on link B–C');
    expect(stdout).toMatch(/No candidate has the support of a majority .* and 60 ms\./);
    expect(stdout.match(/(?<=<h3>)\d+/g)?.join(' ')).toBe('150 155 160 165 170 175 180 200 210');
  });

  it.each([
    [['solution', 'realistic.json'], 'Add "timing": "textbook"'],
    [['solution', 'exercise.json', '--out', 'a.pdf'], 'Use --out a.html'],
    [['picture', 'exercise.json', '--bare', '--wide'], 'Remove --wide'],
  ])('explains why %j is refused', async (argv, advice) => {
    const { code, stderr, written } = await runCli(argv, FILES);
    expect(stderr).toContain(advice);
    expect([code, written]).toEqual([EXIT_CODES.usage, []]);
  });

  it('is refused by the library without textbook timing', async () => {
    await expect(renderSolution(JSON.stringify(RING))).rejects.toThrow(Refused);
  });
});

describe('picture --bare', () => {
  it('writes the same figure as the library', async () => {
    const { stdout } = await runCli(['picture', 'exercise.json', '--bare'], FILES);
    expect(stdout).toContain('<desc>A ring of the nodes 3, 1, 2.</desc>');
    expect(await renderBareFigure(EXERCISE)).toBe(stdout);
  });
});
