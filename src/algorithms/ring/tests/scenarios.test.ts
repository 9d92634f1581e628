/** Checks that each built-in ring scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import { algorithm } from '../index';
import type { RingTestRun } from './runScenario';
import { validateAndStartScenario } from './runScenario';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

function startPreset(id: string): RingTestRun {
  return validateAndStartScenario(
    getAlgorithmPresets(algorithm).find((example) => example.id === id)?.scenario,
  );
}

function getLeaders(run: RingTestRun): readonly string[] {
  const { view } = run.kernel;
  return view.candidates.filter((id) => view.node(id).up && view.node(id).belief.leader === id);
}

function countFirstElection(run: RingTestRun): Readonly<Record<string, number>> {
  return run.to(190).counts();
}

describe('ring presets', () => {
  it('all-initiators: only ID 5 returns to its sender', () => {
    const run = startPreset('all-initiators');
    expect(countFirstElection(run)['ELECTED']).toBe(5);
    expect(getLeaders(run)).toEqual(['5']);
  });

  it('ascending and descending: 9 and 15 ELECTION messages, plus 5 ELECTED', () => {
    expect(countFirstElection(startPreset('ascending'))).toEqual({ ELECTION: 9, ELECTED: 5 });
    expect(countFirstElection(startPreset('descending'))).toEqual({ ELECTION: 15, ELECTED: 5 });
  });

  it('broken-ring: no node ever becomes the leader again', () => {
    const run = startPreset('broken-ring').to(20_000);
    expect(getLeaders(run)).toEqual([]);
    expect(run.kernel.view.leaderships).toEqual([]);
    expect(run.kernel.view.candidates.filter((id) => run.state(id)?.leader === '5')).toEqual([]);
  });

  it('winner-crashes: no node wins until node 1 retries', () => {
    const run = startPreset('winner-crashes').to(1900);
    expect(getLeaders(run)).toEqual([]);
    run.to(4000);
    expect(getLeaders(run)).toEqual(['4']);
    expect(new Set(run.beliefs())).toEqual(new Set(['4']));
  });

  it('passive-initiators: the higher of the two initiators wins', () => {
    const run = startPreset('passive-initiators').to(400);
    expect(new Set(run.beliefs())).toEqual(new Set(['4']));
  });

  it('list-skips-crashed: node 3 skips node 4 and node 5 and becomes the leader of the three live nodes', () => {
    const run = startPreset('list-skips-crashed').to(1000);
    expect(run.beliefs()).toEqual(['3', '3', '3']);
    const skipped = run.steps.filter(({ effects }) =>
      effects.some((effect) => effect.do === 'rule' && effect.id === 'PA3'),
    );
    expect(skipped.map(({ node }) => node)).toEqual(['3', '3', '3', '3']);
  });

  it('concurrent-lists: concurrent elections double the messages but elect one leader', () => {
    const run = startPreset('concurrent-lists').to(900);
    // Two elections run at once. Each trip around the ring takes five messages: four to live nodes
    // and one to the crashed node 5.
    expect(run.counts()).toEqual({ ELECTION: 10, COORDINATOR: 10 });
    expect(new Set(run.beliefs())).toEqual(new Set(['4']));
  });

  it('partitioned-ring: each side elects its highest node', () => {
    const run = startPreset('partitioned-ring').to(4000);
    expect(getLeaders(run)).toEqual(['3', '5']);
  });

  it('doubling-probes: the highest of eight nodes wins as the probe distance doubles', () => {
    const run = startPreset('doubling-probes').to(900);
    expect(new Set(run.beliefs())).toEqual(new Set(['8']));
    const hopCounts = run.steps.flatMap(({ effects }) =>
      effects.flatMap((effect) =>
        effect.do === 'send' && effect.message.type === 'PROBE' ? [effect.message['hopsLeft']] : [],
      ),
    );
    expect(new Set(hopCounts)).toEqual(new Set([1, 2, 3, 4, 5, 6, 7, 8]));
  });

  it('temporary-ids: a node other than the winner announces the result', () => {
    const run = startPreset('temporary-ids').to(900);
    expect(new Set(run.beliefs())).toEqual(new Set(['8']));
    const announcement = run.steps.find(({ effects }) =>
      effects.some((effect) => effect.do === 'send' && effect.message.type === 'ELECTED'),
    );
    expect(announcement?.node).toBe('3');
  });
});
