/**
 * Determines, up to the playhead, how each compared cluster has recovered from the last fault:
 * whether it has a leader again, how long that took, and whether it can recover at all.
 */
import type { Micros } from '../../../engine/protocol';
import { MAX_RECOVERY_WAIT_IN_DETECTION_TIMES } from '../../../lab/clusterComparison';
import { findWhyRunIsStuck, REPAIR_COMMANDS } from '../../../narration/stuckClusterDetection';
import { getCoordinationServers } from '../../../narration/coordinationServiceCaptions';
import type { TimeSpan } from '../../../measure/statusHistory';
import { findLeaderlessSpans, sumSpansInRange } from '../../../measure/released/leaderlessTime';
import { getDetectionUs } from '../../../session/detectionTime';
import { mayCutOffLeaseholder } from '../../../session/downtimeNotes';
import type { RunView } from '../../../session/types';
import { haveAllClustersHadLeader } from './comparisonMetrics';
import {
  findViolatedProperty,
  hasTwoEffectiveLeaders,
  hasViolatedSafety,
} from '../../../session/safetyViolations';
import type { UnavailableLeader } from './unavailableLeader';
import { findUnavailableLeader, listUnavailableLeaderTimes } from './unavailableLeader';

/**
 * A cluster's recovery status. `steady`: it kept its leader. `without`: it has had no leader for
 * `us` microseconds. `again`: it regained a leader after `us` microseconds. `never`: it will not
 * recover unaided. `split`: several leaders can act.
 */
export interface LeaderRecoveryStatus {
  readonly state: 'steady' | 'without' | 'again' | 'never' | 'split';
  readonly us: Micros;
  /** The number of periods without a leader since the comparison began. */
  readonly outages: number;
  readonly totalUs: Micros;
  /** How long the leader stayed established after a pause or a cut, before the last outage. */
  readonly heldUs: Micros;
  readonly unavailable: UnavailableLeader | null;
  readonly isUnsafe: boolean;
  /** A violated safety property, if there is one. */
  readonly violated: ReturnType<typeof findViolatedProperty>;
  /**
   * The time without a leader before any node started an election. Null if no node has started one
   * yet, or if a coordination service chooses the leader.
   */
  readonly soughtUs: Micros | null;
  /**
   * True if a coordination service chooses the leader, by waiting until the old leader can no
   * longer act.
   */
  readonly isServed: boolean;
}

const ELECTING_GLYPHS: readonly (string | undefined)[] = ['hand', 'electing', 'waiting'];

/** Returns how far into an outage a node was first in an election, or null if none has been by the playhead. */
function getTimeToFirstElection(
  { facts, algorithm, playhead }: RunView,
  { fromUs, toUs }: TimeSpan,
): Micros | null {
  const { roles, leadsBy } = algorithm.presentation;
  // Where the leader holds a lease, a node waits for that lease, not for an election's result.
  const glyphs = ELECTING_GLYPHS.filter((glyph) => glyph !== 'waiting' || leadsBy === undefined);
  const electing = new Set<string>();
  for (const one of facts) {
    if (one.event >= playhead.event || one.us > toUs) break;
    if (one.us > fromUs && electing.size > 0) break;
    if (one.fact === 'role' && glyphs.includes(roles[one.role]?.glyph)) {
      if (one.us >= fromUs) return one.us - fromUs;
      electing.add(one.node);
    } else if (one.fact === 'role' || one.fact === 'crashed') electing.delete(one.node);
  }
  return electing.size > 0 ? 0 : null;
}

const listAppliedCommands = ({ commands, playhead }: RunView): RunView['commands'] =>
  commands.flatMap((one) =>
    one.outcome?.effect === 'done' && one.outcome.event < playhead.event
      ? { ...one, us: one.outcome.us }
      : [],
  );

const listAppliedFaults = (run: RunView): RunView['commands'] =>
  listAppliedCommands(run).filter(
    ({ command }) => command.do !== 'request' && !REPAIR_COMMANDS.has(command.do),
  );

/** Returns the time of the last applied command, or null if there is none. A timed pause counts at its end. */
function getLastCommandUs(runs: readonly RunView[]): Micros | null {
  const times = runs
    .flatMap(listAppliedCommands)
    .map(({ command, us }) => us + (command.do === 'pause' ? 1000 * (command.forMs ?? 0) : 0));
  return times.length === 0 ? null : Math.max(...times);
}

function getHeldUs(run: RunView, outage: TimeSpan): Micros {
  const { algorithm, leadershipPeriods } = run;
  const period = leadershipPeriods.findLast(
    ({ fromUs, toUs }) => fromUs < outage.fromUs && (toUs ?? Infinity) >= outage.fromUs,
  );
  if (period === undefined) return 0;
  const fault = listAppliedFaults(run)
    .filter(({ us }) => us >= period.fromUs && us <= outage.fromUs)
    .toSorted((a, b) => a.us - b.us)
    .at(-1);
  if (fault === undefined) return 0;
  const isHeld =
    mayCutOffLeaseholder(algorithm, fault.command) ||
    listUnavailableLeaderTimes(run).includes(fault.us);
  return isHeld ? outage.fromUs - fault.us : 0;
}

/** If the leader has directly replaced an unavailable one, returns that instant as an outage of no length. */
function findHandover(
  run: RunView,
  periods: readonly { readonly fromUs: Micros; readonly toUs: Micros | null }[],
): TimeSpan | undefined {
  const current = periods.at(-1);
  if (current?.toUs !== null) return undefined;
  const instant = { fromUs: current.fromUs, toUs: current.fromUs };
  return getHeldUs(run, instant) > 0 ? instant : undefined;
}

