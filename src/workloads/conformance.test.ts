/**
 * Conformance tests for every workload on every algorithm: observing a run does not change it,
 * everything displayed has text, and no names collide.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { algorithmRegistry } from '../algorithms/registry';
import { listAlgorithmVariants } from '../engine/algorithmVariants';
import { Kernel } from '../engine/kernel';
import type { Algorithm, Fact, TranslatablePhrase } from '../engine/protocol';
import type { RunSpec } from '../engine/types/runSpec';
import { freezeDeep } from '../engine/testing/freezeDeep';
import { Trace } from '../engine/packedTrace';
import { supportsWorkloads } from '../scenario/validation/topologyValidation';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { listMessageTypeNames } from '../scenario/editing/algorithmCompatibility';
import { loadScenarioDocument } from '../scenario/loadScenario';
import { addWorkloadToAlgorithm, fillWorkloadDefaults } from './withWorkload';
import { loadWorkload, workloadKinds } from './registry';
import { PLACEHOLDER } from '../lib/textFormats';

const COMMANDS = [
  { atMs: 1000, do: 'crash', node: 'leader' },
  { atMs: 1500, do: 'pause', node: 'any', forMs: 700 },
  { atMs: 2500, do: 'restart', node: 'crashed' },
  { atMs: 3500, do: 'partition', groups: [['leader'], ['rest']] },
  { atMs: 4500, do: 'heal' },
];

async function createRunSpec(algorithm: string, kind: string, rest: object = {}): Promise<RunSpec> {
  const loaded = await loadScenarioDocument(
    {
      v: 2,
      algorithm,
      nodes: 3,
      seed: '5',
      commands: COMMANDS,
      untilMs: 6000,
      network: { loss: 0.02, duplicate: 0.05 },
      disk: { writeMs: [0, 3] },
      workload: { kind },
      ...rest,
    },
    'link',
  );
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return buildRunSpec(loaded.value.scenario, loaded.value.algorithm);
}

function play(
  spec: RunSpec,
  see: (kernel: Kernel, phrases: readonly TranslatablePhrase[]) => void,
): Kernel {
  const kernel = new Kernel(spec);
  const facts: Fact[] = [];
  const trace = new Trace(spec.actors.map(({ id }) => id));
  const { presentation } = spec.algorithm;
  kernel.observe({
    trace,
    facts,
    reasons: true,
    onStep: (step) => {
      freezeDeep(step.after);
      step.within?.after?.forEach((state) => freezeDeep(state));
      const captions = step.effects.flatMap((effect) =>
        effect.do === 'rule' ? [presentation.sentences[effect.id]?.(step) ?? null] : [],
      );
      see(
        kernel,
        captions.filter((phrase) => phrase !== null),
      );
    },
  });
  while (kernel.step());
  return kernel;
}

const listPlaceholders = (text: string): readonly string[] =>
  [...text.matchAll(PLACEHOLDER)].map(([, name]) => name ?? '');

const algorithms = await Promise.all(
  algorithmRegistry.map(async ({ load }) => (await load()).algorithm),
);

describe.each(workloadKinds)('%s', (kind) => {
  it.each(algorithms.filter(supportsWorkloads).map(({ id }) => id))(
    'gives the same run on %s with or without an observer',
    async (id) => {
      const spec = await createRunSpec(id, kind);
      const bare = new Kernel(spec);
      while (bare.step());
      const { texts, decorations } = spec.algorithm.presentation;
      const watched = play(spec, ({ view }, phrases) => {
        for (const { key, values = {} } of phrases) {
          if (!key.startsWith(`${kind}.`)) continue;
          expect(texts.en[key], key).toBeTruthy();
          for (const name of listPlaceholders(texts.en[key] ?? ''))
            expect(values, key).toHaveProperty(name);
        }
        for (const node of view.ids.filter((one) => view.node(one).up)) {
          for (const mark of decorations(view.node(node).state, view, node)) {
            if ('label' in mark && mark.label?.startsWith(`${kind}.`) === true) {
              expect(texts.en[mark.label], mark.label).toBeTruthy();
            }
          }
        }
      });
      expect(watched.hash()).toBe(bare.hash());
      expect(watched.ended?.reason).toBe('until');
    },
  );

  it('refuses an algorithm that has a node with the same ID', async () => {
    const workload = await loadWorkload(kind);
    const { algorithm } = await algorithmRegistry[0]!.load();
    const otherNodes = () => workload.otherNodes(fillWorkloadDefaults(workload, undefined));
    const combined = addWorkloadToAlgorithm({ ...algorithm, otherNodes }, workload);
    expect(() => combined.otherNodes!({})).toThrow(`both have a node ${otherNodes()[0]!.id}.`);
  });

  it.each(algorithmRegistry.map(({ id }) => id))('has no name collisions with %s', async (id) => {
    const workload = await loadWorkload(kind);
    const entry = algorithmRegistry.find((candidate) => candidate.id === id);
    const algorithm = (await entry?.load())?.algorithm as Algorithm;
    const own = Object.keys({
      ...workload.app.messages,
      ...Object.assign(
        {},
        ...Object.values(workload.kinds).map(({ parts }) => parts['app']?.messages),
      ),
    });
    for (const variant of listAlgorithmVariants(algorithm)) {
      expect(listMessageTypeNames(variant).filter((name) => own.includes(name))).toEqual([]);
      expect(own.filter((name) => Object.hasOwn(variant.presentation.messages, name))).toEqual([]);
      const { presentation } = workload;
      for (const [mine, others] of [
        [presentation.roles, variant.presentation.roles],
        [presentation.waits, variant.presentation.waits],
        [presentation.texts.en, variant.presentation.texts.en],
      ]) {
        const taken = Object.keys(mine ?? {}).filter((key) => Object.hasOwn(others ?? {}, key));
        expect(taken).toEqual([]);
      }
    }
    expect(addWorkloadToAlgorithm(algorithm, workload)).toBe(
      addWorkloadToAlgorithm(algorithm, workload),
    );
  });

  it('lists all its message types for hiding from the algorithm’s checkers', async () => {
    const { messages } = (await import(`./${kind}/properties/index.ts`)) as { messages: string[] };
    const { app, kinds } = await loadWorkload(kind);
    const parts = [app, ...Object.values(kinds).map((one) => one.parts['app'])];
    const own = new Set(parts.flatMap((part) => Object.keys(part?.messages ?? {})));
    expect([...messages].sort()).toEqual([...own].sort());
  });

  it('has text for its node kinds, roles, timers and parameters', async () => {
    const { presentation, kinds, params, app } = await loadWorkload(kind);
    const { en } = presentation.texts;
    const timers = [app, ...Object.values(kinds).map(({ parts }) => parts['app'])].flatMap(
      (part) => part?.timers ?? [],
    );
    for (const timer of timers)
      expect(en[presentation.waits[timer]?.word ?? ''], timer).toBeTruthy();
    for (const { help, name } of params) expect(en[help], name).toBeTruthy();
    for (const { help, name } of params) expect(en[`${help}.label`], name).toBeTruthy();
    for (const { word } of Object.values(presentation.roles)) expect(en[word], word).toBeTruthy();
    for (const [name, { parts }] of Object.entries(kinds)) {
      const style = presentation.kinds[name];
      expect(en[style?.word ?? ''], name).toBeTruthy();
      expect(parts['app']?.plain).toBe(true);
    }
    expect(app.plain).toBe(true);
  });

  it('rejects an unknown workload name or parameter', async () => {
    await expect(createRunSpec('raft', `${kind}s`)).rejects.toThrow('Unknown workload');
    await expect(createRunSpec('raft', kind, { workload: { kind, nothing: 1 } })).rejects.toThrow(
      'has no parameter',
    );
  });
});
