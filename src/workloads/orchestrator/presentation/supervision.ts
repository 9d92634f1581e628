/** Declares who supervises whom, and which nodes are down, stopped or restarting. */
import type {
  NodeId,
  NodeOutage,
  NodeView,
  Supervision,
  SupervisionHeading,
  WithWorkloadParams,
  WorldView,
} from '../../../engine/protocol';
import type { ApiServerState, Params, WorkerState } from '../protocol/types';
import { listAssignedApiServers } from '../protocol/worker';

export const getParams = (world: WorldView): Params =>
  (world.params as WithWorkloadParams<Params>).workload;

export const isStopped = ({ kind, up, state }: NodeView): boolean =>
  kind === 'api' && up && !(state as ApiServerState).serves;

function findOutage(world: WorldView, node: NodeView): NodeOutage | null {
  if (node.up) return isStopped(node) ? { title: { key: 'orchestrator.outage.stopped' } } : null;
  const dueUs = world.findSpawnUs?.(node.id) ?? null;
  if (dueUs === null) return { title: { key: 'orchestrator.outage.down' } };
  // A deadline is read on a node's clock, but drift does not affect a restart.
  const { localUs, ppm } = node.clock;
  const untilUs = localUs + Math.floor((dueUs - world.us) * (1 + ppm / 1_000_000));
  return {
    title: { key: 'orchestrator.outage.restarting' },
    countdown: { until: { untilUs, clock: node.id }, wholeUs: getParams(world).spawnUs },
  };
}

const createHeading = (title: string, note: string, values = {}): SupervisionHeading => ({
  title: { key: `orchestrator.row.${title}` },
  note: { key: `orchestrator.row.${note}`, values },
});

export function getSupervision(world: WorldView): Supervision {
  const { workers, elect } = getParams(world);
  const { candidates } = world;
  const apis = world.ids.filter((id) => world.node(id).kind === 'api');
  const columns = candidates.map((worker, index) => ({
    worker,
    servers: listAssignedApiServers(worker, candidates, apis, workers),
    isSupervisor: elect
      ? world.node(worker).up && (world.part(worker, 'app') as WorkerState).mine
      : index === 0,
  }));
  const outages = new Map<NodeId, NodeOutage>();
  for (const id of [...candidates, ...apis]) {
    const outage = findOutage(world, world.node(id));
    if (outage !== null) outages.set(id, outage);
  }
  const serving = apis.filter((id) => !outages.has(id)).length;
  return {
    headings: [
      createHeading(elect ? 'leader' : 'supervisor', 'restartsWorkers'),
      createHeading('workers', 'restartServers'),
      createHeading('servers', 'serving', { serving, total: apis.length }),
    ],
    columns,
    outages,
  };
}
