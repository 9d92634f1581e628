/** Test helpers for running Kubernetes scenarios and inspecting node state. */
import type { Algorithm, NodeId } from '../../../engine/protocol';
import { ServiceTestRun, parseScenarioOrThrow } from '../../shared/testing/serviceTestRun';
import { algorithm as kubernetes } from '../index';
import type { KubernetesCandidateState, ApiServerStore } from '../protocol/types';

export class KubernetesTestRun extends ServiceTestRun {
  candidate(node: NodeId): KubernetesCandidateState {
    return this.view.node(node).state as KubernetesCandidateState;
  }

  stored(): ApiServerStore {
    return this.view.node('s1').durable as ApiServerStore;
  }
}

/** Validates a scenario with the strict rules used for shared URLs, then runs it. */
export function runKubernetesScenarioDocument(
  document: unknown,
  algorithm: Algorithm = kubernetes,
): KubernetesTestRun {
  return new KubernetesTestRun(parseScenarioOrThrow(document, algorithm), algorithm);
}
