/** Reading a step of the Kubernetes election as a checker needs it: plain states and messages, no handlers. */
import type { CandidateState, KubernetesParams, ServerState } from '../protocol/types';
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import type { Ledger } from '../../../properties/types';
import { readStep, readStepOfKind } from '../../../properties/steps';
import type { Stepped } from '../../../properties/steps';

/** The API server, if it has stepped. */
export function serverOf(step: Step): Stepped<ServerState> | null {
  return readStepOfKind<ServerState>(step, 'replica');
}

/** The candidate that stepped, or null if none did. */
export function candidateOf(step: Step): Stepped<CandidateState> | null {
  const isCandidate = step.node !== null && step.world.node(step.node).candidate;
  return isCandidate ? readStep<CandidateState>(step) : null;
}

export function paramsOf(step: Step): KubernetesParams {
  return step.params as KubernetesParams;
}

/** What a node's own clock shows in this step. */
export function nowOf({ world }: Step, node: NodeId): Micros {
  return world.node(node).clock.localUs;
}

export const DURABLE = 'No disk is wiped, so the Lease object survives every crash.';

/** Why the record is worth nothing in this run; empty if it is. */
export function forgotten({ wiped }: Ledger): string {
  return wiped > 0 ? 'a disk was wiped, which erased the Lease object' : '';
}
