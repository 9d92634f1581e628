/**
 * Raft's guarantees assume that disks keep their data. A violation after a disk wipe is expected
 * and is not a bug, but a violation before the wipe still is.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../index';
import { createMembershipTestScenario } from '../membershipFixtures';
import { createCheckerRunInfo } from '../runScenario';
import { Kernel } from '../../../../engine/kernel';
import type { Algorithm, Command, Fact } from '../../../../engine/protocol';
import { Trace } from '../../../../engine/packedTrace';
import { buildRunSpec } from '../../../../scenario/buildRunSpec';
import type { Scenario } from '../../../../scenario/types';
import { PropertyMonitor } from '../../../../properties/propertyMonitor';
import type { PropertyResult } from '../../../../properties/types';
import {
  createContextWithoutPersistence,
  createElectionTimeoutCommand,
  createPutCommand,
  createScriptedScenario,
  createMutantWithMessageHandlers,
} from './mutantBuilders';
import { typedLayer } from '../singleServerHarness';
import { properties } from '../../properties/index';
import { scenarios } from '../../scenarios';

function checkProperties(
  scenario: Scenario,
  algorithm: Algorithm = raft,
  ms = 3000,
): readonly PropertyResult[] {
  const spec = buildRunSpec(scenario, algorithm);
  const kernel = new Kernel(spec);
  const trace = new Trace(spec.actors.map(({ id }) => id));
  const facts: Fact[] = [];
  const monitor = new PropertyMonitor(createCheckerRunInfo(spec), [], properties, trace);
  kernel.observe({ trace, facts, onStep: (step) => monitor.see(step, facts) });
  while ((kernel.nextUs() ?? Infinity) <= ms * 1000) kernel.step();
  return monitor.findings(kernel.view, ms * 1000, kernel.oldestFlightUs());
}

const filterViolated = (all: readonly PropertyResult[]) =>
  all.filter(({ breach }) => breach !== null);

/**
 * n3 votes for n1 and restarts, then n2 requests its vote in the same term. After a wipe, n3 votes
 * again.
 */
function createDoubleVoteScenario(loss: Command['do'] & ('crash' | 'wipe')): Scenario {
  return createScriptedScenario(3, [
    { atMs: 1, do: 'cut', from: 'n1', to: 'n2' },
    createElectionTimeoutCommand(10, 'n1'),
    { atMs: 13, do: loss, node: 'n3' },
    { atMs: 14, do: 'restart', node: 'n3' },
    createElectionTimeoutCommand(20, 'n2'),
  ]);
}

/** n1 and n2 commit an entry. n2 loses it in a wipe and then elects n3, which never had it. */
const LOST_ENTRY_SCENARIO = createScriptedScenario(
  3,
  [
    { atMs: 1, do: 'partition', groups: [['n1', 'n2'], ['n3']] },
    createPutCommand(10, 'n1', 'a'),
    { atMs: 30, do: 'crash', node: 'n1' },
    { atMs: 31, do: 'wipe', node: 'n2' },
    { atMs: 32, do: 'restart', node: 'n2' },
    { atMs: 33, do: 'heal' },
    createElectionTimeoutCommand(40, 'n3'),
    createPutCommand(60, 'n3', 'b'),
    { atMs: 70, do: 'restart', node: 'n1' },
    createElectionTimeoutCommand(90, 'n3'),
  ],
  { initial: { leader: 'n1' } },
);

