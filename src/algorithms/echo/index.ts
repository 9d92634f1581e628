/** The echo algorithm with extinction: asynchronous election on any connected graph. See README.md. */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { defineTopology } from '../../sdk/defineTopology';
import { createInitiatorHandlers } from '../../sdk/initiators';
import { getSingleElectionOptions } from '../../sdk/singleElection';
import { about, presentation } from './presentation/index';
import { rules } from './presentation/rules';
import {
  initialState,
  initiate,
  messages,
  receiveLeader,
  receiveWaveMessage,
} from './protocol/handlers';
import { params } from './protocol/params';

export const algorithm = defineAlgorithm({
  id: 'echo',
  version: 2,
  description:
    'Each initiator floods the network with a wave that carries its ID. Higher waves extinguish lower ones, so only the highest wave echoes back to its initiator.',
  about,
  ...getSingleElectionOptions(messages),
  topology: defineTopology({ requires: 'any', default: { kind: 'random' } }),
  ranksNodes: true,
  params,
  messages,
  initialState,
  ...createInitiatorHandlers(initiate),
  onMessage: {
    WAVE: (state, { wave }, ctx) => receiveWaveMessage(state, 'WAVE', wave, ctx),
    ECHO: (state, { wave }, ctx) => receiveWaveMessage(state, 'ECHO', wave, ctx),
    LEADER: (state, { leader }, ctx) => receiveLeader(state, leader, ctx),
  },
  rules,
  presentation,
});
