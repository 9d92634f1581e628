/** Test helpers for running Kubernetes scenarios and inspecting node state. */
import type { NodeId } from '../../../engine/protocol';
import { ServiceTestRun, parseScenarioOrThrow } from '../../shared/testing/serviceTestRun';
import { algorithm as kubernetes } from '../index';
import type { CandidateState, Store } from '../protocol/types';

export class KubernetesTestRun extends ServiceTestRun {
  candidate(node: NodeId): CandidateState {
    return this.view.node(node).state as CandidateState;
  }

  stored(): Store {
    return this.view.node('s1').durable as Store;
  }
}

/** Validates a scenario with the strict rules used for shared URLs, then runs it. */
export function runKubernetesScenarioDocument(document: unknown): KubernetesTestRun {
  return new KubernetesTestRun(parseScenarioOrThrow(document, kubernetes), kubernetes);
}
