/**
 * Raft's liveness property (R11). It assumes a connected majority, no recent faults, and delays
 * well below the election timeout. The checker decides from the run itself whether these
 * assumptions held.
 */
import type { Fact, NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import type { RaftParams, RaftState } from '../protocol/types';
import { breach, cell, history, remembering } from '../../../properties/history';
import type { History } from '../../../properties/history';
import type { Assumed, Breach, Ledger, Property } from '../../../properties/types';
import { getOwn } from '../../../lib/getOwn';
import { isEventful } from './subscription';
import { newLeader, stepped } from './view';
import { majorityOf } from '../../../properties/steps';

/** A leader must be elected within this many maximum election timeouts. */
const TIMEOUTS_TO_ELECT = 50;
/**
 * The minimum election timeout must be at least this many times the longest message delay or disk
 * write.
 */
const MARGIN = 10;

/** A request that the leader has appended and not yet committed. */
interface Pending {
  readonly node: NodeId;
  readonly term: number;
  readonly index: number;
  readonly us: Micros;
}

/** Returns the largest connected group of servers that are up and not paused. */
function largestCore(world: WorldView): readonly NodeId[] {
  let largest: readonly NodeId[] = [];
  for (const group of world.groups) {
    const live = group.filter((id) => {
      const node = world.node(id);
      return node.candidate && node.up && !node.paused;
    });
    if (live.length > largest.length) largest = live;
  }
  return largest;
}

/**
 * Returns the reason why this group cannot be expected to keep a leader, or an empty string if it
 * can.
 */
function unfit(world: WorldView, core: readonly NodeId[], voters: readonly NodeId[]): string {
  if (core.length < majorityOf(voters))
    return 'no majority of nodes is up and connected in both directions';
  for (const id of voters) {
    if (!world.node(id).up || world.node(id).paused) continue;
    const isInside = core.includes(id);
    for (const other of core) {
      const there = world.linked(id, other);
      const back = world.linked(other, id);
      if (isInside && id !== other && !(there && back))
        return 'the nodes in the majority are not fully connected';
      if (!isInside && (there || back)) return 'a server outside the majority can still disrupt it';
    }
  }
  return '';
}

/**
 * Returns the state whose configuration is in effect: that of the leader with the highest term or,
 * without a leader, that of the server with the most up-to-date log.
 */
function newest(states: readonly RaftState[]): RaftState | undefined {
  const rank = ({ role, stable: { currentTerm, log } }: RaftState): readonly number[] =>
    role === 'leader' ? [1, currentTerm, 0] : [0, log.chunks.at(-1)?.at(-1)?.term ?? 0, log.length];
  const isHigher = (a: readonly number[], b: readonly number[]): boolean => {
    const place = a.findIndex((one, at) => one !== b[at]);
    return place >= 0 && (a[place] ?? 0) > (b[place] ?? 0);
  };
  return states.length === 0
    ? undefined
    : states.reduce((best, one) => (isHigher(rank(one), rank(best)) ? one : best));
}

/**
 * Like `explainUnstableGroup`, for a cluster whose membership changed or that started with
 * non-members. Returns null for any other cluster.
 */
function unfitMembers(world: WorldView, ids: readonly NodeId[]): string | null {
  const stateOf = (id: NodeId): RaftState => world.node(id).state as RaftState;
  const isStill = ids.every((id) => {
    const { index, voters } = stateOf(id).members;
    return index === 0 && voters.length === ids.length;
  });
  if (isStill) return null;
  const best = newest(ids.filter((id) => world.node(id).up).map(stateOf));
  if (best === undefined) return 'no node is up';
  const { members, commitIndex } = best;
  const { voters, old } = members;
  if (old !== null || members.index > commitIndex) return 'a membership change is in progress';
  /** True for a non-voter that may still request votes. */
  const isRival = (id: NodeId): boolean => {
    if (voters.includes(id) || !world.node(id).up) return false;
    const { members: own, commitIndex: known } = stateOf(id);
    return own.index > known || [...own.voters, ...(own.old ?? [])].includes(id);
  };
  if (ids.some(isRival)) return 'a node does not know that it is no longer a voter';
  const core = largestCore(world).filter((id) => voters.includes(id));
  return unfit(world, core, voters);
}

/** Why a leader cannot bring a wiped voter up to date; empty if there is no such voter. */
function describeLostLog(world: WorldView, ids: readonly NodeId[], { wiped }: Ledger): string {
  if (wiped === 0) return '';
  const stateOf = (id: NodeId): RaftState => world.node(id).state as RaftState;
  const live = ids.filter((id) => world.node(id).up);
  for (const { members, matchIndex } of live.map(stateOf)) {
    const voter = live.find(
      (id) =>
        members.voters.includes(id) &&
        (getOwn(matchIndex, id) ?? 0) > stateOf(id).stable.log.length,
    );
    if (voter !== undefined) {
      return `${voter} lost entries that it had acknowledged, and was not removed and added again`;
    }
  }
  return '';
}

/**
 * Returns the reason why manual control affected the run's timing, or an empty string if it did
 * not.
 */
function tampered(world: WorldView, ledger: Ledger): string {
  if (world.holding.length > 0) return 'events are being held for manual control';
  return ledger.byHand > 0 ? 'messages or timers were controlled manually' : '';
}

/**
 * Returns the timing assumption that failed, or an empty string. Clock jumps do not affect Raft's
 * timers, so they need no assumption.
 */
function tooSlow(params: RaftParams, ledger: Ledger): string {
  const { leastUs, mostUs, beatUs } = pace(params);
  const delay = ledger.delayUsMax;
  if (delay * MARGIN > leastUs) {
    return 'a message took longer than a tenth of the minimum election timeout';
  }
  if (ledger.writeUsMax * MARGIN > leastUs) {
    return 'a disk write took longer than a tenth of the minimum election timeout';
  }
  if (beatUs * 11 + delay * 20 > leastUs * 10) {
    return 'the heartbeat interval is too long for the minimum election timeout';
  }
  // A lease is about a tenth shorter than the timeout, and the reply that renews it may wait for a
  // disk write.
  const isWatched = params.leaderLease || params.checkQuorum;
  if (isWatched && beatUs * 12 + (delay * 2 + ledger.writeUsMax) * 12 > leastUs * 10) {
    return 'the heartbeat interval is too long for the lease or the quorum check';
  }
  if (mostUs - leastUs < 5 * delay) {
    return 'the election timeout range is too narrow to prevent repeated split votes';
  }
  if (params.tickUs !== null && mostUs - leastUs < 3 * params.tickUs) {
    return 'the election timeout range spans too few ticks to prevent repeated split votes';
  }
  if (ledger.fastestPpm * 10 > ledger.slowestPpm * 11) return 'clocks ran at different rates';
  return '';
}

/**
 * Returns the effective timer durations. With ticks, the first of n ticks may occur immediately.
 */
function pace(params: RaftParams): {
  readonly leastUs: Micros;
  readonly mostUs: Micros;
  readonly beatUs: Micros;
} {
  const { electionTimeoutUsMin, electionTimeoutUsMax, heartbeatUs, tickUs } = params;
  if (tickUs === null) {
    return { leastUs: electionTimeoutUsMin, mostUs: electionTimeoutUsMax, beatUs: heartbeatUs };
  }
  const ticks = (us: Micros): number => Math.max(1, Math.round(us / tickUs));
  const least = ticks(electionTimeoutUsMin);
  const most = Math.max(least, ticks(electionTimeoutUsMax) - 1);
  return {
    leastUs: (least - 1) * tickUs,
    mostUs: most * tickUs,
    beatUs: ticks(heartbeatUs) * tickUs,
  };
}

/** True if the step dropped a message although the link and the receiver were up. */
function losesMessage(step: Step): boolean {
  if (step.event.kind !== 'drop' || step.node === null || step.from === null) return false;
  return step.world.node(step.node).up && step.world.linked(step.from, step.node);
}

interface Memory {
  /** The time of the last fault or manual action. */
  readonly quietSince: History<'us', Micros>;
  /** The time at which each node last became the established leader. */
  readonly seated: History<NodeId, Micros>;
  readonly pending: History<'request', Pending>;
  /** The first leadership that ended without any fault. */
  readonly deposed: History<'first', Breach>;
}

/** Tracks the oldest request that a leader has appended but not yet committed. */
function watchRequest({ pending }: Memory, step: Step): void {
  const seen = stepped(step);
  if (seen === null || seen.after.role !== 'leader') return;
  const { node, after } = seen;
  const { currentTerm, log } = after.stable;
  const open = pending.get('request');
  const isDone = open?.node === node && after.commitIndex >= open.index;
  // Terms are not compared here because, after a disk wipe, a new leadership can reuse an old term.
  if (isDone || newLeader(step) !== null) pending.delete('request');
  if (pending.get('request') !== undefined || step.event.kind !== 'request') return;
  if (after.commitIndex >= log.length) return;
  pending.set('request', { node, term: currentTerm, index: log.length, us: step.event.us });
}

/**
 * Returns a violation if an established leader should have committed the pending request by now.
 */
function overdue({ pending }: Memory, world: WorldView, since: Micros): Breach | null {
  const open = pending.get('request');
  if (open === undefined) return null;
  const { node, term, index, us } = open;
  const isSeated = world.seats.some((seat) => seat.node === node && seat.attempt === term);
  const isDone = (world.node(node).state as RaftState).commitIndex >= index;
  const waitedUs = world.us - Math.max(us, since);
  const { electionTimeoutUsMax } = world.params as RaftParams;
  if (!isSeated || isDone || waitedUs <= electionTimeoutUsMax) return null;
  const why = `${node} has still not committed entry ${index} after ${waitedUs / 1000} ms`;
  return { event: world.events - 1, us: world.us, why, nodes: [node] };
}

/** Records the first leader that was deposed although no fault occurred during its leadership. */
function watchReigns(
  memory: Memory,
  step: Step,
  facts: readonly Fact[],
  isFit: (world: WorldView) => boolean,
): void {
  const { quietSince, seated, deposed } = memory;
  const { us } = step.event;
  const { electionTimeoutUsMin } = step.params as RaftParams;
  for (const fact of facts) {
    if (fact.fact === 'seated') seated.set(fact.node, us);
    if (fact.fact !== 'unseated' || fact.why !== 'steppedDown') continue;
    // Until all servers have heard from the new leader, another candidate's requests may still be
    // in flight.
    const from = seated.get(fact.node) ?? us;
    const isSettled = us - from > electionTimeoutUsMin;
    if (!isSettled || (quietSince.get('us') ?? 0) >= from) continue;
    if (deposed.get('first') !== undefined || !isFit(step.world)) continue;
    const ms = (us - from) / 1000;
    const why = `${fact.node} was deposed after ${ms} ms as the leader of term ${fact.attempt}, although no fault occurred in that time`;
    deposed.set('first', breach(step, why, [fact.node]));
  }
}

function isDisturbed(step: Step, facts: readonly Fact[]): boolean {
  if (step.byHand || losesMessage(step)) return true;
  if (facts.length === 0) return false;
  // A pause that ends automatically is not a command, but it still disturbs the run.
  return facts.some(
    (fact) => fact.fact === 'resumed' || (fact.fact === 'command' && fact.effect === 'done'),
  );
}

export const liveness: Property = {
  id: 'R11',
  kind: 'IF',
  liveness: true,
  claim: 'A leader is eventually elected, remains the leader and commits client requests.',
  assumes:
    'A majority of nodes is up and fully connected, no messages are lost or held, and message delays are short.',
  source: 'Raft §5.6: broadcastTime << electionTimeout << MTBF',
  subscribesTo: isEventful,
  start: (run) => {
    /** Every parameter set used so far, since parameters can change during a run. */
    const versions = cell<readonly RaftParams[]>([run.params as RaftParams]);
    const noteParams = (params: object): void => {
      if (versions.now.at(-1) !== params) versions.now = [...versions.now, params as RaftParams];
    };
    const memory: Memory = {
      quietSince: history(),
      seated: history(),
      pending: history(),
      deposed: history(),
    };
    const unfitNow = (world: WorldView): string =>
      unfitMembers(world, world.candidates) ?? unfit(world, largestCore(world), run.candidates);
    const { quietSince, seated, pending, deposed } = memory;
    return remembering([quietSince, seated, pending, deposed, versions], {
      see: (step, facts) => {
        noteParams(step.params);
        if (isDisturbed(step, facts)) quietSince.set('us', step.event.us);
        if (facts.length > 0) watchReigns(memory, step, facts, (world) => unfitNow(world) === '');
        watchRequest(memory, step);
        return null;
      },
      judge: (world, ledger) => {
        const first = deposed.get('first');
        if (first !== undefined) return first;
        if (unfitNow(world) !== '') return null;
        const since = Math.max(ledger.lastFaultUs ?? 0, quietSince.get('us') ?? 0);
        const waitedUs = world.us - since;
        const longest = Math.max(
          ...versions.now.map((one) => Math.max(one.electionTimeoutUsMax, pace(one).mostUs)),
        );
        const patienceUs = TIMEOUTS_TO_ELECT * longest;
        if (world.seats.length === 0 && waitedUs > patienceUs) {
          const why = `there has been no leader for ${waitedUs / 1000} ms, although a majority is up and connected`;
          return { event: world.events - 1, us: world.us, why, nodes: [] };
        }
        return overdue(memory, world, since);
      },
      assumed: (ledger, world): Assumed => {
        const slow = versions.now
          .map((params) => tooSlow(params, ledger))
          .find((why) => why !== '');
        const why =
          unfitNow(world) ||
          describeLostLog(world, run.candidates, ledger) ||
          tampered(world, ledger) ||
          (slow ?? '');
        return { held: why === '', why };
      },
      remark: unfitNow,
    });
  },
};
