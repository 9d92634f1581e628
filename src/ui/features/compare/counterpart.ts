/**
 * Translates a command from one compared cluster to another. The leader maps to the leader, a
 * crashed node to a crashed node, and other nodes by ID.
 */
import type { NodeId, WorldView } from '../../../engine/protocol';
import type { Deed, Target, Targets } from '../../../scenario/types';
import type { RunView } from '../../../session/types';
import { leaderNow, takesRequests } from '../../state/player/interventions';

type Standing = 'leads' | 'down' | 'paused' | 'up';

function standingsOf(world: WorldView): ReadonlyMap<NodeId, Standing> {
  const leader = leaderNow(world);
  return new Map(
    world.candidates.map((id) => {
      const { up, paused } = world.node(id);
      return [id, id === leader ? 'leads' : !up ? 'down' : paused ? 'paused' : 'up'];
    }),
  );
}

/** Returns the node in `to` that corresponds to `node` in `from`, or null if there is none. */
export function counterpartOf(node: NodeId, from: WorldView, to: WorldView): NodeId | null {
  const [here, there] = [standingsOf(from), standingsOf(to)];
  const standing = here.get(node);
  // A non-candidate only maps to a node with the same ID and kind.
  if (standing === undefined) {
    const isSame = to.ids.includes(node) && from.node(node).kind === to.node(node).kind;
    return isSame ? node : null;
  }
  if (there.get(node) === standing) return node;
  /** Returns the nodes that have this status in one cluster but not in the other. */
  const unmatched = (
    all: ReadonlyMap<NodeId, Standing>,
    others: ReadonlyMap<NodeId, Standing>,
  ): readonly NodeId[] =>
    [...all.keys()].filter((id) => all.get(id) === standing && others.get(id) !== standing);
  const place = unmatched(here, there).indexOf(node);
  return unmatched(there, here)[place] ?? (there.has(node) ? node : null);
}

const ROLES: readonly Target[] = ['leader', 'follower', 'any', 'crashed', 'rest'];

interface Naming {
  /** Maps every target. Returns null if any has no counterpart. */
  readonly all: (targets: Targets) => Targets | null;
  /** Maps the targets that have a counterpart and drops the rest. */
  readonly some: (targets: readonly Target[]) => readonly Target[];
}

function namingOf(from: WorldView, to: WorldView): Naming {
  const one = (target: Target): Target | null => {
    if (ROLES.includes(target)) return target;
    return target === 'store-leader' ? null : counterpartOf(target, from, to);
  };
  const some: Naming['some'] = (targets) =>
    targets.map(one).filter((target): target is Target => target !== null);
  const all: Naming['all'] = (targets) => {
    if (typeof targets === 'string') return one(targets);
    const found = some(targets);
    return found.length === targets.length ? found : null;
  };
  return { all, some };
}

/**
 * Returns null if the command's target has no equivalent, such as a message in flight or an
 * algorithm-specific timer or parameter.
 */
export function sameDeed(deed: Deed, from: RunView, to: RunView): Deed | null {
  const { all, some } = namingOf(from.world, to.world);
  switch (deed.do) {
    case 'heal':
      return deed;
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'wipe':
    case 'clock':
    case 'timeout':
    case 'request': {
      if (deed.do === 'timeout' && deed.timer !== undefined) return null;
      if (deed.do === 'request' && !takesRequests(to)) return null;
      const node = all(deed.node);
      return node === null ? null : { ...deed, node };
    }
    case 'partition': {
      const groups = deed.groups.map(some).filter((group) => group.length > 0);
      return groups.length === 0 ? null : { ...deed, groups };
    }
    case 'cut':
    case 'join': {
      const [one, other] = [all(deed.from), all(deed.to)];
      return one === null || other === null ? null : { ...deed, from: one, to: other };
    }
    case 'set': {
      if ('network' in deed) return deed;
      if ('disk' in deed) {
        const node = all(deed.disk.node);
        return node === null ? null : { ...deed, disk: { ...deed.disk, node } };
      }
      if (!('link' in deed)) return null;
      const [one, other] = [all(deed.link.from), all(deed.link.to)];
      if (one === null || other === null) return null;
      return { ...deed, link: { ...deed.link, from: one, to: other } };
    }
    default:
      return null;
  }
}
