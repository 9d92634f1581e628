/**
 * Restart properties: a node restarts only on request (ORC1), only the leader restarts workers
 * (ORC2), and an API server whose worker is up restarts within a bounded time (ORC3).
 */
import type { NodeId, LayerState, Step, Micros, WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import type { OrchestratorParams, OrchestratorWorkerState } from '../protocol/types';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../properties/rewindableState';
import type { FaultStats, Property } from '../../../properties/types';
import { readWorkloadParams } from '../../../properties/stepAccessors';

const SOURCE = 'the workload’s specification';

const getWorkloadParams = readWorkloadParams<OrchestratorParams>;

/** Returns the nodes that a worker restarted in this step by applying rule OR4. */
function listRestartedNodes(step: Step): readonly NodeId[] {
  if (!step.effects.some((effect) => effect.do === 'rule' && effect.id === 'app:OR4')) return [];
  const after: LayerState | undefined = step.within?.after?.at(-1);
  return after === undefined ? [] : (after as unknown as OrchestratorWorkerState).mending;
}

export const noSpontaneousRestartProperty: Property = {
  id: 'ORC1',
  kind: 'MUST',
  claim: 'A crashed node comes back only if a worker or a command restarts it.',
  assumes: '',
  source: SOURCE,
  start: ({ params }) => {
    const { spawnUs } = getWorkloadParams(params);
    /** The time of the first restart request for each node since it crashed. */
    const requestedAt = createRewindableMap<NodeId, Micros>();
    return createStatefulChecker([requestedAt], {
      see: (step, facts) => {
        const isCommand = facts.some((fact) => fact.fact === 'command');
        for (const fact of facts) {
          if (fact.fact === 'crashed') requestedAt.delete(fact.node);
          if (fact.fact !== 'up' || isCommand) continue;
          const since = requestedAt.get(fact.node);
          if (since === undefined) {
            return createViolation(
              step,
              formatClause`${fact.node} is running although nothing restarted it`,
              [fact.node],
            );
          }
          if (fact.us - since < spawnUs) {
            return createViolation(
              step,
              formatClause`${fact.node} came back sooner than a restart allows`,
              [fact.node],
            );
          }
        }
        for (const node of listRestartedNodes(step)) {
          if (requestedAt.get(node) === undefined) requestedAt.set(node, step.event.us);
        }
        return null;
      },
    });
  },
};

export const onlyLeaderRestartsWorkersProperty: Property = {
  id: 'ORC2',
  kind: 'MUST',
  claim: 'Only the leader restarts workers. When elections are off, only the first worker does.',
  assumes: '',
  source: SOURCE,
  start: ({ params, candidates }) =>
    createStatelessChecker((step) => {
      const { node, world } = step;
      const workers = listRestartedNodes(step).filter((one) => world.node(one).candidate);
      if (node === null || workers.length === 0) return null;
      const leader = getWorkloadParams(params).elect
        ? world.node(node).belief.leader
        : candidates[0];
      if (leader === node) return null;
      const why = formatClause`${node} restarted ${workers.join(', ')} although it believes ${leader ?? 'no worker'} is the leader`;
      return createViolation(step, why, [node, ...workers]);
    }),
};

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

export const apiServerRestartsInTimeProperty: Property = {
  id: 'ORC3',
  kind: 'IF',
  liveness: true,
  claim: 'A crashed API server is restarted within a bounded time.',
  assumes:
    'The API server’s worker is running and not paused, and the worker’s clock runs at half speed or faster.',
  source: SOURCE,
  start: ({ params }) => {
    const { pingEveryUs, pingWaitUs, spawnUs, workers } = getWorkloadParams(params);
    const boundUs = 4 * pingEveryUs + 2 * pingWaitUs + spawnUs;
    const downSince = createRewindableMap<NodeId, Micros>();
    /** The time at which each worker last started or resumed. */
    const worksSince = createRewindableMap<NodeId, Micros>();
    return createStatefulChecker([downSince, worksSince], {
      see: (_step, facts) => {
        for (const fact of facts) {
          if (fact.fact === 'crashed') downSince.set(fact.node, fact.us);
          if (fact.fact === 'up') downSince.delete(fact.node);
          if (fact.fact === 'up' || fact.fact === 'resumed') worksSince.set(fact.node, fact.us);
        }
        return null;
      },
      judge: (world, faultStats) => {
        for (const api of world.ids) {
          const since = downSince.get(api);
          const worker = findAssignedWorker(api, world, workers);
          if (world.node(api).kind !== 'api' || since === undefined) continue;
          if (worker === undefined || !isWorking(worker, world)) continue;
          const fromUs = Math.max(since, worksSince.get(worker) ?? 0, getLastFaultUs(faultStats));
          if (world.us - fromUs <= boundUs + faultStats.writeUsMax) continue;
          const why = formatClause`${api} is still down although ${worker} has had time to restart it`;
          return { event: world.events - 1, us: world.us, why, nodes: [api, worker] };
        }
        return null;
      },
    });
  },
};

function isWorking(node: NodeId, world: WorldView): boolean {
  const { up, paused } = world.node(node);
  return up && !paused && world.holding.length === 0;
}

/** Any fault may have delayed the worker, so the deadline counts from the last one. */
function getLastFaultUs({ lastFaultUs }: FaultStats): Micros {
  return lastFaultUs ?? 0;
}
