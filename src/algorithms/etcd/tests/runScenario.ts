/** Test helpers that run an etcd scenario and expose its server, client and Raft states. */
import type { Algorithm, NodeId } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import type { RaftState } from '../../raft/protocol/types';
import { ServiceTestRun, parseScenarioOrThrow } from '../../shared/testing/serviceTestRun';
import { algorithm as etcd } from '../index';
import type { ClientState, ServerState } from '../protocol/types';

export class EtcdTestRun extends ServiceTestRun {
  store(node: NodeId): ServerState {
    return this.view.node(node).state as ServerState;
  }

  client(node: NodeId): ClientState {
    return this.view.node(node).state as ClientState;
  }

  raft(node: NodeId): RaftState {
    return this.view.part(node, 'raft') as RaftState;
  }
}

/** Validates a scenario with the strict rules used for shared URLs, then creates a run from it. */
export function runEtcdScenarioDocument(document: unknown): EtcdTestRun {
  return new EtcdTestRun(parseScenarioOrThrow(document, etcd), etcd);
}

export function runScenario(scenario: Scenario, algorithm: Algorithm = etcd): EtcdTestRun {
  return new EtcdTestRun(scenario, algorithm);
}
