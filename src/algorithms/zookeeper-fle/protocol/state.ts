/**
 * Creates and copies a server's state. Copies share nested values, so handlers must replace those
 * values instead of mutating them.
 */
import type { NodeEnv } from '../../../engine/protocol';
import { emptyList } from '../../../lib/persistentList';
import type { FleParams, FleServerState, LearnerTable, VotesByServer } from './types';

export const EMPTY_VOTE_MAP: VotesByServer = {};
export const EMPTY_LEARNER_TABLE: LearnerTable = {};

/** Returns the state of a server that has never run: epoch 0, round 0 and an empty log. */
export function createFleState({ self }: NodeEnv<FleParams>): FleServerState {
  return {
    stable: { acceptedEpoch: 0, currentEpoch: 0, log: emptyList() },
    state: 'LOOKING',
    zab: 'ELECTION',
    round: 0,
    vote: { leader: self, zxid: 0, peerEpoch: 0 },
    recvset: EMPTY_VOTE_MAP,
    outofelection: EMPTY_VOTE_MAP,
    finalizing: false,
    notTimeoutUs: 0,
    tries: 0,
    synced: false,
    epoch: 0,
    learners: EMPTY_LEARNER_TABLE,
    pings: 0,
    committed: 0,
  };
}

export function copyFleState(s: FleServerState): FleServerState {
  const { acceptedEpoch, currentEpoch, log } = s.stable;
  return {
    stable: { acceptedEpoch, currentEpoch, log },
    state: s.state,
    zab: s.zab,
    round: s.round,
    vote: s.vote,
    recvset: s.recvset,
    outofelection: s.outofelection,
    finalizing: s.finalizing,
    notTimeoutUs: s.notTimeoutUs,
    tries: s.tries,
    synced: s.synced,
    epoch: s.epoch,
    learners: s.learners,
    pings: s.pings,
    committed: s.committed,
  };
}
