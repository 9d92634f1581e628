/**
 * Deliberately broken versions of the orchestrator, which the tests must detect. Each has one bug
 * in health checks, restarts, or the leader's commands to serve or stop.
 */
import type { WorkerState } from '../protocol/types';
import type { WorkloadMutant } from '../../../fuzz/mutation/types';
import {
  overrideHandlerContext,
  mutateWorkloadServers,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import { createWorkloadMutantFactory } from '../../../fuzz/mutation/mutantFactories';

const createMutant = createWorkloadMutantFactory('orchestrator');

export const mutants: readonly WorkloadMutant[] = [
  createMutant(
    'restarts-too-early',
    'A worker restarts a node in half the required time.',
    ['ORC1'],
    mutateWorkloadServers(
      wrapTimerHandler('checkWait', (handle) => (s, ctx, key) => {
        const spawn: typeof ctx.spawn = (node, us) => ctx.spawn(node, Math.floor(us / 2));
        handle(s, overrideHandlerContext(ctx, { spawn }), key);
      }),
    ),
  ),
  createMutant(
    'follower-restarts-workers',
    'A worker restarts other workers even though it is not the leader.',
    ['ORC2'],
    mutateWorkloadServers(
      wrapTimerHandler('checkRound', (handle) => (s, ctx, key) => {
        handle(s, ctx, key);
        const worker = s as object as WorkerState;
        worker.mine = true;
      }),
    ),
  ),
  createMutant(
    'ignores-leader-order',
    'A worker keeps its API servers in service regardless of the leader’s order.',
    ['ORC4'],
    mutateWorkloadServers(
      wrapMessageHandler('Order', (handle) => (s, _order, ctx) => {
        handle(s, { type: 'Order', serve: true }, ctx);
      }),
    ),
  ),
  createMutant(
    'never-restarts',
    'A worker notices that a server is down but does not restart it.',
    ['ORC3'],
    mutateWorkloadServers(
      wrapTimerHandler('checkWait', (handle) => (s, ctx, key) => {
        handle(s, overrideHandlerContext(ctx, { spawn: () => undefined }), key);
      }),
    ),
  ),
];
