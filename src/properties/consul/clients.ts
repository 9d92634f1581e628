/**
 * Consul's claims about candidates: what they may trust (K5), that there is a leader again (K6), and when there
 * are never two (K7).
 */
import type { ConsulParams } from '../../algorithms/consul/types';
import type { NodeId, Step, Micros, WorldView } from '../../engine/protocol';
import { breach, cell, history, remembering } from '../history';
import type { Assumed, Ledger, Property } from '../types';
import { believers, clientOf, forgotten, isBirth, nowOf, paramsOf, sends } from './view';

export const trustedSessions: Property = {
  id: 'K5',
  kind: 'MUST',
  claim: 'A careful leader acts only while it knows that its session is still good.',
  assumes: '',
  source: 'consul docs, sessions: the TTL is a lower bound; api/lock.go does not look at it',
  start: () => {
    /** By client and number of the request: when it was sent. */
    const sent = history<string, Micros>();
    /** By client: when the last one that was granted was sent. */
    const granted = history<NodeId, Micros>();
    return remembering([sent, granted], {
      see: (step) => {
        const seen = clientOf(step);
        if (seen === null) return null;
        const { node, before, after } = seen;
        const now = nowOf(step, node);
        if (isBirth(step)) granted.delete(node);
        const { event, message } = step;
        const isReply = event.kind === 'deliver' && message?.['done'] === true;
        if (isReply && isGranted(before, message)) {
          const us = sent.get(`${node} ${String(message['number'])}`);
          if (us !== undefined) granted.set(node, Math.max(us, granted.get(node) ?? us));
        }
        for (const type of ['SessionCreate', 'SessionRenew'] as const) {
          for (const one of sends(step, type)) sent.set(`${node} ${one.message.number}`, now);
        }
        if (after.role !== 'leader' || !paramsOf(step).careful) return null;
        const last = granted.get(node);
        if (last === undefined) return breach(step, `${node} leads without a session`, [node]);
        if (now - last < paramsOf(step).ttlUs) return null;
        const why = `${node} leads ${(now - last) / 1000} ms after it asked for its session`;
        return breach(step, why, [node]);
      },
    });
  },
};

/** True for the answer to the request for a session, or for its renewal, that is awaited. */
function isGranted(
  { awaited, renewal }: NonNullable<ReturnType<typeof clientOf>>['before'],
  message: { readonly type?: unknown; readonly [field: string]: unknown },
): boolean {
  if (message.type === 'SessionCreateReply') return awaited?.number === message['number'];
  return message.type === 'SessionRenewReply' && renewal?.number === message['number'];
}

/** Why two may believe that they lead; empty if they may not. */
function overlaps(ledger: Ledger, params: ConsulParams): string {
  if (ledger.byHand > 0) return 'a person decided when messages or timers happened';
  const heldUs = (params.ttlUs * 1_000_000) / ledger.slowestPpm;
  const keptUs = (2 * params.ttlUs * 1_000_000) / ledger.fastestPpm;
  if (heldUs >= keptUs) return 'clocks ran at rates further apart than twice';
  if (heldUs + ledger.pauseUsMax >= keptUs)
    return 'a node was paused, or its disk stuck, for too long';
  return forgotten(ledger) || staleServer(params, ledger) || unnoticed(params, ledger);
}

/** Why a leader that is not careful may hear too late that its lock is lost; empty if it hears in time. */
function unnoticed({ careful, lockDelayUs, replicas }: ConsulParams, ledger: Ledger): string {
  if (careful) return '';
  const { lost, blocked, cut, crashes, pauseUsMax, delayUsMax, writeUsMax } = ledger;
  if (lost + blocked + cut + crashes + pauseUsMax > 0) {
    return 'a leader that is not careful could not renew its session, or was not told of its loss';
  }
  // The next one has the lock two messages and a write after the lock-delay at the earliest.
  const isTold = delayUsMax + (replicas > 1 ? writeUsMax : 0) < lockDelayUs;
  return isTold ? '' : 'the lock-delay was over before a message could tell of it';
}

/** Why a server may go on serving that the others have replaced; empty if none may. */
function staleServer(params: ConsulParams, ledger: Ledger): string {
  if (params.replicas === 1) return '';
  if (ledger.lost + ledger.blocked + ledger.cut > 0) return 'messages were lost on their way';
  const isSlow = (us: Micros): boolean => us * 10 > params.electionTimeoutUsMin;
  const slow = isSlow(ledger.delayUsMax) || isSlow(ledger.writeUsMax);
  return slow ? 'messages or disks were slow for the election timeout of the servers' : '';
}

