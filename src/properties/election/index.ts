/** The generic election properties that an algorithm selects with `checks`. */
import type { Algorithm, ElectionPropertyId } from '../../engine/protocol';
import type { Property } from '../types';
import {
  createAgreement,
  createEventualLeader,
  createHighestIdWins,
  createStability,
} from './liveness';
import type { LivenessOptions } from './liveness';
import { createOneLeaderPerTerm } from './oneLeaderPerTerm';

const FACTORIES: Record<ElectionPropertyId, (options: LivenessOptions) => Property> = {
  oneLeaderPerTerm: () => createOneLeaderPerTerm(),
  highestIdWins: createHighestIdWins,
  eventualLeader: createEventualLeader,
  agreement: createAgreement,
  stability: createStability,
};

export function createElectionProperties({
  checks,
  mandate,
  quorum,
  recovers,
}: Algorithm): readonly Property[] {
  if (checks === undefined) return [];
  const options: LivenessOptions = {
    timeLimitUs: checks.timeLimitUs,
    maxDelayUs: checks.maxDelayUs,
    needsMajority: mandate === 'majority' || quorum === true,
    recovers: recovers !== false,
    findUnmetAssumption: ({ duplicated }) =>
      recovers === false && duplicated > 0 ? 'a message was duplicated' : '',
  };
  return checks.properties.map((id) => FACTORIES[id](options));
}
