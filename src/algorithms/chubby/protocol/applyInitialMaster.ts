/**
 * Sets up a run that starts with a master already elected. Every replica begins as if it had voted
 * for that master in the first ballot and stored its epoch. Clients start normally.
 */
import type { InitialState } from '../../../engine/protocol';
import {
  broadcastLeaseRenewal,
  computeMasterLeaseEnd,
  computeNextBallot,
  onChubbyReplicaStart,
  makeLeasePromise,
} from './masterElection';
import type { ChubbyReplicaContext, ChubbyReplicaState } from './types';

export function applyChubbyInitialMaster(
  s: ChubbyReplicaState,
  { leader }: InitialState,
  ctx: ChubbyReplicaContext,
): void {
  if (leader === null) {
    onChubbyReplicaStart(s, ctx);
    return;
  }
  ctx.rule('ST4');
  const ballot = computeNextBallot(s, ctx.all, leader);
  s.heard = ballot;
  s.master = leader;
  s.stable.promisedBallot = ballot;
  s.stable.acceptedMaster = leader;
  s.stable.acceptedBallot = ballot;
  s.stable.version = 1;
  s.stable.database = { ...s.stable.database, epoch: 1 };
  makeLeasePromise(s, leader, ctx);
  ctx.believes(leader, ballot);
  if (leader === ctx.self) {
    s.role = 'master';
    s.ballot = ballot;
    s.stage = 'open';
    s.committed = 1;
    s.synced = ctx.all.map((node) => ({ node, version: 1 }));
    s.leaseEnd = computeMasterLeaseEnd(ctx.now, ctx.params);
    ctx.becomes('master', 'seated');
    ctx.cancelTimer('promise');
    ctx.setTimer('lease', s.leaseEnd - ctx.now);
    broadcastLeaseRenewal(s, ctx);
  } else {
    ctx.becomes('replica', 'seated');
  }
  ctx.persist();
}
