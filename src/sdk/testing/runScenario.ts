/**
 * Test helpers that run an unregistered algorithm and check the properties that apply to every
 * election algorithm.
 */
import type { Algorithm } from '../../engine/protocol';
import { createElectionProperties } from '../../properties/election/index';
import { properties as engineProperties } from '../../properties/engineSelfChecks';
import type { Property } from '../../properties/types';
import type { Scenario } from '../../scenario/types';
import { runToEnd } from '../../session/runToEnd';
import type { Session } from '../../session/types';

export function listGenericProperties(algorithm: Algorithm): readonly Property[] {
  return [...createElectionProperties(algorithm), ...engineProperties];
}

export function runScenario(
  algorithm: Algorithm,
  scenario: Partial<Scenario> = {},
  properties = listGenericProperties(algorithm),
): Session {
  const defaults = { v: 2, algorithm: algorithm.id, nodes: 3, untilMs: 6000 } as const;
  return runToEnd({ ...defaults, ...scenario }, algorithm, () => properties);
}

/** Returns the verdict of each violated property, by property ID. */
export function listViolations(session: Session): { readonly [id: string]: string } {
  const violated = session.findings().filter(({ verdict }) => verdict !== 'holds');
  return Object.fromEntries(violated.map(({ id, verdict }) => [id, verdict]));
}
