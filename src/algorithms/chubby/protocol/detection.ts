/** The failure detection that the `detect` command turns on: short leases that must be renewed. */
import type { FailureDetection } from '../../../engine/protocol';
import { computeLeaseEnd, startRandomBackoff } from './election';
import type { ReplicaContext, ReplicaState } from './types';

/** All promises and the lease are shortened at the same instant, so the lease still ends first. */
export const detection: FailureDetection<ReplicaState, ReplicaContext> = {
  getParams: ({ delayMs, nodes, getGivenMs }) => ({
    renewEveryMs: 4 * delayMs,
    leaseMs: 3 * Math.max(4 * delayMs, getGivenMs('renewEveryMs') ?? 0),
    backoffMs: [delayMs, 3 * nodes * delayMs],
  }),
  neverSuspends: true,
  timers: {
    promise(s, ctx) {
      if (s.promiseUntil === null) return;
      s.promiseUntil = Math.min(s.promiseUntil, ctx.now + ctx.params.leaseUs);
      if (s.role !== 'master') ctx.setTimer('promise', Math.max(0, s.promiseUntil - ctx.now));
    },
    wait(s, ctx) {
      if (s.waitUntil === null) return;
      s.waitUntil = Math.min(s.waitUntil, ctx.now + ctx.params.leaseUs);
      ctx.setTimer('wait', Math.max(0, s.waitUntil - ctx.now));
    },
    lease(s, ctx) {
      if (s.leaseEnd === null) return;
      s.leaseEnd = Math.min(s.leaseEnd, computeLeaseEnd(ctx.now, ctx.params));
      ctx.setTimer('lease', Math.max(0, s.leaseEnd - ctx.now));
    },
    renew({ role }, ctx) {
      if (role === 'master') ctx.setTimer('renew', ctx.params.renewEveryUs);
    },
    backoff({ promiseUntil, waitUntil }, ctx) {
      if (promiseUntil === null && waitUntil === null) startRandomBackoff(ctx);
    },
  },
};
