/** Names the nodes that a row is about. Their IDs alone do not tell a service's servers from its clients. */
import type { NodeId } from '../../engine/protocol';
import { formatNameList } from '../../lib/formatNameList';
import type { RunView } from '../../session/types';
import { formatNodes, MAX_NAMED_NODES } from './rowTemplate';

/**
 * Returns "Server s1", "Clients n1 and n2" or "4 clients" in a run with a service, and otherwise "n1" or "Node 3".
 * The noun has a capital if it `startsSentence`.
 */
export function formatActors(
  { world, algorithm }: RunView,
  nodes: readonly (NodeId | null)[],
  startsSentence = true,
  maxNamed = MAX_NAMED_NODES,
): string {
  const getStyle = (id: NodeId) => algorithm.presentation.kinds?.[world.node(id).kind];
  const isServer = (id: NodeId): boolean => getStyle(id)?.place === 'service';
  const isClient = (id: NodeId): boolean =>
    !isServer(id) && (world.node(id).candidate || getStyle(id)?.glyph === 'client');
  const actors = world.ids.filter((id) => nodes.includes(id));
  const nouns = actors.every(isServer)
    ? ['server', 'Server']
    : actors.every(isClient) && ['client', 'Client'];
  if (!nouns || !world.ids.some(isServer))
    return formatNodes(world.ids, nodes, startsSentence ? 'Node' : 'node', maxNamed);
  if (actors.length > maxNamed) return `${actors.length} ${nouns[0]}s`;
  return `${nouns[Number(startsSentence)]}${actors.length > 1 ? 's' : ''} ${formatNameList(actors)}`;
}
