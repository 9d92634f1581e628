/** The properties of Kubernetes leader election. They read only states and messages, never the handlers. */
import { eventualLeader, singleLeader, stepsDownInTime, waitsForExpiry } from './candidate';
import { compareAndSwap, countsTransitions } from './leaseRecord';

export const properties = [
  compareAndSwap,
  waitsForExpiry,
  countsTransitions,
  stepsDownInTime,
  eventualLeader,
  singleLeader,
];
