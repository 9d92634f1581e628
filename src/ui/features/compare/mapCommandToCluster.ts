/**
 * Translates a command from one compared cluster to another. The leader maps to the leader, a
 * crashed node to a crashed node, and other nodes by ID.
 */
import type { NodeId, WorldView } from '../../../engine/protocol';
import { areBugTwins } from '../../../scenario/bugSettings';
import type { CommandAction, CommandTarget, CommandTargets } from '../../../scenario/types';
import type { RunView } from '../../../session/types';
import { findCurrentLeader, acceptsClientRequests } from '../../state/player/quickNodeActions';

type NodeStatus = 'leads' | 'down' | 'paused' | 'up';

function getNodeStatuses(world: WorldView): ReadonlyMap<NodeId, NodeStatus> {
  const leader = findCurrentLeader(world);
  return new Map(
    world.candidates.map((id) => {
      const { up, paused } = world.node(id);
      return [id, id === leader ? 'leads' : !up ? 'down' : paused ? 'paused' : 'up'];
    }),
  );
}

/** Returns the node in `to` that corresponds to `node` in `from`, or null if there is none. */
export function findCounterpartNode(node: NodeId, from: WorldView, to: WorldView): NodeId | null {
  const [source, destination] = [getNodeStatuses(from), getNodeStatuses(to)];
  const status = source.get(node);
  // A node that cannot be elected maps only to a node with the same ID and kind.
  if (status === undefined) {
    const isSame = to.ids.includes(node) && from.node(node).kind === to.node(node).kind;
    return isSame ? node : null;
  }
  if (destination.get(node) === status) return node;
  /** Returns the nodes that have this status in one cluster but not in the other. */
  const unmatched = (
    all: ReadonlyMap<NodeId, NodeStatus>,
    others: ReadonlyMap<NodeId, NodeStatus>,
  ): readonly NodeId[] =>
    [...all.keys()].filter((id) => all.get(id) === status && others.get(id) !== status);
  const rank = unmatched(source, destination).indexOf(node);
  return unmatched(destination, source)[rank] ?? (destination.has(node) ? node : null);
}

const ROLES: readonly CommandTarget[] = ['leader', 'follower', 'any', 'crashed', 'rest'];

interface TargetMapper {
  /** Maps every target. Returns null if any has no counterpart. */
  readonly all: (targets: CommandTargets) => CommandTargets | null;
  /** Maps the targets that have a counterpart and drops the rest. */
  readonly some: (targets: readonly CommandTarget[]) => readonly CommandTarget[];
}

function createTargetMapper(from: WorldView, to: WorldView): TargetMapper {
  const one = (target: CommandTarget): CommandTarget | null => {
    if (ROLES.includes(target)) return target;
    return target === 'store-leader' ? null : findCounterpartNode(target, from, to);
  };
  const some: TargetMapper['some'] = (targets) =>
    targets.map(one).filter((target): target is CommandTarget => target !== null);
  const all: TargetMapper['all'] = (targets) => {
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
export function mapCommandToCluster(
  command: CommandAction,
  from: RunView,
  to: RunView,
): CommandAction | null {
  if (areBugTwins(from.scenario, to.scenario)) return command;
  const { all, some } = createTargetMapper(from.world, to.world);
  switch (command.do) {
    case 'heal':
      return command;
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'wipe':
    case 'clock':
    case 'timeout':
    case 'request': {
      if (command.do === 'timeout' && command.timer !== undefined) return null;
      if (command.do === 'request' && !acceptsClientRequests(to)) return null;
      const node = all(command.node);
      return node === null ? null : { ...command, node };
    }
    case 'partition': {
      const groups = command.groups.map(some).filter((group) => group.length > 0);
      return groups.length === 0 ? null : { ...command, groups };
    }
    case 'cut':
    case 'join': {
      const [one, other] = [all(command.from), all(command.to)];
      return one === null || other === null ? null : { ...command, from: one, to: other };
    }
    case 'set': {
      if ('network' in command) return command;
      if ('disk' in command) {
        const node = all(command.disk.node);
        return node === null ? null : { ...command, disk: { ...command.disk, node } };
      }
      if (!('link' in command)) return null;
      const [one, other] = [all(command.link.from), all(command.link.to)];
      if (one === null || other === null) return null;
      return { ...command, link: { ...command.link, from: one, to: other } };
    }
    default:
      return null;
  }
}
