/** The generic election properties that an algorithm selects with `checks`. */
import type { Algorithm, ElectionPropertyId } from '../../engine/protocol';
import { listServerKinds } from '../../lib/listServerKinds';
import type { Property } from '../types';
import {
  createLeaderAgreementProperty,
  createEventualLeaderProperty,
  createIdWinsProperty,
  createLeaderStabilityProperty,
} from './createLivenessProperty';
import type { LivenessPropertyOptions } from './createLivenessProperty';
import { createOneLeaderPerTermProperty } from './oneLeaderPerTerm';

const FACTORIES: Record<ElectionPropertyId, (options: LivenessPropertyOptions) => Property> = {
  oneLeaderPerTerm: ({ serverKinds = [] }) => createOneLeaderPerTermProperty(serverKinds),
  highestIdWins: (options) => createIdWinsProperty('highest', options),
  lowestIdWins: (options) => createIdWinsProperty('lowest', options),
  eventualLeader: createEventualLeaderProperty,
  agreement: createLeaderAgreementProperty,
  stability: createLeaderStabilityProperty,
};

export function createElectionProperties(algorithm: Algorithm): readonly Property[] {
  const { checks, leadershipRule, quorum, recovers } = algorithm;
  if (checks === undefined) return [];
  const options: LivenessPropertyOptions = {
    timeLimitUs: checks.timeLimitUs,
    maxDelayUs: checks.maxDelayUs,
    needsMajority: leadershipRule === 'majority' || quorum === true,
    recovers: recovers !== false,
    serverKinds: listServerKinds(algorithm),
    needsServerMajority: checks.servers === 'majority',
    findUnmetAssumption: ({ duplicated }) =>
      recovers === false && duplicated > 0 ? 'a message was duplicated' : '',
  };
  return checks.properties.map((id) => FACTORIES[id](options));
}
