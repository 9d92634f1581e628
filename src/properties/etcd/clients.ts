/**
 * etcd's claims about candidates: what makes a leader (K9, K5), who stops (K8), that there is one again (K6),
 * and when there are never two (K7).
 */
import type {
  ClientState,
  EtcdParams,
  LeaseKeepAliveReply,
  RangeReply,
} from '../../algorithms/etcd/types';
import type { NodeId, Step, Micros, WorldView } from '../../engine/protocol';
import { breach, cell, remembering, stateless } from '../history';
import type { Cell } from '../history';
import type { Assumed, Ledger, Property } from '../types';
import {
  believers,
  clientOf,
  forgotten,
  lateNews,
  nowOf,
  paramsOf,
  replicasOf,
  stateOf,
} from './view';
import type { Stepped } from './view';

/** Who begins to lead in this step, and what the store had answered; null: nobody does. */
function crowned(step: Step): { readonly node: NodeId; readonly reply: RangeReply | null } | null {
  const seen = clientOf(step);
  if (seen === null || seen.after.role !== 'leader' || seen.before.role === 'leader') return null;
  const told = step.message?.type === 'RangeReply' ? step.message : null;
  return { node: seen.node, reply: told as unknown as RangeReply | null };
}

export const firstInLine: Property = {
  id: 'K9',
  kind: 'MUST',
  claim: 'Nobody leads before the store has said that it is first in the queue.',
  assumes: '',
  source: 'etcd: client/v3/concurrency/election.go and key.go, waitDeletes',
  start: () =>
    stateless((step) => {
      const found = crowned(step);
      if (found === null) return null;
      const { node, reply } = found;
      if (reply === null) return breach(step, `${node} leads without having asked`, [node]);
      if (reply.before === 0) return null;
      return breach(step, `${node} leads though key ${reply.before} is before its own`, [node]);
    }),
};

export const checkedLeaders: Property = {
  id: 'K5',
  kind: 'IF',
  claim: 'Nobody leads before the store has said that it still has its place in the queue.',
  assumes: 'Who waited looks at its own key before it leads (`checkKey`).',
  source: 'etcd: client/v3/concurrency/mutex.go; etcd-io/etcd#11007, #19597',
  start: () => {
    const unchecked = cell<NodeId | null>(null);
    return remembering([unchecked], {
      see: (step) => {
        const found = crowned(step);
        if (found === null) return null;
        const { node, reply } = found;
        if (!paramsOf(step).checkKey) unchecked.now ??= node;
        if (reply?.mine === true) return null;
        return breach(step, `${node} leads though it has lost its place in the queue`, [node]);
      },
      assumed: () => ({
        held: unchecked.now === null,
        why: unchecked.now === null ? '' : `${unchecked.now} did not look at its own key`,
      }),
    });
  },
};

/** The client that hears or notices in this step that its session is over; null: none does. */
function bereft(step: Step): Stepped<ClientState> | null {
  const seen = clientOf(step);
  if (seen === null || seen.before.lease === null || seen.before.isDone) return null;
  const { lease, leaseEnd } = seen.before;
  const reply = step.message as unknown as LeaseKeepAliveReply | null;
  const isTold =
    step.message?.type === 'LeaseKeepAliveReply' && reply?.ttl === 0 && reply.lease === lease;
  const isLate =
    step.event.timer?.name === 'leaseEnd' && nowOf(step, seen.node) > (leaseEnd ?? Infinity);
  return isTold || isLate ? seen : null;
}

/** Notes whose program went on after the end of its session, because it does not watch `session.Done()`. */
function heedless(): { readonly who: Cell<NodeId | null>; see(step: Step): void; why(): string } {
  const who = cell<NodeId | null>(null);
  return {
    who,
    see: (step) => {
      const seen = clientOf(step);
      if (seen?.after.isDone === true) who.now ??= seen.node;
    },
    why: () => (who.now === null ? '' : `the program of ${who.now} did not watch session.Done()`),
  };
}

export const stopsInTime: Property = {
  id: 'K8',
  kind: 'IF',
  claim: 'Who notices that its session is over stops leading.',
  assumes: 'Programs watch `session.Done()` (`careful`).',
  source: 'etcd: client/v3/lease.go; client/v3/concurrency/session.go, Done',
  start: () => {
    const lost = heedless();
    return remembering([lost.who], {
      see: (step) => {
        lost.see(step);
        const seen = bereft(step);
        if (seen === null || seen.after.role !== 'leader') return null;
        return breach(step, `${seen.node} leads on though its session is over`, [seen.node]);
      },
      assumed: () => ({ held: lost.why() === '', why: lost.why() }),
    });
  },
};

/** Why clocks and nodes were not what leases assume of them; empty if they were. */
function clocksFail(ledger: Ledger): string {
  if (ledger.jumpUsMax > 0) return 'a clock jumped';
  if (ledger.fastestPpm > ledger.slowestPpm) return 'clocks ran at different rates';
  if (ledger.pauseUsMax > 0) return 'a node was paused or its disk stuck';
  return ledger.byHand + ledger.timersForced > 0 ? 'a person decided when things happened' : '';
}

