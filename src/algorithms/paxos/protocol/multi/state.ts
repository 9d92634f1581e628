/** Creates and copies the state of a Multi-Paxos node. */
import type { NodeEnv } from '../../../../engine/protocol';
import { emptyList } from '../../../../lib/persistentList';
import type { MultiPaxosParams, MultiPaxosNodeState } from '../types';

/** Creates the state of a node that has not promised, accepted or learned anything. */
export function createMultiPaxosState(_env: NodeEnv<MultiPaxosParams>): MultiPaxosNodeState {
  return {
    stable: { lastTried: 0, maxBal: 0, accepted: emptyList(), ledger: emptyList() },
    role: 'follower',
    ballot: 0,
    firstSlot: 1,
    promises: [],
    refusals: [],
    reported: [],
    heard: 0,
    proposals: [],
    nextSlot: 1,
    beatSlot: 0,
    beatLedger: 0,
    beyond: [],
    leader: null,
    leaderBallot: 0,
  };
}

export function copyMultiPaxosState(s: MultiPaxosNodeState): MultiPaxosNodeState {
  const { lastTried, maxBal, accepted, ledger } = s.stable;
  return {
    stable: { lastTried, maxBal, accepted, ledger },
    role: s.role,
    ballot: s.ballot,
    firstSlot: s.firstSlot,
    promises: s.promises,
    refusals: s.refusals,
    reported: s.reported,
    heard: s.heard,
    proposals: s.proposals,
    nextSlot: s.nextSlot,
    beatSlot: s.beatSlot,
    beatLedger: s.beatLedger,
    beyond: s.beyond,
    leader: s.leader,
    leaderBallot: s.leaderBallot,
  };
}
