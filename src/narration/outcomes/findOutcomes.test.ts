/** The outcomes of ordinary runs are checked in `export/steps/outcomesInRandomRuns.test.ts`. */
import { expect, it, vi } from 'vitest';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import { listOutcomes } from './findOutcomes';

it(
  'finds no outcome in a message storm, without replaying all of it',
  { tags: ['full'] },
  async () => {
    const run = await openScenarioDocument({
      algorithm: 'ring',
      nodes: 12,
      network: { duplicate: 1 },
    });
    run.seekEvent(30_000);
    const step = vi.spyOn(run, 'step');
    expect(listOutcomes(run)).toEqual([]);
    expect(step.mock.calls.filter(([event]) => event > 25_000)).toHaveLength(0);
  },
);
