/** Decides whether the nodes that can elect a leader currently agree on one. */
import type { NodeId, NodeView, WorldView } from '../engine/protocol';
import { formatNameList } from '../lib/formatNameList';
import { listReachableNodes } from '../lib/graphs/graphSearch';
import { formatNode } from '../lib/nodeNames';
import { findWinner } from '../properties/election/createLivenessProperty';
import type { WinningId } from '../properties/election/createLivenessProperty';

export interface AgreementRules {
  /** True if only a majority can elect a leader, and its members must also agree on the term. */
  readonly hasTerms: boolean;
  /** Null if any ID may win. */
  readonly winner: WinningId | null;
  /** The node that has to lead its group, whatever its ID. */
  readonly leader?: NodeId | undefined;
}

export interface Agreement {
  readonly isAgreed: boolean;
  /** The nodes that have to agree, in connected groups. */
  readonly groups: readonly (readonly NodeView[])[];
}

/** In a topology, any path over running nodes connects two nodes. */
function listComponents(
  world: WorldView,
  live: readonly NodeView[],
): readonly (readonly NodeView[])[] {
  const { candidates: ids, topology, linked } = world;
  const running = new Set(live.map(({ id }) => id));
  const network = { ids, topology, linked, node: (id: NodeId) => ({ up: running.has(id) }) };
  const groups: (readonly NodeId[])[] = [];
  for (const id of running)
    if (!groups.some((group) => group.includes(id))) groups.push(listReachableNodes(network, id));
  return groups.map((group) => group.map(world.node));
}

/** Lists the sets of running nodes that are all linked to each other and to no other running node. */
function listConnectedGroups(world: WorldView): readonly (readonly NodeView[])[] {
  const live = world.candidates.map(world.node).filter(({ up, paused }) => up && !paused);
  if (world.topology) return listComponents(world, live);
  return live.flatMap((first) => {
    const group = live.filter((other) => other === first || world.linked(first.id, other.id));
    if (group[0] !== first) return [];
    const isClosed = group.every((a) =>
      live.every(
        (b) =>
          a === b ||
          (world.linked(a.id, b.id) === group.includes(b) &&
            world.linked(b.id, a.id) === group.includes(b)),
      ),
    );
    return isClosed ? [group] : [];
  });
}

/** Returns undefined if any member of the group may lead it. */
function findRequiredLeader(
  group: readonly NodeView[],
  { leader, winner }: AgreementRules,
): NodeView | undefined {
  const named = group.find(({ id }) => id === leader);
  return named ?? (winner === null ? undefined : findWinner(winner, group));
}

export function findAgreement(world: WorldView, rules: AgreementRules): Agreement {
  const groups = listConnectedGroups(world).filter(
    (group) => !rules.hasTerms || group.length * 2 > world.candidates.length,
  );
  const isAgreed = groups.every((group) => {
    const leader =
      findRequiredLeader(group, rules) ?? group.find(({ id, belief }) => belief.leader === id);
    return group.every(
      ({ belief }) =>
        belief.leader === leader?.id &&
        (!rules.hasTerms || belief.attempt === leader.belief.attempt),
    );
  });
  const canLead = rules.leader === undefined || groups.flat().some(({ id }) => id === rules.leader);
  return { isAgreed: isAgreed && canLead, groups };
}

/** Returns, for example, `nodes n1 and n2 agree on one of them as the leader and on the term`. */
export function describeExpectedAgreement(
  { groups }: Agreement,
  rules: AgreementRules,
  clusterSize: number,
): string {
  if (rules.leader !== undefined && !groups.flat().some(({ id }) => id === rules.leader))
    return `node ${rules.leader} becomes the leader, although it is down, paused or cut off`;
  const parts = groups.map((group) => {
    if (group.length === 1) return `node ${group[0]?.id} names itself as the leader`;
    const id = findRequiredLeader(group, rules)?.id;
    const reason = id === rules.leader ? '' : ` (the ${rules.winner} ID among them)`;
    const leader = `${id === undefined ? 'one of them' : `node ${id}${reason}`} as the leader`;
    const nodes =
      group.length === clusterSize
        ? 'all nodes'
        : `nodes ${formatNameList(group.map(({ id }) => id))}`;
    return `${nodes} agree on ${leader}${rules.hasTerms ? ' and on the term' : ''}`;
  });
  return parts.join(', and ');
}

export function describeBeliefs(
  { groups }: Agreement,
  rules: AgreementRules,
  world: WorldView,
): string {
  const parts = groups.flat().map(({ id, belief: { leader, attempt } }) => {
    const named =
      leader === null ? 'has no leader' : leader === id ? 'leads' : `follows ${formatNode(leader)}`;
    return `${formatNode(id)} ${named}${rules.hasTerms ? ` in term ${attempt ?? 0}` : ''}`;
  });
  const down = world.candidates.filter(
    (id) => !world.node(id).up && groups.flat().some(({ belief }) => belief.leader === id),
  );
  if (down.length === 0) return parts.join(', ');
  const names = formatNameList(down.map((id) => formatNode(id)));
  return `${names} ${down.length === 1 ? 'is' : 'are'} down, but ${parts.join(', ')}`;
}
