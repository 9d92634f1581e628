/**
 * Tests membership changes in combination with wiped disks, CheckQuorum, leadership transfers and
 * restarts.
 */
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import {
  MEMBERSHIP_CHANGE_DURING_TRANSFER_SCENARIO,
  LATE_TIMEOUT_NOW_SCENARIO,
  createActionCommand,
  createMembershipTestScenario,
} from './membershipFixtures';
import { runRaftScenario } from './runScenario';
import type { RaftTestRun } from './runScenario';
import { describeUnusualStatus } from '../presentation/status';
import { getVoterGroups } from '../protocol/effectiveLeader';

function put(atMs: number): Command {
  return { atMs, do: 'request', node: 'n1', op: { put: ['x', `${atMs}`] } };
}

/**
 * Runs a scenario and checks that it violates no property, except that a wiped server loses its
 * term (R6).
 */
function runAndCheck(scenario: Scenario, untilMs = 1500): RaftTestRun {
  const run = runRaftScenario(scenario).to(untilMs);
  const isWiped = run.facts.some(({ fact }) => fact === 'wiped');
  expect(run.found.filter(({ id }) => !(isWiped && id === 'R6'))).toEqual([]);
  return run;
}

function findNodesApplying({ steps }: RaftTestRun, rule: string): readonly (string | null)[] {
  return steps
    .filter(({ effects }) => effects.some((effect) => effect.do === 'rule' && effect.id === rule))
    .map(({ node }) => node);
}

function delayLinksTo(node: string, delayMs: number): Partial<Scenario> {
  const links = { [`n1>${node}`]: { delayMs }, [`${node}>n1`]: { delayMs } };
  return { network: { delayMs: 5, links } };
}

function findCaption(run: RaftTestRun, leader = 'n1'): string | undefined {
  return describeUnusualStatus(run.kernel.view, leader)?.key;
}

describe('a server that is wiped, removed and added again', () => {
  const replace = (action: string): readonly Command[] => [
    { atMs: 220, do: 'wipe', node: 'n3' },
    createActionCommand(221, 'remove', 'n3'),
    createActionCommand(245, action, 'n3'),
    { atMs: 245, do: 'restart', node: 'n3' },
  ];

  it.each([
    ['as a voter', 'add', {}],
    ['as a learner', 'addLearner', {}],
    ['from a snapshot', 'add', { params: { snapshotAfter: 1 } }],
    ['while its old replies are still in flight', 'add', delayLinksTo('n3', 60)],
  ])('catches up %s', (_, action, extra) => {
    const run = runAndCheck(createMembershipTestScenario(3, 3, replace(action), extra));
    expect(run.state('n3').stable.currentTerm).toBe(1);
    expect(run.state('n3').commitIndex).toBe(3);
    expect(run.state('n3').machine).toEqual({ x: '1' });
  });

  it('is not promoted based on acknowledgments from before the wipe', () => {
    const commands = [
      ...replace('addLearner').slice(0, 3),
      createActionCommand(300, 'promote', 'n3'),
    ];
    const run = runAndCheck(createMembershipTestScenario(3, 3, commands));
    expect(run.state('n1').matchIndex['n3']).toBe(0);
    expect(run.state('n1').members.learners).toEqual(['n3']);
  });

  it('is the remedy that the status caption recommends for a wiped server', () => {
    const commands = replace('add').filter((command) => command.do !== 'act');
    expect(findCaption(runAndCheck(createMembershipTestScenario(3, 3, commands)))).toBe(
      'under.wiped',
    );
  });
});

describe('CheckQuorum', () => {
  const params = { checkQuorum: true };

  it.each([
    ['one voter', 'n2'],
    ['several voters', ['n2', 'n3']],
  ])('keeps a leader that adds %s just before the quorum check', (_, added) => {
    const run = runAndCheck(
      createMembershipTestScenario(3, 1, [createActionCommand(295, 'add', added)], { params }),
    );
    expect(findNodesApplying(run, 'CQ2')).toEqual([]);
    expect(run.state('n2').commitIndex).toBe(run.state('n1').stable.log.length);
  });

  it('counts an unreachable new voter as active for one check only', () => {
    const commands: Command[] = [
      { atMs: 1, do: 'crash', node: 'n2' },
      createActionCommand(160, 'add', 'n2'),
    ];
    const run = runAndCheck(createMembershipTestScenario(2, 1, commands, { params }), 449);
    expect(run.in('leader')).toEqual(['n1']);
    expect(run.to(451).in('leader')).toEqual([]);
    expect(run.found).toEqual([]);
  });
});

describe('promoting a learner under steady writes', () => {
  const writes = Array.from({ length: 50 }, (_, i) => put(100 + 20 * i));
  const promote = (delayMs: number, ...extra: readonly Command[]): readonly string[] => {
    const commands = [createActionCommand(50, 'addLearner', 'n4'), ...writes, ...extra];
    commands.push(createActionCommand(1015, 'promote', 'n4'));
    return runAndCheck(
      createMembershipTestScenario(4, 3, commands, delayLinksTo('n4', delayMs)),
    ).state('n1').members.voters;
  };

  it.each([35, 70])('succeeds for a learner %i ms away', (delayMs) => {
    expect(promote(delayMs)).toContain('n4');
  });

  it('is rejected if a catch-up round takes longer than an election timeout', () => {
    expect(promote(100)).not.toContain('n4');
  });

  it('is rejected for a learner that has stopped replying', () => {
    expect(promote(35, { atMs: 800, do: 'crash', node: 'n4' })).not.toContain('n4');
  });
});

