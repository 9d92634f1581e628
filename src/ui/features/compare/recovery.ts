/**
 * Determines, up to the playhead, how each compared cluster has recovered from the last fault:
 * whether it has a leader again, how long that took, and whether it can recover at all.
 */
import type { Micros } from '../../../engine/protocol';
import { PATIENCE } from '../../../lab/compare';
import { deadEnd } from '../../../narration/deadEnd';
import { serversOf } from '../../../narration/service';
import { leaderlessSpans, sharedUs } from '../../../session/leaderless';
import type { RunView } from '../../../session/types';
import { hasStarted } from './figures';
import { findViolatedProperty, hasSplitAuthority, hasViolatedSafety } from './safety';

/**
 * `steady`: it has kept its leader. `without`: it has been leaderless for `us`. `again`: it has a
 * leader again after `us`. `never`: it will not recover unaided. `split`: several leaders can act.
 */
export interface Recovery {
  readonly state: 'steady' | 'without' | 'again' | 'never' | 'split';
  readonly us: Micros;
  /** The periods without a leader since the comparison began, and their total, which the table shows. */
  readonly outages: number;
  readonly totalUs: Micros;
  readonly isUnsafe: boolean;
  /** The ID of a violated safety property, if there is one. */
  readonly violated: string | undefined;
  /**
   * The part of `us` before any node started an election. Null if none has yet, or if a service
   * chooses the leader.
   */
  readonly soughtUs: Micros | null;
  /**
   * True if a coordination service chooses the leader, by waiting until the old leader can no
   * longer act.
   */
  readonly isServed: boolean;
}

const SEEKING: readonly (string | undefined)[] = ['hand', 'electing', 'waiting'];

/**
 * Returns the time from `fromUs` until a node first started an election, or null if none has by the
 * playhead.
 */
function soughtAfter({ facts, algorithm, playhead }: RunView, fromUs: Micros): Micros | null {
  const { roles } = algorithm.face;
  const first = facts.find(
    (one) =>
      one.us >= fromUs &&
      one.event < playhead.event &&
      one.fact === 'role' &&
      SEEKING.includes(roles[one.role]?.glyph),
  );
  return first === undefined ? null : first.us - fromUs;
}

/** Repairs are not faults, so they do not reset an earlier recovery. */
const MENDING: readonly string[] = ['restart', 'resume', 'heal', 'join', 'unblock'];

/**
 * Returns the time of the last applied command that passes `counts`, or null. A timed pause counts
 * at its end.
 */
function lastDeedUs(
  runs: readonly RunView[],
  counts: (deed: string) => boolean = () => true,
): Micros | null {
  const times = runs.flatMap(({ commands, playhead }) =>
    commands.flatMap(({ command, outcome }) => {
      const isDone = outcome?.effect === 'done' && outcome.event < playhead.event;
      if (!isDone || !counts(command.do)) return [];
      const pauseMs = command.do === 'pause' ? (command.forMs ?? 0) : 0;
      return [outcome.us + 1000 * pauseMs];
    }),
  );
  return times.length === 0 ? null : Math.max(...times);
}

const noticedUs = (runs: readonly RunView[]): Micros =>
  Math.max(...runs.map(({ algorithm, params }) => algorithm.face.periods(params).detectionUs));

/** The time after which a leaderless cluster is considered unable to recover. */
const hopelessUs = (runs: readonly RunView[], deedUs: Micros): Micros =>
  deedUs + PATIENCE * noticedUs(runs);

/** True if there is no leader, and there will be none unless the user intervenes. */
function isStuck(run: RunView): boolean {
  const way = run.world.seats.length > 0 ? undefined : deadEnd(run)?.wayOn;
  return way !== undefined && way !== 'replay' && way !== 'unhold';
}

export function recoveries(runs: readonly RunView[], ledUs: Micros): readonly Recovery[] {
  const harmUs = lastDeedUs(runs, (deed) => deed !== 'request' && !MENDING.includes(deed)) ?? 0;
  const hopeUs = hopelessUs(runs, lastDeedUs(runs) ?? Infinity);
  return runs.map((run): Recovery => {
    const { reigns, playhead, world } = run;
    const { us: now } = playhead;
    const known = reigns
      .filter(({ fromUs, toUs }) => fromUs < now && toUs !== fromUs)
      .map(({ fromUs, toUs }) => ({ fromUs, toUs: toUs !== null && toUs <= now ? toUs : null }));
    const spans = leaderlessSpans(known, now).filter(({ toUs }) => toUs > ledUs);
    const last = spans.at(-1);
    const isLed = world.seats.length > 0;
    const isServed = serversOf(run).length > 0;
    const none = {
      us: 0,
      soughtUs: null,
      isServed,
      outages: spans.length,
      totalUs: sharedUs(spans, ledUs, now),
      isUnsafe: hasViolatedSafety(run),
      violated: findViolatedProperty(run),
    };
    if (!hasStarted(run, ledUs)) return { ...none, state: 'steady' };
    if (hasSplitAuthority(run)) return { ...none, state: 'split' };
    if (last === undefined) return { ...none, state: isLed ? 'steady' : 'without' };
    const us = last.toUs - Math.max(last.fromUs, ledUs);
    const found = { ...none, us, soughtUs: isServed ? null : soughtAfter(run, last.fromUs) };
    if (isLed) return { ...found, state: last.toUs >= harmUs ? 'again' : 'steady' };
    return { ...found, state: now >= hopeUs || isStuck(run) ? 'never' : 'without' };
  });
}

/**
 * True if there is exactly one leader, no other node claims to lead, and no election is in
 * progress.
 */
function isCalm({ world, playhead, elections }: RunView): boolean {
  if (world.seats.length !== 1) return false;
  const last = elections.findLast(({ startEvent }) => startEvent < playhead.event);
  const isOpen = last !== undefined && (last.endEvent === null || last.endEvent >= playhead.event);
  const believers = world.candidates.filter((id) => {
    const { up, belief } = world.node(id);
    return up && belief.leader === id;
  });
  return !isOpen && believers.length <= 1;
}

/**
 * True once every cluster has recovered from the last command or cannot. An undetected fault looks
 * stable, so this waits at least the longest detection time.
 */
export function isOver(runs: readonly RunView[]): boolean {
  const deedUs = lastDeedUs(runs);
  const now = runs[0]?.playhead.us ?? 0;
  if (deedUs === null || now < deedUs + noticedUs(runs)) return false;
  if (now >= hopelessUs(runs, deedUs)) return true;
  return runs.every((run) => isCalm(run) || isStuck(run));
}

/** For each cluster, whether it recovered safely with less downtime than any other, as the table shows it. */
export function firstOf(all: readonly Recovery[]): readonly boolean[] {
  const isLost = all.every(({ state }) => state !== 'steady');
  // An outage that is still going on loses a tie.
  const times = all.map(
    ({ state, totalUs }) =>
      Math.round(totalUs / 1000) + (state === 'without' || state === 'never' ? 0.5 : 0),
  );
  const least = Math.min(...times);
  const isAlone = times.filter((ms) => ms === least).length === 1;
  return all.map(
    ({ state, isUnsafe }, at) =>
      isLost && isAlone && times[at] === least && state === 'again' && !isUnsafe,
  );
}
