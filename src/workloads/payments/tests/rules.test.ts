/** Tests the conditions and captions of the payment rules. */
import { expect, it } from 'vitest';
import { runScenarioDocument } from '../../testing/recordWorkloadTrace';
import { workload } from '../index';
import { scenarios } from '../scenarios';
import { selectAlgorithmVariant } from '../../../engine/algorithmVariants';
import { loadScenarioDocument } from '../../../scenario/loadScenario';

const { guards } = workload;
const { sentences } = workload.presentation;

it('shows the tokens that the bank compared when it rejects a late charge', async () => {
  const shown: string[] = [];
  const preset = scenarios.find(({ id }) => id === 'fenced-bank');
  await runScenarioDocument(preset?.scenario, (step) => {
    if (!step.effects.some((effect) => effect.do === 'rule' && effect.id === 'PB1')) return;
    for (const { text, value } of guards['PB1']?.(step) ?? []) shown.push(`${text}: ${value}`);
  });
  expect(shown).toEqual(['the key is new or absent: no key', 'token < maxToken: 1, 2']);
});

it('does not mistake Ring’s rule PD2 for the database’s', async () => {
  const document = {
    v: 2,
    algorithm: 'ring',
    nodes: 3,
    seed: '1',
    params: { variant: 'peterson' },
    workload: { kind: 'payments' },
    untilMs: 1000,
  };
  const described: unknown[] = [];
  await runScenarioDocument(document, (step) => {
    const isApplied = step.effects.some((effect) => effect.do === 'rule' && effect.id === 'PD2');
    if (isApplied) described.push(guards['PD2']?.(step), sentences['PD2']?.(step));
  });
  expect(new Set(described)).toEqual(new Set([null]));
});

it('keeps the caption and the conditions of Ring’s rule PD2', async () => {
  const document = {
    v: 2,
    algorithm: 'ring',
    nodes: 3,
    params: { variant: 'peterson' },
    workload: { kind: 'payments' },
    untilMs: 100,
  };
  const loaded = await loadScenarioDocument(document, 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const ring = selectAlgorithmVariant(loaded.value.algorithm, document.params);
  const described: unknown[] = [];
  await runScenarioDocument(document, (step) => {
    if (step.message?.type !== 'ELECTION') return;
    if (!step.effects.some((effect) => effect.do === 'rule' && effect.id === 'PD2')) return;
    described.push(ring.presentation.sentences['PD2']?.(step)?.key);
    described.push(ring.guards?.['PD2']?.(step)?.at(-1)?.text);
  });
  expect(new Set(described)).toEqual(new Set(['say.PD2', 'x ≠ tid']));
});
