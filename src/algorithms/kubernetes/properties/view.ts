/**
 * Typed accessors that let property checkers read Kubernetes states and parameters from a step
 * without depending on the handlers.
 */
import type { CandidateState, KubernetesParams, ServerState } from '../protocol/types';
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import type { Ledger } from '../../../properties/types';
import { readStep, readStepOfKind } from '../../../properties/steps';
import type { Stepped } from '../../../properties/steps';

/** Returns null unless the step ran on the API server. */
export function serverOf(step: Step): Stepped<ServerState> | null {
  return readStepOfKind<ServerState>(step, 'replica');
}

/** Returns null unless the step ran on a candidate. */
export function candidateOf(step: Step): Stepped<CandidateState> | null {
  const isCandidate = step.node !== null && step.world.node(step.node).candidate;
  return isCandidate ? readStep<CandidateState>(step) : null;
}

export function paramsOf(step: Step): KubernetesParams {
  return step.params as KubernetesParams;
}

export function nowOf({ world }: Step, node: NodeId): Micros {
  return world.node(node).clock.localUs;
}

export const DURABLE = 'No disk is wiped, so the Lease object survives every crash.';

/**
 * Returns the reason why the Lease object was lost in this run, or an empty string if no disk was
 * wiped.
 */
export function forgotten({ wiped }: Ledger): string {
  return wiped > 0 ? 'a disk was wiped, which erased the Lease object' : '';
}
