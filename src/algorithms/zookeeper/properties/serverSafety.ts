/**
 * Server properties: all servers agree on the queue (Z1), a session has at most one znode (Z5),
 * fencing tokens increase (Z6), and deleting a znode notifies only its successor (Z4).
 */
import type { Step } from '../../../engine/protocol';
import { formatZnode } from '../../../lib/formatZnode';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { describeLongestPause } from '../../../properties/describeFaults';
import { createRewindableMap, createRewindableValue } from '../../../properties/rewindableState';
import type { FaultStats } from '../../../properties/types';
import type { ClientState, DataTree, Params } from '../protocol/types';
import {
  describeDiskWipe,
  findLowestZnode,
  getServerIds,
  getServerTransition,
} from './stateAccessors';

const ASSUMES_DURABLE_DISKS = {
  assumes: 'No disk is wiped, so everything ZooKeeper has written survives a crash.',
  unless: describeDiskWipe,
};

/** Returns the new tree of a server that changed it in this step, otherwise null. */
function getChangedTree(step: Step): DataTree | null {
  const transition = getServerTransition(step);
  if (transition === null || transition.before.tree === transition.after.tree) return null;
  return transition.after.tree;
}

/** Returns the first inconsistency within a queue, or an empty string if it is valid. */
function findQueueProblem({ nodes, sessions, counter }: DataTree): string {
  let last = -1;
  for (const { node, session } of nodes) {
    if (node <= last) return `znode ${formatZnode(node)} comes after znode ${formatZnode(last)}`;
    if (node >= counter)
      return `znode ${formatZnode(node)} is not lower than the next sequence number, ${formatZnode(counter)}`;
    if (!sessions.some((one) => one.session === session)) {
      return `znode ${formatZnode(node)} belongs to session ${session}, which is closed`;
    }
    last = node;
  }
  return '';
}

/** Serializes a queue so that two queues can be compared as strings. */
function formatQueue({ nodes }: DataTree): string {
  return nodes.map(({ node, owner, czxid }) => `${node}:${owner}:${czxid}`).join(' ');
}

export const serversAgreeOnQueue = defineProperty({
  id: 'Z1',
  claim: 'Servers that have applied the same number of transactions have the same queue.',
  ...ASSUMES_DURABLE_DISKS,
  source: 'ZooKeeper, Programmer’s Guide: ephemeral and sequence nodes',
  memory: () => ({ queues: createRewindableMap<number, string>() }),
  holds(step, { queues }) {
    const tree = getChangedTree(step);
    if (tree === null) return true;
    const problem = findQueueProblem(tree);
    if (problem !== '') return `On ${step.node}, ${problem}`;
    const { zxid } = tree;
    const queue = formatQueue(tree);
    const known = queues.get(zxid);
    if (known === undefined) queues.set(zxid, queue);
    if (known === undefined || known === queue) return true;
    return `After ${zxid} transactions, ${formatNode(step.node)} has the queue (${queue}), but another server had (${known})`;
  },
});

export const oneZnodePerSession = defineProperty({
  id: 'Z5',
  isInternal: true,
  claim: 'A session never owns more than one znode in the queue.',
  source: 'ZooKeeper recipes, recoverable errors and the GUID',
  holds(step) {
    const tree = getChangedTree(step);
    if (tree === null) return true;
    const { nodes } = tree;
    for (const [place, { session, node, owner }] of nodes.entries()) {
      const other = nodes.findIndex((one) => one.session === session);
      if (other === place) continue;
      const why = `${formatNode(owner)}’s session ${session} owns both znode ${formatZnode(nodes[other]!.node)} and znode ${formatZnode(node)}`;
      return { why, nodes: [owner] };
    }
    return true;
  },
});

export const fencingTokensIncrease = defineProperty({
  id: 'Z6',
  claim:
    'Each new leader has a higher fencing token (czxid), so a resource can reject a stale leader.',
  ...ASSUMES_DURABLE_DISKS,
  source: 'ZooKeeper, Programmer’s Guide: czxid; fencing',
  memory: () => ({ newest: createRewindableValue<readonly [zxid: number, token: number]>([0, 0]) }),
  holds(step, { newest }) {
    const tree = getChangedTree(step);
    if (tree === null) return true;
    const first = findLowestZnode(tree.nodes);
    const [zxid, token] = newest.now;
    if (first === null || tree.zxid < zxid) return true;
    newest.now = [tree.zxid, Math.max(token, first.czxid)];
    if (first.czxid >= token) return true;
    const why = `${formatNode(first.owner)} is first in the queue with token ${first.czxid}, which is lower than the earlier token ${token}`;
    return { why, nodes: [first.owner] };
  },
});

/** Returns the clients that this step notifies about the deletion of a znode they are watching. */
function findNotifiedWatchers(step: Step, node: number): readonly string[] {
  const found: string[] = [];
  for (const effect of step.effects) {
    if (effect.do !== 'send' || effect.message.type !== 'NodeDeleted') continue;
    if (effect.message['node'] !== node) continue;
    if ((step.world.node(effect.to).state as ClientState).watching !== node) continue;
    if (!found.includes(effect.to)) found.push(effect.to);
  }
  return found;
}

/** Returns a fault that could have left stale watches, or an empty string if there was none. */
function findViolatedAssumption(faultStats: FaultStats): string {
  const { lost, cut, blocked, pauseUsMax, byHand, timersForced, restarts } = faultStats;
  if (lost + cut + blocked > 0) return 'messages were lost';
  if (restarts > 0) return 'a node restarted';
  if (pauseUsMax > 0) return describeLongestPause(faultStats);
  if (byHand + timersForced > 0) return 'messages or timers were controlled manually';
  return '';
}

export const notifiesOnlySuccessor = defineProperty({
  id: 'Z4',
  kind: 'IF',
  isInternal: true,
  claim:
    'Deleting a znode notifies only the next candidate in the queue. In the herd variant, every watcher is notified.',
  assumes: 'There is a single server, and neither the server nor any connection fails.',
  source: 'ZooKeeper recipes, Leader Election: the herd effect',
  holds(step) {
    const transition = getServerTransition(step);
    if (transition === null || getServerIds(step.world).length > 1) return true;
    const { before, after } = transition;
    if ((step.params as Params).variant === 'herd' || before.tree.nodes === after.tree.nodes)
      return true;
    for (const { node, owner } of before.tree.nodes) {
      if (after.tree.nodes.some((one) => one.node === node)) continue;
      const notified = findNotifiedWatchers(step, node);
      if (notified.length <= 1) continue;
      const why = `Deleting ${formatNode(owner)}’s znode ${formatZnode(node)} notified several candidates (${notified.join(', ')})`;
      return { why, nodes: notified };
    }
    return true;
  },
  findUnmetAssumption: (_memory, faultStats) => findViolatedAssumption(faultStats),
});
