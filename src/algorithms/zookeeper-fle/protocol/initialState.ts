/**
 * Starts a server from the logs and optional leader that a scenario specifies. This replaces the
 * normal startup, so the resulting state must be one that ZooKeeper could have reached.
 */
import type { NodeId, Seating } from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { append, empty } from '../../../lib/list';
import { majority } from '../../shared/quorum';
import { look } from './looking';
import type { FleContext, FleState, Learner } from './types';
import { epochOf, laidDown, lastZxid } from './zxid';

type Logs = Seating['logs'];

/** Returns the highest epoch in any log. A quorum must have accepted that epoch. */
function newestEpoch(logs: Logs, all: readonly NodeId[]): number {
  let newest = 0;
  for (const node of all)
    for (const epoch of getOwn(logs, node) ?? []) newest = Math.max(newest, epoch);
  return newest;
}

/**
 * Returns the initial leader's epoch: the highest epoch in any log, and at least 1. If the leader
 * lacks entries of that epoch, another server created them, so the next epoch is used.
 */
function epochOfLeader(logs: Logs, leader: NodeId, all: readonly NodeId[]): number {
  const newest = newestEpoch(logs, all);
  const own = getOwn(logs, leader) ?? [];
  const madeAll = all.every((node) =>
    (getOwn(logs, node) ?? []).every((epoch, i) => epoch !== newest || own[i] === newest),
  );
  return Math.max(1, madeAll ? newest : newest + 1);
}

/** True if this server's log is identical to the leader's. */
function isLevel(logs: Logs, leader: NodeId, node: NodeId): boolean {
  const own = getOwn(logs, node) ?? [];
  const wanted = getOwn(logs, leader) ?? [];
  return own.length === wanted.length && own.every((epoch, i) => epoch === wanted[i]);
}

/**
 * True if this server can have finished synchronizing with the leader: its log is a prefix of the leader's, and
 * it lacks only proposals of the current epoch.
 */
function isSynced(logs: Logs, leader: NodeId, node: NodeId, epoch: number): boolean {
  const own = getOwn(logs, node) ?? [];
  const wanted = getOwn(logs, leader) ?? [];
  const isPrefix = own.every((entry, i) => entry === wanted[i]);
  return isPrefix && wanted.slice(own.length).every((entry) => entry === epoch);
}

export function onSeat(s: FleState, { leader, logs }: Seating, ctx: FleContext): void {
  ctx.rule('ST2');
  s.stable.log = append(empty(), ...laidDown(getOwn(logs, ctx.self) ?? []));
  s.stable.currentEpoch = epochOf(lastZxid(s.stable.log));
  s.stable.acceptedEpoch = newestEpoch(logs, ctx.all);
  if (leader === null) {
    look(s, 'start', ctx);
    ctx.persist();
    return;
  }
  const epoch = epochOfLeader(logs, leader, ctx.all);
  s.stable.acceptedEpoch = epoch;
  s.round = 1;
  const hasSynced = isSynced(logs, leader, ctx.self, epoch);
  s.vote = { leader, zxid: lastZxid(s.stable.log), peerEpoch: epoch };
  if (hasSynced) s.stable.currentEpoch = epoch;
  if (leader === ctx.self) seatLeader(s, logs, epoch, ctx);
  else if (hasSynced) seatFollower(s, leader, logs, epoch, ctx);
  else awaitSync(s, ctx);
  ctx.persist();
}

/**
 * Returns the commit point of a synchronized server: its last zxid if a quorum has the leader's
 * log, otherwise 0.
 */
function committedOf(s: FleState, logs: Logs, leader: NodeId, all: readonly NodeId[]): number {
  const level = all.filter((node) => isLevel(logs, leader, node)).length;
  return level >= majority(all.length) ? lastZxid(s.stable.log) : 0;
}

function seatLeader(s: FleState, logs: Logs, epoch: number, ctx: FleContext): void {
  const learners: { [node: NodeId]: Learner } = {};
  for (const node of ctx.all) {
    const zxid = laidDown(getOwn(logs, node) ?? []).at(-1)?.zxid ?? 0;
    const told = isSynced(logs, ctx.self, node, epoch);
    learners[node] = {
      acceptedEpoch: epoch,
      zxid,
      counts: true,
      told,
      acked: told ? zxid : null,
      hasBacklog: !isLevel(logs, ctx.self, node),
      heardAt: 0,
    };
  }
  s.state = 'LEADING';
  s.zab = 'BROADCAST';
  s.epoch = epoch;
  s.learners = learners;
  s.committed = committedOf(s, logs, ctx.self, ctx.all);
  ctx.becomes('leading', 'seated');
  ctx.believes(ctx.self, epoch);
  ctx.setTimer('ping', ctx.params.pingEveryUs);
}

/** A server whose log needs more than proposals is connected to the leader and waits for NEWLEADER. */
function awaitSync(s: FleState, ctx: FleContext): void {
  s.state = 'FOLLOWING';
  s.zab = 'SYNCHRONIZATION';
  ctx.becomes('joining', 'seated');
  ctx.setTimer('initLimit', ctx.params.initLimitUs);
}

function seatFollower(
  s: FleState,
  leader: NodeId,
  logs: Logs,
  epoch: number,
  ctx: FleContext,
): void {
  s.state = 'FOLLOWING';
  s.zab = 'BROADCAST';
  s.synced = true;
  s.committed = committedOf(s, logs, leader, ctx.all);
  ctx.becomes('following', 'seated');
  ctx.believes(leader, epoch);
  ctx.setTimer('syncLimit', ctx.params.syncLimitUs);
}
