/** Test helpers that run ZooKeeper recipe scenarios and expose server and client states. */
import type { Algorithm, NodeId } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { ServiceTestRun, parseScenarioOrThrow } from '../../shared/testing/serviceTestRun';
import { algorithm as zookeeper } from '../index';
import type { ClientState, ServerState } from '../protocol/types';

export class ZooKeeperTestRun extends ServiceTestRun {
  server(node: NodeId): ServerState {
    return this.view.node(node).state as ServerState;
  }

  client(node: NodeId): ClientState {
    return this.view.node(node).state as ClientState;
  }
}

/** Starts a run from a scenario document, validated as strictly as a share link. */
export function startRunFromDocument(
  document: unknown,
  algorithm: Algorithm = zookeeper,
): ZooKeeperTestRun {
  return new ZooKeeperTestRun(parseScenarioOrThrow(document, algorithm), algorithm);
}

export function startScenarioRun(
  scenario: Scenario,
  algorithm: Algorithm = zookeeper,
): ZooKeeperTestRun {
  return new ZooKeeperTestRun(scenario, algorithm);
}
