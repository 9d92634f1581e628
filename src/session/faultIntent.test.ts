/** Tests that manual commands from one run mean the same under another seed. */
import { beforeEach, expect, it } from 'vitest';
import { algorithm } from '../../../algorithms/raft/index';
import { loadProperties } from '../../../properties/registry';
import { createSession } from '../../../session/createSession';
import type { Session } from '../../../session/types';
import { buildSeedIndependentScript } from './seedIndependentScript';

let session: Session;
let leader: string;
let others: readonly string[];

beforeEach(async () => {
  await loadProperties('raft');
  session = createSession({ v: 2, algorithm: 'raft', nodes: 5, seed: '7' }, algorithm);
  session.seekUs(1_000_000);
  leader = session.world.leaderships[0]?.node ?? '';
  others = session.world.ids.filter((id) => id !== leader);
});

it('replaces the leader\'s ID with "leader", and with "crashed" when it is restarted', () => {
  session.act({ do: 'crash', node: leader });
  session.seekUs(2_000_000);
  session.act({ do: 'restart', node: leader });
  expect(buildSeedIndependentScript(session)).toEqual([
    { atMs: 1000, do: 'crash', node: 'leader' },
    { atMs: 2000, do: 'restart', node: 'crashed' },
  ]);
});

it('restarts the crashed leader after the Crash and Restart buttons', () => {
  session.act({ do: 'crash', node: 'leader' });
  session.seekUs(2_000_000);
  session.act({ do: 'restart', node: [leader] });
  expect(buildSeedIndependentScript(session)[1]).toMatchObject({ do: 'restart', node: 'crashed' });
});

it('resumes the paused leader after the Pause and Repair buttons', () => {
  session.act({ do: 'pause', node: 'leader' });
  session.seekUs(1_600_000);
  session.act({ do: 'resume', node: [leader] });
  expect(buildSeedIndependentScript(session)).toEqual([
    { atMs: 1000, do: 'pause', node: 'leader', forMs: 600 },
  ]);
});

it('does not restart a node that crashed later in place of the leader', () => {
  session.act({ do: 'crash', node: leader });
  session.act({ do: 'crash', node: others[0]! });
  session.act({ do: 'restart', node: leader });
  expect(buildSeedIndependentScript(session)[2]).toMatchObject({ do: 'restart', node: leader });
});

it('keeps other node IDs and the size of a partition', () => {
  const [one = '', two = '', ...rest] = others;
  session.act({ do: 'crash', node: two });
  session.act({ do: 'partition', groups: [[leader, one], rest] });
  expect(buildSeedIndependentScript(session)).toMatchObject([
    { do: 'crash', node: two },
    { do: 'partition', groups: [['leader', 'any'], ['rest']] },
  ]);
});

it("preserves the duration of the leader's pause", () => {
  session.act({ do: 'pause', node: leader });
  session.seekUs(1_600_000);
  session.act({ do: 'resume', node: leader });
  expect(buildSeedIndependentScript(session)).toEqual([
    { atMs: 1000, do: 'pause', node: 'leader', forMs: 600 },
  ]);
});

it('restarts whichever nodes are down if the user restarted all of them', () => {
  session.act({ do: 'crash', node: leader });
  session.act({ do: 'crash', node: others[0]! });
  session.act({ do: 'restart', node: [leader, others[0]!] });
  session.seekUs(2_000_000);
  const commands = buildSeedIndependentScript(session);
  const other = createSession({ ...session.scenario, seed: 'other', commands }, session.algorithm);
  other.seekUs(2_000_000);
  expect(commands[2]).toMatchObject({ node: 'rest' });
  expect(other.world.ids.filter((id) => !other.world.node(id).up)).toEqual([]);
});

it('gives the same script for a shared run that has not been played yet', () => {
  session.act({ do: 'crash', node: leader });
  const opened = createSession(session.toScenario(), session.algorithm);
  expect(buildSeedIndependentScript(opened)).toMatchObject([{ do: 'crash', node: 'leader' }]);
});
