/**
 * Cluster-level tests of Bully: reordered announcements, pings with unusual parameters, the
 * effective leader and caption coverage.
 */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../scenario/types';
import { selectAlgorithmVariant } from '../../../engine/algorithmVariants';
import type { Algorithm, Command, Step } from '../../../engine/protocol';
import { findLeaderWithMostFollowers } from '../../../sdk/findLeaderWithMostFollowers';
import { algorithm } from '../index';
import { layer } from './singleNodeHarness';
import { startPresetRun, startScenarioRun } from './runScenario';
import type { TestRun } from './runScenario';
import type { MessageContext, State } from '../protocol/types';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';
import { listSeeds } from '../../../lib/testing/testDepth';
import { fillTemplate } from '../../../lib/textFormats';
import { getSharedValues } from '../../../narration/phraseFormat';

const base = { v: 2, algorithm: 'bully', nodes: 5, seed: '1' } as const;

describe('reordered COORDINATOR messages', () => {
  it('leave a node following a stale leader until its next ping goes unanswered', () => {
    const run = startPresetRun('overtaken').to(280);
    expect(run.beliefs()).toEqual(['n1>n4', 'n2>n5', 'n3>n5', 'n4>n5', 'n5>n5']);

    run.to(270 + 1000 + 49);
    expect(run.beliefs()[0]).toBe('n1>n4');
    expect(run.sends('PING')).toContain('n1>n4@1270');
    expect(run.sends('PONG').filter((send) => send.startsWith('n4'))).toEqual([]);

    run.to(270 + 1000 + 50 + 20);

    expect(run.beliefs()).toEqual(['n1>n5', 'n2>n5', 'n3>n5', 'n4>n5', 'n5>n5']);
    expect(run.findings().every((finding) => finding.verdict === 'holds')).toBe(true);
  });

  it('would leave the node with a stale leader forever if every live node replied to pings (B1)', () => {
    const alwaysReplies = {
      ...layer,
      on: {
        ...layer.on,
        PING: (_s: State, _m: object, ctx: MessageContext) => ctx.reply({ type: 'PONG' }),
      },
    };
    const changed: Algorithm = {
      ...algorithm,
      kinds: { replica: { parts: { bully: alwaysReplies }, order: ['bully'] } },
    };
    const preset = getAlgorithmPresets(algorithm).find((example) => example.id === 'overtaken');
    const run = startScenarioRun(preset?.scenario as unknown as Scenario, changed).to(60_000);

    expect(run.beliefs()[0]).toBe('n1>n4');
    expect(run.finding('B1')?.verdict).toBe('bug');
  });
});

describe('pings', () => {
  it('detect a crashed leader even when the ping interval is shorter than the ping timeout', () => {
    const run = startScenarioRun({
      ...base,
      initial: { leader: 'n5' },
      params: { pingEveryMs: 20 },
      commands: [{ atMs: 100, do: 'crash', node: 'n5' }],
    }).to(400);

    expect(run.beliefs()).toEqual(['n1>n4', 'n2>n4', 'n3>n4', 'n4>n4']);
  });

  it('never trigger an election in a healthy cluster', () => {
    const run = startScenarioRun({ ...base, initial: { leader: 'n5' } }).to(60_000);

    expect(run.sends('ELECTION')).toEqual([]);
    expect(run.sends('PING')).toHaveLength(4 * 60);
    expect(run.leaderships()).toEqual(['n5@0']);
  });
});

describe('effective leader', () => {
  it('is the leader that can reach the most nodes, while the other leader keeps its role', () => {
    const run = startPresetRun('two-leaders').to(2000);
    const { view } = run.kernel;

    expect(findLeaderWithMostFollowers(view)).toEqual({ leader: 'n3', token: 3 });
    expect(run.nodesInRole('leader')).toEqual(['n3', 'n5']);
  });

  it('is null while there is no established leader', () => {
    expect(
      findLeaderWithMostFollowers(startPresetRun('leader-crashes').to(1000).kernel.view),
    ).toBeNull();
  });
});

