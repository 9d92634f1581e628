/** FloodMax: synchronous election on any connected graph of known diameter. See README.md. */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { defineTopology } from '../../sdk/defineTopology';
import { getSingleElectionOptions } from '../../sdk/singleElection';
import { about, presentation } from './presentation/index';
import { rules } from './presentation/rules';
import { handleRoundTimer, initialState, messages, receiveId, start } from './protocol/handlers';
import { params } from './protocol/params';

export const algorithm = defineAlgorithm({
  id: 'floodmax',
  description:
    'In each round, every node sends the highest ID it has seen to its neighbors. After as many rounds as the network’s diameter, all nodes know the winner.',
  about,
  ...getSingleElectionOptions(messages),
  topology: defineTopology({ requires: 'any', default: { kind: 'random' } }),
  ranksNodes: true,
  highestIdWins: true,
  textbookTiming: { params: { roundMs: 1 }, backgroundTimers: [] },
  params,
  messages,
  initialState,
  onStart: start,
  onMessage: {
    MAX: (state, { id, round }, ctx) => receiveId(state, { from: ctx.from, round, id }, ctx),
  },
  onTimer: { round: handleRoundTimer },
  rules,
  presentation,
});
