/**
 * Cuts the script of fuzzed runs short, lets them continue without commands, and checks that no
 * forecast is contradicted.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import { generateFuzzTrial } from '../../fuzz/generateTrial';
import { listSeeds } from '../../lib/testing/testDepth';
import { getCandidateIds } from '../../scenario/expandNodeList';
import type { Command } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import { describeLeadershipObstacle } from './leadershipObstacleCaptions';
import { findWhyRunIsStuck, isScenarioEndTimeReached } from './stuckClusterDetection';
import { CaptionPredictionChecker } from '../testing/captionPredictionChecker';
import { RecordedRun } from '../testing/recordedRun';

const MAX_EVENTS = 900;
const EVENTS_PER_SAMPLE = 5;

/** The fuzzer spares a majority, so some cuts end with a fault that does not. */
function listCuts(scenario: Scenario, seed: number): readonly Scenario[] {
  const all = scenario.commands ?? [];
  const kept = all.slice(0, 1 + (seed % 5));
  const atMs = Math.max(1, ...kept.flatMap((command) => command.atMs ?? 0));
  const ids = getCandidateIds(scenario.nodes);
  const most = ids.slice(ids.length >> 1);
  const faults: readonly Command[] = [
    { atMs, do: 'crash', node: most },
    { atMs, do: 'pause', node: most },
    { atMs, do: 'crash', node: ids },
    { atMs, do: 'partition', groups: [most, ['rest']] },
  ];
  return [kept, [...kept, faults[seed % faults.length]!]].map((commands) => ({
    ...scenario,
    commands,
  }));
}

it.each(algorithmRegistry)('no forecast about $id is contradicted', async ({ load }) => {
  const { algorithm } = await load();
  let forecasts = 0;
  for (const seed of listSeeds(6, 24)) {
    const { scenario } = generateFuzzTrial(algorithm, `forecast-${seed}`, { disks: true });
    for (const cut of listCuts(scenario, seed)) {
      const run = new RecordedRun(cut, algorithm);
      const checker = new CaptionPredictionChecker();
      const sample = (): void => {
        const obstacle = describeLeadershipObstacle(run);
        if (obstacle !== null) checker.recordPrediction(obstacle, run.trace.length);
        const stuck = findWhyRunIsStuck(run);
        if (stuck === null) return;
        const isKnown = checker.recordPrediction(stuck.phrase, run.trace.length);
        expect(isKnown || run.ended !== null, `${stuck.phrase.key} is not a known forecast`).toBe(
          true,
        );
        if (!isScenarioEndTimeReached(stuck)) forecasts++;
      };
      while (run.trace.length < MAX_EVENTS && run.kernel.step()) {
        const { length } = run.trace;
        if (length % EVENTS_PER_SAMPLE === 0 || run.trace.kind(length - 1) === 'command') sample();
      }
      sample();
      expect(checker.findFailures(run).slice(0, 3), `seed ${seed}`).toEqual([]);
    }
  }
  expect(forecasts).toBeGreaterThan(0);
});
