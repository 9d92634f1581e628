/**
 * The safety and liveness properties of ZooKeeper FLE, loaded by algorithm ID. The checkers read
 * only states and messages. They compare votes and logs with their own code, to stay independent of
 * the handlers.
 */
import { electedByQuorum, joinsOnlyConfirmedLeader, waitsForBetterVotes } from './decisions';
import {
  activatedByQuorum,
  epochsNeverDecrease,
  oneAckPerEpoch,
  oneLeaderPerEpoch,
} from './epochSafety';
import { eventualStableLeader } from './liveness';
import { commitsAreFinal, committedByQuorum, leaderCompleteness, totalOrder } from './logSafety';

export const properties = [
  oneLeaderPerEpoch,
  epochsNeverDecrease,
  oneAckPerEpoch,
  activatedByQuorum,
  electedByQuorum,
  joinsOnlyConfirmedLeader,
  waitsForBetterVotes,
  leaderCompleteness,
  totalOrder,
  commitsAreFinal,
  committedByQuorum,
  eventualStableLeader,
];
