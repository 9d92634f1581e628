/** Plays each level of "Be the network" with its solution, without its bug, and at random. */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../algorithms/raft/index';
import { RandomStream } from '../../lib/seededRandomStream';
import { getClusterStatus } from '../../measure/clusterStatus';
import { describeMove } from '../../narration/steps/describeMove';
import { formatRow } from '../../narration/steps/rowText';
import { createSession } from '../../session/createSession';
import { listMoves } from '../../session/moves/listMoves';
import { playMove } from '../../session/moves/playMove';
import { seekSessionToPosition } from '../../session/seekSessionToPosition';
import { playMoves } from '../../session/testing/playMoves';
import { evaluateGoal } from '../../session/goals/goalEvaluation';
import { evaluateLessonTask } from '../evaluateSceneProgress';
import { loadBuiltInLesson } from '../lessonCatalog';
import { playLessonSceneWithCommands } from '../sceneCheckReport';
import { finishSceneDryRun } from '../sceneDryRun';
import { isActionAllowed, isPuzzle } from '../taskActionKinds';
import { loadBuiltInSolutions } from '../testing/loadBuiltInSolutions';
import { describeChangedRule } from './changedRule';
import { replayWithRealRule } from './replayWithRealRule';
import { getSuccessTitle } from './successTitle';

const ID = 'course/be-the-network';
const RANDOM_GAMES = 60;

const lesson = await loadBuiltInLesson(ID);
const solutions = await loadBuiltInSolutions(ID, lesson);
const levels = lesson.scenes.flatMap((loaded) => {
  const { title, task } = loaded.scene;
  if (task === undefined) return [];
  const from = finishSceneDryRun(loaded).from!;
  const solve = () => playLessonSceneWithCommands(loaded, from, solutions.get(title)!);
  return { title, task, loaded, from, solve };
});

/** The move that the real rule changes first, counted from 1. */
const STOPPED_MOVES: Record<string, number> = {
  'The generous voter': 4,
  'Half is enough': 4,
  'The forgetful voter': 7,
  'The echo': 5,
  'The lost write': 5,
  'Two decisions': 7,
};

it('has ten puzzles, of which the last has no goal', () => {
  expect(lesson.lesson.scenes.filter(isPuzzle)).toHaveLength(10);
  expect(levels.map(({ loaded }) => loaded)).toEqual(lesson.scenes.slice(0, 9));
});

it.each(levels)('$title is won by the last move of its solution', (level) => {
  const { task, from, solve, loaded } = level;
  expect(evaluateLessonTask(solve(), task, from)).toMatchObject({
    solved: true,
    acts: task.solvableIn,
  });
  expect(solutions.get(level.title)).toHaveLength(task.solvableIn!);
  expect(getSuccessTitle(task, loaded.algorithm)).not.toBeNull();
});

describe.each(levels.slice(3))('$title', ({ title, task, loaded, from, solve }) => {
  it('is not won by the same moves under the real rule', async () => {
    const { run, moves, differingMove } = (await replayWithRealRule(solve()))!;
    expect(run.algorithm.bug).toBeUndefined();
    expect(moves).toHaveLength(task.solvableIn!);
    expect(evaluateGoal(run, task.goal, from, run.playhead).met).toBe(false);
    expect(differingMove).toBe(STOPPED_MOVES[title]! - 1);
    expect(moves[differingMove!]!.record.outcome?.effect).toBe('done');
    expect(describeChangedRule(loaded.algorithm)?.isPseudocode).toBe(false);
  });
});

it.each([
  'timeout n2, timeout n2, timeout n2',
  'deliver n1>n2, deliver n2>n3, deliver n3>n2, timeout n2',
])('“Slow is not dead” is not won by %s', (moves) => {
  const { loaded, task, from } = levels[1]!;
  const run = createSession(loaded.scenario, loaded.algorithm);
  seekSessionToPosition(run, from);
  playMoves(run, moves);
  expect(evaluateLessonTask(run, task, from)).toMatchObject({ solved: false, foul: null });
});

describe('“The echo”', () => {
  const { loaded, from, solve } = levels[6]!;

  it('shows a stale leader, and no split brain, after an election in the next term', () => {
    const run = createSession(loaded.scenario, loaded.algorithm);
    seekSessionToPosition(run, from);
    playMoves(run, 'timeout n3, deliver n3>n2, deliver n3>n5, deliver n2>n3, deliver n5>n3');
    expect(getClusterStatus(run)).toMatchObject({ conflicting: [], stale: ['n1'] });
    expect(getClusterStatus(solve()).conflicting).toEqual(['n1', 'n2']);
  });

  it('hints that a server can vote until it has voted, even if it knows the term', () => {
    const run = createSession(loaded.scenario, loaded.algorithm);
    seekSessionToPosition(run, from);
    const heartbeat = { do: 'timeout', node: 'n1', timer: 'heartbeat' } as const;
    playMove(run, heartbeat);
    playMoves(run, 'deliver n1>n2');
    expect(run.world.node('n2').belief).toMatchObject({ leader: 'n1', attempt: 1 });
    playMoves(run, 'timeout n5, deliver n5>n2');
    expect(run.world.node('n2').state).toMatchObject({
      stable: { currentTerm: 1, votedFor: 'n5' },
    });
    expect(loaded.scene.task!.hint).toMatch(/^Only a server that has not voted in term 1/);
  });

  it('says that the real rule ignores the copy', async () => {
    const { run, moves } = (await replayWithRealRule(solve()))!;
    expect(formatRow(describeMove(run, moves.at(-1)!))).toBe('n2 ignores a repeated vote');
  });
});

it('“The lost write” calls a write committed once a majority stores it, before the leader knows', () => {
  const { loaded, from } = levels[7]!;
  const { bug: _, ...scenario } = loaded.scenario;
  const run = createSession(scenario, raft);
  seekSessionToPosition(run, from);
  playMove(run, { do: 'request', node: 'n1', op: { put: ['y', '7'] } });
  // No reply reaches n1, yet the server without the write can no longer win.
  playMoves(run, 'deliver n1>n3#2, crash n1, timeout n2, deliver n2>n3');
  expect(run.world.node('n3').state).toMatchObject({ stable: { currentTerm: 2, votedFor: null } });
  expect(loaded.scene.say).toMatch(/committed\*\* once a majority stores it\. n1 learns/);
});

/** The player picks any allowed move, and has twice as many moves as the solution. */
function countRandomWins({ title, task, loaded, from }: (typeof levels)[number]): number {
  const random = new RandomStream(title);
  const games = Array.from({ length: RANDOM_GAMES }, () => {
    const run = createSession(loaded.scenario, loaded.algorithm);
    seekSessionToPosition(run, from);
    for (let count = 0; count < 2 * task.solvableIn!; count++) {
      const moves = listMoves(run, (command) => isActionAllowed(loaded.scene, command));
      playMove(run, moves[random.between(0, moves.length - 1)]!.command);
    }
    return evaluateLessonTask(run, task, from);
  });
  // Whatever the page offers, grading accepts.
  expect(games.filter(({ foul }) => foul !== null)).toEqual([]);
  return games.filter(({ solved }) => solved).length;
}

it.each(levels.slice(0, 2))('$title can be won by trying things', { tags: ['full'] }, (level) => {
  expect(countRandomWins(level)).toBeGreaterThan(0);
});

it.each(levels.slice(3))('$title is rarely won at random', { tags: ['full'] }, (level) => {
  expect(countRandomWins(level)).toBeLessThanOrEqual(RANDOM_GAMES / 20);
});
