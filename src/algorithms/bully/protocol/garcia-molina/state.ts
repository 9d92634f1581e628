/** Creates and copies the state of a node in the Garcia-Molina variant. */
import type { NodeEnv } from '../../../../engine/protocol';
import type { GarciaMolinaParams, GarciaMolinaState } from '../types';

/** A node starts in the ELECTION state and has not been halted by any node. */
export function createGarciaMolinaState(env: NodeEnv<GarciaMolinaParams>): GarciaMolinaState {
  return {
    stable: { id: env.self },
    s: 'ELECTION',
    c: null,
    h: null,
    d: [],
    up: [],
    stage: null,
    calling: [],
    call: 0,
    deadline: null,
    bids: 0,
  };
}

export function copyGarciaMolinaState(state: GarciaMolinaState): GarciaMolinaState {
  return {
    stable: { id: state.stable.id },
    s: state.s,
    c: state.c,
    h: state.h,
    d: state.d,
    up: state.up,
    stage: state.stage,
    calling: state.calling,
    call: state.call,
    deadline: state.deadline,
    bids: state.bids,
  };
}
