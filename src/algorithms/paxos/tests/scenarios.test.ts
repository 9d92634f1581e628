/** Checks that each built-in single-decree Paxos scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import { runPreset } from './runScenario';

describe('presets of single-decree Paxos', () => {
  it('typical: chooses one of five proposers, and all nodes learn it', () => {
    const run = runPreset('typical').to(1000);
    expect(run.ballots()).toBe(5);
    expect(new Set(run.beliefs()).size).toBe(1);
    expect(run.kernel.view.leaderships).toHaveLength(1);
  });

  it('best: decides in two round trips and announces the result with one more message', () => {
    const run = runPreset('best').to(1000);
    expect(run.learnedAt('n5').get('n5')).toBe(40);
    expect(run.learnedAt('n5').get('n1')).toBe(50);
    expect(run.counts()).toEqual({ Prepare: 4, Promise: 4, Accept: 4, Accepted: 4, Chosen: 4 });
  });

  it('duel: never chooses or learns a value', () => {
    const run = runPreset('duel').to(20_000);
    expect(run.ballots()).toBeGreaterThan(1300);
    expect(run.beliefs()).toEqual([null, null, null]);
  });

  it('duel-ends: decides with a retry timeout of 4.2 message delays', () => {
    const run = runPreset('duel-ends').to(200);
    expect(new Set(run.beliefs()).size).toBe(1);
    expect(run.beliefs()).not.toContain(null);
    expect(run.ballots()).toBe(3);
  });

  it('bound: forces n5 to propose n1', () => {
    const run = runPreset('bound').to(1000);
    expect(run.beliefs()).toEqual(['n1', 'n1', 'n1', 'n1']);
    const asked = run.steps.flatMap(({ node, effects }) =>
      effects.flatMap((effect) =>
        node === 'n5' && effect.do === 'send' && effect.message.type === 'Accept'
          ? [effect.message['v']]
          : [],
      ),
    );
    expect(new Set(asked)).toEqual(new Set(['n1']));
  });

  it('dead-leader: chooses the crashed leader again in a later ballot', () => {
    const run = runPreset('dead-leader').to(3000);
    expect(run.kernel.view.node('n5').up).toBe(false);
    expect(run.kernel.view.leaderships).toEqual([]);
    expect(run.beliefs()).toEqual(['n5', 'n5', 'n5', 'n5']);
    expect(run.ballots()).toBe(2);
  });

  it('no-majority: decides with three of five nodes but not with two', () => {
    const run = runPreset('no-majority').to(1999);
    expect(run.beliefs()).toEqual([null, null]);
    expect(run.ballots()).toBeGreaterThan(5);
    run.to(4000);
    expect(new Set(run.beliefs()).size).toBe(1);
    expect(run.beliefs()).not.toContain(null);
  });
});