describe('a wiped disk', () => {
  it('allows two leaders in one term, reported as an expected violation with its reason', () => {
    expect(filterViolated(checkProperties(createDoubleVoteScenario('crash')))).toEqual([]);
    const found = filterViolated(checkProperties(createDoubleVoteScenario('wipe')));
    expect(found.map(({ id }) => id)).toEqual(expect.arrayContaining(['R1', 'R6']));
    for (const { verdict, assumed, why } of found) {
      expect(verdict).toBe('lesson');
      expect(assumed).toBe(false);
      expect(why).toMatch(
        /the disks? of .* (was|were) wiped, so a server lost its persistent state$/,
      );
    }
  });

  it('can lose a committed entry, reported as an expected violation', () => {
    const found = filterViolated(checkProperties(LOST_ENTRY_SCENARIO));
    expect(found.map(({ id }) => id)).toEqual(expect.arrayContaining(['R4', 'R5']));
    expect(found.filter(({ verdict }) => verdict !== 'lesson')).toEqual([]);
  });

  it('blames the leader that lacks the entry, not a leader from before the terms were lost', () => {
    const { scenario } = scenarios.find(({ id }) => id === 'forgotten-terms') ?? {};
    const r4 = checkProperties(scenario as unknown as Scenario).find(({ id }) => id === 'R4');
    expect(r4?.breach?.why).toBe(
      'n2 became the leader of term 2 without entry 4 from term 1, which was committed in term 1',
    );
  });

  it('detects an entry lost by a later leader with a lower term', () => {
    const all = ['n1', 'n2', 'n3'];
    const scenario = createScriptedScenario(
      3,
      [
        createPutCommand(10, 'n1', 'a'),
        { atMs: 30, do: 'wipe', node: all },
        { atMs: 31, do: 'restart', node: all },
        createElectionTimeoutCommand(40, 'n2'),
      ],
      { initial: { leader: 'n1', logs: { n1: [3], n2: [3], n3: [3] } } },
    );
    expect(checkProperties(scenario).find(({ id }) => id === 'R4')?.breach?.why).toBe(
      'n2 became the leader of term 1 without entry 2 from term 3, which was committed in term 3',
    );
  });

  it('does not expect a leader to commit what it accepted in the same term before the wipe', () => {
    const all = ['n1', 'n2', 'n3'];
    const scenario = createMembershipTestScenario(3, 3, [
      { atMs: 21, do: 'wipe', node: all },
      { atMs: 100, do: 'restart', node: all },
      createElectionTimeoutCommand(110, 'n1'),
    ]);
    expect(checkProperties(scenario).find(({ id }) => id === 'R11')?.verdict).toBe('holds');
  });

  it('explains why nothing commits when a wiped voter was not removed and added again', () => {
    const scenario = createMembershipTestScenario(3, 3, [
      { atMs: 200, do: 'wipe', node: 'n3' },
      { atMs: 210, do: 'restart', node: 'n3' },
      { atMs: 400, do: 'crash', node: 'n2' },
      createPutCommand(500, 'n1', 'b'),
    ]);
    expect(checkProperties(scenario).find(({ id }) => id === 'R11')).toMatchObject({
      verdict: 'lesson',
      unmet: 'n3 lost entries that it had acknowledged, and was not removed and added again',
    });
  });

  it('does not excuse a violation that happened before the wipe', () => {
    const skipsPersist = createMutantWithMessageHandlers({
      RequestVote: (s, m, ctx) =>
        typedLayer.on.RequestVote(s, m, createContextWithoutPersistence(ctx)),
    });
    const late = { ...createDoubleVoteScenario('crash') };
    const wiped = { ...late, commands: [...(late.commands ?? []), WIPE_LATER] };
    const found = checkProperties(wiped, skipsPersist).find(({ id }) => id === 'R6');
    expect(found).toMatchObject({ verdict: 'bug', assumed: true });
  });

  it('never violates properties that do not depend on disks, even after repeated wipes', () => {
    const unaffectedIds = ['R2', 'R7', 'R8', 'R10', 'R13'];
    for (let seed = 1; seed <= 40; seed++) {
      const wipes = [500, 800, 1100, 1400, 1700].flatMap((atMs, i): Command[] => [
        { atMs, do: 'wipe', node: ['any', 'leader'] },
        createPutCommand(atMs + 60, 'leader', String(i)),
        { atMs: atMs + 150, do: 'restart', node: ['n1', 'n2', 'n3', 'n4', 'n5'] },
      ]);
      const scenario: Scenario = {
        v: 2,
        algorithm: 'raft',
        nodes: 5,
        seed: String(seed),
        commands: wipes,
        disk: { writeMs: [0, 8] },
      };
      const all = filterViolated(checkProperties(scenario));
      expect(all.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
      expect(all.filter(({ id }) => unaffectedIds.includes(id))).toEqual([]);
    }
  });
});

const WIPE_LATER: Command = { atMs: 900, do: 'wipe', node: 'n1' };
