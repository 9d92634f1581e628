/** Which events reset the election timer: in the paper, in etcd-io/raft and in hashicorp/raft. */
import { describe, expect, it } from 'vitest';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import type { Session } from '../../../session/types';

/** Lists how often the election timer was set in each step that applied all these rules. */
function countTimerResets(run: Session, ...rules: readonly string[]): readonly number[] {
  return Array.from({ length: run.trace.length }, (_, event) => run.step(event).effects)
    .filter((effects) =>
      rules.every((rule) => effects.some((one) => one.do === 'rule' && one.id.endsWith(rule))),
    )
    .map(
      (effects) =>
        effects.filter((one) => one.do === 'setTimer' && one.name.endsWith('election')).length,
    );
}

describe.each([
  { mode: undefined, follower: 0, candidate: 0, loser: 0 },
  { mode: 'etcd', follower: 1, candidate: 1, loser: 1 },
  { mode: 'hashicorp', follower: 0, candidate: 1, loser: 0 },
])('electionTimerReset: $mode', ({ mode, follower, candidate, loser }) => {
  // n3 has a stale log, so the others refuse to vote for it.
  const play = (...commands: readonly object[]): Promise<Session> =>
    runScenarioDocument({
      algorithm: 'raft',
      nodes: 3,
      params: { ...(mode && { electionTimerReset: mode }) },
      network: { delayMs: 10 },
      initial: { logs: { n1: [1, 1], n2: [1, 1], n3: [1] } },
      commands,
      untilMs: 60,
    });
  const start = (node: string, atMs = 1): object => ({ atMs, do: 'timeout', node });

  it('when a follower refuses a request of a higher term', async () => {
    expect(countTimerResets(await play(start('n3')), 'T1', 'RV2')).toEqual([follower, follower]);
  });

  it('when a candidate refuses a request of a higher term', async () => {
    const run = await play(
      { atMs: 0, do: 'crash', node: 'n2' },
      start('n1', 4),
      start('n3'),
      start('n3', 2),
    );
    expect(countTimerResets(run, 'T1', 'RV2')).toEqual([candidate]);
  });

  it('when a candidate can no longer win', async () => {
    expect(countTimerResets(await play(start('n3')), 'RVR4')).toEqual([loser]);
  });

  it('when a follower grants its vote', async () => {
    expect(countTimerResets(await play(start('n1')), 'T1', 'RV4')).toEqual([1, 1]);
  });
});

it.each([
  ['etcd', 1],
  ['consul', 0],
])(
  'makes a follower of %s that refuses a stale member reset its timer %i times',
  async (algorithm, resets) => {
    const run = await runScenarioDocument({
      algorithm,
      nodes: 2,
      params: {
        replicas: 3,
        preVote: false,
        checkQuorum: false,
        electionTimeoutMs: [1000, 2000],
        heartbeatMs: 100,
      },
      commands: [
        { atMs: 0, do: 'partition', groups: [['s3'], ['rest']] },
        { atMs: 6000, do: 'crash', node: 'store-leader' },
        { atMs: 6000, do: 'heal' },
        { atMs: 6001, do: 'timeout', node: 's3' },
      ],
      untilMs: 9000,
    });
    expect(countTimerResets(run, 'raft:T1', 'raft:RV2')[0]).toBe(resets);
  },
);
