/**
 * The orchestrator's presentation: API servers are drawn beside the workers, and each worker shows
 * which nodes it is restarting.
 */
import type {
  Presentation,
  Json,
  NodeId,
  NodeDecoration,
  LayerState,
  TranslatablePhrase,
  WorldView,
  WithWorkloadParams,
  WorkloadPresentation,
} from '../../../engine/protocol';
import { ruleTexts, sentences } from './rules';
import { orchestratorEnglishTexts } from './texts';
import type {
  MonitoredApiServerState,
  OrchestratorParams,
  OrchestratorWorkerState,
} from '../protocol/types';
import { listAssignedApiServers } from '../protocol/workerAndApiServer';

const messages: Presentation['messages'] = {
  Check: () => ({
    word: 'orchestrator.word.Check',
    initial: 'CHK',
    shape: 'routine',
    color: 'quiet',
  }),
  CheckReply: () => ({
    word: 'orchestrator.word.CheckReply',
    initial: 'CR',
    shape: 'routine',
    color: 'quiet',
  }),
  Order: ({ serve }) => ({
    word: 'orchestrator.word.Order',
    initial: 'ORD',
    shape: 'announce',
    color: serve === true ? 'lead' : 'no',
    ...(serve !== true && { carries: 'stop' }),
  }),
  Switch: ({ serve }) => ({
    word: 'orchestrator.word.Switch',
    initial: 'SW',
    shape: 'routine',
    color: serve === true ? 'quiet' : 'no',
    ...(serve !== true && { carries: 'stop' }),
  }),
};

function createVariable(name: string, value: Json) {
  return { name, value, durable: false, help: `orchestrator.var.${name}` };
}

/**
 * Returns the nodes that this worker monitors: its API servers, plus the other workers if it is the
 * supervisor.
 */
function listMonitoredNodes(
  { mine }: OrchestratorWorkerState,
  world: WorldView,
  self: NodeId,
): readonly NodeId[] {
  const { workers, elect } = (world.params as WithWorkloadParams<OrchestratorParams>).workload;
  const all = world.candidates;
  const apis = world.ids.filter((id) => world.node(id).kind === 'api');
  const isSupervisor = elect ? mine : all[0] === self;
  const others = isSupervisor ? all.filter((id) => id !== self) : [];
  return [...listAssignedApiServers(self, all, apis, workers), ...others];
}

function isFaulty({ candidates, params }: WorldView, node: NodeId): boolean {
  return (
    candidates.indexOf(node) + 1 ===
    (params as WithWorkloadParams<OrchestratorParams>).workload.wrong
  );
}

/**
 * Describes a faulty leader, or API servers that are still stopped because an earlier leader told
 * them to stop.
 */
function describeLeaderProblem(
  _app: LayerState,
  world: WorldView,
  leader: NodeId,
): TranslatablePhrase | null {
  if (isFaulty(world, leader)) return { key: 'orchestrator.under.faulty', values: { leader } };
  const isOff = world.ids
    .map((id) => world.node(id))
    .some(
      ({ kind, up, state }) => kind === 'api' && up && !(state as MonitoredApiServerState).serves,
    );
  return isOff ? { key: 'orchestrator.under.stopped', values: { leader } } : null;
}

export const presentation: WorkloadPresentation = {
  roles: {
    inService: { glyph: 'plain', word: 'orchestrator.role.inService' },
    switchedOff: { glyph: 'plain', word: 'orchestrator.role.switchedOff' },
  },
  kinds: {
    api: {
      glyph: 'gateway',
      word: 'orchestrator.kind.api',
      place: 'resource',
      badge: () => null,
      variables: (state) => {
        const { checks, serves } = state as MonitoredApiServerState;
        return [createVariable('checks', checks), createVariable('serves', serves)];
      },
    },
  },
  messages,
  routine: ({ type, serve }) => !['Order', 'Switch'].includes(type) || serve === true,
  waits: {
    checkRound: { word: 'orchestrator.wait.checkRound', arc: false },
    checkWait: { word: 'orchestrator.wait.checkWait', arc: false },
  },
  sentences,
  onCandidate: (app, world, node) => {
    const worker = app as OrchestratorWorkerState;
    const decorations: NodeDecoration[] = listMonitoredNodes(worker, world, node).map((to) => ({
      kind: 'sight',
      to,
      label: 'orchestrator.mark.watches',
    }));
    if (isFaulty(world, node)) {
      decorations.push({ kind: 'count', word: 'orchestrator.count.faulty', alarm: true });
    }
    if (worker.mending.length > 0) {
      const value = worker.mending.join(' ');
      decorations.push({ kind: 'count', word: 'orchestrator.count.mending', value });
    }
    return decorations;
  },
  decorations: (state) =>
    (state as MonitoredApiServerState).serves
      ? []
      : [{ kind: 'count', word: 'orchestrator.count.stopped', alarm: true }],
  underLeader: describeLeaderProblem,
  texts: { en: { ...orchestratorEnglishTexts, ...ruleTexts } },
};
