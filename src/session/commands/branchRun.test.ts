/** Tests that a branch has the past of its run, and nothing of its future. */
import { expect, test } from 'vitest';
import { loadScenarioLibrary } from '../../scenario/library/scenarioLibrary';
import { hasAnswer } from '../exercises/exerciseAnswer';
import { checkLinkReproducesRun } from '../replay/checkLinkReproducesRun';
import { openBranch } from '../testing/openBranch';
import { openScenarioDocument } from '../testing/runScenarioDocument';
import type { Session } from '../types';
import { branchRun } from './branchRun';

/** A command's index may change. */
const listEvents = ({ trace }: Session, length: number): string =>
  JSON.stringify(Array.from({ length }, (_, event) => ({ ...trace.event(event), command: null })));

function expectSamePast(run: Session): Session {
  const branch = openBranch(run);
  const { event, us } = run.playhead;
  expect(listEvents(branch, event)).toBe(listEvents(run, event));
  expect(branch.playhead).toEqual({ event: branchRun(run).playhead.event, us });
  expect(branch.commands.filter(({ outcome }) => outcome === null)).toEqual([]);
  return branch;
}

test.for(await loadScenarioLibrary())(
  '$id branches at its start, middle and end',
  { tags: ['full'] },
  async (entry) => {
    const loaded = entry.load();
    if (!loaded.ok) throw new Error('Invalid scenario');
    const run = await openScenarioDocument(loaded.value.scenario);
    if (run.scenario.untilMs === undefined) run.seekEvent(600);
    else run.advanceTo(run.scenario.untilMs * 1000, Infinity);
    const last = run.playhead.event;
    for (const event of [0, last / 2, last]) {
      run.seekEvent(event);
      const branch = expectSamePast(run);
      branch.act({ do: 'crash', node: 'any' });
      const { scenario, at } = branch.toLink();
      expect(checkLinkReproducesRun(scenario, run.algorithm, at!)).toBe('reproduced');
      expect(scenario.untilMs ?? scenario.name ?? scenario.point).toBeUndefined();
      expect(hasAnswer(scenario)).toBe(false);
    }
  },
);

test('commands keep their random times and targets when an earlier one in the list is dropped', async () => {
  const run = await openScenarioDocument({
    algorithm: 'raft',
    nodes: 7,
    shiftMs: [0, 50],
    commands: [
      { atMs: 5000, do: 'heal' },
      { atMs: [300, 500], do: 'crash', node: 'any' },
      { atMs: 600, do: 'restart', node: 'target:1' },
    ],
  });
  run.seekUs(700_000);
  run.act({ do: 'pause', node: 'any' });
  run.seekUs(900_000);
  expect(expectSamePast(run).commands.map(({ origin }) => origin)).toEqual([
    'script',
    'script',
    'hand',
  ]);
});

test('the heartbeats of an exercise still run up to a command that was dropped', async () => {
  const run = await openScenarioDocument({
    algorithm: 'bully',
    nodes: 3,
    timing: 'textbook',
    params: { pingEveryMs: 4 },
    initial: { leader: 'n3' },
    commands: [{ atMs: 200, do: 'crash', node: 'n3' }],
  });
  run.seekUs(150_000);
  expectSamePast(expectSamePast(run));
});

test("a branch ends the script's hold, but not the user's", async () => {
  const run = await openScenarioDocument({
    algorithm: 'raft',
    nodes: 3,
    commands: [
      { atMs: 10, after: 5, do: 'hold' },
      { atMs: 10, after: 6, do: 'unhold' },
    ],
  });
  run.seekEvent(4);
  expect(run.world.holding).not.toEqual([]);
  expect(expectSamePast(run).world.holding).toEqual([]);
  run.seekUs(20_000);
  run.act({ do: 'hold', kinds: ['timers'] });
  expect(expectSamePast(run).world.holding).toEqual(['timers']);
});

test('detection is turned on once, keeps the given timeouts, and fits slow links', async () => {
  const run = await openScenarioDocument({
    algorithm: 'bully',
    nodes: 3,
    timing: 'textbook',
    params: { pingWaitMs: 11 },
    network: { links: { 'n1>n3': { delayMs: 5 } } },
    initial: { leader: 'n3' },
  });
  const branch = expectSamePast(expectSamePast(run));
  expect(branch.params).toMatchObject({ pingEveryUs: 20_000, pingWaitUs: 11_000 });
  branch.act({ do: 'detect' });
  expect(branch.commands.map(({ outcome }) => outcome?.why)).toEqual(['', 'noDetectionOff']);
});

test('an algorithm without detection says so, and keeps the command that starts it', async () => {
  const commands = [{ atMs: 0, do: 'timeout', node: 'n1' }];
  const run = await openScenarioDocument({
    algorithm: 'paxos',
    nodes: 3,
    timing: 'textbook',
    commands,
  });
  expect(branchRun(run)).toMatchObject({ hasNoDetection: true, scenario: { commands } });
});
