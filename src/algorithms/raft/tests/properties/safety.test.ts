/**
 * Violates each Raft safety property on purpose. A mutant makes one well-known mistake that the
 * checker must detect, and the correct algorithm must pass the same scenario.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../index';
import { createLogFromTerms } from '../singleServerHarness';
import { runRaftScenario } from '../runScenario';
import { getHighestReachedByMajority } from '../../../shared/quorum';
import type { Scenario } from '../../../../scenario/types';
import {
  createHeartbeatCommand,
  findViolatedProperties,
  createContextWithoutPersistence,
  createElectionTimeoutCommand,
  createRaftMutant,
  createPutCommand,
  createScriptedScenario,
  createMutantWithMessageHandlers,
} from './mutantBuilders';
import { getAlgorithmPresets } from '../../../../scenario/library/loadAlgorithmPresets';
import { typedLayer } from '../singleServerHarness';
import { becomeLeader } from '../../protocol/leader';
import { getLastIndex, getTermAt } from '../../protocol/log';
import { commitAndApplyUpTo } from '../../protocol/stateMachine';
import type { MessageCtx } from '../../protocol/types';

/** n3 votes for n1, restarts, and receives a vote request from n2 in the same term. */
const DOUBLE_VOTE_SCENARIO = createScriptedScenario(3, [
  { atMs: 1, do: 'cut', from: 'n1', to: 'n2' },
  createElectionTimeoutCommand(10, 'n1'),
  { atMs: 13, do: 'crash', node: 'n3' },
  { atMs: 14, do: 'restart', node: 'n3' },
  createElectionTimeoutCommand(20, 'n2'),
]);

/** n3 misses an entry that n1 and n2 commit, then asks n2 for its vote. */
const STALE_CANDIDATE_SCENARIO = createScriptedScenario(
  3,
  [
    { atMs: 1, do: 'partition', groups: [['n1', 'n2'], ['n3']] },
    createPutCommand(10, 'n1', 'a'),
    { atMs: 30, do: 'crash', node: 'n1' },
    { atMs: 31, do: 'heal' },
    createElectionTimeoutCommand(40, 'n3'),
    createPutCommand(60, 'n3', 'b'),
  ],
  { initial: { leader: 'n1' } },
);

/**
 * Reproduces Figure 8 of the Raft paper: an entry from an earlier term is replicated to a majority
 * and later overwritten.
 */
