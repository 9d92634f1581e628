/** Creates and copies the state of a single-decree Paxos node. */
import type { NodeEnv } from '../../../../engine/protocol';
import type { SingleDecreeParams, SingleDecreeNodeState } from '../types';

/** Creates the state of a node that has not promised, accepted or learned anything. */
export function createSingleDecreeState(_env: NodeEnv<SingleDecreeParams>): SingleDecreeNodeState {
  return {
    stable: { lastTried: 0, maxBal: 0, maxVBal: 0, maxVal: null },
    phase: 'idle',
    ballot: 0,
    promises: [],
    refusals: [],
    value: null,
    heard: 0,
    acceptances: [],
    chosen: null,
  };
}

export function copySingleDecreeState(s: SingleDecreeNodeState): SingleDecreeNodeState {
  const { lastTried, maxBal, maxVBal, maxVal } = s.stable;
  return {
    stable: { lastTried, maxBal, maxVBal, maxVal },
    phase: s.phase,
    ballot: s.ballot,
    promises: s.promises,
    refusals: s.refusals,
    value: s.value,
    heard: s.heard,
    acceptances: s.acceptances,
    chosen: s.chosen,
  };
}