describe('simultaneous startup', () => {
  it.each([1, 2, 3, 9, 25])('%i nodes elect the highest node', (nodes) => {
    const run = startScenarioRun({ ...base, nodes }).to(3000);

    expect(run.nodesInRole('leader')).toEqual([`n${nodes}`]);
    expect(new Set(run.beliefs().map((belief) => belief.split('>')[1]))).toEqual(
      new Set([`n${nodes}`]),
    );
  });
});

describe('ELECTION messages that arrive after the announcement (ER3)', () => {
  it.each([5, 9, 13, 25])('%i nodes send at most n² messages at startup', (nodes) => {
    const run = startScenarioRun({ ...base, nodes }).to(900);

    const pairs = (nodes * (nodes - 1)) / 2;
    expect(run.sends('ELECTION')).toHaveLength(pairs);
    expect(run.sends('OK')).toHaveLength(pairs);
    expect(run.sends('COORDINATOR')).toHaveLength(nodes - 1);
  });

  it('do not exclude a node that restarted too late to receive the announcement', () => {
    // n1 restarts 1 ms after the announcement was dropped, so its ELECTION is treated as stale.
    const run = startScenarioRun({
      ...base,
      initial: { leader: 'n5' },
      network: { delayMs: 10 },
      commands: [
        { atMs: 100, do: 'crash', node: ['n1', 'n5'] },
        { atMs: 105, do: 'restart', node: 'n5' },
        { atMs: 116, do: 'restart', node: 'n1' },
      ],
    }).to(150);
    expect(run.state('n1').status).toBe('waiting');

    run.to(126 + 10 + 150 + 20);

    expect(run.beliefs()).toEqual(['n1>n5', 'n2>n5', 'n3>n5', 'n4>n5', 'n5>n5']);
  });
});

