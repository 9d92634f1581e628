/**
 * Scripted scenarios for services built on Raft (etcd, Consul). They reach Raft states that random
 * runs rarely reach, because random runs mostly exercise the clients.
 */
import type { Command } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';

type ScenarioFactory = (seed: string) => Scenario;

/**
 * Set explicitly because the services have different defaults, and the commands below are timed for
 * these values.
 */
const RAFT_TIMING = { electionTimeoutMs: [1000, 2000], heartbeatMs: 100, preVote: false } as const;

function createThreeNodeScenario(
  algorithm: string,
  params: NonNullable<Scenario['params']>,
  commands: readonly Command[],
): ScenarioFactory {
  return (seed) => ({
    v: 2,
    algorithm,
    nodes: 3,
    seed,
    commands,
    untilMs: 9000,
    params: { ...RAFT_TIMING, replicas: 3, ...params },
  });
}

/**
 * A replica that missed the whole log is the first to request pre-votes, and all others reject it.
 */
export function createRejectedPreVoteScenario(algorithm: string): ScenarioFactory {
  return createThreeNodeScenario(algorithm, { preVote: true }, [
    { atMs: 50, do: 'crash', node: 's3' },
    { atMs: [5000, 5200], do: 'crash', node: ['s1', 's2'] },
    { atMs: 5300, do: 'restart', node: ['s1', 's2', 's3'] },
    { atMs: 5350, do: 'timeout', node: 's3' },
  ]);
}

/** A replica that was down during two elections requests pre-votes for a stale term. */
export function createStalePreVoteScenario(algorithm: string): ScenarioFactory {
  return createThreeNodeScenario(algorithm, { preVote: true }, [
    { atMs: 50, do: 'crash', node: 's3' },
    { atMs: 3500, do: 'crash', node: ['s1', 's2'] },
    { atMs: 3600, do: 'restart', node: ['s1', 's2'] },
    { atMs: 8000, do: 'restart', node: 's3' },
    { atMs: 8001, do: 'timeout', node: 's3' },
  ]);
}

/**
 * Creates a scenario in which the old Raft leader's log entry is stored on every server, but only
 * the next leader receives the acknowledgments.
 */
export function createEntryCommittedByNextLeaderScenario(algorithm: string): ScenarioFactory {
  return createThreeNodeScenario(algorithm, {}, [
    { atMs: 2500, do: 'crash', node: 'n3' },
    { atMs: 3900, do: 'block', types: ['raft/AppendEntriesReply'] },
    { atMs: 4000, do: 'restart', node: 'n3' },
    { atMs: 4300, do: 'crash', node: 'store-leader' },
    { atMs: [5600, 6400], do: 'unblock', types: ['raft/AppendEntriesReply'] },
  ]);
}
