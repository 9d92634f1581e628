/**
 * Tests the quorum helpers against a table of known results and against brute-force counting for
 * all small clusters.
 */
import { describe, expect, it } from 'vitest';
import { getMajoritySize, getHighestReachedByMajority } from './quorum';

describe('B6 quorum arithmetic', () => {
  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [7, 4],
  ])('%i voters: majority %i', (voters, needed) => {
    expect(getMajoritySize(voters)).toBe(needed);
  });

  it('never gives both sides of a partition a majority, for 1 to 50 voters', () => {
    for (let voters = 1; voters <= 50; voters++) {
      for (let left = 0; left <= voters; left++) {
        const both = left >= getMajoritySize(voters) && voters - left >= getMajoritySize(voters);
        expect(both).toBe(false);
      }
    }
  });

  it('gives neither side a majority in an even split of 2 or 4 voters', () => {
    expect(1 >= getMajoritySize(2)).toBe(false);
    expect(2 >= getMajoritySize(4)).toBe(false);
  });
});

describe('getHighestReachedByMajority', () => {
  it('matches brute-force counting for every list of up to 5 numbers from 0 to 3', () => {
    for (let size = 1; size <= 5; size++) {
      let lists = 1;
      for (let i = 0; i < size; i++) lists *= 4;
      for (let code = 0; code < lists; code++) {
        const reached: number[] = [];
        let rest = code;
        for (let i = 0; i < size; i++) {
          reached.push(rest % 4);
          rest = Math.floor(rest / 4);
        }
        let naive = 0;
        for (let n = 0; n <= 3; n++) {
          if (2 * reached.filter((one) => one >= n).length > size) naive = n;
        }
        expect(getHighestReachedByMajority(reached)).toBe(naive);
      }
    }
  });

  it('returns 0 without voters and does not mutate its argument', () => {
    const reached = [1, 3, 2];

    expect(getHighestReachedByMajority([])).toBe(0);
    expect(getHighestReachedByMajority(reached)).toBe(2);
    expect(reached).toEqual([1, 3, 2]);
  });
});
