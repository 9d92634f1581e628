/**
 * Tests that the rolling hash distinguishes inputs, restores saved states and has stable digests.
 */
import { expect, it } from 'vitest';
import { hashText, RollingHash } from './rollingHash';

function digest(...words: readonly number[]): string {
  const hasher = new RollingHash();
  for (const word of words) hasher.number(word);
  return hasher.digest();
}

it('produces the same digests in every build and browser', () => {
  expect(digest(1, 2, 3)).toMatchInlineSnapshot(`"8ae6e97045629ae19e57329fea84dd50"`);
  expect(hashText('RequestVote')).toMatchInlineSnapshot(`3743895542`);
});

it('distinguishes order, length, sign and large numbers', () => {
  const inputs = [
    [],
    [0],
    [0, 0],
    [1, 2],
    [2, 1],
    [-1],
    [4294967295],
    [4294967296],
    [2 ** 52],
    [-(2 ** 40)],
  ];
  const digests = new Set(inputs.map((words) => digest(...words)));
  expect(digests.size).toBe(inputs.length);
});

it('has no collisions in either half of the digest among 100,000 consecutive inputs', () => {
  const seen = [new Set<string>(), new Set<string>()];
  for (let i = 0; i < 100_000; i++) {
    const text = digest(7, i);
    seen[0]?.add(text.slice(0, 16));
    seen[1]?.add(text.slice(16));
  }
  expect(seen.map((set) => set.size)).toEqual([100_000, 100_000]);
});

it('resumes from a saved state', () => {
  const hasher = new RollingHash();
  hasher.word(1);
  const saved = hasher.save();
  hasher.word(2);
  const end = hasher.digest();
  hasher.load(saved);
  hasher.word(2);
  expect(hasher.digest()).toBe(end);
});
