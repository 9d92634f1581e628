/** Test helpers that run a Consul scenario and expose its server and client states. */
import type { Algorithm, NodeId } from '../../../engine/protocol';
import { ServiceTestRun, parseScenarioOrThrow } from '../../shared/testing/serviceTestRun';
import { algorithm as consul } from '../index';
import { findLatestDatabase } from '../../shared/raftStore/server';
import type { ClientState, Database, ServerState } from '../protocol/types';

export class ConsulTestRun extends ServiceTestRun {
  server(node: NodeId): ServerState {
    return this.view.node(node).state as ServerState;
  }

  client(node: NodeId): ClientState {
    return this.view.node(node).state as ClientState;
  }

  /** Returns the most up-to-date database among the live servers. */
  database(): Database {
    const found = findLatestDatabase<Database>(this.view);
    if (found === null) throw new Error('no server is up');
    return found;
  }
}

/** Validates a scenario with the strict rules used for shared URLs, then creates a run from it. */
export function runScenarioDocument(
  document: unknown,
  algorithm: Algorithm = consul,
): ConsulTestRun {
  return new ConsulTestRun(parseScenarioOrThrow(document, algorithm), algorithm);
}
