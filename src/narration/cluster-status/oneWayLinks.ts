/** Describes a node whose links work in only one direction, for which "cannot reach" would be false. */
import type { NodeId } from '../../engine/protocol';
import { formatNodeNames } from '../../lib/nodeNames';
import { listServers } from '../../measure/clusterStatus';
import type { RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';

/**
 * Returns a predicate such as "reaches all other nodes and hears none", or null if the node reaches
 * the same nodes that it hears. Only the servers matter to a service's client.
 */
export function describeOneWayLinks(run: RunView, node: NodeId, events: number): string | null {
  const history = getRunHistory(run);
  const servers = listServers(run);
  const peers = servers.length > 0 ? servers : run.world.candidates.filter((id) => id !== node);
  const live = peers.filter((id) => history.node(id).up.after(events));
  const reached = live.filter((id) => history.canSend(node, id, events));
  // A node that only fails to receive, for example with a stalled disk, may send nothing either.
  const heard = live.filter(
    (id) =>
      history.canSend(id, node, events) &&
      (reached.includes(id) || !history.linked(node, id, events)),
  );
  if (reached.join() === heard.join()) return null;
  const name = (ids: readonly NodeId[]): string => {
    if (ids.length === 0) return 'none';
    if (ids.length < live.length) return `only ${formatNodeNames(...ids)}`;
    if (ids.length === 1 || peers === servers) return formatNodeNames(...ids);
    return `all other ${live.length < peers.length ? 'live ' : ''}nodes`;
  };
  const isMute = reached.length < heard.length;
  if (peers.length === 1)
    return isMute
      ? `hears ${name(peers)} but does not reach it`
      : `reaches ${name(peers)} but does not hear it`;
  return isMute
    ? `hears ${name(heard)} and reaches ${name(reached)}`
    : `reaches ${name(reached)} and hears ${name(heard)}`;
}
