/** Tests `solution` and `picture --bare`, and the library functions that give the same files. */
import { describe, expect, it } from 'vitest';
import { EXIT_CODES } from './exitCodesAndErrors';
import { Refused, renderBareFigure, renderSolution } from './library';
import { runCli } from './testing/runCli';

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
