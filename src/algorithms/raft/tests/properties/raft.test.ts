/**
 * Violates each Raft safety property on purpose. A mutant makes one well-known mistake that the
 * checker must detect, and the correct algorithm must pass the same scenario.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../index';
import { lastIndex, termAt } from '../../protocol/log';
import { raft as part } from '../../protocol/layer';
import { commitUpTo } from '../../protocol/machine';
import { becomeLeader } from '../../protocol/replication';
import { logOf } from '../server';
import { playScenario } from '../runs';
import type { RaftMessageContext } from '../../protocol/types';
import { majorityReached } from '../../../shared/quorum';
import type { Scenario } from '../../../../scenario/types';
import { beat, broken, forgetful, hup, mutant, put, staged, withMessages } from './mutants';
import { examplesOf } from '../../../../scenario/examples';

/** n3 votes for n1, restarts, and receives a vote request from n2 in the same term. */
const TWO_ASK_N3 = staged(3, [
  { atMs: 1, do: 'cut', from: 'n1', to: 'n2' },
  hup(10, 'n1'),
  { atMs: 13, do: 'crash', node: 'n3' },
  { atMs: 14, do: 'restart', node: 'n3' },
  hup(20, 'n2'),
]);

/** n3 misses an entry that n1 and n2 commit, then asks n2 for its vote. */
const SHORT_LOG_ASKS = staged(
  3,
  [
    { atMs: 1, do: 'partition', groups: [['n1', 'n2'], ['n3']] },
    put(10, 'n1', 'a'),
    { atMs: 30, do: 'crash', node: 'n1' },
    { atMs: 31, do: 'heal' },
    hup(40, 'n3'),
    put(60, 'n3', 'b'),
  ],
  { initial: { leader: 'n1' } },
);

