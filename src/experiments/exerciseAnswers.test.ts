/** A batch reports each run of an exercise with that run's own answer. */
import { expect, it } from 'vitest';
import { algorithm } from '../algorithms/itai-rodeh/index';
import type { Scenario } from '../scenario/types';
import { computeExerciseAnswer } from '../session/exercises/exerciseAnswer';
import { runToEnd } from '../session/runToEnd';
import { runScenarioBatch } from './batchRunner';
import { formatBatchResultsCsv } from './resultsCsv';

it('writes the answer for each seed in its CSV row', () => {
  const scenario: Scenario = { v: 2, algorithm: 'itai-rodeh', nodes: 4, timing: 'textbook' };
  const expected = ['1', '2', '3', '4', '5', '6'].map((seed) => {
    const answer = computeExerciseAnswer(runToEnd({ ...scenario, seed }, algorithm, () => []));
    return [answer?.winner, answer?.total, answer?.duration].join();
  });
  expect(new Set(expected).size).toBeGreaterThan(1);
  const job = { scenario, firstSeed: 1, runs: 6, election: 'last' } as const;
  const lines = formatBatchResultsCsv(runScenarioBatch(job, algorithm).rows);
  const at = lines[0]!.split(',').indexOf('answerWinner');
  expect(
    lines.map((line) =>
      line
        .split(',')
        .slice(at, at + 3)
        .join(),
    ),
  ).toEqual(['answerWinner,answerTotal,answerDuration', ...expected]);
});
