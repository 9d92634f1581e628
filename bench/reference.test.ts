/** The reference loop must run real elections. If it skipped work, the engine would look slower than it is. */
import { describe, expect, it } from 'vitest';
import { runReference, runReferenceTrial } from './reference';

/** 40 heartbeats 50 ms apart, then an election within two or three timeouts. */
const MIN_LEADERSHIP_US = 40 * 50_000;
const MAX_CYCLE_US = MIN_LEADERSHIP_US + 1_000_000;

describe('the reference loop', () => {
  const run = runReference(200_000, 7);

  it('replaces each leader, and never elects two in one term', () => {
    expect(run.lastLeader).toBeGreaterThanOrEqual(0);
    expect(run.hasSafetyViolation).toBe(false);
    expect(run.elections).toBeGreaterThanOrEqual(Math.floor(run.endUs / MAX_CYCLE_US));
    expect(run.elections).toBeLessThanOrEqual(Math.ceil(run.endUs / MIN_LEADERSHIP_US));
  });

  it('spends few terms on split votes', () => {
    expect(run.highestTerm).toBeGreaterThanOrEqual(run.elections);
    expect(run.highestTerm).toBeLessThan(1.5 * run.elections);
  });

  it('sends heartbeats to every follower and receives replies', () => {
    // A heartbeat round is one timer, four requests and four replies. Elections add a few more events.
    expect(run.heartbeats / run.elections).toBeGreaterThan(39);
    expect(run.events / run.heartbeats).toBeGreaterThan(8.9);
    expect(run.events / run.heartbeats).toBeLessThan(9.5);
  });

  it('is deterministic, and depends on the seed', () => {
    expect(runReference(200_000, 7)).toEqual(run);
    expect(runReference(200_000, 8)).not.toEqual(run);
  });
});

describe("the reference loop's trials", () => {
  const trials = Array.from({ length: 500 }, (_, n) =>
    runReferenceTrial(n + 1, 1_000_000, 2_000_000),
  );

  it('elect a leader, crash it and elect another', () => {
    const elected = trials.filter(({ reelectedUs }) => reelectedUs !== null);
    expect(elected.length).toBeGreaterThanOrEqual(495);
    for (const { reelectedUs, elections, hasSafetyViolation } of trials) {
      expect(hasSafetyViolation).toBe(false);
      if (reelectedUs === null) continue;
      expect(elections).toBeGreaterThanOrEqual(2);
      // The minimum election timeout, minus one heartbeat interval, plus the round trip of a vote.
      expect(reelectedUs).toBeGreaterThan(50_000 + 20_000);
    }
  });

  it('get no messages from the crashed node', () => {
    // A leader gets four replies per heartbeat before the crash, and three after it.
    const events = trials.reduce((sum, trial) => sum + trial.events, 0) / trials.length;
    expect(events).toBeGreaterThan(270);
    expect(events).toBeLessThan(330);
  });
});
