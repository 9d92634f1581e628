/**
 * Checks that each Garcia-Molina scenario behaves as its description (`watch` text) says.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { Command, NodeId } from '../../../../engine/protocol';
import { RandomStream } from '../../../../lib/seededRandomStream';
import type { Scenario } from '../../../../scenario/types';
import { algorithm as bully } from '../../index';
import type { TestRun } from '../runScenario';
import { startPresetRun, startScenarioRun } from '../runScenario';
import type { State } from '../../protocol/garcia-molina/types';
import { applyAlgorithmVariant } from '../../../../engine/algorithmVariants';
import { getAlgorithmPresets } from '../../../../scenario/library/loadAlgorithmPresets';

function getState(run: TestRun, node: NodeId): State {
  return run.kernel.view.node(node).state as State;
}

/** The largest number of live nodes that believed they were the leader at the same time. */
function countMaxConcurrentLeaders(run: TestRun): number {
  const leaders = new Set<NodeId>();
  let max = 0;
  for (const fact of run.facts) {
    if (fact.fact === 'crashed') leaders.delete(fact.node);
    if (fact.fact !== 'belief') continue;
    if (fact.leader === fact.node) leaders.add(fact.node);
    else leaders.delete(fact.node);
    max = Math.max(max, leaders.size);
  }
  return max;
}

describe('Garcia-Molina presets', () => {
  it('original-crash: all nodes call n5, only n4 halts the others, and there are never two leaders', () => {
    const run = startPresetRun('original-crash').to(1100);
    const askedN5 = run.sends('AreYouThere').filter((send) => send.endsWith('>n5@1050'));
    expect(askedN5).toHaveLength(4);

    run.to(1200);
    expect(run.nodesInRole('halting')).toEqual(['n4']);
    expect(run.beliefs()).toEqual(['n1>', 'n2>', 'n3>', 'n4>']);

    run.to(6000);
    expect(run.sends('Halt').map((send) => send.slice(0, 5))).toEqual(['n4>n3', 'n4>n2', 'n4>n1']);
    expect(run.beliefs()).toEqual(['n1>n4', 'n2>n4', 'n3>n4', 'n4>n4']);
    expect(getState(run, 'n1').d).toEqual(['n4', 'n3', 'n2', 'n1']);
    expect(countMaxConcurrentLeaders(run)).toBe(1);
    expect(run.finding('B10')).toMatchObject({ verdict: 'holds', assumed: true });
  });

  it('original-returns: n4 halts before n5 takes over', () => {
    const run = startPresetRun('original-returns').to(1999);
    expect(run.nodesInRole('leader')).toEqual(['n4']);

    run.to(2010);
    expect(run.beliefs()).toEqual(['n1>n4', 'n2>n4', 'n3>n4', 'n4>', 'n5>']);
    expect(run.sends('Halt').filter((send) => send.startsWith('n5'))[0]).toBe('n5>n4@2000');

    run.to(6000);
    expect(run.beliefs()).toEqual(['n1>n5', 'n2>n5', 'n3>n5', 'n4>n5', 'n5>n5']);
    expect(countMaxConcurrentLeaders(run)).toBe(1);
  });

  it('original-joins: n5 learns that n2 is not NORMAL and holds a full election', () => {
    const run = startPresetRun('original-joins').to(1990);
    expect(getState(run, 'n2')).toMatchObject({ s: 'ELECTION', c: null, h: null });
    expect(run.nodesInRole('leader')).toEqual(['n5']);
    expect(run.sends('Halt')).toEqual([]);

    run.to(6000);
    expect(run.steps.filter(({ effects }) => hasRule(effects, 'CK3'))).toHaveLength(1);
    expect(run.sends('Halt')).toHaveLength(4);
    expect(run.sends('Ready')).toHaveLength(4);
    expect(getState(run, 'n2')).toMatchObject({ s: 'NORMAL', c: 'n5' });
  });

  it('original-forgets: n2 rejects n4 and rejoins after the next check', () => {
    const run = startPresetRun('original-forgets').to(740);
    expect(run.steps.filter(({ effects }) => hasRule(effects, 'NC5'))).toHaveLength(1);
    expect(getState(run, 'n2')).toMatchObject({ s: 'ELECTION', h: null });
    expect(['n1', 'n3', 'n4'].map((node) => getState(run, node).s)).toEqual(
      Array(3).fill('NORMAL'),
    );

    run.to(4000);
    expect(run.beliefs()).toEqual(['n1>n4', 'n2>n4', 'n3>n4', 'n4>n4']);
    expect(run.steps.filter(({ effects }) => hasRule(effects, 'CK3'))).toHaveLength(1);
  });

  it('original-candidate-dies: n3 and n2 stay halted for 150 ms, then n3 starts a new election', () => {
    const run = startPresetRun('original-candidate-dies').to(709);
    expect(run.nodesInRole('halted')).toEqual(['n1', 'n2', 'n3']);
    expect(['n2', 'n3'].map((node) => getState(run, node).h)).toEqual(['n4', 'n4']);

    run.to(710);
    expect(run.nodesInRole('asking')).toEqual(['n3']); // n3 was halted at 560 ms.

    run.to(3000);
    expect(run.beliefs()).toEqual(['n1>n3', 'n2>n3', 'n3>n3']);
    expect(countMaxConcurrentLeaders(run)).toBe(1);
  });

  it('original-slow: a slow link causes two coordinators without a partition', () => {
    const run = startPresetRun('original-slow').to(1000);
    expect(run.beliefs()).toEqual(['n1>n3', 'n2>n3', 'n3>n3', 'n4>n5']);

    run.to(1300);
    expect(run.beliefs()).toEqual(['n1>n4', 'n2>n4', 'n3>n3', 'n4>n4']);

    run.to(2000);
    expect(run.beliefs()).toEqual(['n1>n3', 'n2>n3', 'n3>n3', 'n4>n4']);
    run.to(60_000);
    expect(run.beliefs()).toEqual(['n1>n3', 'n2>n3', 'n3>n3', 'n4>n4']);
    expect(countMaxConcurrentLeaders(run)).toBe(2);
  });

  it('original-split: each side keeps its own coordinator, and all nodes report NORMAL forever', () => {
    const run = startPresetRun('original-split').to(3999);
    const split = ['n1>n3', 'n2>n3', 'n3>n3', 'n4>n5', 'n5>n5'];
    expect(run.beliefs()).toEqual(split);
    expect(run.finding('B5')).toMatchObject({ verdict: 'holds', assumed: true });

    run.to(60_000);
    expect(run.kernel.view.groups).toHaveLength(1);
    expect(run.beliefs()).toEqual(split);
    expect(run.steps.filter(({ effects }) => hasRule(effects, 'CK3'))).toEqual([]);
  });
});

