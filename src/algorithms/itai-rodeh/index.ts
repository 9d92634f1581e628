/**
 * The Itai-Rodeh election on an anonymous, unidirectional ring of known size, as presented by
 * Fokkink and Pang. No decision reads a node's name or rank. Names serve only to address the next
 * node, and to show the viewer who won.
 */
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
  id: 'itai-rodeh',
  description:
    'Nodes without IDs draw random numbers. The highest number wins, and nodes that tie for it draw again.',
  about,
  ...getSingleElectionOptions(messages),
  topology: defineTopology({ requires: 'ring' }),
  forwardsDuplicates: true,
  params,
  messages,
  initialState,
  onStart: start,
  onMessage: { ELECTION: receiveElection, ELECTED: receiveElected },
  rules,
  presentation,
});
