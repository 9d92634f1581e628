/**
 * Server properties: all servers agree on the queue (Z1), a session has at most one znode (Z5),
 * fencing tokens increase (Z6), and deleting a znode notifies only its successor (Z4).
 */
import type { DataTree } from '../protocol/types';
import type { Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableValue,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Violation, FaultStats, Property } from '../../../properties/types';
import {
  DURABLE_DISK_ASSUMPTION_TEXT,
  findLowestZnode,
  describeDiskWipe,
  getDeletedZnodes,
  getZooKeeperParams,
  getZooKeeperServerTransition,
  getServerIds,
  getZooKeeperClientState,
} from './stateAccessors';
import { describeLongestPause } from '../../../properties/describeFaults';

/** Returns the first inconsistency within a queue, or an empty string if it is valid. */
function findQueueProblem({ nodes, sessions, counter }: DataTree): string {
  let last = -1;
  for (const { node, session } of nodes) {
    if (node <= last) return `znode ${node} comes after znode ${last}`;
    if (node >= counter)
      return `znode ${node} is not lower than the next sequence number, ${counter}`;
    if (!sessions.some((one) => one.session === session)) {
      return `znode ${node} belongs to session ${session}, which is closed`;
    }
    last = node;
  }
  return '';
}

/** Serializes a queue so that two queues can be compared as strings. */
function formatQueue({ nodes }: DataTree): string {
  return nodes.map(({ node, owner, czxid }) => `${node}:${owner}:${czxid}`).join(' ');
}

export const serversAgreeOnQueueProperty: Property = {
  id: 'Z1',
  kind: 'MUST',
  claim: 'Servers that have applied the same number of transactions have the same queue.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskWipe,
  source: 'ZooKeeper, Programmer’s Guide: ephemeral and sequence nodes',
  start: () => {
    const queues = createRewindableMap<number, string>();
    return createStatefulChecker([queues], {
      see: (step): Violation | null => {
        const transition = getZooKeeperServerTransition(step);
        if (transition === null || transition.before.tree === transition.after.tree) return null;
        const { node, after } = transition;
        const problem = findQueueProblem(after.tree);
        if (problem !== '') return createViolation(step, `On ${node}, ${problem}`, [node]);
        const { zxid } = after.tree;
        const queue = formatQueue(after.tree);
        const known = queues.get(zxid);
        if (known === undefined) queues.set(zxid, queue);
        if (known === undefined || known === queue) return null;
        const why = formatClause`After ${zxid} transactions, ${node} has the queue (${queue}), but another server had (${known})`;
        return createViolation(step, why, [node]);
      },
    });
  },
};

export const oneZnodePerSessionProperty: Property = {
  id: 'Z5',
  kind: 'MUST',
  isInternal: true,
  claim: 'A session never owns more than one znode in the queue.',
  assumes: '',
  source: 'ZooKeeper recipes, recoverable errors and the GUID',
  start: () =>
    createStatefulChecker([], {
      see: (step) => {
        const transition = getZooKeeperServerTransition(step);
        if (transition === null || transition.before.tree === transition.after.tree) return null;
        const { nodes } = transition.after.tree;
        for (const [place, { session, node, owner }] of nodes.entries()) {
          const other = nodes.findIndex((one) => one.session === session);
          if (other === place) continue;
          const why = formatClause`${owner}’s session ${session} owns both znode ${nodes[other]?.node ?? ''} and znode ${node}`;
          return createViolation(step, why, [owner]);
        }
        return null;
      },
    }),
};

export const fencingTokensIncreaseProperty: Property = {
  id: 'Z6',
  kind: 'MUST',
  claim:
    'Each new leader has a higher fencing token (czxid), so a resource can reject a stale leader.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskWipe,
  source: 'ZooKeeper, Programmer’s Guide: czxid; fencing',
  start: () => {
    const newest = createRewindableValue<readonly [zxid: number, token: number]>([0, 0]);
    return createStatefulChecker([newest], {
      see: (step) => {
        const transition = getZooKeeperServerTransition(step);
        if (transition === null || transition.before.tree === transition.after.tree) return null;
        const { tree } = transition.after;
        const first = findLowestZnode(tree);
        const [zxid, token] = newest.now;
        if (first === null || tree.zxid < zxid) return null;
        newest.now = [tree.zxid, Math.max(token, first.czxid)];
        if (first.czxid >= token) return null;
        const why = formatClause`${first.owner} is first in the queue with token ${first.czxid}, which is lower than the earlier token ${token}`;
        return createViolation(step, why, [first.owner]);
      },
    });
  },
};

/** Returns the clients that this step notifies about the deletion of a znode they are watching. */
function findNotifiedWatchers(step: Step, node: number): readonly string[] {
  const found: string[] = [];
  for (const effect of step.effects) {
    if (effect.do !== 'send' || effect.message.type !== 'NodeDeleted') continue;
    if (effect.message['node'] !== node) continue;
    if (getZooKeeperClientState(step.world, effect.to).watching !== node) continue;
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

export const notifiesOnlySuccessorProperty: Property = {
  id: 'Z4',
  kind: 'IF',
  isInternal: true,
  claim:
    'Deleting a znode notifies only the next candidate in the queue. In the herd variant, every watcher is notified.',
  assumes: 'There is a single server, and neither the server nor any connection fails.',
  source: 'ZooKeeper recipes, Leader Election: the herd effect',
  start: () =>
    createStatefulChecker([], {
      see: (step) => {
        const transition = getZooKeeperServerTransition(step);
        if (transition === null || getServerIds(step.world).length > 1) return null;
        const isHerd = getZooKeeperParams(step).variant === 'herd';
        for (const { node, owner } of getDeletedZnodes(
          transition.before.tree,
          transition.after.tree,
        )) {
          const notified = findNotifiedWatchers(step, node);
          if (isHerd || notified.length <= 1) continue;
          return createViolation(
            step,
            formatClause`Deleting ${owner}’s znode ${node} notified several candidates (${notified.join(', ')})`,
            notified,
          );
        }
        return null;
      },
      assumed: (faultStats) => {
        const why = findViolatedAssumption(faultStats);
        return { held: why === '', why };
      },
    }),
};
