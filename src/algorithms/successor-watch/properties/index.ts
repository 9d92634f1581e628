/** The properties of both variants. */
import {
  createLeaderAgreementProperty,
  createIdWinsProperty,
  createLeaderStabilityProperty,
} from '../../../properties/election/createLivenessProperty';
import type { LivenessPropertyOptions } from '../../../properties/election/createLivenessProperty';
import type { Property } from '../../../properties/types';
import type { MajorityParams, Params } from '../protocol/types';
import { oneActiveLeader, oneLeader } from './activeLeaders';
import { keepsPromise, oneAckPerEpoch, oneCommitPerEpoch, stepsDownUnconfirmed } from './epochs';
import { takesOverInTurn } from './takesOverInTurn';
import { isMajorityRun } from './variants';

const announce: LivenessPropertyOptions = {
  assumes:
    'For the length of the time limit, no node crashes or pauses, all network links are up, no message is lost or late, and no clock drifts. The majority variant also needs a majority of the nodes.',
  // Each node costs a timeout if it is down, or an interval to pass on the leader's name if it is up.
  timeLimitUs(params, { nodes }) {
    const {
      checkEveryUs,
      replyWaitUs,
      graceUs,
      leaseUs = 0,
    } = params as Params & Partial<MajorityParams>;
    return (nodes + 2) * (checkEveryUs + replyWaitUs + (graceUs ?? 0)) + 2 * leaseUs;
  },
  maxDelayUs: (params) => (params as Params).replyWaitUs / 2 - 1,
};

const majority: LivenessPropertyOptions = {
  ...announce,
  needsMajority: true,
  // The first lease must cover two round trips and three disk writes.
  maxDelayUs(params) {
    const { replyWaitUs, leaseUs, confirmEveryUs } = params as MajorityParams;
    return Math.min(replyWaitUs / 4, leaseUs / 7, (leaseUs - confirmEveryUs) / 3) - 1;
  },
};

function forBothVariants(create: (options: LivenessPropertyOptions) => Property): Property {
  const [plain, withMajority] = [create(announce), create(majority)];
  return { ...plain, start: (run) => (isMajorityRun(run) ? withMajority : plain).start(run) };
}

export const properties = [
  oneLeader,
  oneActiveLeader,
  oneCommitPerEpoch,
  oneAckPerEpoch,
  keepsPromise,
  stepsDownUnconfirmed,
  takesOverInTurn,
  forBothVariants((options) => createIdWinsProperty('highest', options)),
  forBothVariants(createLeaderAgreementProperty),
  forBothVariants((options) =>
    createLeaderStabilityProperty({
      ...options,
      claim: 'Once faults stop and the time limit has passed, no node changes its leader.',
    }),
  ),
];
