/**
 * Creates and copies a server's state. Copies share nested values, so those must be replaced rather
 * than mutated.
 */
import type { NodeEnv } from '../../../engine/protocol';
import { emptyList } from '../../../lib/persistentList';
import { getInitialMembers } from './clusterConfiguration';
import type {
  ServedRead,
  LogAppendTimestamp,
  NumberByPeer,
  FlagByPeer,
  KeyValueStore,
  PendingRead,
  RaftParams,
  RaftState,
  HeartbeatRound,
  VotesByNode,
} from './types';

export const EMPTY_VOTE_MAP: VotesByNode = {};
export const EMPTY_PEER_NUMBER_MAP: NumberByPeer = {};
export const EMPTY_PEER_FLAG_MAP: FlagByPeer = {};
export const EMPTY_HEARTBEAT_ROUNDS: readonly HeartbeatRound[] = [];
export const EMPTY_PENDING_READS: readonly PendingRead[] = [];
export const EMPTY_APPEND_RECORDS: readonly LogAppendTimestamp[] = [];
const NO_ANSWERS: readonly ServedRead[] = [];
const EMPTY_MACHINE: KeyValueStore = {};

/** Returns the state of a server that has never run: term 0, no vote and an empty log. */
export function createRaftState(env: NodeEnv<RaftParams>): RaftState {
  return {
    stable: { currentTerm: 0, votedFor: null, log: emptyList(), snapshot: null },
    role: 'follower',
    commitIndex: 0,
    lastApplied: 0,
    leaderHint: null,
    members: getInitialMembers(env),
    wanted: null,
    electionTimeoutUs: 0,
    waitingSinceUs: 0,
    votes: EMPTY_VOTE_MAP,
    nextIndex: EMPTY_PEER_NUMBER_MAP,
    matchIndex: EMPTY_PEER_NUMBER_MAP,
    overdue: EMPTY_PEER_FLAG_MAP,
    removedAt: EMPTY_PEER_NUMBER_MAP,
    recentAppends: EMPTY_APPEND_RECORDS,
    machine: EMPTY_MACHINE,
    tickedUs: 0,
    heardLeaderUs: null,
    active: EMPTY_PEER_FLAG_MAP,
    round: 0,
    answeredRound: EMPTY_PEER_NUMBER_MAP,
    openRounds: EMPTY_HEARTBEAT_ROUNDS,
    leaseUntilUs: 0,
    leaseLengthUs: 0,
    transferee: null,
    handedOver: false,
    readsTaken: 0,
    reading: EMPTY_PENDING_READS,
    answered: NO_ANSWERS,
  };
}

export function copyRaftState(s: RaftState): RaftState {
  const { currentTerm, votedFor, log, snapshot } = s.stable;
  return {
    stable: { currentTerm, votedFor, log, snapshot },
    role: s.role,
    commitIndex: s.commitIndex,
    lastApplied: s.lastApplied,
    leaderHint: s.leaderHint,
    members: s.members,
    wanted: s.wanted,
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
