/** Register mutants, each with one deliberate bug in how requests are answered. */
import type { AnyMessage, MessageContext } from '../../../engine/protocol';
import type { Read, ServerState } from '../protocol/types';
import type { WorkloadMutant } from '../../../fuzz/mutation/types';
import { inServers, onMessage } from '../../../fuzz/mutation/wrap';
import { createWorkloadMutantFactory } from '../../../fuzz/mutation/define';

const mutant = createWorkloadMutantFactory('register');

const as = (state: object): ServerState => state as ServerState;

export const mutants: readonly WorkloadMutant[] = [
  mutant(
    'answers-at-once',
    'A leader answers a read from its own copy instead of contacting a majority.',
    ['REG1'],
    inServers(
      onMessage('Read', (handle) => (state, m, ctx: MessageContext) => {
        const s = as(state);
        if (!s.mine || !s.ready) handle(state, m, ctx);
        else ctx.reply({ type: 'ReadReply', op: (m as Read).op, value: s.shown } as AnyMessage);
      }),
    ),
  ),
];
