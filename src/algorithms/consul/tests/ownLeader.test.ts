/** A server that has a leader supports no other candidate, but does support that leader (hashicorp/raft). */
import { expect, it } from 'vitest';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import type { RaftState } from '../../raft/protocol/types';

it.each([
  ['consul', true, 's2', ['s2']],
  ['consul', false, 's2', ['s2']],
  ['consul', true, 's3', []],
  ['etcd', true, 's2', []],
])(
  'in %s with preVote %s, a timeout of %s after the leader s2 restarts elects %j',
  async (algorithm, preVote, node, leaders) => {
    const { world } = await runScenarioDocument({
      algorithm,
      nodes: 1,
      params: { replicas: 5, preVote },
      untilMs: 900,
      commands: [
        { atMs: 1, do: 'timeout', node: 's2' },
        { atMs: 500, do: 'crash', node: 's2' },
        { atMs: 550, do: 'restart', node: 's2' },
        { atMs: 600, do: 'timeout', node },
      ],
    });
    const isLeader = (id: string): boolean =>
      (world.part(id, 'raft') as RaftState).role === 'leader';
    expect(['s1', 's2', 's3'].filter(isLeader)).toEqual(leaders);
  },
);
