/** Tests a puzzle's keys, its changed rule and its replay with the real rule. */
import { describe, expect, it } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import { describeMove } from '../../narration/steps/describeMove';
import { formatRow } from '../../narration/steps/rowText';
import { loadBugs } from '../../scenario/loadBugs';
import { createSession } from '../../session/createSession';
import { playMove } from '../../session/moves/playMove';
import { openHeldRun, playMoves } from '../../session/testing/playMoves';
import { evaluateLessonTask } from '../evaluateSceneProgress';
import { findPlainRules } from '../plainRules';
import { createLessonSceneCheckReport } from '../sceneCheckReport';
import { listProblems, loadScene } from '../testing/loadTestLesson';
import type { LessonTask } from '../types';
import { describeChangedRule } from './changedRule';
import { listOwnMoves } from './replayMoves';
import { replayWithRealRule } from './replayWithRealRule';

const HOLD = { atMs: 0, do: 'hold', kinds: ['messages', 'timers'] };
const scenario = { v: 2, algorithm: 'raft', nodes: 3, commands: [HOLD] };
const task: LessonTask = {
  text: 'Elect two leaders in one term.',
  goal: { when: 'broken', property: 'R1' },
  actions: ['timeout', 'deliver'],
};
const withTask = (changes: object) => ({ task: { ...task, ...changes } });
const withCommands = (...commands: object[]) => ({ scenario: { ...scenario, commands } });

it('a goal with a property ignores the other properties', async () => {
  const run = await openHeldRun({ bug: 'votes-twice' });
  const from = run.playhead;
  const isMet = (goal: LessonTask['goal']) => evaluateLessonTask(run, { ...task, goal }, from).met;
  playMoves(run, 'timeout n2, timeout n3, deliver n2>n1, deliver n3>n1');
  expect([isMet({ when: 'broken' }), isMet(task.goal)]).toEqual([true, false]);
  playMoves(run, 'deliver n1>n2, deliver n1>n3');
  expect(isMet(task.goal)).toBe(true);
});

it('a disk wipe breaks correct Raft, but solves only a task that does not forbid it', async () => {
  const run = await openHeldRun();
  const from = run.playhead;
  playMoves(run, 'timeout n2, timeout n3, deliver n2>n1, deliver n1>n2');
  playMove(run, { do: 'wipe', node: 'n1' });
  playMoves(run, 'restart n1, deliver n3>n1, deliver n1>n3');
  const lenient = { ...task, forbidsOthers: false };
  expect(evaluateLessonTask(run, lenient, from)).toMatchObject({ solved: true, foul: null });
  expect(evaluateLessonTask(run, task, from)).toMatchObject({
    met: true,
    solved: false,
    foul: expect.stringContaining('Move 5 (wipe) is forbidden.'),
  });
  expect(
    evaluateLessonTask(run, { ...task, actions: ['crash'], forbidsOthers: true }, from).foul,
  ).toBe('Action 1 (timeout) is forbidden. This task allows only crash.');
  expect(evaluateLessonTask(run, { ...task, actions: ['crash'] }, from).foul).toBeNull();
});

it('lists every action of the learner as a move, also those that no puzzle offers', async () => {
  const run = await openHeldRun({ bug: 'votes-twice' });
  playMoves(run, 'timeout n2');
  playMove(run, { do: 'wipe', node: 'n1' });
  playMove(run, { do: 'pause', node: 'n3' });
  playMove(run, { do: 'partition', groups: [['n1'], ['rest']] });
  playMoves(run, 'restart n1');
  const rows = listOwnMoves(run).map((move) => formatRow(describeMove(run, move)));
  expect(rows).toMatchInlineSnapshot(`
    [
      "n2 starts an election for term 1",
      "n1 crashes and loses its disk",
      "n3 pauses",
      "Partition: n1 | n2, n3",
      "n1 restarts, and has nothing to recover",
    ]
  `);
  expect(await replayWithRealRule(run)).toMatchObject({
    moves: { length: 5 },
    differingMove: null,
  });
});

