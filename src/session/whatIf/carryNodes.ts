/** Finds the nodes of a changed run that play the parts of a command's targets. */
import { isRepair } from '../../engine/commands/commandTable';
import { findLockHolder } from '../../engine/lockHolder';
import { findTargetLeader } from '../../engine/nodes/nodeRoles';
import type { Command, NodeId } from '../../engine/protocol';
import { hasPrimary } from '../../measure/clusterStatus';
import { mapNodesInCommands } from '../../scenario/editing/mapNodes';
import { mapEntries } from '../../scenario/editing/nodeMappers';
import { listByRank } from '../../scenario/exercise/resizeExercise';
import { getNodeRole } from '../commands/faultIntent';
import type { Outlook } from './outlook';

/** The counterparts of each earlier target. A group that has grown gives its members several. */
export type Counterparts = Map<NodeId, readonly NodeId[]>;

type Role = 'leader' | 'lock holder' | 'winning candidate';

export function findRole({ run, winner }: Outlook, id: NodeId, isRepairing: boolean): Role | null {
  if (!run.world.ids.includes(id)) return null;
  const role = getNodeRole(run, id, isRepairing);
  if (role === 'leader' || role === 'lock:holder') return role === 'leader' ? role : 'lock holder';
  return id === winner && !isRepairing ? 'winning candidate' : null;
}

function findByRole({ run, winner }: Outlook, role: Role): NodeId | null {
  if (role === 'winning candidate') return winner;
  if (role === 'lock holder' && hasPrimary(run)) return findLockHolder(run.algorithm, run.world)!;
  return findTargetLeader(run.world, run.scenario.initial?.leader);
}

/** Lists the live candidates without a role that are not among `targets`, from the lowest ID up. */
const listOthers = (outlook: Outlook, targets: readonly NodeId[]): NodeId[] =>
  listByRank(outlook.run.scenario.nodes).filter(
    (id) => outlook.run.world.node(id).up && !targets.includes(id) && !findRole(outlook, id, false),
  );

/** A majority stays one, and so does a minority, which keeps its size unless it must grow with the others. */
function resizeGroup(size: number, from: number, to: number, grows: boolean): number {
  const share = Math.round((size * to) / from);
  if (2 * size > from && from - size <= 1) return to - (from - size);
  if (2 * size > from) return Math.max(Math.min(share, to - 1), (to >> 1) + 1);
  const most = (2 * size === from ? to : to - 1) >> 1;
  return Math.max(1, Math.min(most, grows || 2 * size === from ? share : size));
}

/** Both playheads are just before the command. Adds its targets to `known`. Null if one has no counterpart. */
export function carryNodes(
  command: Command,
  before: Outlook,
  after: Outlook,
  known: Counterparts,
): Command | null {
  const [world, { candidates, ids, node }] = [before.run.world, after.run.world];
  const ranked = listOthers(before, [...known.keys()]);
  const free = listOthers(after, [...known.values()].flat());
  const byRank = [...free];
  const isRepairing = isRepair(command);
  const take = (wanted: NodeId | undefined): NodeId[] =>
    free.splice(Math.max(0, free.indexOf(wanted ?? free.at(-1)!)), 1);
  const carryNode = (id: NodeId): readonly NodeId[] => {
    // The engine resolves a role such as `follower`.
    if (!world.ids.includes(id)) return [id];
    const role = findRole(before, id, isRepairing);
    const rank = ranked.indexOf(id);
    const same = role && ((id === before.winner && after.winner) || findByRole(after, role));
    if (role) known.set(id, same ? [same] : []);
    else if (rank >= 0 && !known.has(id))
      known.set(id, take(byRank.at(2 * rank < ranked.length ? rank : rank - ranked.length)));
    const found = known.get(id) ?? (ids.includes(id) ? [id] : []);
    return isRepairing ? found : found.slice(0, 1);
  };
  const carryGroup = (group: readonly NodeId[], grows: boolean): readonly NodeId[] => {
    const hasRole = (id: NodeId): number => Number(findRole(before, id, isRepairing) !== null);
    const members = group.toSorted((a, b) => hasRole(b) - hasRole(a));
    const carried = [...new Set(members.flatMap(carryNode))];
    const voters = members.filter((id) => world.candidates.includes(id));
    if (isRepairing || voters.length < (grows ? 1 : 2)) return carried;
    const isLeader = (id: NodeId): boolean => findRole(before, id, false) === 'leader';
    const isAll = world.candidates.every(
      (id) => group.includes(id) || !world.node(id).up || isLeader(id),
    );
    const spare = [
      ...free,
      ...candidates.filter((id) => node(id).up && findRole(after, id, false) !== 'leader'),
    ];
    const [own, others] = [true, false].map((is) =>
      carried.filter((id) => candidates.includes(id) === is),
    );
    const size = resizeGroup(voters.length, world.candidates.length, candidates.length, grows);
    const resized = [...new Set([...own!, ...spare])].slice(0, isAll ? undefined : size);
    // A repair of one member also repairs its share of the added nodes, or a node that took its place.
    for (const [at, id] of resized.slice(own!.length).entries()) {
      const member = voters.at(-1 - (at % voters.length))!;
      known.set(member, [...(known.get(member) ?? []), ...(free.includes(id) ? take(id) : [id])]);
    }
    for (const id of voters)
      if (!known.get(id)?.some((one) => resized.includes(one))) known.set(id, resized.slice(-1));
    return [...resized, ...others!];
  };
  if (command.do === 'partition') {
    const { groups } = command;
    const unlisted = world.candidates.filter((id) => !groups.flat().includes(id));
    const sides = [...groups, unlisted].filter((side) => side.length > 0);
    const rest = sides.reduce((best, side) => (side.length >= best.length ? side : best));
    const hasMajority = 2 * rest.length > world.candidates.length;
    const carried = sides
      .filter((side) => side !== rest)
      .map((side) => carryGroup(side, side.length > 1 || !hasMajority));
    return carried.some((side) => side.length === 0)
      ? null
      : { ...command, groups: [...carried, ['rest']] };
  }
  // A single target chooses its counterpart before a group takes the remaining nodes.
  const lists = Object.entries(command)
    .filter(([key]) => ['node', 'from', 'to'].includes(key))
    .map(([key, targets]) => [key, [targets as NodeId].flat()] as const)
    .sort(([, a], [, b]) => a.length - b.length)
    .map(([key, targets]) => [key, carryGroup(targets, false)] as const);
  const others = mapEntries(command, (key, value) => [
    key,
    lists.some(([one]) => one === key) ? undefined : value,
  ]);
  const [carried] = mapNodesInCommands([others], (id) => carryNode(id)[0]);
  if (carried === undefined || lists.some(([, nodes]) => nodes.length === 0)) return null;
  return {
    ...carried,
    ...Object.fromEntries(lists.map(([key, nodes]) => [key, nodes.length > 1 ? nodes : nodes[0]])),
  };
}
