/** Paxos coverage goals that random trials rarely reach, each with a scenario that reaches it. */
import type { Sights } from '../../../fuzz/coverage/types';
import { acceptedTooLate, crashesBetween, refusedInSilence } from './faultExperiments';
import { crashesProposing, releasedMidway } from './faultExperimentsLease';

export const sights: Sights = {
  elsewhere: {
    'rule:AC3': acceptedTooLate,
    'rule:MAC3': refusedInSilence,
    'restart:accepting': crashesBetween,
    'rule:LAC5': releasedMidway,
    'rule:LAC6': releasedMidway,
    'rule:LLN4': releasedMidway,
    'rule:LRE1': releasedMidway,
    'rule:LRE2': releasedMidway,
    'handled:Release': releasedMidway,
    'restart:proposing': crashesProposing,
  },
};
