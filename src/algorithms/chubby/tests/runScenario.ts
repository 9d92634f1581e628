/** Test helpers for running Chubby scenarios. */
import type { Algorithm, NodeId } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { ServiceTestRun, parseScenarioOrThrow } from '../../shared/testing/serviceTestRun';
import { algorithm as chubby } from '../index';
import type { ClientState, ReplicaState } from '../protocol/types';

export class ChubbyTestRun extends ServiceTestRun {
  replica(node: NodeId): ReplicaState {
    return this.view.node(node).state as ReplicaState;
  }

  client(node: NodeId): ClientState {
    return this.view.node(node).state as ClientState;
  }
}

/** Runs a scenario document after validating it as strictly as a share link. */
export function runDocument(document: unknown, algorithm: Algorithm = chubby): ChubbyTestRun {
  return new ChubbyTestRun(parseScenarioOrThrow(document, algorithm), algorithm);
}

export function runScenario(scenario: Scenario, algorithm: Algorithm = chubby): ChubbyTestRun {
  return new ChubbyTestRun(scenario, algorithm);
}
