/**
 * Tests that the example algorithm in src/sdk/README.md matches the source, stays short
 * and runs correctly.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Algorithm } from '../engine/protocol';
import { generateFuzzTrial } from '../fuzz/generateTrial';
import { measureFuzzCoverageGoals } from '../fuzz/measureCoverage';
import { defineCaptionAccuracyTest } from '../narration/testing/captionAccuracySuite';
import { getAlgorithmLibraryEntries } from '../scenario/library/scenarioLibrary';
import { buildRunSummary } from '../session/runSummary';
import { algorithm as arbiter } from './testing/arbiterAlgorithm';
import { algorithm } from './testing/heartbeatAlgorithm';
import { listViolations, runScenario } from './testing/runScenario';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

it.each(['heartbeat', 'arbiter'])(
  '%s is printed in the tutorial, and has fewer than 80 lines',
  (id) => {
    const source = read(`./testing/${id}Algorithm.ts`);
    expect(read('./README.md')).toContain(`\`\`\`ts\n${source}\`\`\``);
    expect(source.split('\n').length).toBeLessThan(80);
  },
);

it.each([
  ['election', ['n5']],
  ['leader-crash', ['n5', 'n4', 'n5']],
  ['partition', ['n5', 'n4']],
])('elects the highest live ID in the default scenario %s', (name, leaders) => {
  const loaded = getAlgorithmLibraryEntries(algorithm)
    .find(({ id }) => id === `heartbeat/${name}`)
    ?.load();
  if (loaded?.ok !== true) throw new Error(`Scenario ${name} is missing or invalid.`);
  const session = runScenario(algorithm, loaded.value.scenario);
  expect(buildRunSummary(session).reigns.map(({ leader }) => leader)).toEqual(leaders);
  expect(session.world.leaderships.map(({ node }) => node)).toEqual(['n5']);
  expect(listViolations(session)).toEqual({});
});

it('has only coverage goals that the fuzzer reaches', () => {
  expect(measureFuzzCoverageGoals(algorithm, 4).filter(({ verdict }) => verdict !== 'ok')).toEqual(
    [],
  );
});

// This test has the tag 'full'.
defineCaptionAccuracyTest('has true captions', 2, algorithm);

describe('the example with two kinds of node', () => {
  const network = { delayMs: 10 };

  it('replaces a crashed leader, and never elects the server', () => {
    const commands = [{ atMs: 500, do: 'crash', node: 'leader' }] as const;
    const session = runScenario(arbiter, { network, commands });
    expect(session.world.ids).toEqual(['n1', 'n2', 'n3', 's1']);
    expect(buildRunSummary(session).reigns.map(({ leader }) => leader)).toEqual(['n1', 'n2']);
    expect(listViolations(session)).toEqual({});
  });

  it.each([
    ['s1 is down', { do: 'crash', node: 's1' }],
    ['s1 is paused', { do: 'pause', node: 's1' }],
    ['the network is partitioned', { do: 'partition', groups: [['s1'], ['rest']] }],
    ['a message was lost', { do: 'block', types: ['Poll'] }],
  ] as const)('is not expected to elect a leader if %s', (unmet, command) => {
    const session = runScenario(arbiter, { network, commands: [{ atMs: 1, ...command }] });
    const result = session.findings().find(({ id }) => id === 'eventualLeader');
    expect(result).toMatchObject({ verdict: 'lesson', unmet });
  });

  it("is not expected to keep one leader per term once the server's disk is wiped", () => {
    const checks = { ...arbiter.checks!, properties: ['oneLeaderPerTerm'] as const };
    const commands = [
      { atMs: 500, do: 'crash', node: 's1' },
      { atMs: 510, do: 'wipe', node: 's1' },
    ] as const;
    const session = runScenario({ ...arbiter, checks }, { network, commands });
    const result = session.findings().find(({ id }) => id === 'oneLeaderPerTerm');
    expect(result?.unmet).toContain('the disk of s1 was wiped');
  });

  it('stays connected to its server when the fuzzer repairs some nodes, wherever the server is drawn', () => {
    const undrawn: Algorithm = { ...arbiter, presentation: { ...arbiter.presentation, kinds: {} } };
    const repairedGroups = Array.from({ length: 12 }, (_, seed) =>
      generateFuzzTrial(undrawn, String(seed), { exactly: [] }),
    )
      .flatMap(({ scenario }) => scenario.commands ?? [])
      .flatMap((command) => (command.do === 'partition' ? [command.groups[0]] : []));
    expect(repairedGroups).not.toEqual([]);
    for (const group of repairedGroups) expect(group).toContain('s1');
  });

  it('is expected to make progress with a majority of the servers, if its checks say so', () => {
    const withServers: Algorithm = {
      ...arbiter,
      otherNodes: () => ['s1', 's2', 's3'].map((id) => ({ id, kind: 'server' })),
      checks: { ...arbiter.checks!, servers: 'majority' },
    };
    const judge = (node: string[]) =>
      listViolations(
        runScenario(withServers, { network, commands: [{ atMs: 1, do: 'crash', node }] }),
      ).eventualLeader;
    // The candidates only ever poll s1.
    expect([judge(['s2']), judge(['s1']), judge(['s1', 's2'])]).toEqual([
      undefined,
      'stalled',
      'lesson',
    ]);
  });

  it('has only coverage goals that the fuzzer reaches', () => {
    expect(measureFuzzCoverageGoals(arbiter, 4).filter(({ verdict }) => verdict !== 'ok')).toEqual(
      [],
    );
  });
});
