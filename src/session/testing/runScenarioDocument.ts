/** Runs scenario documents the way the CLI does, for tests that cover every algorithm. */
import { algorithmRegistry } from '../../algorithms/registry';
import type { Algorithm } from '../../engine/protocol';
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import { loadProperties } from '../../properties/registry';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import { createSession } from '../createSession';
import { runToEnd } from '../runToEnd';
import type { Session } from '../types';

export interface AlgorithmVariant {
  readonly name: string;
  readonly algorithm: Algorithm;
  /** The scenario keys that select this variant. */
  readonly base: { readonly algorithm: string; readonly params: { readonly variant?: string } };
}

/** Every algorithm, once per variant. */
export async function loadAllAlgorithmVariants(): Promise<readonly AlgorithmVariant[]> {
  const loaded = await Promise.all(algorithmRegistry.map(({ load }) => load()));
  return loaded.flatMap(({ algorithm }) => {
    const { id, variantNames } = algorithm;
    const choices = variantNames.length === 0 ? [{}] : variantNames.map((variant) => ({ variant }));
    return choices.map((params) => ({
      name: [id, ...Object.values(params)].join(' '),
      algorithm: selectAlgorithmVariant(algorithm, params),
      base: { algorithm: id, params },
    }));
  });
}

/** Validates a scenario document and returns a session at the start of its run. */
export async function openScenarioDocument(document: object): Promise<Session> {
  const loaded = await loadScenarioDocument({ v: 2, ...document }, 'file');
  if (!loaded.ok) throw new Error(`Invalid scenario: ${JSON.stringify(loaded.problems)}`);
  const { scenario, algorithm } = loaded.value;
  await loadProperties(algorithm);
  return createSession(scenario, algorithm);
}

/** Validates a scenario document and runs it to its end time. */
export async function runScenarioDocument(document: object): Promise<Session> {
  const { scenario, algorithm } = await openScenarioDocument(document);
  return runToEnd(scenario, algorithm);
}
