/**
 * Detects that no leader can be elected because a majority of the voters, or of the servers that
 * grant leadership, is unavailable. Reports the missing nodes and a remedy, based on the world at
 * the playhead.
 */
import type { NodeId, Phrase, VoterGroups } from '../engine/protocol';
import type { RunView } from '../session/types';
import { canTalk, serversOf } from './service';
import { list, phrase } from './words';
import type { Values } from './words';

export type WayOn =
  | ('restart' | 'resume' | 'timeout' | 'freeDisk')
  | ('heal' | 'unblock' | 'unhold' | 'newSeed' | 'replay');

export interface DeadEnd {
  readonly phrase: Phrase;
  readonly wayOn: WayOn;
  /**
   * The node that the remedy applies to: the one to restart, resume, time out, or whose disk is
   * stalled.
   */
  readonly node?: NodeId;
}

/**
 * Returns the dead end caused by a missing quorum, or null if enough nodes are available. Call only
 * when there is no established leader.
 */
export function lacking(run: RunView): DeadEnd | null {
  const { algorithm } = run;
  const byMajority = algorithm.mandate === 'majority' || algorithm.quorum === true;
  return (byMajority ? fewNodes(run) : null) ?? fewServers(run);
}

/** A group of nodes that decides by majority, split by availability. */
interface Assembly {
  readonly total: number;
  readonly needed: number;
  readonly down: readonly NodeId[];
  readonly live: readonly NodeId[];
  readonly paused: readonly NodeId[];
}

function assembly({ world }: RunView, ids: readonly NodeId[]): Assembly {
  const live = ids.filter((id) => world.node(id).up);
  return {
    total: ids.length,
    needed: Math.floor(ids.length / 2) + 1,
    down: ids.filter((id) => !world.node(id).up),
    live,
    paused: live.filter((id) => world.node(id).paused),
  };
}

/** Returns a candidate that believes it is the leader, unaware that the quorum is missing. */
function believer({ world }: RunView): NodeId | undefined {
  return world.candidates.find((id) => world.node(id).belief.leader === id);
}

/**
 * Checks the quorum when the membership has changed or some nodes are not voters. These phrases
 * give no counts.
 */
function fewVoters(run: RunView, groups: VoterGroups): DeadEnd | null {
  for (const group of groups) {
    const { needed, down, live, paused } = assembly(run, group);
    const node = lastToFall(run, down);
    if (live.length < needed && node !== null) {
      const said = phrase('endVotersDown', { missing: list(down) });
      return { phrase: said, wayOn: 'restart', node };
    }
    const [asleep] = paused;
    if (live.length - paused.length < needed && asleep !== undefined) {
      const said = phrase('endVotersPaused', { missing: list(paused) });
      return { phrase: said, wayOn: 'resume', node: asleep };
    }
    if (!hasMeeting(run, live, needed)) return { phrase: phrase('endVotersCut'), wayOn: 'heal' };
  }
  return null;
}

function fewNodes(run: RunView): DeadEnd | null {
  const groups = run.algorithm.voters?.(run.world, null) ?? null;
  if (groups !== null) return fewVoters(run, groups);
  const { total, needed, down, live, paused } = assembly(run, run.world.candidates);
  const node = lastToFall(run, down);
  const leader = believer(run);
  const told = (key: string, values: Values): Phrase =>
    leader === undefined ? phrase(key, values) : phrase(`${key}Led`, { ...values, leader });
  if (live.length < needed && node !== null) {
    const values = { count: live.length, total, needed, missing: list(down) };
    const none =
      total === 1 ? phrase('endServerDown', { node }) : phrase('endNodesDown', { total });
    return {
      phrase: live.length === 0 ? none : told('endMajorityDown', values),
      wayOn: 'restart',
      node,
    };
  }
  const [asleep] = paused;
  const awake = live.length - paused.length;
  if (awake < needed && asleep !== undefined) {
    const values = { count: awake, total, needed, missing: list([...down, ...paused]) };
    return { phrase: told('endMajorityPaused', values), wayOn: 'resume', node: asleep };
  }
  if (hasMeeting(run, live, needed)) return null;
  const said =
    down.length > 0 && leader === undefined
      ? phrase('endMajorityCutDown', { needed, total, missing: list(down) })
      : told('endMajorityCut', { needed, total });
  return { phrase: said, wayOn: 'heal' };
}

/**
 * Returns true if some live node is connected in both directions to `needed` live nodes, including
 * itself.
 */
function hasMeeting(run: RunView, live: readonly NodeId[], needed: number): boolean {
  return live.some((id) => live.filter((to) => canTalk(run, id, to)).length >= needed);
}

function fewServers(run: RunView): DeadEnd | null {
  const { world } = run;
  const ids = serversOf(run);
  if (ids.length === 0) return null;
  const { total, needed, down, live, paused } = assembly(run, ids);
  const leader = believer(run);
  const told = (key: string, values: Values = {}): Phrase =>
    leader === undefined ? phrase(key, values) : phrase(`${key}Led`, { ...values, leader });
  const node = lastToFall(run, down);
  if (live.length < needed && node !== null) {
    const many = { count: live.length, total, needed, missing: list(down) };
    const key = live.length === 0 ? 'endServersGone' : 'endServersDown';
    const said = total === 1 ? told('endServerDown', { node }) : told(key, many);
    return { phrase: said, wayOn: 'restart', node };
  }
  const [asleep] = paused;
  if (live.length - paused.length < needed && asleep !== undefined) {
    return { phrase: told('endServerPaused', { node: asleep }), wayOn: 'resume', node: asleep };
  }
  if (!hasMeeting(run, live, needed)) return { phrase: told('endServersTorn'), wayOn: 'heal' };
  const { candidates } = world;
  const isReached = candidates.some((id) => live.some((server) => canTalk(run, id, server)));
  if (isReached || !candidates.some((id) => world.node(id).up)) return null;
  return { phrase: told('endServersCut'), wayOn: 'heal' };
}

/** Returns the first node that is blocked on a write to a stalled disk. */
export function hanging({ world }: RunView): NodeId | undefined {
  return world.ids.find((id) => world.node(id).writingUntilUs === Infinity);
}

/** Returns the node in `down` that crashed most recently, or null if `down` is empty. */
export function lastToFall(run: RunView, down: readonly NodeId[]): NodeId | null {
  for (let i = run.facts.length - 1; i >= 0 && down.length > 0; i--) {
    const fact = run.facts[i];
    if (fact === undefined || fact.event >= run.playhead.event) continue;
    if (fact.fact === 'crashed' && down.includes(fact.node)) return fact.node;
  }
  return down.at(-1) ?? null;
}
