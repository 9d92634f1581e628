/**
 * A small Raft cluster that a test drives step by step, using the terminology of the published test
 * cases.
 */
import type { NodeId } from '../../../engine/protocol';
import { TestClusterDriver } from '../../../engine/testing/clusterDriver';
import type { TestClusterOptions } from '../../../engine/testing/clusterDriver';
import { listToArray } from '../../../lib/collections/persistentList';
import { algorithm } from '../index';
import type { RaftState } from '../protocol/types';

export class RaftTestCluster extends TestClusterDriver {
  constructor(options: TestClusterOptions) {
    super(algorithm, options);
  }
  get nodes(): readonly NodeId[] {
    return this.kernel.view.candidates;
  }
  /** Running nodes that believe they are the leader. */
  get leaders(): readonly NodeId[] {
    const { view } = this.kernel;
    return this.nodes.filter((id) => view.node(id).up && this.role(id) === 'leader');
  }
  raft(node: NodeId): RaftState {
    return this.state<RaftState>(node);
  }
  term(node: NodeId): number {
    return this.raft(node).stable.currentTerm;
  }
  /** Returns the term of each entry in the node's log. */
  log(node: NodeId): readonly number[] {
    return listToArray(this.raft(node).stable.log).map((entry) => entry.term);
  }
  crash(...nodes: readonly NodeId[]): this {
    return this.do({ do: 'crash', node: nodes });
  }
  restart(node: NodeId): this {
    return this.do({ do: 'restart', node });
  }
  put(node: NodeId, value = '1'): this {
    return this.request(node, { put: ['x', value] });
  }
  heartbeat(node: NodeId): this {
    return this.fire(node, 'heartbeat');
  }
  /** Asks `node` to transfer leadership to `to`, which need not be a valid target. */
  transfer(node: NodeId, to: NodeId): this {
    return this.do({ do: 'act', node, action: 'transfer', args: { to } });
  }
  /** Returns the explanatory notes that the node's handlers logged, in order. */
  notes(node: NodeId): readonly string[] {
    const nodeSteps = this.steps.filter((step) => step.node === node);
    return nodeSteps.flatMap(({ effects }) =>
      effects.flatMap((effect) => (effect.do === 'note' ? [effect.text] : [])),
    );
  }
}

export const createRaftTestCluster = (options: TestClusterOptions): RaftTestCluster =>
  new RaftTestCluster(options);
