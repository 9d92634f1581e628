/** Creates and copies the state of a ring node. */
import type { NodeEnv } from '../../../engine/protocol';
import type { RingParams, RingNodeState } from './types';

/** A new node knows its own ID and has no leader. */
export function createRingState(env: NodeEnv<RingParams>): RingNodeState {
  return {
    stable: { id: env.self },
    status: 'idle',
    leader: null,
    awaitingPong: false,
    bids: 0,
    serial: 0,
    unacked: [],
    seen: [],
    swallowed: null,
    members: [],
    phase: 0,
    answered: [],
    tid: null,
    ntid: null,
  };
}

export function copyRingState(s: RingNodeState): RingNodeState {
  return {
    stable: { id: s.stable.id },
    status: s.status,
    leader: s.leader,
    awaitingPong: s.awaitingPong,
    bids: s.bids,
    serial: s.serial,
    unacked: s.unacked,
    seen: s.seen,
    swallowed: s.swallowed,
    members: s.members,
    phase: s.phase,
    answered: s.answered,
    tid: s.tid,
    ntid: s.ntid,
  };
}
