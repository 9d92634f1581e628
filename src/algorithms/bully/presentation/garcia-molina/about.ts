/** The assumptions, and the differences from the paper. README.md has the details. */
import type { About } from '../../../../sdk/types';
import { didStepApplyRule } from '../../../shared/stepPredicates';
import { NO_TERMS, SYNCHRONOUS_SYSTEM } from '../about';

export const about: About = {
  assumptions: [
    SYNCHRONOUS_SYSTEM,
    'No messages are lost, duplicated or reordered, the network is never partitioned, no node pauses, and every node knows the IDs of all the others.',
  ],
  differences: [
    'The paper does not specify the check intervals. Here, the coordinator checks the other nodes once per period, and a follower calls the coordinator if it hears nothing for one period plus one call timeout.',
    {
      text: 'If a node abandons its reorganization because a higher node is alive, it starts a new election after a timeout (rule TO4). In the paper, the node would keep sending AreYouThere to itself forever.',
      appliesTo: (step) => didStepApplyRule(step, 'TO4'),
      isRoutine: true,
    },
    NO_TERMS,
  ],
};
