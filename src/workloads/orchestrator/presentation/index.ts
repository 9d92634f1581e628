/** The orchestrator's presentation: its hierarchy, its messages, and the captions under a faulty leader. */
import type { NodeId, TranslatablePhrase, WorldView } from '../../../engine/protocol';
import type { WorkloadPresentationOptions } from '../../../sdk/defineWorkload';
import { listLabeledVariables } from '../../listLabeledVariables';
import type { ApiServerState, WorkerState } from '../protocol/types';
import { getParams, getSupervision, isStopped } from './supervision';
import { texts } from './texts';

function isFaulty(world: WorldView, node: NodeId): boolean {
  return world.candidates.indexOf(node) + 1 === getParams(world).wrong;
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
  const isOff = world.ids.some((id) => isStopped(world.node(id)));
  return isOff ? { key: 'orchestrator.under.stopped', values: { leader } } : null;
}

const STOP_STYLE = { color: 'no', carries: 'stop' } as const;

export const presentation: WorkloadPresentationOptions = {
  roles: { inService: { label: 'in service' }, switchedOff: { label: 'stopped' } },
  kinds: {
    api: {
      label: 'API server',
      glyph: 'store',
      variables: ({ checks, serves }: ApiServerState) =>
        listLabeledVariables(
          {
            checks: ['Health checks', checks],
            serves: ['Serves users', serves, serves ? 'yes' : 'no'],
          },
          { prefix: 'orchestrator.' },
        ),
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
  routine: ({ type, serve }) => !['Order', 'Switch'].includes(type) || serve === true,
  timers: {
    checkRound: { label: 'next health check' },
    checkWait: { label: 'health check timeout' },
  },
  supervision: getSupervision,
  onCandidate: (_s, world, node) =>
    isFaulty(world, node)
      ? [{ kind: 'count', word: 'orchestrator.count.faulty', alarm: true }]
      : [],
  decorations: () => [],
  underLeader: describeLeaderProblem,
  texts,
  actions: { 'row.quiet.orchestrator.word.CheckReply': 'hear' },
};
