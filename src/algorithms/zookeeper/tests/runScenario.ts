/** Test helpers that run ZooKeeper recipe scenarios and expose server and client states. */
import type { Algorithm, NodeId } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { ServiceTestRun, parseScenarioOrThrow } from '../../shared/testing/serviceTestRun';
import { algorithm as zookeeper } from '../index';
import type { ZooKeeperClientState, ZooKeeperServerState } from '../protocol/types';

export class ZooKeeperTestRun extends ServiceTestRun {
  server(node: NodeId): ZooKeeperServerState {
    return this.view.node(node).state as ZooKeeperServerState;
  }

  client(node: NodeId): ZooKeeperClientState {
    return this.view.node(node).state as ZooKeeperClientState;
  }
}

/** Validates a scenario with the strict rules used for shared URLs, then starts a run from it. */
export function startZooKeeperRunFromDocument(
  document: unknown,
  algorithm: Algorithm = zookeeper,
): ZooKeeperTestRun {
  return new ZooKeeperTestRun(parseScenarioOrThrow(document, algorithm), algorithm);
}

export function startZooKeeperScenarioRun(
  scenario: Scenario,
  algorithm: Algorithm = zookeeper,
): ZooKeeperTestRun {
  return new ZooKeeperTestRun(scenario, algorithm);
}
