/**
 * Properties of Kubernetes candidates: when they may take over (K2), when they must step down (K5),
 * liveness (K6), and at most one leader at a time (K7).
 */
import type { GetReply, KubernetesParams, Written } from '../protocol/types';
import type { NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import { breach, cell, history, remembering } from '../../../properties/history';
import type { Ledger, Property } from '../../../properties/types';
import { candidateOf, forgotten, nowOf, paramsOf } from './view';

const isBirth = ({ event }: Step): boolean => event.kind === 'start' || event.kind === 'restart';

/**
 * Returns the reply delivered in this step if it matches the candidate's pending request, otherwise
 * null.
 */
function answerOf<M>(step: Step, ...types: readonly string[]): M | null {
  const { event, message } = step;
  if (event.kind !== 'deliver' || message === null || !types.includes(message.type)) return null;
  const { pending } = candidateOf(step)?.before ?? { pending: null };
  return pending?.number === message['number'] ? (message as unknown as M) : null;
}

/** A serialized Lease record and the local time at which a candidate first saw it. */
interface Sighting {
  readonly record: string;
  readonly us: Micros;
}

function written(m: GetReply): string {
  const { holder, leaseDuration, acquireTime, renewTime, leaderTransitions } = m;
  return JSON.stringify([holder, leaseDuration, acquireTime, renewTime, leaderTransitions]);
}

export const waitsForLease: Property = {
  id: 'K2',
  kind: 'MUST',
  claim: 'A candidate never takes over a lease that its holder has renewed in time.',
  assumes: '',
  source: 'client-go, leaderelection.go: isLeaseValid, from the locally observed time',
  start: () => {
    const seenBy = history<NodeId, Sighting>();
    return remembering([seenBy], {
      see: (step) => {
        const seen = candidateOf(step);
        if (seen === null) return null;
        const { node, after } = seen;
        if (isBirth(step)) seenBy.delete(node);
        const read = answerOf<GetReply>(step, 'GetReply');
        if (read === null || !read.found) return null;
        const now = nowOf(step, node);
        const record = written(read);
        const known = seenBy.get(node);
        const first = known?.record === record ? known : { record, us: now };
        if (first !== known) seenBy.set(node, first);
        const takes = step.effects.some(
          (effect) => effect.do === 'send' && effect.message.type === 'Update',
        );
        if (!takes || read.holder === null || read.holder === after.identity) return null;
        const waitedUs = now - first.us;
        if (waitedUs >= paramsOf(step).leaseUs) return null;
        const why = `${node} took over the lease from ${read.holder} after only ${waitedUs / 1000} ms`;
        return breach(step, why, [node]);
      },
    });
  },
};

export const stopsInTime: Property = {
  id: 'K5',
  kind: 'MUST',
  claim:
    'A leader acts for at most one retry period plus the renew deadline after its last renewal.',
  assumes: '',
  source: 'client-go, leaderelection.go: renew',
  start: () => {
    /** For each candidate, the send times of its pending write and of its last accepted write. */
    const sent = history<NodeId, Micros>();
    const accepted = history<NodeId, Micros>();
    return remembering([sent, accepted], {
      see: (step) => {
        const seen = candidateOf(step);
        if (seen === null) return null;
        const { node, after } = seen;
        const now = nowOf(step, node);
        if (isBirth(step)) accepted.delete(node);
        const answer = answerOf<Written>(step, 'CreateReply', 'UpdateReply');
        const sentUs = sent.get(node);
        if (answer?.done === true && sentUs !== undefined) {
          // A clock can jump backward, so keep the latest local send time of any accepted write.
          accepted.set(node, Math.max(sentUs, accepted.get(node) ?? sentUs));
        }
        for (const effect of step.effects) {
          if (effect.do !== 'send' || effect.message.type === 'Get') continue;
          sent.set(node, now);
        }
        if (!after.leading) return null;
        const last = accepted.get(node);
        if (last === undefined)
          return breach(
            step,
            `${node} is acting as leader without having written to the Lease object`,
            [node],
          );
        const { retryUs, deadlineUs } = paramsOf(step);
        if (now - last < retryUs + deadlineUs) return null;
        const why = `${node} is still acting as leader ${(now - last) / 1000} ms after its last renewal`;
        return breach(step, why, [node]);
      },
    });
  },
};

// At most one leader

/**
 * Returns the reason why two leaders are possible in this run, or an empty string if they are not.
 */
function overlaps(ledger: Ledger, { leaseUs, actUs }: KubernetesParams): string {
  if (leaseUs <= actUs) {
    return 'these settings let a leader keep acting until another candidate takes over, because the stored lease duration does not exceed renewDeadlineMs + retryPeriodMs';
  }
  if (ledger.byHand > 0) return 'messages or timers were controlled manually';
  const heldUs = (actUs * 1_000_000) / ledger.slowestPpm;
  const waitedUs = (leaseUs * 1_000_000) / ledger.fastestPpm;
  if (heldUs >= waitedUs) {
    return 'the ratio between clock rates exceeded leaseDurationMs / (renewDeadlineMs + retryPeriodMs)';
  }
  if (heldUs + ledger.pauseUsMax >= waitedUs)
    return 'a node was paused or its disk stalled for too long';
  return forgotten(ledger);
}

export const oneLeader: Property = {
  id: 'K7',
  kind: 'IF',
  claim: 'At most one candidate believes it is the leader at any time.',
  assumes:
    'The lease duration exceeds the renew deadline plus one retry period, the leader never pauses for long, and clocks run at nearly the same rate.',
  source: 'client-go, leaderelection.go, package comment: tolerance of clock skew rate',
  start: (run) => {
    const leaders = cell<readonly NodeId[]>([]);
    const letGo = cell(false);
    return remembering([leaders, letGo], {
      see: (step, facts) => {
        for (const fact of facts) {
          if (fact.fact !== 'crashed') continue;
          leaders.now = leaders.now.filter((id) => id !== fact.node);
        }
        const seen = candidateOf(step);
        if (seen === null) return null;
        if (seen.after.pending?.what === 'release') letGo.now = true;
        const others = leaders.now.filter((id) => id !== seen.node);
        const was = others.length < leaders.now.length;
        if (was === seen.after.leading) return null;
        leaders.now = seen.after.leading ? [...others, seen.node] : others;
        if (!seen.after.leading || others.length === 0) return null;
        return breach(
          step,
          `${leaders.now.join(' and ')} both believe they are the leader`,
          leaders.now,
        );
      },
      assumed: (ledger) => {
        const early = letGo.now ? 'a leader released the lease before stopping its work' : '';
        const why = early || overlaps(ledger, run.params as KubernetesParams);
        return { held: why === '', why };
      },
    });
  },
};

// Liveness

const SERVER = 's1';

/** Returns the reason why no leader can be elected, or an empty string if one can. */
function unfit(world: WorldView, candidates: readonly NodeId[]): string {
  const { up, paused } = world.node(SERVER);
  if (!up || paused) return 'the API server is unavailable';
  const isFit = candidates.some(
    (id) =>
      world.node(id).up &&
      !world.node(id).paused &&
      world.linked(id, SERVER) &&
      world.linked(SERVER, id),
  );
  return isFit ? '' : 'no candidate can reach the API server';
}

/** Twice the worst-case takeover time: one lease duration plus the polls and their messages. */
function patience(params: KubernetesParams, ledger: Ledger): Micros {
  const { leaseUs, retryUs } = params;
  const tripUs = 2 * ledger.delayUsMax + 2 * ledger.writeUsMax;
  const lookUs = (22 * retryUs) / 10 + 2 * tripUs;
  return (2 * (leaseUs + 3 * lookUs) * 1_000_000) / ledger.slowestPpm;
}

/** True if the step dropped a message although the link and the receiver were up. */
function losesMessage({ event, node, from, world }: Step): boolean {
  if (event.kind !== 'drop' || node === null || from === null) return false;
  return world.node(node).up && world.linked(from, node);
}

export const leadsInTime: Property = {
  id: 'K6',
  kind: 'IF',
  liveness: true,
  claim: 'A leader is elected soon after the last fault.',
  assumes:
    'The API server is up and reachable, no messages are lost or held back, and replies arrive promptly.',
  source: 'client-go, leaderelection.go: acquire',
  start: (run) => {
    const lost = cell<number>(0);
    const params = run.params as KubernetesParams;
    return remembering([lost], {
      see: (step) => {
        if (losesMessage(step)) lost.now = step.event.us;
        return null;
      },
      judge: (world, ledger) => {
        const waitedUs = world.us - Math.max(ledger.lastFaultUs ?? 0, lost.now);
        if (world.seats.length > 0 || unfit(world, run.candidates) !== '') return null;
        if (waitedUs <= patience(params, ledger)) return null;
        const why = `there was no leader for ${waitedUs / 1000} ms although the API server was reachable`;
        return { event: world.events - 1, us: world.us, why, nodes: [] };
      },
      assumed: (ledger, world) => {
        const tripUs = 2 * ledger.delayUsMax + 2 * ledger.writeUsMax;
        const slow =
          3 * tripUs >= params.callUs ? 'replies are too slow for the configured deadlines' : '';
        const held = world.holding.length > 0 ? 'events are being held for manual delivery' : '';
        const hand = ledger.byHand > 0 ? 'messages or timers were controlled manually' : '';
        const why = unfit(world, run.candidates) || held || hand || slow;
        return { held: why === '', why };
      },
      remark: (world) => unfit(world, run.candidates),
    });
  },
};