it.each<[object, RegExp]>([
  [{}, /^$/],
  [withTask({ forbidsOthers: false }), /^$/],
  [withTask({ goal: { when: 'broken', property: 'P1' } }), /goal\.property: .*no property.*R1/],
  [withTask({ goal: { when: 'rivals', property: 'R1' } }), /does not take a property/],
  [withTask({ goal: { when: 'rivals', forMs: 5 } }), /task\.goal: A puzzle has no clock/],
  [withTask({ goal: { not: { when: 'rivals' } } }), /task\.goal: A puzzle has no clock/],
  [
    withTask({ actions: undefined, forbidsOthers: true }),
    /forbidsOthers: .*List them in "actions"/,
  ],
  [withTask({ actions: ['drop'] }), /task\.actions: .*Add the action "deliver"/],
  [withTask({ solvableIn: 6, atMost: 5 }), /solvableIn: .*the limit is 5/],
  [withCommands(), /task\.actions: .*Add \{"atMs": 0, "do": "hold"/],
  [withCommands({ ...HOLD, kinds: ['messages'] }), /holds the messages and timers/],
  [withCommands({ ...HOLD, kinds: undefined }), /^$/],
  [withCommands({ ...HOLD, atMs: 400 }), /from: .*Use \{"atMs": 400\}/],
  [{ ...withCommands({ ...HOLD, atMs: 400 }), from: { atMs: 400 } }, /^$/],
  [{ scenario: { ...scenario, disk: { writeMs: 2 } } }, /scenario: .*disk write/],
  [{ until: { atMs: 5 } }, /until: A puzzle cannot have "until"/],
  [{ task: undefined, freePlay: ['deliver'] }, /freePlay: Free play needs a question/],
])('validates a puzzle with %j', async (changes, expected) => {
  const scene: unknown = JSON.parse(JSON.stringify({ scenario, task, ...changes }));
  expect(await listProblems(scene as object)).toMatch(expected);
});

it('the lesson check compares the model solution with the task', async () => {
  const goal = { when: 'stands' };
  const loaded = await loadScene({ scenario, ...withTask({ goal, solvableIn: 2 }) });
  const timeout = { atMs: 0, do: 'timeout', node: 'n1' } as const;
  expect(createLessonSceneCheckReport(loaded, [timeout]).problems).toEqual([
    '"solvableIn" is 2, but the model solution takes 1.',
  ]);
  const crash = { atMs: 0, do: 'crash', node: 'n2' } as const;
  expect(createLessonSceneCheckReport(loaded, [crash, timeout]).problems).toEqual([
    'The model solution does not complete the task. Move 1 (crash) is forbidden. This task allows only timeout or deliver.',
  ]);
});

describe('the changed rule', () => {
  it('marks the change in the plain rule', async () => {
    const { algorithm } = await openHeldRun({ bug: 'duplicate-vote-counted' });
    expect(describeChangedRule(algorithm)).toEqual({
      isPseudocode: false,
      parts: [
        { text: 'On RequestVoteReply, as a candidate: count each granted vote ', change: null },
        { text: 'once', change: 'removed' },
        { text: 'every time it arrives', change: 'added' },
        { text: '.', change: null },
      ],
    });
  });

  it('is available for every switch, and quotes a plain rule if there are any', async () => {
    for (const { id } of algorithmRegistry)
      for (const bug of await loadBugs(id)) {
        const params = { ...bug.params, ...(bug.variants && { variant: bug.variants[0] }) };
        const loaded = await loadScene({
          scenario: { v: 2, algorithm: id, nodes: 3, bug: bug.id, params },
        });
        const { algorithm } = createSession(loaded.scenario, loaded.algorithm);
        const { isPseudocode, parts } = describeChangedRule(algorithm)!;
        expect(
          parts.filter(({ change }) => change !== null),
          bug.id,
        ).not.toEqual([]);
        const correct = parts.map(({ text, change }) => (change === 'added' ? '' : text)).join('');
        const isQuoted = Object.values(findPlainRules(id)?.sets ?? {})
          .flatMap(({ rules }) => rules)
          .some(({ text }) => text.replaceAll('**', '').startsWith(correct));
        expect(isQuoted, bug.id).toBe(!isPseudocode && id !== 'paxos');
      }
  });
});

describe('the replay with the real rule', () => {
  async function findDifference(setup: object, moves: string) {
    const run = await openHeldRun(setup);
    playMoves(run, moves);
    return (await replayWithRealRule(run))?.differingMove;
  }

  it('finds no difference while the bug has no effect, and needs a bug', async () => {
    expect(await findDifference({ bug: 'votes-twice' }, 'timeout n1, deliver n1>n2')).toBeNull();
    expect(await findDifference({}, 'timeout n1')).toBeUndefined();
  });

  it('finds a last move that only changes a node’s state', async () => {
    const moves = 'timeout n1, deliver n1>n2, crash n2, restart n2';
    expect(await findDifference({ bug: 'vote-not-durable' }, moves)).toBe(3);
  });

  it('finds a move that has become impossible', async () => {
    const commands = [
      HOLD,
      { atMs: 1, do: 'timeout', node: 'n2' },
      { atMs: 2, do: 'deliver', message: 'n1>n2' },
      { atMs: 3, do: 'deliver', message: 'n2>n1#2' },
    ];
    const run = await openHeldRun({ bug: 'no-step-down', initial: { leader: 'n1' }, commands });
    run.seekUs(3000);
    playMoves(run, 'crash n3, request n1');
    const { moves, differingMove } = (await replayWithRealRule(run))!;
    expect(differingMove).toBe(1);
    expect(moves[1]?.record.outcome?.why).toBe('notLeader');
  });
});
