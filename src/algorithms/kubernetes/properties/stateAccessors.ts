/**
 * Typed accessors that let property checkers read Kubernetes states and parameters from a step
 * without depending on the handlers.
 */
import type {
  KubernetesCandidateState,
  KubernetesParams,
  KubernetesApiServerState,
} from '../protocol/types';
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import type { FaultStats } from '../../../properties/types';
import { readNodeTransition, readNodeTransitionOfKind } from '../../../properties/stepAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';
import { describeWipe } from '../../../properties/describeFaults';

/**
 * Returns the API server's state before and after the step, or null if the step ran on another
 * node.
 */
export function getApiServerTransition(
  step: Step,
): NodeTransition<KubernetesApiServerState> | null {
  return readNodeTransitionOfKind<KubernetesApiServerState>(step, 'replica');
}

/**
 * Returns the candidate's state before and after the step, or null if the step did not run on a
 * candidate.
 */
export function getKubernetesCandidateTransition(
  step: Step,
): NodeTransition<KubernetesCandidateState> | null {
  const isCandidate = step.node !== null && step.world.node(step.node).candidate;
  return isCandidate ? readNodeTransition<KubernetesCandidateState>(step) : null;
}

export function getKubernetesParams(step: Step): KubernetesParams {
  return step.params as KubernetesParams;
}

export function getLocalTime({ world }: Step, node: NodeId): Micros {
  return world.node(node).clock.localUs;
}

export const DURABLE_DISK_ASSUMPTION_TEXT =
  'No disk is wiped, so the Lease object survives every crash.';

/**
 * Returns the reason why the Lease object was lost in this run, or an empty string if no disk was
 * wiped.
 */
export function explainDiskWipeViolation(faultStats: FaultStats): string {
  return describeWipe(faultStats, [SERVER], 'which erased the Lease object');
}

/** The ID of the API server. */
export const SERVER = 's1';
