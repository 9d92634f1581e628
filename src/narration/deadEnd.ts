/**
 * Detects dead ends, where the cluster cannot elect a leader by itself or the run cannot continue,
 * and suggests one remedy. Reads the run at its playhead. A fault that a scheduled command will
 * repair is not a dead end.
 */
import type { NodeId, Phrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { chronicleOf } from './chronicle';
import type { DeadEnd } from './lacking';
import { hanging, lacking, lastToFall } from './lacking';
import { leadsBy } from './standing';
import { isRoutine } from './story';
import { list, phrase } from './words';

export type { DeadEnd } from './lacking';

/** Number of failed attempts within one election after which the election counts as a dead end. */
export const TRIES_MANY = 8;

/** Commands that repair a fault. While one is still scheduled, the cluster is not stuck. */
const MENDING: ReadonlySet<string> = new Set(['restart', 'resume', 'heal', 'join', 'unblock']);

/** Returns the dead end at the playhead, or null if the cluster may still recover. */
export function deadEnd(run: RunView): DeadEnd | null {
  return over(run) ?? stuck(run);
}

/** Returns true if the dead end is only the scenario reaching its end time. */
export const isOver = (end: DeadEnd): boolean => end.phrase.key === phrase('endUntil').key;

function over(run: RunView): DeadEnd | null {
  const { ended, playhead, trace } = run;
  if (ended === null || playhead.event < trace.length) return null;
  switch (ended.reason) {
    case 'until':
      if (playhead.us < ended.us) return null;
      return { phrase: phrase('endUntil'), wayOn: 'replay' };
    case 'quiet':
      return stuck(run) ?? waitsFor(run) ?? { phrase: lasting(run), wayOn: 'replay' };
    case 'held': {
      // Held events of a node that has since crashed will never happen, even if released.
      const waits = run.pending().some(({ held }) => held);
      const way = waits ? null : stuck(run);
      return way ?? { phrase: phrase('endHeld'), wayOn: 'unhold' };
    }
    case 'guardInstant':
      return { phrase: phrase('endGuardInstant'), wayOn: 'newSeed' };
    case 'guardEvents':
      return { phrase: phrase('endGuardEvents'), wayOn: 'newSeed' };
    case 'guardMessages':
      return { phrase: phrase('endGuardMessages'), wayOn: 'newSeed' };
    case 'error':
      return { phrase: phrase('endError', { detail: ended.detail }), wayOn: 'newSeed' };
  }
}

/**
 * Detects that there is no leader because the nodes are waiting for a crashed node, a cut link or a
 * stalled disk.
 */
function waitsFor(run: RunView): DeadEnd | null {
  const { world, algorithm } = run;
  const { candidates } = world;
  if (candidates.some((id) => world.node(id).belief.leader === id)) return null;
  const node = lastToFall(run, downOf(run));
  if (node !== null) {
    const own = algorithm.face.awaits?.(world);
    if (own?.values?.['node'] === node && !own.until)
      return { phrase: own, wayOn: 'restart', node };
    const isRing = algorithm.face.layout === 'ring';
    const key = isRing ? 'endRingBroken' : 'endAnswerLost';
    return { phrase: phrase(key, { node }), wayOn: 'restart', node };
  }
  return isCut(world) ? { phrase: phrase('endLinkLost'), wayOn: 'heal' } : stuckDisk(run);
}

function stuckDisk(run: RunView): DeadEnd | null {
  const node = hanging(run);
  return node === undefined
    ? null
    : { phrase: phrase('endDisk', { node }), wayOn: 'freeDisk', node };
}

/**
 * Describes a run with no events left, in which the current leaders are final, even if there are
 * several.
 */
function lasting(run: RunView): Phrase {
  const { world } = run;
  const { candidates, seats } = world;
  const leaders = candidates.filter((id) => world.node(id).belief.leader === id);
  const [node, other] = leaders;
  if (node === undefined) return phrase('endQuiet');
  if (leaders.length > 2) return phrase('endQuietMany', { nodes: list(leaders) });
  if (other !== undefined) return phrase('endQuietTwo', { node, other });
  const isSeated = seats.some((seat) => seat.node === node);
  return isSeated ? leadsBy(run, 'endQuietLed', node) : phrase('endQuietBelieved', { node });
}

function stuck(run: RunView): DeadEnd | null {
  const { world } = run;
  if (mendsByItself(run)) return null;
  if (world.seats.length > 0) return stranded(run);
  const { candidates } = world;
  const live = candidates.filter((id) => world.node(id).up);
  const node = lastToFall(run, downOf(run));
  if (live.length === 0 && node !== null) {
    return { phrase: phrase('endAllDown', { node }), wayOn: 'restart', node };
  }
  const awake = live.filter((id) => !world.node(id).paused);
  const asleep = live.find((id) => world.node(id).paused);
  if (awake.length === 0 && asleep !== undefined) {
    return { phrase: phrase('endAllPaused'), wayOn: 'resume', node: asleep };
  }
  return lacking(run) ?? endless(run);
}

/** Returns true if the link between any two candidates is down. */
function isCut({ candidates, linked }: RunView['world']): boolean {
  return candidates.some((a) => candidates.some((b) => a !== b && !linked(a, b)));
}

/**
 * Detects that there is a leader but some nodes will never learn of it by themselves. The
 * algorithm's presentation supplies the reason.
 */
function stranded(run: RunView): DeadEnd | null {
  const { world, algorithm } = run;
  const tell = algorithm.face.stranded;
  if (tell === undefined) return null;
  const [leader, other] = world.candidates.filter((id) => world.node(id).belief.leader === id);
  if (leader === undefined || other !== undefined) return null;
  const isUnderWay = run.flights().some(({ message }) => !isRoutine(run, message));
  return isUnderWay ? null : tell(world, leader);
}

function downOf({ world }: RunView): readonly NodeId[] {
  return world.candidates.filter((id) => !world.node(id).up);
}

/**
 * Returns true if a scheduled command will repair a fault, or a timed pause is still due to end.
 */
function mendsByItself(run: RunView): boolean {
  const { event, us } = run.playhead;
  return run.commands.some(({ command, outcome, us: dueUs }) => {
    const isToCome = outcome === null ? dueUs >= us : outcome.event >= event;
    if (isToCome) return outcome?.effect !== 'missed' && MENDING.has(command.do);
    if (command.do !== 'pause' || command.forMs === undefined || outcome === null) return false;
    const isPaused = outcome.targets.some((id) => run.world.node(id).paused);
    return isPaused && outcome.us + Math.round(command.forMs * 1000) >= us;
  });
}

/**
 * Detects an election with too many failed attempts. A split vote is reported only if the attempts
 * show one. Otherwise randomness is blamed last, because a new seed cannot fix a crashed node, a
 * stalled disk, a cut link or a blocked message type.
 */
function endless(run: RunView): DeadEnd | null {
  const { world } = run;
  const { event } = run.playhead;
  const open = run.elections.findLast(({ startEvent }) => startEvent < event);
  if (open === undefined || (open.endEvent !== null && open.endEvent < event)) return null;
  // Count only the attempts made since the last repair.
  const mended = run.commands.findLast(
    ({ command, outcome }) =>
      MENDING.has(command.do) && outcome?.effect !== 'missed' && (outcome?.event ?? event) < event,
  );
  const from = Math.max(open.startEvent, mended?.outcome?.event ?? 0);
  const { most, rounds, contested } = triesIn(run, from, event);
  const byMajority = run.algorithm.mandate === 'majority';
  // Without majority voting, many nodes normally start attempts at once, so count attempts per
  // node.
  const count = byMajority ? rounds : most;
  if (count < TRIES_MANY) return null;
  if (isCut(world)) return { phrase: phrase('endTriesCut', { count }), wayOn: 'heal' };
  const { blocked } = chronicleOf(run).rules.after(event);
  if (blocked.length > 0) return { phrase: phrase('endTriesBlocked', { count }), wayOn: 'unblock' };
  const disk = stuckDisk(run);
  if (disk !== null) return disk;
  // Every attempt had several candidates, so the cause is randomness even if some nodes are down.
  if (byMajority && contested === rounds) {
    return { phrase: phrase('endSplitVotes', { count }), wayOn: 'newSeed' };
  }
  const down = downOf(run);
  const node = lastToFall(run, down);
  if (node === null) return { phrase: phrase('endTries', { count }), wayOn: 'newSeed' };
  const said = phrase('endTriesDown', { count, missing: list(down) });
  return { phrase: said, wayOn: 'restart', node };
}

/**
 * Counts the attempts in events [from, to): the most by one node, the distinct attempts, and those
 * started by more than one node.
 */
function triesIn(
  run: RunView,
  from: number,
  to: number,
): { readonly most: number; readonly rounds: number; readonly contested: number } {
  const byNode = new Map<NodeId, number>();
  const byKey = new Map<number, number>();
  let most = 0;
  for (const fact of chronicleOf(run).factsIn(from, to)) {
    if (fact.fact !== 'attempt') continue;
    const count = (byNode.get(fact.node) ?? 0) + 1;
    byNode.set(fact.node, count);
    most = Math.max(most, count);
    byKey.set(fact.key, (byKey.get(fact.key) ?? 0) + 1);
  }
  const contested = [...byKey.values()].filter((nodes) => nodes > 1).length;
  return { most, rounds: byKey.size, contested };
}