const getMaxDetectionUs = (runs: readonly RunView[]): Micros =>
  Math.max(...runs.map(getDetectionUs));

/** The time after which a leaderless cluster is considered unable to recover. */
const getGiveUpUs = (runs: readonly RunView[], commandUs: Micros): Micros =>
  commandUs + MAX_RECOVERY_WAIT_IN_DETECTION_TIMES * getMaxDetectionUs(runs);

/** True if there is no leader, and there will be none unless the user intervenes. */
function isStuck(run: RunView): boolean {
  const remedy = run.world.leaderships.length > 0 ? undefined : findWhyRunIsStuck(run)?.remedy;
  return remedy !== undefined && remedy !== 'replay' && remedy !== 'unhold';
}

export function computeLeaderRecoveries(
  runs: readonly RunView[],
  ledUs: Micros,
): readonly LeaderRecoveryStatus[] {
  const lastFaultUs = Math.max(0, ...runs.flatMap(listAppliedFaults).map(({ us }) => us));
  const giveUpUs = getGiveUpUs(runs, getLastCommandUs(runs) ?? Infinity);
  return runs.map((run): LeaderRecoveryStatus => {
    const { leadershipPeriods, playhead, world } = run;
    const { us: now } = playhead;
    const known = leadershipPeriods
      .filter(({ fromUs, toUs }) => fromUs < now && toUs !== fromUs)
      .map(({ fromUs, toUs }) => ({ fromUs, toUs: toUs !== null && toUs <= now ? toUs : null }));
    const spans = findLeaderlessSpans(known, now).filter(({ toUs }) => toUs > ledUs);
    const hasLeader = world.leaderships.length > 0;
    // An outage that begins in this instant has no length yet.
    if (!hasLeader && spans.at(-1)?.toUs !== now) spans.push({ fromUs: now, toUs: now });
    const last = findHandover(run, known) ?? spans.at(-1);
    const isServed = getCoordinationServers(run).length > 0;
    const base = {
      us: 0,
      heldUs: 0,
      soughtUs: null,
      isServed,
      unavailable: findUnavailableLeader(run),
      outages: spans.length,
      totalUs: sumSpansInRange(spans, ledUs, now),
      isUnsafe: hasViolatedSafety(run),
      violated: findViolatedProperty(run),
    };
    if (!haveAllClustersHadLeader(run, ledUs)) return { ...base, state: 'steady' };
    if (hasTwoEffectiveLeaders(run)) return { ...base, state: 'split' };
    if (last === undefined) return { ...base, state: 'steady' };
    const outage = { fromUs: Math.max(last.fromUs, ledUs), toUs: last.toUs };
    const found = {
      ...base,
      us: outage.toUs - outage.fromUs,
      heldUs: getHeldUs(run, last),
      soughtUs: isServed ? null : getTimeToFirstElection(run, outage),
    };
    if (hasLeader) return { ...found, state: last.toUs >= lastFaultUs ? 'again' : 'steady' };
    return { ...found, state: now >= giveUpUs || isStuck(run) ? 'never' : 'without' };
  });
}

/**
 * True if there is exactly one leader, no other node claims to lead, and no election is in
 * progress.
 */
function isStable({ world, playhead, elections }: RunView): boolean {
  if (world.leaderships.length !== 1) return false;
  const last = elections.findLast(({ startEvent }) => startEvent < playhead.event);
  const isOpen = last !== undefined && (last.endEvent === null || last.endEvent >= playhead.event);
  const believers = world.candidates.filter((id) => {
    const { up, belief } = world.node(id);
    return up && belief.leader === id;
  });
  return !isOpen && believers.length <= 1;
}

/**
 * True once every cluster has either recovered from the last command or cannot recover. Waits at
 * least the longest failure detection time, because a cluster with an undetected fault looks
 * stable.
 */
export function haveAllClustersSettled(runs: readonly RunView[]): boolean {
  const commandUs = getLastCommandUs(runs);
  const now = runs[0]?.playhead.us ?? 0;
  if (commandUs === null || now < commandUs + getMaxDetectionUs(runs)) return false;
  if (now >= getGiveUpUs(runs, commandUs)) return true;
  return runs.every((run) => isStable(run) || isStuck(run));
}

/** For each cluster, whether it recovered safely and first or, after several outages, with the least downtime. */
export function getFastestRecoveryFlags(all: readonly LeaderRecoveryStatus[]): readonly boolean[] {
  const didAllLoseLeader = all.every(({ state }) => state !== 'steady');
  // A total leaves out the time with an unavailable leader, so it cannot be ranked.
  const isComparable =
    all.every(({ us, totalUs }) => us === totalUs) || all.every(({ heldUs }) => heldUs === 0);
  // On equal downtime, a cluster that is still without a leader ranks behind one that has
  // recovered.
  const times = all.map(
    ({ state, totalUs, heldUs }) =>
      Math.round((totalUs + heldUs) / 1000) + (state === 'without' || state === 'never' ? 0.5 : 0),
  );
  const min = Math.min(...times);
  const isUnique = times.filter((ms) => ms === min).length === 1;
  return all.map(
    ({ state, isUnsafe, unavailable }, at) =>
      didAllLoseLeader &&
      isComparable &&
      isUnique &&
      times[at] === min &&
      state === 'again' &&
      unavailable === null &&
      !isUnsafe,
  );
}
