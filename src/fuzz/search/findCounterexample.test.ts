/** Tests the search from a scenario to a counterexample that an ordinary session replays. */
import { describe, expect, it } from 'vitest';
import { switchBugOff } from '../../scenario/bugSettings';
import type { Scenario } from '../../scenario/types';
import { findHighlightEvent } from '../../session/goals/findHighlightEvent';
import { runToEnd } from '../../session/runToEnd';
import { findCounterexample } from './findCounterexample';
import { loadSearchTarget } from './searchTarget';
import type { SearchOptions } from './types';

const load = (algorithm: string, more: Partial<Scenario> = {}) =>
  loadSearchTarget({ v: 2, algorithm, nodes: 5, ...more });

async function find(algorithm: string, more: Partial<Scenario>, options: SearchOptions) {
  const target = await load(algorithm, more);
  const result = await findCounterexample(target, options);
  if (!result.found) throw new Error(`Nothing was found in ${result.runs} runs`);
  return { target, result };
}

describe('findCounterexample', () => {
  it('breaks the property that a bug names, in a run that the correct algorithm passes', async () => {
    const params = { heartbeatMs: 40 };
    const { target, result } = await find('raft', { bug: 'vote-not-durable', params }, {});
    expect(result).toMatchObject({ property: 'R1', verdict: 'bug', assumption: null });
    expect(result.after.commands).toBeLessThanOrEqual(3);
    expect(result.scenario).toMatchObject({ params, nodes: 3, view: { at: result.event + 1 } });
    const session = runToEnd(result.scenario, target.algorithm);
    expect(session.findings().find(({ id }) => id === 'R1')?.breach?.event).toBe(result.event);
    expect(findHighlightEvent(session)).toBe(result.event);
    const correct = runToEnd(switchBugOff(result.scenario), (await load('raft')).algorithm);
    expect(correct.findings().filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  });

  it('names the assumption behind an expected violation, and uses only allowed faults', async () => {
    const { result } = await find(
      'bully',
      { network: { loss: 0.2 } },
      { faults: ['partition'], runs: 12 },
    );
    expect(result).toMatchObject({ verdict: 'lesson', assumption: 'the network was partitioned' });
    expect(result.scenario.commands?.map((command) => command.do)).toEqual(['partition']);
    expect(result.scenario.network).toEqual({ loss: 0 });
  });

  it('does not report what forced timeouts alone do to a correct algorithm', async () => {
    const result = await findCounterexample(await load('bully'), { faults: [], runs: 36 });
    expect(result).toMatchObject({ found: false, runs: 36, faults: [], canceled: false });
  });

  it('reports its progress and stops when canceled', async () => {
    const signal = { aborted: false };
    let reported = 0;
    const result = await findCounterexample(
      await load('raft'),
      { property: 'R1' },
      {
        signal,
        onProgress: ({ runs }) => {
          reported = runs;
          signal.aborted = true;
        },
      },
    );
    expect(reported).toBeGreaterThan(0);
    expect(result).toMatchObject({ found: false, canceled: true, runs: reported, property: 'R1' });
  });

  it('rejects a property that the variant does not have', async () => {
    await expect(findCounterexample(await load('bully'), { property: 'B7' })).rejects.toThrow(
      /no property 'B7'. Use any, B1/,
    );
  });
});
