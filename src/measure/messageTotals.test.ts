/** Tests the message counts of a range. */
import { expect, it } from 'vitest';
import { countSendsBetween } from '../session/runSummary';
import { runScenarioDocument } from '../session/testing/runScenarioDocument';
import { countMessages } from './measureAtPlayhead';

it('counts every send once, across checkpoints and without network duplicates', async () => {
  const run = await runScenarioDocument({
    algorithm: 'raft',
    nodes: 5,
    network: { duplicate: 0.1 },
    commands: [{ atMs: 10_000, do: 'crash', node: 'leader' }],
    untilMs: 20_000,
  });
  expect(run.trace.sends).toBeGreaterThan(2048);
  const crash = run.commands[0]!.outcome!;
  for (const [from, to] of [
    [crash, run.playhead],
    [{ event: 0, us: 0 }, crash],
  ] as const) {
    const { election, other } = countMessages(run, { from, to });
    expect([...election.keys()]).toContain('RequestVote');
    expect([...other.keys()]).toEqual(['AppendEntries', 'AppendEntriesReply']);
    const all: Record<string, number> = {};
    for (const [type, count] of [...election, ...other]) all[type] = (all[type] ?? 0) + count;
    expect(all).toEqual(countSendsBetween(run.trace, from.event, to.event - 1));
  }
});
