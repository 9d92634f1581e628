/**
 * Describes what blocks the cluster: a leader that cannot renew its lease, a stalled disk or, while
 * there is no leader, a missing quorum, an unexpired lease or missing votes. Reads the world at the
 * playhead, because the phrases include countdowns and counts.
 */
import type { Held, NodeId, Phrase, WorldView } from '../engine/protocol';
import type { RunView } from '../session/types';
import { hanging, lacking } from './lacking';
import { firstDue, leftIn } from './left';
import { cutLeader, serversChoose, untaken } from './service';
import { list, phrase, word } from './words';

/** Returns null if there is no specific obstacle to report. */
export function obstacle(run: RunView): Phrase | null {
  const { world } = run;
  if (world.seats.length > 0)
    return sleeper(run) ?? cutLeader(run) ?? stuckDisk(run) ?? unaware(run) ?? underLeader(run);
  if (claimants(world).length > 0) return null;
  const known = lacking(run)?.phrase ?? awaited(run) ?? held(run);
  return (
    known ??
    serversChoose(run) ??
    unawareAsks(run) ??
    votes(run) ??
    stuckDisk(run) ??
    untaken(run) ??
    firstToAsk(run)
  );
}

/** Returns the live candidates that believe they are the leader. */
function claimants(world: WorldView): readonly NodeId[] {
  return world.candidates.filter((id) => world.node(id).belief.leader === id);
}

/** Describes a node that believes it is the leader and is paused in the middle of its work. */
function sleeper({ world, algorithm }: RunView): Phrase | null {
  const node = claimants(world).find((id) => world.node(id).paused);
  const what = node === undefined ? null : (algorithm.face.onWaking?.(world, node) ?? null);
  if (node === undefined || what === null) return null;
  const leader = world.seats.findLast((seat) => seat.node !== node)?.node;
  const values = { node, what: word(what) };
  return leader === undefined
    ? phrase('sleeps', values)
    : phrase('sleepsLed', { ...values, leader });
}

/** Describes a stalled disk, and names the node that believes it is the leader, if any. */
function stuckDisk(run: RunView): Phrase | null {
  const { world } = run;
  const node = hanging(run);
  const [leader, rival] = claimants(world);
  if (node === undefined) {
    if (leader === undefined || rival !== undefined) return null;
    if (world.node(leader).diskStuck) return phrase('hangsSoon', { node: leader });
    const doomed = world.ids.find((id) => world.node(id).up && world.node(id).diskStuck);
    return doomed === undefined ? null : phrase('hangsSoonLed', { node: doomed, leader });
  }
  if (rival !== undefined) return null;
  return leader === undefined ? phrase('hangs', { node }) : phrase('hangsLed', { node, leader });
}

/**
 * Describes a node that is a voter according to its own log but not according to the sole leader's
 * log.
 */
function unaware({ world, algorithm }: RunView): Phrase | null {
  const [leader, rival] = claimants(world);
  if (leader === undefined || rival !== undefined) return null;
  const votes = (id: NodeId, by: NodeId): boolean =>
    algorithm.voters?.(world, by)?.flat().includes(id) ?? true;
  const node = world.candidates.find(
    (id) => world.node(id).up && !votes(id, leader) && votes(id, id),
  );
  return node === undefined ? null : phrase('unaware', { node, leader });
}

/**
 * Describes a node that requests votes while there is no leader, although it is not a voter in the
 * current configuration.
 */
function unawareAsks(run: RunView): Phrase | null {
  const voters = run.algorithm.voters?.(run.world, null)?.flat();
  const asker = voters && tallies(run).find(({ node }) => !voters.includes(node));
  return asker === undefined ? null : phrase('unawareAsks', { node: asker.node });
}

/**
 * Returns the algorithm's or workload's own status text under an undisputed leader. A network
 * partition takes precedence.
 */
function underLeader({ world, algorithm }: RunView): Phrase | null {
  const [leader, rival] = claimants(world);
  if (leader === undefined || rival !== undefined || world.groups.length > 1) return null;
  return world.node(leader).paused ? null : (algorithm.face.underLeader?.(world, leader) ?? null);
}

