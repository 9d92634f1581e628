/** Register mutants, each with one deliberate bug in how requests are answered. */
import type { AnyMessage, MessageContext } from '../../../engine/protocol';
import type { Messages, ServerState } from '../protocol/types';
import type { WorkloadMutant } from '../../../fuzz/mutation/types';
import { mutateWorkloadServers, wrapMessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import { createWorkloadMutantFactory } from '../../../fuzz/mutation/mutantFactories';

const createMutant = createWorkloadMutantFactory('register');

const asServerState = (state: object): ServerState => state as ServerState;

export const mutants: readonly WorkloadMutant[] = [
  createMutant(
    'read-without-quorum',
    'A leader answers a read from its own copy instead of contacting a majority.',
    ['REG1'],
    mutateWorkloadServers(
      wrapMessageHandler('Read', (handle) => (state, m, ctx: MessageContext) => {
        const s = asServerState(state);
        if (!s.mine || !s.ready) handle(state, m, ctx);
        else
          ctx.reply({
            type: 'ReadReply',
            op: (m as Messages['Read']).op,
            value: s.shown,
          } as AnyMessage);
      }),
    ),
  ),
];