describe('Garcia-Molina captions', () => {
  it('cover every role change reason and rule, and include no unused text', () => {
    const { presentation } = applyAlgorithmVariant(bully, 'garcia-molina');
    const texts = presentation.texts.en;
    const usedKeys = new Set<string>();
    const collectKeys = ({ steps }: TestRun): void => {
      for (const step of steps) {
        for (const effect of step.effects) {
          if (effect.do === 'becomes') usedKeys.add(`why.${effect.why}`);
          if (effect.do !== 'rule') continue;
          const phrase = presentation.sentences[effect.id]?.(step) ?? null;
          if (phrase !== null) usedKeys.add(phrase.key);
        }
      }
    };
    for (const { id } of getAlgorithmPresets(bully)) {
      if (id.startsWith('original-')) collectKeys(startPresetRun(id).to(8000));
    }
    for (const nodes of [1, 2, 3, 5]) {
      for (let seed = 1; seed <= 60; seed++)
        collectKeys(startScenarioRun(createRandomFaultScenario(nodes, seed)).to(6000));
    }
    const params = { variant: 'garcia-molina' };
    collectKeys(
      startScenarioRun({ v: 2, algorithm: 'bully', nodes: 2, timing: 'textbook', params }).to(10),
    );
    for (const key of usedKeys) expect(texts[key], key).toBeTypeOf('string');
    const definedKeys = Object.keys(texts).filter((key) => /^(say|why)\./.test(key));
    expect(definedKeys.filter((key) => !usedKeys.has(key))).toEqual([]);
  });
});

/** Random crashes, restarts, timeouts and message loss, with or without an initial leader. */
function createRandomFaultScenario(nodes: number, seed: number): Scenario {
  const random = new RandomStream(`original/${nodes}/${seed}`);
  const commands: Command[] = [];
  for (let i = 0; i < 12; i++) {
    const atMs = random.between(0, 4000);
    const node = `n${random.between(1, nodes)}`;
    const roll = random.between(0, 5);
    if (roll < 2) commands.push({ atMs, do: 'crash', node });
    else if (roll < 4) commands.push({ atMs, do: 'restart', node });
    else if (roll < 5) commands.push({ atMs, do: 'timeout', node });
    else {
      const timer = random.between(0, 1) === 0 ? 'coordWait' : 'callWait';
      commands.push({ atMs, do: 'timeout', node, timer });
    }
  }
  return {
    v: 2,
    algorithm: 'bully',
    nodes,
    seed: String(seed),
    commands,
    params: { variant: 'garcia-molina', pingEveryMs: 400 },
    network: { delayMs: [5, seed % 5 === 0 ? 150 : 40], loss: seed % 2 === 0 ? 0.1 : 0 },
    ...(seed % 3 === 0 && { initial: { leader: seed % 2 === 0 ? `n${nodes}` : 'n1' } }),
  };
}

function hasRule(effects: TestRun['steps'][number]['effects'], rule: string): boolean {
  return effects.some((effect) => effect.do === 'rule' && effect.id === rule);
}
