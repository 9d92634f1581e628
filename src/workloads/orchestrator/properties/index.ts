/** The orchestrator's properties, which apply with any underlying algorithm. */
import type { Micros, NodeId, Step, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableMap } from '../../../properties/rewindableState';
import { findSentMessages, readWorkloadParams } from '../../../properties/stepAccessors';
import type { Messages, Params, WorkerState } from '../protocol/types';

const SOURCE = 'the workload’s specification';

const getParams = readWorkloadParams<Params>;

const isRuleApplied = ({ effects }: Step, id: string): boolean =>
  effects.some((effect) => effect.do === 'rule' && effect.id === id);

/** Returns the nodes that a worker restarted in this step. */
function listRestartedNodes(step: Step): readonly NodeId[] {
  if (!isRuleApplied(step, 'app:OR4')) return [];
  const after = step.within?.after?.at(-1) as WorkerState | undefined;
  return after?.mending ?? [];
}

const noSpontaneousRestart = defineProperty({
  id: 'ORC1',
  claim: 'A crashed node comes back only if a worker or a command restarts it.',
  source: SOURCE,
  memory: ({ params }) => ({
    spawnUs: getParams(params).spawnUs,
    /** The time of the first restart request for each node since it crashed. */
    requestedAt: createRewindableMap<NodeId, Micros>(),
  }),
  holds(step, { spawnUs, requestedAt }, facts) {
    const isCommand = facts.some((fact) => fact.fact === 'command');
    for (const fact of facts) {
      if (fact.fact === 'crashed') requestedAt.delete(fact.node);
      if (fact.fact !== 'up' || isCommand) continue;
      const since = requestedAt.get(fact.node);
      const nodes = [fact.node];
      if (since === undefined)
        return { why: `${formatNode(fact.node)} is running although nothing restarted it`, nodes };
      if (fact.us - since < spawnUs)
        return { why: `${formatNode(fact.node)} came back sooner than a restart allows`, nodes };
    }
    for (const node of listRestartedNodes(step)) {
      if (requestedAt.get(node) === undefined) requestedAt.set(node, step.event.us);
    }
    return true;
  },
});

const onlyLeaderRestartsWorkers = defineProperty({
  id: 'ORC2',
  claim: 'Only the leader restarts workers. When elections are off, only the first worker does.',
  source: SOURCE,
  memory: ({ params, candidates }) => ({ elect: getParams(params).elect, candidates }),
  holds(step, { elect, candidates }) {
    const { node, world } = step;
    const workers = listRestartedNodes(step).filter((one) => world.node(one).candidate);
    if (node === null || workers.length === 0) return true;
    const leader = elect ? world.node(node).belief.leader : candidates[0];
    if (leader === node) return true;
    const why = `${formatNode(node)} restarted ${formatNode(workers.join(', '))} although it believes ${formatNode(leader ?? 'no worker')} is the leader`;
    return { why, nodes: [node, ...workers] };
  },
});

/** Returns the worker that monitors an API server. Servers are assigned round-robin. */
function findAssignedWorker(
  api: NodeId,
  world: WorldView,
  workers: number | null,
): NodeId | undefined {
  const apis = world.ids.filter((id) => world.node(id).kind === 'api');
  const count = Math.min(world.candidates.length, workers ?? world.candidates.length);
  return world.candidates[apis.indexOf(api) % count];
}

function isWorking(node: NodeId, world: WorldView): boolean {
  const { up, paused } = world.node(node);
  return up && !paused && world.holding.length === 0;
}

const apiServerRestartsInTime = defineProperty({
  id: 'ORC3',
  kind: 'IF',
  liveness: true,
  claim: 'A crashed API server is restarted within a bounded time.',
  assumes:
    'The API server’s worker is running and not paused, and the worker’s clock runs at half speed or faster.',
  source: SOURCE,
  memory: ({ params }) => ({
    params: getParams(params),
    downSince: createRewindableMap<NodeId, Micros>(),
    /** The time at which each worker last started or resumed. */
    worksSince: createRewindableMap<NodeId, Micros>(),
  }),
  holds(_step, { downSince, worksSince }, facts) {
    for (const fact of facts) {
      if (fact.fact === 'crashed') downSince.set(fact.node, fact.us);
      if (fact.fact === 'up') downSince.delete(fact.node);
      if (fact.fact === 'up' || fact.fact === 'resumed') worksSince.set(fact.node, fact.us);
    }
    return true;
  },
  judge({ params, downSince, worksSince }, world, faultStats) {
    const { pingEveryUs, pingWaitUs, spawnUs, workers } = params;
    const boundUs = 4 * pingEveryUs + 2 * pingWaitUs + spawnUs;
    for (const api of world.ids) {
      const since = downSince.get(api);
      const worker = findAssignedWorker(api, world, workers);
      if (world.node(api).kind !== 'api' || since === undefined) continue;
      if (worker === undefined || !isWorking(worker, world)) continue;
      // Any fault may have delayed the worker, so the deadline counts from the last one.
      const fromUs = Math.max(since, worksSince.get(worker) ?? 0, faultStats.lastFaultUs ?? 0);
      if (world.us - fromUs <= boundUs + faultStats.writeUsMax) continue;
      const why = `${formatNode(api)} is still down although ${formatNode(worker)} has had time to restart it`;
      return { event: world.events - 1, us: world.us, why, nodes: [api, worker] };
    }
    return null;
  },
});

const workersRelayOrders = defineProperty({
  id: 'ORC4',
  claim: 'Workers carry out every order from a leader, even a harmful one.',
  source: SOURCE,
  holds(step) {
    const { node, event, message: order } = step;
    if (node === null || event.kind !== 'deliver' || order?.type !== 'Order') return true;
    const forwarded = findSentMessages<Messages['Switch']>(step, 'Switch');
    const isUnchanged = forwarded.every(({ message }) => message.serve === order['serve']);
    if (isUnchanged && isRuleApplied(step, 'app:OR6') === forwarded.length > 0) return true;
    return `${formatNode(node)} did not carry out the order from ${formatNode(step.from)}`;
  },
});

export const properties = [
  noSpontaneousRestart,
  onlyLeaderRestartsWorkers,
  apiServerRestartsInTime,
  workersRelayOrders,
];

/** The workload's message types, which the election algorithm's checkers ignore. */
export const messages: readonly string[] = ['Check', 'CheckReply', 'Order', 'Switch'];
