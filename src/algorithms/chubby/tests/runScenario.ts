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

/** Validates a scenario with the strict rules used for shared URLs, then runs it. */
export function runChubbyScenarioDocument(document: unknown): ChubbyTestRun {
  return new ChubbyTestRun(parseScenarioOrThrow(document, chubby), chubby);
}

export function runChubbyScenario(
  scenario: Scenario,
  algorithm: Algorithm = chubby,
): ChubbyTestRun {
  return new ChubbyTestRun(scenario, algorithm);
}