const FIGURE_8 = createScriptedScenario(
  5,
  [
    { atMs: 1, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
    createPutCommand(10, 'n1', 'a'),
    { atMs: 20, do: 'crash', node: 'n1' },
    { atMs: 21, do: 'heal' },
    { atMs: 21, do: 'cut', from: 'n2', to: 'n5' },
    createElectionTimeoutCommand(30, 'n5'),
    { atMs: 36, do: 'block', types: ['AppendEntries'], from: 'n5' },
    createPutCommand(40, 'n5', 'b'),
    { atMs: 50, do: 'crash', node: 'n5' },
    { atMs: 51, do: 'restart', node: 'n1' },
    { atMs: 52, do: 'heal' },
    createElectionTimeoutCommand(60, 'n1'),
    createElectionTimeoutCommand(70, 'n1'),
    createElectionTimeoutCommand(80, 'n1'),
    { atMs: 88, do: 'cut', from: 'n1', to: 'n4' },
    createHeartbeatCommand(90, 'n1'),
    { atMs: 110, do: 'crash', node: 'n1' },
    { atMs: 111, do: 'unblock', types: ['AppendEntries'], from: 'n5' },
    { atMs: 112, do: 'restart', node: 'n5' },
    createElectionTimeoutCommand(120, 'n5'),
    createElectionTimeoutCommand(130, 'n5'),
    createElectionTimeoutCommand(140, 'n5'),
    createPutCommand(150, 'n5', 'c'),
    createHeartbeatCommand(170, 'n5'),
  ],
  { initial: { leader: 'n1' } },
);

/** n3 misses two entries from term 1, then receives n2's entries from term 2. */
const LOG_GAP_SCENARIO = createScriptedScenario(
  3,
  [
    { atMs: 1, do: 'partition', groups: [['n1', 'n2'], ['n3']] },
    createPutCommand(10, 'n1', 'a'),
    createPutCommand(20, 'n1', 'b'),
    { atMs: 30, do: 'crash', node: 'n1' },
    { atMs: 31, do: 'heal' },
    createElectionTimeoutCommand(40, 'n2'),
    createPutCommand(50, 'n2', 'c'),
    createPutCommand(60, 'n2', 'd'),
    createPutCommand(70, 'n2', 'e'),
  ],
  { initial: { leader: 'n1' } },
);

const SPLIT_VOTE_SCENARIO = getAlgorithmPresets(raft).find((preset) => preset.id === 'split-vote')
  ?.scenario as unknown as Scenario;

describe('R1 and R6', () => {
  it('detect two leaders in one term when a vote is not persisted', () => {
    const forgetsVotes = createMutantWithMessageHandlers({
      RequestVote: (s, m, ctx) =>
        typedLayer.on.RequestVote(s, m, createContextWithoutPersistence(ctx)),
    });

    const ids = findViolatedProperties(DOUBLE_VOTE_SCENARIO, forgetsVotes, 100);

    expect(ids).toContain('R1');
    expect(ids).toContain('R6');
    expect(findViolatedProperties(DOUBLE_VOTE_SCENARIO, raft, 100)).toEqual([]);
  });

  it('detect two leaders in one term, as does R10, when the majority is one vote too small', () => {
    const countsWrong = createMutantWithMessageHandlers({
      RequestVoteReply: (s, m, ctx) => {
        typedLayer.on.RequestVoteReply(s, m, ctx);
        const yes = ctx.all.filter((voter) => s.votes[voter] === true).length;
        if (s.role === 'candidate' && 2 * yes >= ctx.all.length - 1) {
          becomeLeader(s, 'majority', ctx);
        }
      },
    });

    expect(findViolatedProperties(SPLIT_VOTE_SCENARIO, countsWrong, 500)).toEqual(
      expect.arrayContaining(['R1', 'R10']),
    );
    expect(findViolatedProperties(SPLIT_VOTE_SCENARIO, raft, 500)).toEqual([]);
  });

  it('R6 detects a term that decreases after a restart', () => {
    const startsOver = createRaftMutant({
      onRestart: (s, ctx) => {
        s.stable = { currentTerm: 0, votedFor: null, log: createLogFromTerms(), snapshot: null };
        typedLayer.onRestart(s, ctx);
        ctx.persist();
      },
    });

    expect(findViolatedProperties(DOUBLE_VOTE_SCENARIO, startsOver, 100)).toContain('R6');
  });

  it('detect two leaders of the same term at different times', () => {
    const sequentialLeaders = createScriptedScenario(3, [
      createElectionTimeoutCommand(10, 'n1'),
      { atMs: 30, do: 'crash', node: 'n1' },
      { atMs: 31, do: 'crash', node: ['n2', 'n3'] },
      { atMs: 32, do: 'restart', node: ['n2', 'n3'] },
      createElectionTimeoutCommand(40, 'n2'),
    ]);
    const forgetsAll = createRaftMutant({
      onRestart: (s, ctx) => {
        s.stable = { currentTerm: 0, votedFor: null, log: createLogFromTerms(), snapshot: null };
        typedLayer.onRestart(s, ctx);
      },
    });
    expect(findViolatedProperties(sequentialLeaders, forgetsAll, 100)).toContain('R1');
    expect(findViolatedProperties(sequentialLeaders, raft, 100)).toEqual([]);
  });
});

describe('R2', () => {
  it('detects a leader that rewrites its log', () => {
    const rewrites = createRaftMutant({
      onRequest: (s, op, ctx) => {
        typedLayer.onRequest?.(s, op, ctx);
        if (getLastIndex(s.stable.log) === 2) s.stable.log = createLogFromTerms(1, 1);
      },
    });
    const twoRequests = createScriptedScenario(
      3,
      [createPutCommand(10, 'n1', 'a'), createPutCommand(20, 'n1', 'b')],
      {
        initial: { leader: 'n1' },
      },
    );

    expect(findViolatedProperties(twoRequests, rewrites, 100)).toContain('R2');
    expect(findViolatedProperties(twoRequests, raft, 100)).toEqual([]);
  });
});

describe('R3', () => {
  it('detects a follower that skips the consistency check', () => {
    const skipsConsistencyCheck = createMutantWithMessageHandlers({
      AppendEntries: (s, m, ctx) => {
        const prevIndex = Math.min(m.prevIndex, getLastIndex(s.stable.log));
        const prevTerm = getTermAt(s.stable.log, prevIndex);
        typedLayer.on.AppendEntries(s, { ...m, prevIndex, prevTerm }, ctx);
      },
    });

    expect(findViolatedProperties(LOG_GAP_SCENARIO, skipsConsistencyCheck, 200)).toContain('R3');
    expect(findViolatedProperties(LOG_GAP_SCENARIO, raft, 200)).toEqual([]);
  });
});

describe('R4 and R5', () => {
  it('detect a leader that lacks a committed entry when voters do not compare logs', () => {
    const skipsLogCheck = createMutantWithMessageHandlers({
      RequestVote: (s, m, ctx) =>
        typedLayer.on.RequestVote(s, { ...m, lastLogIndex: 1000, lastLogTerm: 1000 }, ctx),
    });

    const ids = findViolatedProperties(STALE_CANDIDATE_SCENARIO, skipsLogCheck, 200);

    expect(ids).toEqual(expect.arrayContaining(['R4', 'R5', 'R10']));
    expect(findViolatedProperties(STALE_CANDIDATE_SCENARIO, raft, 200)).toEqual([]);
  });

  it('detect the Figure 8 bug, after R8 reports a commit by counting replicas of an old entry', () => {
    const countsAll = createMutantWithMessageHandlers({
      AppendEntriesReply: (s, m, ctx: MessageCtx) => {
        typedLayer.on.AppendEntriesReply(s, m, ctx);
        if (s.role !== 'leader') return;
        const reached = ctx.peers.map((peer) => s.matchIndex[peer] ?? 0);
        const index = getHighestReachedByMajority([...reached, getLastIndex(s.stable.log)]);
        if (index > s.commitIndex) commitAndApplyUpTo(s, index);
      },
    });

    const ids = findViolatedProperties(FIGURE_8, countsAll, 300);

    expect(ids[0]).toBe('R8');
    expect(ids).toEqual(expect.arrayContaining(['R4', 'R5']));
    expect(findViolatedProperties(FIGURE_8, raft, 300)).toEqual([]);
  });

  it('allow a partitioned leader from a term between an entry and its commit to lack the entry', () => {
    // n1 appends an entry in term 1. n2 becomes the leader of term 2 and is partitioned. n1 becomes
    // the leader of term 3, replicates its old entry and a new one to n3, and commits both. n2
    // still leads term 2 without the old entry.
    const threeNodes = createScriptedScenario(
      3,
      [
        { atMs: 1, do: 'block', types: ['AppendEntries'], from: 'n1' },
        createPutCommand(5, 'n1', 'a'),
        { atMs: 8, do: 'cut', from: 'n1', to: 'n2' },
        createElectionTimeoutCommand(10, 'n2'),
        { atMs: 20, do: 'partition', groups: [['n2'], ['n1', 'n3']] },
        { atMs: 21, do: 'unblock', types: ['AppendEntries'], from: 'n1' },
        createHeartbeatCommand(25, 'n1'),
        createElectionTimeoutCommand(40, 'n1'),
        createPutCommand(60, 'n1', 'b'),
      ],
      { initial: { leader: 'n1' } },
    );
    const run = runRaftScenario(threeNodes).to(100);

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
  const commits = createScriptedScenario(3, [createPutCommand(10, 'n1', 'a')], {
    initial: { leader: 'n1' },
  });

  it.each([
    ['beyond the log', 5],
    ['back', -1],
  ])('detects a follower that moves its commit index %s', (_, by) => {
    const drifts = createMutantWithMessageHandlers({
      AppendEntries: (s, m, ctx) => {
        typedLayer.on.AppendEntries(s, m, ctx);
        if (s.commitIndex > 0) s.commitIndex += by;
      },
    });
    const scenario = {
      ...commits,
      commands: [...(commits.commands ?? []), createHeartbeatCommand(30, 'n1')],
    };

    expect(findViolatedProperties(scenario, drifts, 100)).toContain('R7');
    expect(findViolatedProperties(scenario, raft, 100)).toEqual([]);
  });
});

describe('R9', () => {
  const commits = createScriptedScenario(3, [createPutCommand(10, 'n1', 'a')], {
    initial: { leader: 'n1' },
  });

  it('detects a follower that replies without persisting', () => {
    const volatile = createMutantWithMessageHandlers({
      AppendEntries: (s, m, ctx) =>
        typedLayer.on.AppendEntries(s, m, createContextWithoutPersistence(ctx)),
    });

    expect(findViolatedProperties(commits, volatile, 100)).toContain('R9');
    expect(findViolatedProperties(commits, raft, 100)).toEqual([]);
  });

  it('detects a leader that commits before persisting its own copy', () => {
    const commitsBeforePersisting = createRaftMutant({
      onRequest: (s, op, ctx) =>
        typedLayer.onRequest?.(s, op, createContextWithoutPersistence(ctx)),
    });

    expect(findViolatedProperties(commits, commitsBeforePersisting, 100)).toContain('R9');
  });
});