describe('leadership transfer', () => {
  const JOINT = { add: ['n4', 'n5'], demote: 'n3' };

  it('rejects a membership change while the transfer is in progress', () => {
    const run = runAndCheck(MEMBERSHIP_CHANGE_DURING_TRANSFER_SCENARIO);
    expect(findNodesApplying(run, 'MC2')).toEqual(['n1']);
    expect(run.facts).toContainEqual(expect.objectContaining({ why: 'transferPending' }));
    expect(run.in('leader')).toEqual(['n2']);
    expect(run.state('n2').members.voters).toEqual(['n1', 'n2', 'n3']);
  });

  it('does not start an election on a server that is no longer a voter', () => {
    const run = runAndCheck(LATE_TIMEOUT_NOW_SCENARIO);
    expect(findNodesApplying(run, 'TN1')).toEqual(['n2']);
    expect(findNodesApplying(run, 'E1')).toEqual([]);
  });

  it('is rejected if a joint change demotes the target', () => {
    const run = runAndCheck(
      createMembershipTestScenario(5, 3, [
        createActionCommand(100, 'change', JOINT),
        createActionCommand(101, 'transfer', 'n3'),
      ]),
    );
    expect(findNodesApplying(run, 'TL1')).toEqual(['n1']);
    expect(run.in('leader')).toEqual(['n1']);
  });

  it.each([101, 115, 125, 135, 145])(
    'lets a joint change complete when requested at %i ms',
    (atMs) => {
      const run = runAndCheck(
        createMembershipTestScenario(5, 3, [
          createActionCommand(100, 'change', JOINT),
          createActionCommand(atMs, 'transfer', 'n2'),
        ]),
      );
      expect(findNodesApplying(run, 'E1')).toEqual(['n2']);
      const { role, members, commitIndex } = run.state('n2');
      expect(role).toBe('leader');
      expect(members).toMatchObject({ voters: ['n1', 'n2', 'n4', 'n5'], old: null });
      expect(commitIndex).toBeGreaterThanOrEqual(members.index);
    },
  );

  it('lets the old leader complete the joint change if the transfer times out', () => {
    const crash: Command = { atMs: 90, do: 'crash', node: 'n2' };
    const run = runAndCheck(
      createMembershipTestScenario(5, 3, [
        crash,
        createActionCommand(100, 'change', JOINT),
        createActionCommand(101, 'transfer', 'n2'),
      ]),
    );
    expect(run.state('n1')).toMatchObject({ role: 'leader', members: { old: null } });
  });

  it('keeps a change that was waiting for the first commit of the term', () => {
    const commands = [
      createActionCommand(100, 'demote', 'n3'),
      createActionCommand(101, 'transfer', 'n3'),
      createActionCommand(102, 'transfer', 'n2'),
    ];
    const run = runAndCheck(createMembershipTestScenario(3, 3, [], { commands }));
    expect(findNodesApplying(run, 'TL1')).toEqual(['n1']);
    expect(run.state('n2')).toMatchObject({ role: 'leader', members: { learners: ['n3'] } });
  });
});

describe('a new leader with an uncommitted configuration', () => {
  const interrupt = (change: Command): readonly Command[] => [
    { atMs: 200, do: 'cut', from: 'n1', to: 'n2' },
    change,
    { atMs: 220, do: 'crash', node: 'n1' },
    { atMs: 230, do: 'restart', node: 'n1' },
    { atMs: 230, do: 'heal' },
  ];

  it.each(['remove', 'demote'])(
    'commits its own "%s" change and steps down without a client write',
    (action) => {
      const run = runAndCheck(
        createMembershipTestScenario(2, 2, interrupt(createActionCommand(201, action, 'n1'))),
        210,
      );
      expect(findCaption(run)).toBe('under.leaving');
      run.to(3000);
      expect(findNodesApplying(run, 'MC7')).toEqual(['n1']);
      expect(run.in('leader')).toEqual(['n2']);
      expect(run.found).toEqual([]);
    },
  );

  it('accepts the next change without a client write', () => {
    const commands = [
      ...interrupt(createActionCommand(201, 'addLearner', 'n3')),
      createActionCommand(2000, 'promote', 'n3'),
    ];
    expect(
      runAndCheck(createMembershipTestScenario(3, 2, commands), 2200).state('n3').members.voters,
    ).toContain('n3');
  });
});

it('explains that reads wait for a write when the leader has no entry from its term', () => {
  const scenario = createMembershipTestScenario(3, 3, [], {
    params: { reads: 'readIndex' },
    initial: { leader: 'n1', logs: { n1: [1], n2: [1], n3: [2] } },
    commands: [{ atMs: 100, do: 'request', node: 'n1', op: { get: 'x' } }],
  });
  expect(findCaption(runAndCheck(scenario))).toBe('under.reading');
});

it('takes the voters from the newest log, not from a stale leader', () => {
  const scenario = createMembershipTestScenario(5, 5, [
    { atMs: 100, do: 'partition', groups: [['n1'], ['rest']] },
    { atMs: 110, do: 'timeout', node: 'n2' },
    { atMs: 150, do: 'request', node: 'n2', op: { put: ['x', '2'] } },
    createActionCommand(200, 'remove', 'n5', 'n2'),
    { atMs: 300, do: 'crash', node: 'n2' },
  ]);
  const run = runAndCheck(scenario, 310);
  expect(run.in('leader')).toEqual(['n1']);
  expect(getVoterGroups(run.kernel.view, null)).toEqual([['n1', 'n2', 'n3', 'n4']]);
});
