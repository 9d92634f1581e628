/**
 * The types that the variants share. Checkers can import any `types.ts` without depending on the handlers. Names follow
 * L. Lamport, "Paxos Made Simple" (2001), "The Part-Time Parliament" (1998) and the TLA+ specification Paxos.
 */
export type { CommonParams, LeaseParams, MultiParams, SingleParams } from './params';

/**
 * A ballot number: a positive integer, or 0 for none. In a cluster of n nodes, node p uses p, p +
 * n, p + 2n and so on, so no two nodes share a ballot.
 */
export type Ballot = number;