describe('captions', () => {
  const texts = algorithm.presentation.texts.en;

  function getCaption(step: Step): string | null {
    const { presentation } = selectAlgorithmVariant(
      algorithm,
      step.params as { readonly variant?: string },
    );
    const { en } = presentation.texts;
    for (const effect of step.effects.slice().reverse()) {
      if (effect.do !== 'rule') continue;
      const phrase = presentation.sentences[effect.id]?.(step) ?? null;
      if (phrase === null) continue;
      return fillTemplate(en[phrase.key] ?? phrase.key, {
        ...getSharedValues(en),
        ...phrase.values,
      });
    }
    return null;
  }

  it('exist and are complete for every node step in every preset', () => {
    const captions = new Set<string>();
    for (const { id } of getAlgorithmPresets(algorithm)) {
      for (const step of startPresetRun(id).to(6000).steps) {
        if (step.effects.every((effect) => effect.do !== 'rule')) continue;
        const text = getCaption(step);
        expect(text, `${id}, event ${step.event.number}`).not.toBeNull();
        expect(text).toMatch(/^[^?{}]+\.$/);
        captions.add(text ?? '');
      }
    }
    expect(captions.size).toBeGreaterThan(60);
  });

  it('describe what happened and why', () => {
    const run = startPresetRun('lowest-notices').to(900);
    const captions = run.steps.map(getCaption);

    expect(captions).toContain(
      'n1 suspects that n5 has crashed. It sends ELECTION to every higher node (n2, n3, n4, n5) and waits 50 ms for an OK.',
    );
    expect(captions).toContain(
      'n4 receives no OK within 50 ms, so it declares itself coordinator and sends COORDINATOR to n1, n2, n3.',
    );
    expect(
      captions.filter((text) => text?.startsWith('n3 receives OK from n4, which has a higher ID')),
    ).toHaveLength(1);
  });

  it('cover every role change reason and include no unused text', () => {
    const reasons = new Set<string>();
    const keys = new Set<string>();
    const collectKeys = (run: TestRun): void => {
      for (const step of run.steps) {
        for (const effect of step.effects) {
          if (effect.do === 'becomes') reasons.add(`why.${effect.why}`);
          if (effect.do !== 'rule') continue;
          const key = algorithm.presentation.sentences[effect.id]?.(step)?.key;
          if (key !== undefined) keys.add(key);
        }
      }
    };
    for (const seed of listSeeds(60).map((one) => one - 1)) {
      const nodes = [1, 2, 4, 4, 5][seed % 5] ?? 4;
      const run = startScenarioRun({
        ...base,
        seed: String(seed),
        nodes,
        network: { delayMs: [5, 40], duplicate: 0.1 },
        params: {
          shortcut: seed % 2 === 0,
          incumbent: seed % 3 === 0 ? 'coordinator' : 'election',
          announceTo: seed % 7 === 0 ? 'all' : 'lower',
        },
        ...(seed % 4 === 0 ? { initial: { leader: 'n1' } } : {}),
        ...(seed % 4 === 1 ? { initial: { leader: `n${nodes}` } } : {}),
        commands: [
          { atMs: 700, do: 'timeout', node: 'any' },
          { atMs: 990, do: 'crash', node: 'leader' },
          { atMs: 1200, do: 'timeout', node: ['any', 'any'] },
          { atMs: 1220, do: 'crash', node: 'any' },
          { atMs: 2000, do: 'restart', node: 'crashed' },
          { atMs: 3000, do: 'timeout', node: 'leader' },
        ],
      });
      collectKeys(run.to(8000));
    }
    collectKeys(startPresetRun('highest-returns').to(3000));
    collectKeys(startScenarioRun({ ...base, params: { initiators: 'third' } }).to(1));
    // Stop at the late OK message, because its caption depends on the cluster state at that moment.
    collectKeys(startPresetRun('short-wait').to(560));
    const commands: readonly Command[] = [
      { atMs: 100, do: 'timeout', node: 'n3' },
      { atMs: 101, do: 'timeout', node: 'n3' },
      { atMs: 990, do: 'crash', node: 'n1' },
    ];
    collectKeys(
      startScenarioRun({ ...base, initial: { leader: 'n1' }, commands: commands.slice(2) }).to(
        3000,
      ),
    );
    collectKeys(startScenarioRun({ ...base, initial: { leader: 'n5' }, commands }).to(3000));
    // Fire timeouts manually.
    const manualTimeouts: readonly Command[] = [
      { atMs: 100, do: 'timeout', node: 'n1' },
      { atMs: 101, do: 'timeout', node: 'n1', timer: 'okWait' },
      { atMs: 300, do: 'timeout', node: 'n3' },
      { atMs: 301, do: 'timeout', node: 'n3', timer: 'okWait' },
      { atMs: 500, do: 'block', types: ['COORDINATOR'] },
      { atMs: 501, do: 'timeout', node: 'n2' },
      { atMs: 545, do: 'timeout', node: 'n2', timer: 'coordWait' },
    ];
    collectKeys(
      startScenarioRun({ ...base, initial: { leader: 'n5' }, commands: manualTimeouts }).to(600),
    );
    // In an exercise, no node knows a coordinator until a timeout starts the first election.
    for (const [nodes, node] of [
      [1, 'n1'],
      [3, 'n1'],
      [3, 'n3'],
    ] as const) {
      const start = [{ atMs: 0, do: 'timeout', node }] as const;
      collectKeys(startScenarioRun({ ...base, nodes, timing: 'textbook', commands: start }).to(20));
    }
    for (const why of reasons) expect(texts[why], why).toBeTypeOf('string');
    for (const key of keys) expect(texts[key], key).toBeTypeOf('string');
    const unusedKeys = Object.keys(texts).filter((key) => key.startsWith('say.') && !keys.has(key));
    expect(unusedKeys).toEqual([]);
  });
});
