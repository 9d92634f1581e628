/** Test helpers that run ZooKeeper recipe scenarios and expose server and client states. */
import type { Algorithm, NodeId } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { ServiceTestRun, parseScenarioOrThrow } from '../../shared/testing/serviceTestRun';
import { algorithm as zookeeper } from '../index';
import type { ClientState, ServerState } from '../protocol/types';

export class TestRun extends ServiceTestRun {
  server(node: NodeId): ServerState {
    return this.view.node(node).state as ServerState;
  }

  client(node: NodeId): ClientState {
    return this.view.node(node).state as ClientState;
  }
}

/** Validates a scenario with the strict rules used for shared URLs, then starts a run from it. */
export function startRunFromDocument(document: unknown, algorithm: Algorithm = zookeeper): TestRun {
  return new TestRun(parseScenarioOrThrow(document, algorithm), algorithm);
}

export function startScenarioRun(scenario: Scenario, algorithm: Algorithm = zookeeper): TestRun {
  return new TestRun(scenario, algorithm);
}