/**
 * Returns the lease or similar grant that must expire before a new leader can take over. Null if
 * there is none, or if there is a leader.
 */
export function heldNow(run: RunView): Held | null {
  const { world, algorithm } = run;
  if (world.seats.length > 0 || claimants(world).length > 0) return null;
  const found = algorithm.face.heldBy?.(world) ?? null;
  if (found?.endedBy === undefined) return found;
  return run.flights().some(({ message }) => message.type === found.endedBy) ? null : found;
}

function held(run: RunView): Phrase | null {
  const { world } = run;
  const found = heldNow(run);
  const left = leftIn(run, found?.until ?? null);
  if (found === null || left === null) return null;
  const values = { what: word(found.what), left };
  if (found.of === null) return phrase('heldBack', values);
  const key = world.node(found.of).up ? 'held' : 'heldDown';
  return phrase(found.isOld === true ? 'heldOld' : key, { ...values, node: found.of });
}

/** Returns the algorithm's own explanation of what the election is waiting for. */
function awaited(run: RunView): Phrase | null {
  const found = run.algorithm.face.awaits?.(run.world) ?? null;
  if (found?.until === undefined) return found;
  const left = leftIn(run, found.until);
  return left === null ? null : { key: found.key, values: { ...found.values, left } };
}

interface Tally {
  readonly node: NodeId;
  readonly yes: number;
  readonly needed: number;
  readonly silent: readonly NodeId[];
}

/** Returns the vote tally of each live candidate that is requesting votes. */
function tallies({ world, algorithm }: RunView): readonly Tally[] {
  return world.candidates.flatMap((node): readonly Tally[] => {
    const { up, state } = world.node(node);
    if (!up) return [];
    for (const one of algorithm.face.ornaments(state, world, node)) {
      if (one.kind !== 'voters' || one.areVotes !== true) continue;
      const yes = one.voters.filter(({ vote }) => vote === 'yes').length;
      const silent = one.voters.filter(({ vote }) => vote === 'pending').map((voter) => voter.node);
      return [{ node, yes, needed: one.notch, silent }];
    }
    return [];
  });
}

function votes(run: RunView): Phrase | null {
  const { world } = run;
  const all = tallies(run).filter(({ yes, needed }) => yes < needed);
  const [first, second] = all;
  if (first === undefined) return null;
  const { node, yes, needed, silent } = first;
  if (second !== undefined) {
    // During a membership change, candidates may need different numbers of votes.
    if (all.some((one) => one.needed !== needed)) {
      const counts = list(all.map((one) => `${one.node} has ${one.yes} of ${one.needed}`));
      return phrase('votesOfEach', { counts });
    }
    const counts = list(all.map((one) => `${one.node} has ${one.yes}`));
    return phrase('votesOfMany', { needed, counts });
  }
  const values = { node, count: yes, needed };
  const down = silent.filter((id) => !world.node(id).up);
  if (down.length > 0) return phrase('votesDown', { ...values, others: list(down) });
  const unasked = silent.filter((id) => !world.linked(node, id));
  if (unasked.length > 0) return phrase('votesApart', { ...values, others: list(unasked) });
  const unheard = silent.filter((id) => !world.linked(id, node));
  if (unheard.length > 0) return phrase('votesDeaf', { ...values, others: list(unheard) });
  return phrase('votes', values);
}

/**
 * Names the node that will time out first, when no node knows a leader or has started an election.
 */
function firstToAsk(run: RunView): Phrase | null {
  const { world, algorithm } = run;
  const awake = world.candidates.filter((id) => world.node(id).up && !world.node(id).paused);
  const isQuiet = awake.every((id) => {
    const { role, belief } = world.node(id);
    return belief.leader === null && algorithm.face.roles[role]?.glyph === 'plain';
  });
  const first = isQuiet ? firstDue(run, awake, ({ detection }) => detection === true) : null;
  return first && phrase('firstToAsk', first);
}
