/** Creates and copies the state of a PaxosLease node. */
import type { PaxosLeaseNodeState } from './types';

/** Creates the state of a node that has promised nothing and knows of no lease. */
export function createLeaseNodeState(): PaxosLeaseNodeState {
  return {
    stable: { restarts: 0 },
    run: 0,
    phase: 'none',
    ballot: 0,
    roundUntilUs: 0,
    untilUs: 0,
    timer: 'a',
    open: [],
    against: [],
    accepts: [],
    held: null,
    silent: false,
    promised: 0,
    accepted: null,
    hint: null,
  };
}

export function copyLeaseNodeState(s: PaxosLeaseNodeState): PaxosLeaseNodeState {
  return {
    stable: { restarts: s.stable.restarts },
    run: s.run,
    phase: s.phase,
    ballot: s.ballot,
    roundUntilUs: s.roundUntilUs,
    untilUs: s.untilUs,
    timer: s.timer,
    open: s.open,
    against: s.against,
    accepts: s.accepts,
    held: s.held,
    silent: s.silent,
    promised: s.promised,
    accepted: s.accepted,
    hint: s.hint,
  };
}
