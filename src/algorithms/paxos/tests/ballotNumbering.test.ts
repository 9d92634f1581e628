/** Tests ballot numbering and proposer selection. */
import { describe, expect, it } from 'vitest';
import { getNextBallot, getBallotOwner } from '../protocol/ballotNumbering';
import { selectProposers } from '../protocol/proposer';

const ALL = ['n1', 'n2', 'n3', 'n4', 'n5'];

describe('ballots', () => {
  it('gives n3 the ballots 3, 8 and 13 in a five-node cluster', () => {
    expect(getNextBallot(0, 'n3', ALL)).toBe(3);
    expect(getNextBallot(2, 'n3', ALL)).toBe(3);
    expect(getNextBallot(3, 'n3', ALL)).toBe(8);
    expect(getNextBallot(12, 'n3', ALL)).toBe(13);
  });

  it('returns the owner’s lowest ballot above any given ballot up to 60', () => {
    for (const id of ALL) {
      for (let above = 0; above < 60; above++) {
        const ballot = getNextBallot(above, id, ALL);
        expect(getBallotOwner(ballot, ALL)).toBe(id);
        expect(ballot).toBeGreaterThan(above);
        expect(ballot).toBeLessThanOrEqual(above + ALL.length);
      }
    }
  });

  it('selects all nodes, the listed nodes or the highest-priority node as proposers', () => {
    const rank = (id: string): number => (id === 'n2' ? 9 : ALL.indexOf(id));
    expect(selectProposers({ proposers: 'all' }, ALL, rank)).toEqual(ALL);
    expect(selectProposers({ proposers: 'one' }, ALL, rank)).toEqual(['n2']);
    expect(selectProposers({ proposers: ['n5', 'n1'] }, ALL, rank)).toEqual(['n1', 'n5']);
  });
});