export const oneBeliever: Property = {
  id: 'K7',
  kind: 'IF',
  claim: 'Two nodes never believe at the same time that they lead.',
  assumes:
    'Nobody pauses, clocks run at the same speed, no message is lost or late, and programs stop when their session is over.',
  source: 'etcd: client/v3/lease.go; Jepsen on etcd 3.4',
  start: (run) => {
    const lost = heedless();
    return remembering([lost.who], {
      see: (step) => {
        lost.see(step);
        const seen = clientOf(step);
        if (seen === null || seen.after.role !== 'leader') return null;
        const all = believers(step.world);
        if (all.length < 2) return null;
        // One may have gone on since before this was asked.
        lost.who.now ??= all.find((id) => stateOf(step.world, id).isDone) ?? null;
        return breach(step, `${all.join(' and ')} both believe that they lead`, all);
      },
      assumed: (ledger, world): Assumed => {
        const params = run.params as EtcdParams;
        // One that has slept since before this was asked is in no ledger.
        const sleeps = world.ids.some((id) => world.node(id).paused) ? 'a node is paused' : '';
        const why =
          lost.why() ||
          clocksFail(ledger) ||
          sleeps ||
          forgotten(ledger) ||
          lateNews(params, ledger);
        return { held: why === '', why };
      },
    });
  },
};

// ------------------------------------------------------------------------------------ progress

/** The replicas that are up, run, and are linked both ways with all others of them. */
function core(world: WorldView): readonly NodeId[] {
  const live = replicasOf(world).filter((id) => world.node(id).up && !world.node(id).paused);
  let largest: readonly NodeId[] = [];
  for (const group of world.groups) {
    const found = live.filter((id) => group.includes(id));
    if (found.length > largest.length) largest = found;
  }
  return largest;
}

function bothWays(world: WorldView, a: NodeId, b: NodeId): boolean {
  return a === b || (world.linked(a, b) && world.linked(b, a));
}

/** Why no leader can be expected; empty if one can. */
function unfit(world: WorldView): string {
  const all = replicasOf(world);
  const live = core(world);
  if (live.length * 2 <= all.length) return 'no majority of the replicas is up and linked';
  const others = all.filter((id) => world.node(id).up && !world.node(id).paused);
  if (!others.every((a) => others.every((b) => bothWays(world, a, b)))) {
    return 'the replicas are not fully linked';
  }
  const isAble = (id: NodeId): boolean =>
    world.node(id).up && !world.node(id).paused && all.every((one) => bothWays(world, id, one));
  const able = world.candidates.filter(isAble);
  if (able.length === 0) return 'no candidate is up and linked with the replicas';
  const isLost = able.every((id) => stateOf(world, id).isDone);
  return isLost ? 'the programs did not watch session.Done(), and none has a session' : '';
}

/** Why messages, disks or clocks were not quick enough; empty if they were. */
function tooSlow(params: EtcdParams, ledger: Ledger): string {
  const { electionTimeoutUsMin, electionTimeoutUsMax, heartbeatUs, tickUs, keepAliveUs } = params;
  const trip = 2 * (ledger.delayUsMax + ledger.writeUsMax);
  const least = electionTimeoutUsMin - (tickUs ?? 0);
  if (trip * 5 > least) return 'messages or disks are slow for the election timeout';
  if (Math.max(heartbeatUs, tickUs ?? 0) * 12 + trip * 12 > least * 10) {
    return 'heartbeats are too rare for the election timeout';
  }
  if (electionTimeoutUsMax - electionTimeoutUsMin < 3 * Math.max(tickUs ?? 0, trip)) {
    return 'the election timeouts lie so close together that votes keep splitting';
  }
  if (3 * trip > params.answerUs) return 'answers take longer than candidates wait for them';
  const ttlUs = Math.max(params.ttlUs, params.ttlLeastUs);
  if (Math.min(keepAliveUs, ttlUs / 3) + 2 * trip > ttlUs / 2) {
    return 'renewals take too long for the lease';
  }
  const isApart = ledger.fastestPpm * 10 > ledger.slowestPpm * 11;
  return isApart ? 'clocks ran at rates more than a tenth apart' : '';
}

/** True if the step lost a message that could have arrived. */
function losesMessage({ event, node, from, world }: Step): boolean {
  if (event.kind !== 'drop' || node === null || from === null) return false;
  return world.node(node).up && world.linked(from, node);
}

/** After so many election timeouts the store has a leader: votes may split now and then. */
const TIMEOUTS_TO_ELECT = 50;

export const leaderInTime: Property = {
  id: 'K6',
  kind: 'IF',
  liveness: true,
  claim:
    'After a fault there is a leader again as soon as old leases have run out and the store works.',
  assumes:
    'A majority of replicas is up and can be reached, nothing is lost or held back, and messages are quick.',
  source: 'etcd: client/v3/concurrency/election.go; server/lease/lessor.go',
  start: (run) => {
    const lost = cell<Micros>(0);
    return remembering([lost], {
      see: (step) => {
        if (losesMessage(step)) lost.now = step.event.us;
        return null;
      },
      judge: (world, ledger) => {
        const { ttlUs, ttlLeastUs, checkUs, electionTimeoutUsMax } = run.params as EtcdParams;
        const waitedUs = world.us - Math.max(ledger.lastFaultUs ?? 0, lost.now);
        if (world.seats.length > 0 || unfit(world) !== '') return null;
        // A lease of somebody who is gone, and that of a session whose answers were lost.
        const leasesUs = 3 * (Math.max(ttlUs, ttlLeastUs) + checkUs);
        if (waitedUs <= leasesUs + TIMEOUTS_TO_ELECT * electionTimeoutUsMax) return null;
        const why = `no leader for ${waitedUs / 1000} ms though the store can serve`;
        return { event: world.events - 1, us: world.us, why, nodes: [] };
      },
      assumed: (ledger, world): Assumed => {
        const held = world.holding.length > 0 ? 'a person holds back what falls due' : '';
        const hand = ledger.byHand > 0 ? 'a person decided when messages or timers happened' : '';
        const params = run.params as EtcdParams;
        const why = unfit(world) || held || hand || tooSlow(params, ledger);
        return { held: why === '', why };
      },
      remark: unfit,
    });
  },
};
