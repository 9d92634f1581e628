/** The generic election properties that an algorithm selects with `checks`. */
import type { Algorithm, ElectionPropertyId } from '../../engine/protocol';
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
  oneLeaderPerTerm: () => createOneLeaderPerTermProperty(),
  highestIdWins: (options) => createIdWinsProperty('highest', options),
  lowestIdWins: (options) => createIdWinsProperty('lowest', options),
  eventualLeader: createEventualLeaderProperty,
  agreement: createLeaderAgreementProperty,
  stability: createLeaderStabilityProperty,
};

export function createElectionProperties({
  checks,
  kinds,
  candidates,
  leadershipRule,
  quorum,
  recovers,
}: Algorithm): readonly Property[] {
  if (checks === undefined) return [];
  const options: LivenessPropertyOptions = {
    timeLimitUs: checks.timeLimitUs,
    maxDelayUs: checks.maxDelayUs,
    needsMajority: leadershipRule === 'majority' || quorum === true,
    recovers: recovers !== false,
    // A workload's nodes have a layer named `app`, and the election does not depend on them.
    serverKinds: Object.keys(kinds).filter(
      (kind) => kind !== candidates && !kinds[kind]?.parts['app'],
    ),
    needsServerMajority: checks.servers === 'majority',
    findUnmetAssumption: ({ duplicated }) =>
      recovers === false && duplicated > 0 ? 'a message was duplicated' : '',
  };
  return checks.properties.map((id) => FACTORIES[id](options));
}
