/** Test helpers that run a Consul scenario and expose its server and client states. */
import type { Algorithm, NodeId } from '../../../engine/protocol';
import { ServiceTestRun, parseScenarioOrThrow } from '../../shared/testing/serviceTestRun';
import { algorithm as consul } from '../index';
import { findLatestConsulDatabase } from '../protocol/effectiveLeader';
import type { ConsulClientState, ConsulDatabase, ConsulServerState } from '../protocol/types';

export class ConsulTestRun extends ServiceTestRun {
  server(node: NodeId): ConsulServerState {
    return this.view.node(node).state as ConsulServerState;
  }

  client(node: NodeId): ConsulClientState {
    return this.view.node(node).state as ConsulClientState;
  }

  /** Returns the most up-to-date database among the live servers. */
  database(): ConsulDatabase {
    const found = findLatestConsulDatabase(this.view);
    if (found === null) throw new Error('no server is up');
    return found;
  }
}

/** Validates a scenario with the strict rules used for shared URLs, then creates a run from it. */
export function runConsulScenarioDocument(
  document: unknown,
  algorithm: Algorithm = consul,
): ConsulTestRun {
  return new ConsulTestRun(parseScenarioOrThrow(document, algorithm), algorithm);
}
