/** Franklin's election on a bidirectional ring, with numbered phases as in Fokkink's textbook. */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { defineTopology } from '../../sdk/defineTopology';
import { getSingleElectionOptions } from '../../sdk/singleElection';
import { about, presentation } from './presentation/index';
import { rules } from './presentation/rules';
import {
  initialState,
  messages,
  receiveElected,
  receiveElection,
  start,
} from './protocol/handlers';
import { params } from './protocol/params';

export const algorithm = defineAlgorithm({
  id: 'franklin',
  description:
    'In each phase, an active node stays active only if its ID is higher than those of the nearest active nodes on both sides.',
  about,
  ...getSingleElectionOptions(messages),
  topology: defineTopology({ requires: 'ring' }),
  ranksNodes: true,
  highestIdWins: true,
  forwardsDuplicates: true,
  params,
  messages,
  initialState,
  onStart: start,
  onMessage: { ELECTION: receiveElection, ELECTED: receiveElected },
  rules,
  presentation,
});
