/** The election in wireless networks, in which the node with the highest capacity wins. See README.md. */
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
  receiveAck,
  receiveElection,
  receiveLeader,
} from './protocol/handlers';
import { params } from './protocol/params';

export const algorithm = defineAlgorithm({
  id: 'wireless',
  version: 2,
  description:
    'A source floods the network to build a spanning tree. Each node reports the best node in its subtree, and the source announces the node with the highest capacity.',
  about,
  ...getSingleElectionOptions(messages),
  topology: defineTopology({ requires: 'any', default: { kind: 'random' } }),
  ranksNodes: true,
  params,
  messages,
  initialState,
  ...createInitiatorHandlers(initiate),
  onMessage: {
    ELECTION: (state, { election }, ctx) => receiveElection(state, election, ctx),
    ACK: receiveAck,
    LEADER: (state, { leader }, ctx) => receiveLeader(state, leader, ctx),
  },
  rules,
  presentation,
});
