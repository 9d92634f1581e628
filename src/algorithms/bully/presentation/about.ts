/** The assumptions, and the differences from the textbook. README.md has the details. */
import type { About } from '../../../sdk/types';
import { didStepApplyRule } from '../../shared/stepPredicates';

export const SYNCHRONOUS_SYSTEM =
  'The system is synchronous: message delays and processing times have known upper bounds, so a timeout proves that a node has crashed.';
export const NO_TERMS =
  'The algorithm has no terms. The attempt numbers in the summary are assigned by the simulator.';

export const about: About = {
  assumptions: [
    SYNCHRONOUS_SYSTEM,
    'No messages are lost, the network is never partitioned, no node pauses, and every node knows the IDs of all the others.',
  ],
  differences: [
    'The algorithm does not specify a failure detector. Here, each follower pings the coordinator and suspects it after one missed reply.',
    {
      text: 'For one OK timeout after a coordinator is announced, a node replies to ELECTION without starting an election of its own (rule ER3, added by Conclave). Without this rule, each extra node doubles the number of messages.',
      appliesTo: (step) => didStepApplyRule(step, 'ER3'),
      isRoutine: true,
    },
    NO_TERMS,
  ],
};
