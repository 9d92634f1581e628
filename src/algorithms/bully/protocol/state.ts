/** Creates and copies the state of a node in textbook Bully. */
import type { NodeEnv } from '../../../engine/protocol';
import type { BullyParams, BullyState } from './types';

/** A new node knows its own ID and has no leader. */
export function createBullyState(env: NodeEnv<BullyParams>): BullyState {
  return {
    stable: { id: env.self },
    status: 'normal',
    leader: null,
    awaitingPong: false,
    announcedUs: null,
    waitingSinceUs: 0,
    deadline: null,
    bids: 0,
  };
}

export function copyBullyState(s: BullyState): BullyState {
  return {
    stable: { id: s.stable.id },
    status: s.status,
    leader: s.leader,
    awaitingPong: s.awaitingPong,
    announcedUs: s.announcedUs,
    waitingSinceUs: s.waitingSinceUs,
    deadline: s.deadline,
    bids: s.bids,
  };
}
