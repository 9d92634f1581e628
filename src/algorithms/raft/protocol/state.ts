/**
 * Creates and copies a server's state. Copies share nested values, so those must be replaced rather
 * than mutated.
 */
import type { NodeEnv } from '../../../engine/protocol';
import { emptyList } from '../../../lib/collections/persistentList';
import { getInitialMembers } from './configuration';
import type { RaftParams, RaftState } from './types';

export const EMPTY_MAP: { readonly [key: string]: never } = {};
export const EMPTY_LIST: readonly never[] = [];

/** Returns the state of a server that has never run: term 0, no vote and an empty log. */
export function initialState(env: NodeEnv<RaftParams>): RaftState {
  return {
    stable: { currentTerm: 0, votedFor: null, log: emptyList(), snapshot: null },
    role: 'follower',
    commitIndex: 0,
    lastApplied: 0,
    leaderHint: null,
    members: getInitialMembers(env),
    pendingConfig: null,
    electionTimeoutUs: 0,
    waitingSinceUs: 0,
    votes: EMPTY_MAP,
    nextIndex: EMPTY_MAP,
    matchIndex: EMPTY_MAP,
    overdue: EMPTY_MAP,
    removedAt: EMPTY_MAP,
    recentAppends: EMPTY_LIST,
    machine: EMPTY_MAP,
    tickedUs: 0,
    heardLeaderUs: null,
    active: EMPTY_MAP,
    round: 0,
    answeredRound: EMPTY_MAP,
    openRounds: EMPTY_LIST,
    leaseUntilUs: 0,
    leaseLengthUs: 0,
    transferee: null,
    handedOver: false,
    readsTaken: 0,
    reading: EMPTY_LIST,
    answered: EMPTY_LIST,
  };
}

/** Runs before every handler. Listing the fields is faster than spreading them. */
export function copyState(s: RaftState): RaftState {
  const { currentTerm, votedFor, log, snapshot } = s.stable;
  return {
    stable: { currentTerm, votedFor, log, snapshot },
    role: s.role,
    commitIndex: s.commitIndex,
    lastApplied: s.lastApplied,
    leaderHint: s.leaderHint,
    members: s.members,
    pendingConfig: s.pendingConfig,
    electionTimeoutUs: s.electionTimeoutUs,
    waitingSinceUs: s.waitingSinceUs,
    votes: s.votes,
    nextIndex: s.nextIndex,
    matchIndex: s.matchIndex,
    overdue: s.overdue,
    removedAt: s.removedAt,
    recentAppends: s.recentAppends,
    machine: s.machine,
    tickedUs: s.tickedUs,
    heardLeaderUs: s.heardLeaderUs,
    active: s.active,
    round: s.round,
    answeredRound: s.answeredRound,
    openRounds: s.openRounds,
    leaseUntilUs: s.leaseUntilUs,
    leaseLengthUs: s.leaseLengthUs,
    transferee: s.transferee,
    handedOver: s.handedOver,
    readsTaken: s.readsTaken,
    reading: s.reading,
    answered: s.answered,
  };
}