export const oneBeliever: Property = {
  id: 'K7',
  kind: 'IF',
  claim: 'Two nodes never believe at the same time that they lead.',
  assumes:
    'Leaders are careful: they stop when they cannot renew their session. Clocks run at similar speed, nobody pauses for long, and no server is cut off.',
  source: 'consul docs, sessions: the TTL is a lower bound, the server keeps twice as long',
  start: (run) =>
    remembering([], {
      see: (step) => {
        const seen = clientOf(step);
        if (seen === null || seen.after.role !== 'leader') return null;
        const all = believers(step.world, run.candidates);
        if (all.length < 2) return null;
        return breach(step, `${all.join(' and ')} both believe that they lead`, all);
      },
      assumed: (ledger): Assumed => {
        const why = overlaps(ledger, run.params as ConsulParams);
        return { held: why === '', why };
      },
    }),
};

// ------------------------------------------------------------------------------------ progress

const serversOf = (world: WorldView): readonly NodeId[] =>
  world.ids.filter((id) => world.node(id).kind === 'replica');

const runs = (world: WorldView, id: NodeId): boolean => world.node(id).up && !world.node(id).paused;

function bothWays(world: WorldView, a: NodeId, b: NodeId): boolean {
  return a === b || (world.linked(a, b) && world.linked(b, a));
}

/** Why no leader can be expected; empty if one can. */
function unfit(world: WorldView): string {
  const all = serversOf(world);
  const live = all.filter((id) => runs(world, id));
  if (live.length * 2 <= all.length) return 'no majority of the servers is up';
  if (!live.every((a) => live.every((b) => bothWays(world, a, b)))) {
    return 'the servers are not fully linked';
  }
  const isAble = (id: NodeId): boolean =>
    runs(world, id) && all.every((one) => bothWays(world, id, one));
  return world.candidates.some(isAble) ? '' : 'no candidate is up and linked with the servers';
}

/** Why messages, disks or clocks were not quick enough; empty if they were. */
function tooSlow(params: ConsulParams, ledger: Ledger): string {
  const { electionTimeoutUsMin, electionTimeoutUsMax, heartbeatUs, ttlUs, answerUs } = params;
  const trip = 2 * (ledger.delayUsMax + ledger.writeUsMax);
  if (trip * 5 > electionTimeoutUsMin) {
    return 'messages or disks are slow for the election timeout';
  }
  if ((heartbeatUs + trip) * 12 > electionTimeoutUsMin * 10) {
    return 'heartbeats are too rare for the election timeout';
  }
  if (params.checkQuorum && (heartbeatUs + trip) * 12 > (params.quorumUs ?? Infinity) * 10) {
    return 'heartbeats are too rare for the check of the quorum';
  }
  if (electionTimeoutUsMax - electionTimeoutUsMin < 3 * trip) {
    return 'the election timeouts lie so close together that votes keep splitting';
  }
  if (3 * trip > answerUs) return 'answers take longer than candidates wait for them';
  if (ttlUs / 2 + 2 * answerUs > ttlUs) return 'renewals take too long for the session';
  const isApart = ledger.fastestPpm * 10 > ledger.slowestPpm * 11;
  return isApart ? 'clocks ran at rates more than a tenth apart' : '';
}

/** True if the step lost a message that could have arrived. */
function losesMessage({ event, node, from, world }: Step): boolean {
  if (event.kind !== 'drop' || node === null || from === null) return false;
  return world.node(node).up && world.linked(from, node);
}

/** After so many election timeouts the servers have a leader: votes may split now and then. */
const TIMEOUTS_TO_ELECT = 50;

export const leaderInTime: Property = {
  id: 'K6',
  kind: 'IF',
  liveness: true,
  claim:
    'After a fault there is a leader again as soon as old sessions and the lock-delay are over.',
  assumes:
    'A majority of servers is up and can be reached, nothing is lost or held back, and messages are quick.',
  source: 'consul docs: sessions, application leader election',
  start: (run) => {
    const lost = cell<Micros>(0);
    const params = run.params as ConsulParams;
    return remembering([lost], {
      see: (step) => {
        if (losesMessage(step)) lost.now = step.event.us;
        return null;
      },
      judge: (world, ledger) => {
        const waitedUs = world.us - Math.max(ledger.lastFaultUs ?? 0, lost.now);
        if (world.seats.length > 0 || unfit(world) !== '') return null;
        const { ttlUs, lockDelayUs, retryUs, electionTimeoutUsMax } = params;
        // A session of somebody who is gone, and that of one whose answers were lost.
        const handOverUs = 3 * (2 * ttlUs + lockDelayUs + retryUs);
        if (waitedUs <= handOverUs + TIMEOUTS_TO_ELECT * electionTimeoutUsMax) return null;
        const why = `no leader for ${waitedUs / 1000} ms though the servers can serve`;
        return { event: world.events - 1, us: world.us, why, nodes: [] };
      },
      assumed: (ledger, world): Assumed => {
        const held = world.holding.length > 0 ? 'a person holds back what falls due' : '';
        const hand = ledger.byHand > 0 ? 'a person decided when messages or timers happened' : '';
        const why = unfit(world) || held || hand || tooSlow(params, ledger);
        return { held: why === '', why };
      },
      remark: unfit,
    });
  },
};
