/**
 * Tests that a workload's pseudocode rule is applied if and only if all its displayed conditions
 * hold. Covers faults, slow disks, and every fencing and read mode.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { RuleConditionTable, Step } from '../engine/protocol';
import { loadAlgorithmWithWorkload } from '../scenario/loadWorkload';
import { loadWorkload, workloadKinds } from './registry';
import { runScenarioDocument } from './testing/recordWorkloadTrace';

const COMMANDS = [
  { atMs: 1000, do: 'crash', node: 'leader' },
  { atMs: 1500, do: 'pause', node: 'any', forMs: 700 },
  { atMs: 2500, do: 'restart', node: 'crashed' },
  { atMs: 3500, do: 'partition', groups: [['leader'], ['rest']] },
  { atMs: 4500, do: 'heal' },
  { atMs: 4700, do: 'pause', node: 'leader', forMs: 900 },
];

type WorkloadParams = { readonly [name: string]: string | boolean | number };

const PARAMS_BY_WORKLOAD: { readonly [kind: string]: readonly WorkloadParams[] } = {
  payments: [{ fence: 'bank' }, { fence: 'database', idempotency: true }, { elect: false }],
  orchestrator: [{ workers: 2 }, { elect: false }, { wrong: 1 }],
  register: [
    { reads: 'readIndex' },
    { reads: 'lease' },
    { reads: 'leader' },
    { reads: 'local', readRatio: 0.7 },
    { reads: 'readIndex', workMs: 20 },
  ],
};

/** Throws unless each rule's conditions agree with the step. Adds the applied rules to `held`. */
function assertGuardsMatchStep(guards: RuleConditionTable, step: Step, held: Set<string>): void {
  const applied = new Set<string>();
  for (const effect of step.effects) if (effect.do === 'rule') applied.add(effect.id);
  for (const [id, evaluate] of Object.entries(guards)) {
    const found = evaluate(step);
    const applies = found !== null && found.every(({ holds }) => holds);
    if (applies !== applied.has(id)) {
      const { number, kind } = step.event;
      const details = JSON.stringify(found);
      throw new Error(
        `${id} in ${kind} ${number} ${step.message?.type} at ${step.node}: ${details}`,
      );
    }
    for (const { text, value } of found ?? []) {
      expect(`${text} ${value}`).not.toMatch(/undefined|NaN|object|^ /);
    }
    if (applied.has(id)) held.add(id);
  }
}

describe('workload rule conditions', () => {
  it.each(workloadKinds)('%s: hold exactly when the rule is applied', async (kind) => {
    const { rules } = await loadWorkload(kind);
    const held = new Set<string>();
    for (const algorithm of ['raft', 'bully']) {
      const guards = (await loadAlgorithmWithWorkload(algorithm, kind))?.guards ?? {};
      for (const [index, given] of (PARAMS_BY_WORKLOAD[kind] ?? []).entries()) {
        const document = {
          v: 2,
          algorithm,
          nodes: 3,
          seed: `${index}`,
          commands: COMMANDS,
          untilMs: 6500,
          network: { loss: 0.02, duplicate: 0.05 },
          disk: { writeMs: [0, index] },
          workload: { kind, ...given },
        };
        await runScenarioDocument(document, (step) => assertGuardsMatchStep(guards, step, held));
        if (index > 0) continue;
        const alone = { ...document, nodes: 1, disk: { writeMs: 3 }, commands: [] };
        await runScenarioDocument(alone, (step) => assertGuardsMatchStep(guards, step, held));
      }
    }
    expect(rules.map(({ id }) => id).filter((id) => !held.has(id))).toEqual([]);
  });

  it.each(workloadKinds)('%s: exist for every rule, and every rule has a source', async (kind) => {
    const { rules, presentation } = await loadWorkload(kind);
    const guards = (await loadAlgorithmWithWorkload('kubernetes', kind))?.guards ?? {};
    for (const { id, source, lines, group } of rules) {
      expect(Object.keys(guards), id).toContain(id);
      expect(
        [source, group, ...lines].every((text) => text.trim() !== ''),
        id,
      ).toBe(true);
    }
    const ids = rules.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(Object.keys(presentation.sentences).filter((id) => !ids.includes(id))).toEqual([]);
  });
});
