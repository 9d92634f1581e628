/** The phases of worked solutions, compared with calculations on paper. */
import { expect, it } from 'vitest';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import { renderSolutionHtml } from './solutionDocument';
import type { WorkedSolution } from './workedSolution';
import { solveExercise } from './workedSolution';

async function solve(document: object): Promise<WorkedSolution> {
  const nodes = [3, 8, 1, 5, 2, 7, 4, 6];
  const run = await openScenarioDocument({ timing: 'textbook', nodes, ...document });
  const result = await solveExercise(run.scenario, run.algorithm);
  if (!result.ok) throw new Error(result.reason);
  return result.solution;
}

const createRing = (variant: string): object => ({
  algorithm: 'ring',
  params: { variant, initiators: 'all' },
});
const DRAWS = Object.entries({ A: [3, 1], B: [1], C: [3, 2] }).map(([id, draws]) => ({
  id,
  params: { draws },
}));

it.each<[object, readonly string[], readonly number[], string]>([
  [
    { algorithm: 'franklin' },
    ['8,5,7,6', '8,7', '8', '8', ''],
    [16, 16, 16, 16, 8],
    'Nodes 8, 5, 7 and 6 are active. Nodes 8 and 7 survive.',
  ],
  [
    createRing('hirschberg-sinclair'),
    ['8,5,7,6', '8,7', '8', '8', ''],
    [24, 24, 24, 16, 8],
    'Phase 0: 24 messages',
  ],
  [
    createRing('peterson'),
    ['3,1,2,4', '3,2', '3', '3', ''],
    [16, 16, 16, 8, 8],
    'Node 3 (holds 8) is active. Node 3 survives, and announces node 8 as the winner.',
  ],
  [
    { algorithm: 'itai-rodeh', nodes: DRAWS },
    ['A,C', 'C', ''],
    [7, 5, 3],
    'Nodes A (draws 1) and C (draws 2) are active. Node C survives and wins.',
  ],
])('says who survives each phase: %j', async (document, survivors, messages, text) => {
  const solution = await solve(document);
  const phases = solution.byPhase?.phases ?? [];
  expect(phases.map((phase) => phase.survivors.join())).toEqual(survivors);
  expect(phases.map((phase) => phase.messages)).toEqual(messages);
  const html = renderSolutionHtml(solution);
  expect(html).toContain(text);
  expect(html.match(/class="solution__phase"/g)).toHaveLength(phases.length);
});

it('names no survivor of a phase that a crash stops, and no phases after a restart', async () => {
  const crash = { atMs: 2, do: 'crash', node: 2 };
  const ring = { algorithm: 'franklin', nodes: [1, 2, 3] };
  const stopped = await solve({ ...ring, commands: [crash] });
  expect(stopped.byPhase?.phases.at(-1)?.summary).toBe(
    'Node 3 is active. No node gets any further.',
  );
  const restarted = await solve({
    ...ring,
    commands: [crash, { atMs: 9, do: 'restart', node: 2 }],
  });
  expect(restarted.byPhase).toBeNull();
});
