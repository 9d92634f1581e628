/**
 * The orchestrator's presentation: API servers are drawn beside the workers, and each worker shows
 * which nodes it is restarting.
 */
import type {
  NodeDecoration,
  NodeId,
  TranslatablePhrase,
  WithWorkloadParams,
  WorldView,
} from '../../../engine/protocol';
import type { WorkloadPresentationOptions } from '../../../sdk/defineWorkload';
import { listVariables } from '../../../sdk/styles';
import type { ApiServerState, Params, WorkerState } from '../protocol/types';
import { listAssignedApiServers } from '../protocol/worker';
import { texts } from './texts';

const getParams = (world: WorldView): Params =>
  (world.params as WithWorkloadParams<Params>).workload;

/**
 * Returns the nodes that this worker monitors: its API servers, plus the other workers if it is the
 * supervisor.
 */
function listMonitoredNodes(
  { mine }: WorkerState,
  world: WorldView,
  self: NodeId,
): readonly NodeId[] {
  const { workers, elect } = getParams(world);
  const all = world.candidates;
  const apis = world.ids.filter((id) => world.node(id).kind === 'api');
  const isSupervisor = elect ? mine : all[0] === self;
  const others = isSupervisor ? all.filter((id) => id !== self) : [];
  return [...listAssignedApiServers(self, all, apis, workers), ...others];
}

function isFaulty(world: WorldView, node: NodeId): boolean {
  return world.candidates.indexOf(node) + 1 === getParams(world).wrong;
}

function getWorkerDecorations(
  s: WorkerState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const found = listMonitoredNodes(s, world, node).map((to): NodeDecoration => ({
    kind: 'sight',
    to,
    label: 'orchestrator.mark.watches',
  }));
  if (isFaulty(world, node))
    found.push({ kind: 'count', word: 'orchestrator.count.faulty', alarm: true });
  if (s.mending.length > 0)
    found.push({ kind: 'count', word: 'orchestrator.count.mending', value: s.mending.join(' ') });
  return found;
}

/**
 * Describes a faulty leader, or API servers that are still stopped because an earlier leader told
 * them to stop.
 */
function describeLeaderProblem(
  _s: WorkerState,
  world: WorldView,
  leader: NodeId,
): TranslatablePhrase | null {
  if (isFaulty(world, leader)) return { key: 'orchestrator.under.faulty', values: { leader } };
  const isOff = world.ids
    .map((id) => world.node(id))
    .some(({ kind, up, state }) => kind === 'api' && up && !(state as ApiServerState).serves);
  return isOff ? { key: 'orchestrator.under.stopped', values: { leader } } : null;
}

const STOP_STYLE = { color: 'no', carries: 'stop' } as const;

export const presentation: WorkloadPresentationOptions = {
  roles: { inService: { label: 'in service' }, switchedOff: { label: 'stopped' } },
  kinds: {
    api: {
      label: 'API server',
      glyph: 'gateway',
      place: 'resource',
      variables: ({ checks, serves }: ApiServerState) =>
        listVariables({ checks, serves }, { prefix: 'orchestrator.' }),
    },
  },
  messages: {
    Check: { label: 'Are you there?', initial: 'CHK', shape: 'routine', color: 'quiet' },
    CheckReply: { label: 'I’m here', initial: 'CR', shape: 'routine', color: 'quiet' },
    Order: ({ serve }) => ({
      initial: 'ORD',
      shape: 'announce',
      ...(serve === true ? { color: 'lead' } : STOP_STYLE),
    }),
    Switch: ({ serve }) => ({
      initial: 'SW',
      shape: 'routine',
      ...(serve === true ? { color: 'quiet' } : STOP_STYLE),
    }),
  },
  stops: { first: ['app:OR2', 'app:OR5.false', 'OA2.true', 'OA2.false'], each: ['app:OR4'] },
  routine: ({ type, serve }) => !['Order', 'Switch'].includes(type) || serve === true,
  timers: {
    checkRound: { label: 'next health check' },
    checkWait: { label: 'health check timeout' },
  },
  onCandidate: getWorkerDecorations,
  decorations: ({ serves }: ApiServerState) =>
    serves ? [] : [{ kind: 'count', word: 'orchestrator.count.stopped', alarm: true }],
  underLeader: describeLeaderProblem,
  texts,
};
