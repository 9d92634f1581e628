/** Checks that each built-in ring scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import { algorithm } from '../index';
import type { RingTestRun } from './runScenario';
import { validateAndStartScenario } from './runScenario';
import { getAlgorithmPresets } from '../../../scenario/loadAlgorithmPresets';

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
  it('typical: only ID 5 returns to its sender', () => {
    const run = startPreset('typical');
    expect(countFirstElection(run)['ELECTED']).toBe(5);
    expect(getLeaders(run)).toEqual(['n5']);
  });

  it('best and worst: 9 and 15 ELECTION messages, plus 5 ELECTED', () => {
    expect(countFirstElection(startPreset('best'))).toEqual({ ELECTION: 9, ELECTED: 5 });
    expect(countFirstElection(startPreset('worst'))).toEqual({ ELECTION: 15, ELECTED: 5 });
  });

  it('lost-token: no node ever becomes the leader again', () => {
    const run = startPreset('lost-token').to(20_000);
    expect(getLeaders(run)).toEqual([]);
    expect(run.kernel.view.leaderships).toEqual([]);
    expect(run.kernel.view.candidates.filter((id) => run.state(id)?.leader === 'n5')).toEqual([]);
  });

  it('orphan: no node wins until n1 retries', () => {
    const run = startPreset('orphan').to(1900);
    expect(getLeaders(run)).toEqual([]);
    run.to(4000);
    expect(getLeaders(run)).toEqual(['n4']);
    expect(new Set(run.beliefs())).toEqual(new Set(['n4']));
  });

  it('passive: the higher of the two initiators wins', () => {
    const run = startPreset('passive').to(400);
    expect(new Set(run.beliefs())).toEqual(new Set(['n4']));
  });

  it('list: n3 skips n4 and n5 and becomes the leader of the three live nodes', () => {
    const run = startPreset('list').to(1000);
    expect(run.beliefs()).toEqual(['n3', 'n3', 'n3']);
    const skipped = run.steps.filter(({ effects }) =>
      effects.some((effect) => effect.do === 'rule' && effect.id === 'PA3'),
    );
    expect(skipped.map(({ node }) => node)).toEqual(['n3', 'n3', 'n3', 'n3']);
  });

  it('two-lists: concurrent elections double the messages but elect one leader', () => {
    const run = startPreset('two-lists').to(900);
    // Two elections run at once. Each trip around the ring takes five messages: four to live nodes
    // and one to the crashed n5.
    expect(run.counts()).toEqual({ ELECTION: 10, COORDINATOR: 10 });
    expect(new Set(run.beliefs())).toEqual(new Set(['n4']));
  });

  it('two-rings: each side elects its highest node', () => {
    const run = startPreset('two-rings').to(4000);
    expect(getLeaders(run)).toEqual(['n3', 'n5']);
  });

  it('hirschberg-sinclair: the highest of eight nodes wins as the probe distance doubles', () => {
    const run = startPreset('hirschberg-sinclair').to(900);
    expect(new Set(run.beliefs())).toEqual(new Set(['n2']));
    const hopCounts = run.steps.flatMap(({ effects }) =>
      effects.flatMap((effect) =>
        effect.do === 'send' && effect.message.type === 'PROBE' ? [effect.message['hopsLeft']] : [],
      ),
    );
    expect(new Set(hopCounts)).toEqual(new Set([1, 2, 3, 4, 5, 6, 7, 8]));
  });

  it('peterson: a node other than the winner announces the result', () => {
    const run = startPreset('peterson').to(900);
    expect(new Set(run.beliefs())).toEqual(new Set(['n2']));
    const announcement = run.steps.find(({ effects }) =>
      effects.some((effect) => effect.do === 'send' && effect.message.type === 'ELECTED'),
    );
    expect(announcement?.node).not.toBe('n2');
  });
});