/** Figure 8: an entry from an earlier term is replicated to a majority and is later overwritten. */
const FIGURE_8 = staged(
  5,
  [
    { atMs: 1, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
    put(10, 'n1', 'a'),
    { atMs: 20, do: 'crash', node: 'n1' },
    { atMs: 21, do: 'heal' },
    { atMs: 21, do: 'cut', from: 'n2', to: 'n5' },
    hup(30, 'n5'),
    { atMs: 36, do: 'block', types: ['AppendEntries'], from: 'n5' },
    put(40, 'n5', 'b'),
    { atMs: 50, do: 'crash', node: 'n5' },
    { atMs: 51, do: 'restart', node: 'n1' },
    { atMs: 52, do: 'heal' },
    hup(60, 'n1'),
    hup(70, 'n1'),
    hup(80, 'n1'),
    { atMs: 88, do: 'cut', from: 'n1', to: 'n4' },
    beat(90, 'n1'),
    { atMs: 110, do: 'crash', node: 'n1' },
    { atMs: 111, do: 'unblock', types: ['AppendEntries'], from: 'n5' },
    { atMs: 112, do: 'restart', node: 'n5' },
    hup(120, 'n5'),
    hup(130, 'n5'),
    hup(140, 'n5'),
    put(150, 'n5', 'c'),
    beat(170, 'n5'),
  ],
  { initial: { leader: 'n1' } },
);

/** n3 misses two entries from term 1, then receives n2's entries from term 2. */
const GAP = staged(
  3,
  [
    { atMs: 1, do: 'partition', groups: [['n1', 'n2'], ['n3']] },
    put(10, 'n1', 'a'),
    put(20, 'n1', 'b'),
    { atMs: 30, do: 'crash', node: 'n1' },
    { atMs: 31, do: 'heal' },
    hup(40, 'n2'),
    put(50, 'n2', 'c'),
    put(60, 'n2', 'd'),
    put(70, 'n2', 'e'),
  ],
  { initial: { leader: 'n1' } },
);

const SPLIT = examplesOf(raft).find((preset) => preset.id === 'split-vote')
  ?.scenario as unknown as Scenario;

describe('R1 and R6', () => {
  it("detect two leaders in one term when a vote is not persisted", () => {
    const forgetsVotes = withMessages({
      RequestVote: (s, m, ctx) => part.on.RequestVote(s, m, forgetful(ctx)),
    });

    const ids = broken(TWO_ASK_N3, forgetsVotes, 100);

    expect(ids).toContain('R1');
    expect(ids).toContain('R6');
    expect(broken(TWO_ASK_N3, raft, 100)).toEqual([]);
  });

  it("detect two leaders in one term, as does R10, when the majority is one vote too small", () => {
    const countsWrong = withMessages({
      RequestVoteReply: (s, m, ctx) => {
        part.on.RequestVoteReply(s, m, ctx);
        const yes = ctx.all.filter((voter) => s.votes[voter] === true).length;
        if (s.role === 'candidate' && 2 * yes >= ctx.all.length - 1) {
          becomeLeader(s, 'majority', ctx);
        }
      },
    });

    expect(broken(SPLIT, countsWrong, 500)).toEqual(expect.arrayContaining(['R1', 'R10']));
    expect(broken(SPLIT, raft, 500)).toEqual([]);
  });

  it("R6 detects a term that decreases after a restart", () => {
    const startsOver = mutant({
      onRestart: (s, ctx) => {
        s.stable = { currentTerm: 0, votedFor: null, log: logOf(), snapshot: null };
        part.onRestart(s, ctx);
        ctx.persist();
      },
    });

    expect(broken(TWO_ASK_N3, startsOver, 100)).toContain('R6');
  });

  it("detect two leaders of the same term at different times", () => {
    const apart = staged(3, [
      hup(10, 'n1'),
      { atMs: 30, do: 'crash', node: 'n1' },
      { atMs: 31, do: 'crash', node: ['n2', 'n3'] },
      { atMs: 32, do: 'restart', node: ['n2', 'n3'] },
      hup(40, 'n2'),
    ]);
    const forgetsAll = mutant({
      onRestart: (s, ctx) => {
        s.stable = { currentTerm: 0, votedFor: null, log: logOf(), snapshot: null };
        part.onRestart(s, ctx);
      },
    });
    expect(broken(apart, forgetsAll, 100)).toContain('R1');
    expect(broken(apart, raft, 100)).toEqual([]);
  });
});

describe('R2', () => {
  it("detects a leader that rewrites its log", () => {
    const rewrites = mutant({
      onRequest: (s, op, ctx) => {
        part.onRequest?.(s, op, ctx);
        if (lastIndex(s.stable.log) === 2) s.stable.log = logOf(1, 1);
      },
    });
    const twoRequests = staged(3, [put(10, 'n1', 'a'), put(20, 'n1', 'b')], {
      initial: { leader: 'n1' },
    });

    expect(broken(twoRequests, rewrites, 100)).toContain('R2');
    expect(broken(twoRequests, raft, 100)).toEqual([]);
  });
});

describe('R3', () => {
  it("detects a follower that skips the consistency check", () => {
    const believesAll = withMessages({
      AppendEntries: (s, m, ctx) => {
        const prevIndex = Math.min(m.prevIndex, lastIndex(s.stable.log));
        const prevTerm = termAt(s.stable.log, prevIndex);
        part.on.AppendEntries(s, { ...m, prevIndex, prevTerm }, ctx);
      },
    });

    expect(broken(GAP, believesAll, 200)).toContain('R3');
    expect(broken(GAP, raft, 200)).toEqual([]);
  });
});

describe('R4 and R5', () => {
  it("detect a leader that lacks a committed entry when voters do not compare logs", () => {
    const askedByAnyone = withMessages({
      RequestVote: (s, m, ctx) =>
        part.on.RequestVote(s, { ...m, lastLogIndex: 1000, lastLogTerm: 1000 }, ctx),
    });

    const ids = broken(SHORT_LOG_ASKS, askedByAnyone, 200);

    expect(ids).toEqual(expect.arrayContaining(['R4', 'R5', 'R10']));
    expect(broken(SHORT_LOG_ASKS, raft, 200)).toEqual([]);
  });

  it("detect the Figure 8 bug, after R8 reports a commit by counting replicas of an old entry", () => {
    const countsAll = withMessages({
      AppendEntriesReply: (s, m, ctx: RaftMessageContext) => {
        part.on.AppendEntriesReply(s, m, ctx);
        if (s.role !== 'leader') return;
        const reached = ctx.peers.map((peer) => s.matchIndex[peer] ?? 0);
        const index = majorityReached([...reached, lastIndex(s.stable.log)]);
        if (index > s.commitIndex) commitUpTo(s, index);
      },
    });

    const ids = broken(FIGURE_8, countsAll, 300);

    expect(ids[0]).toBe('R8');
    expect(ids).toEqual(expect.arrayContaining(['R4', 'R5']));
    expect(broken(FIGURE_8, raft, 300)).toEqual([]);
  });

  it("allow a partitioned leader from a term between an entry and its commit to lack the entry", () => {
    // n1 appends an entry in term 1. n2 becomes the leader of term 2 and is partitioned. n1 becomes
    // the leader of term 3, replicates its old entry and a new one to n3, and commits both. n2
    // still leads term 2 without the old entry.
    const threeNodes = staged(
      3,
      [
        { atMs: 1, do: 'block', types: ['AppendEntries'], from: 'n1' },
        put(5, 'n1', 'a'),
        { atMs: 8, do: 'cut', from: 'n1', to: 'n2' },
        hup(10, 'n2'),
        { atMs: 20, do: 'partition', groups: [['n2'], ['n1', 'n3']] },
        { atMs: 21, do: 'unblock', types: ['AppendEntries'], from: 'n1' },
        beat(25, 'n1'),
        hup(40, 'n1'),
        put(60, 'n1', 'b'),
      ],
      { initial: { leader: 'n1' } },
    );
    const run = playScenario(threeNodes).to(100);

    expect(run.found).toEqual([]);
    expect(run.terms('n1')).toEqual([1, 3]);
    expect(run.state('n1')).toMatchObject({ role: 'leader', commitIndex: 2 });
    expect(run.terms('n2')).toEqual([]);
    expect(run.state('n2')).toMatchObject({ role: 'leader', stable: { currentTerm: 2 } });
    // A checker that compared n2's term with the entry's term would report a bug here.
    expect(run.state('n2').stable.currentTerm).toBeGreaterThan(run.terms('n1')[0] as number);
  });
});

describe('R7', () => {
  const commits = staged(3, [put(10, 'n1', 'a')], { initial: { leader: 'n1' } });

  it.each([
    ['beyond the log', 5],
    ['back', -1],
  ])("detects a follower that moves its commit index %s", (_, by) => {
    const drifts = withMessages({
      AppendEntries: (s, m, ctx) => {
        part.on.AppendEntries(s, m, ctx);
        if (s.commitIndex > 0) s.commitIndex += by;
      },
    });
    const scenario = { ...commits, commands: [...(commits.commands ?? []), beat(30, 'n1')] };

    expect(broken(scenario, drifts, 100)).toContain('R7');
    expect(broken(scenario, raft, 100)).toEqual([]);
  });
});

describe('R9', () => {
  const commits = staged(3, [put(10, 'n1', 'a')], { initial: { leader: 'n1' } });

  it("detects a follower that replies without persisting", () => {
    const volatile = withMessages({
      AppendEntries: (s, m, ctx) => part.on.AppendEntries(s, m, forgetful(ctx)),
    });

    expect(broken(commits, volatile, 100)).toContain('R9');
    expect(broken(commits, raft, 100)).toEqual([]);
  });

  it("detects a leader that commits before persisting its own copy", () => {
    const hasty = mutant({
      onRequest: (s, op, ctx) => part.onRequest?.(s, op, forgetful(ctx)),
    });

    expect(broken(commits, hasty, 100)).toContain('R9');
  });
});
