/** Election in a tree: a wake-up phase, then tokens that travel inward and back out. See README.md. */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { defineTopology } from '../../sdk/defineTopology';
import { createInitiatorHandlers } from '../../sdk/initiators';
import { getSingleElectionOptions } from '../../sdk/singleElection';
import { about, presentation } from './presentation/index';
import { rules } from './presentation/rules';
import { initialState, initiate, messages, receiveToken, receiveWakeup } from './protocol/handlers';
import { params } from './protocol/params';

export const algorithm = defineAlgorithm({
  id: 'tree',
  description:
    'After a wake-up phase, tokens carry the highest ID from the leaves inward until two of them cross. The result then travels back out to the leaves.',
  about,
  ...getSingleElectionOptions(messages),
  topology: defineTopology({ requires: 'tree' }),
  ranksNodes: true,
  params,
  messages,
  initialState,
  ...createInitiatorHandlers(initiate),
  onMessage: {
    WAKEUP: (state, _message, ctx) => receiveWakeup(state, ctx.from, ctx),
    TOKEN: (state, { id }, ctx) => receiveToken(state, ctx.from, id, ctx),
  },
  rules,
  presentation,
});
