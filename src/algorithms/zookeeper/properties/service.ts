/**
 * Server properties: all servers agree on the queue (Z1), a session has at most one znode (Z5),
 * fencing tokens increase (Z6), and deleting a znode notifies only its successor (Z4).
 */
import type { Tree } from '../protocol/types';
import type { Step } from '../../../engine/protocol';
import { breach, cell, history, remembering } from '../../../properties/history';
import type { Breach, Ledger, Property } from '../../../properties/types';
import {
  DURABLE,
  firstOf,
  forgotten,
  lostIn,
  paramsOf,
  serverOf,
  serversIn,
  stateOf,
} from './view';

/** Returns the first inconsistency within a queue, or an empty string if it is valid. */
function flaw({ nodes, sessions, counter }: Tree): string {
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
function written({ nodes }: Tree): string {
  return nodes.map(({ node, owner, czxid }) => `${node}:${owner}:${czxid}`).join(' ');
}

export const oneQueue: Property = {
  id: 'Z1',
  kind: 'MUST',
  claim: 'Servers that have applied the same number of transactions have the same queue.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'ZooKeeper, Programmer’s Guide: ephemeral and sequence nodes',
  start: () => {
    const queues = history<number, string>();
    return remembering([queues], {
      see: (step): Breach | null => {
        const seen = serverOf(step);
        if (seen === null || seen.before.tree === seen.after.tree) return null;
        const { node, after } = seen;
        const wrong = flaw(after.tree);
        if (wrong !== '') return breach(step, `On ${node}, ${wrong}`, [node]);
        const { zxid } = after.tree;
        const queue = written(after.tree);
        const known = queues.get(zxid);
        if (known === undefined) queues.set(zxid, queue);
        if (known === undefined || known === queue) return null;
        const why = `After ${zxid} transactions, ${node} has the queue (${queue}), but another server had (${known})`;
        return breach(step, why, [node]);
      },
    });
  },
};

export const oneNode: Property = {
  id: 'Z5',
  kind: 'MUST',
  claim: 'A session never owns more than one znode in the queue.',
  assumes: '',
  source: 'ZooKeeper recipes, recoverable errors and the GUID',
  start: () =>
    remembering([], {
      see: (step) => {
        const seen = serverOf(step);
        if (seen === null || seen.before.tree === seen.after.tree) return null;
        const { nodes } = seen.after.tree;
        for (const [place, { session, node, owner }] of nodes.entries()) {
          const other = nodes.findIndex((one) => one.session === session);
          if (other === place) continue;
          const why = `${owner}’s session ${session} owns both znode ${nodes[other]?.node ?? ''} and znode ${node}`;
          return breach(step, why, [owner]);
        }
        return null;
      },
    }),
};

export const risingTokens: Property = {
  id: 'Z6',
  kind: 'MUST',
  claim:
    'Each new leader has a higher fencing token (czxid), so a resource can reject a stale leader.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'ZooKeeper, Programmer’s Guide: czxid; fencing',
  start: () => {
    const newest = cell<readonly [zxid: number, token: number]>([0, 0]);
    return remembering([newest], {
      see: (step) => {
        const seen = serverOf(step);
        if (seen === null || seen.before.tree === seen.after.tree) return null;
        const { tree } = seen.after;
        const first = firstOf(tree);
        const [zxid, token] = newest.now;
        if (first === null || tree.zxid < zxid) return null;
        newest.now = [tree.zxid, Math.max(token, first.czxid)];
        if (first.czxid >= token) return null;
        const why = `${first.owner} is first in the queue with token ${first.czxid}, which is lower than the earlier token ${token}`;
        return breach(step, why, [first.owner]);
      },
    });
  },
};

/** Returns the clients that this step notifies about the deletion of a znode they are watching. */
function woken(step: Step, node: number): readonly string[] {
  const found: string[] = [];
  for (const effect of step.effects) {
    if (effect.do !== 'send' || effect.message.type !== 'NodeDeleted') continue;
    if (effect.message['node'] !== node) continue;
    if (stateOf(step.world, effect.to).watching !== node) continue;
    if (!found.includes(effect.to)) found.push(effect.to);
  }
  return found;
}

/** Returns a fault that could have left stale watches, or an empty string if there was none. */
function disturbed(ledger: Ledger): string {
  const { lost, cut, blocked, pauseUsMax, byHand, timersForced, restarts } = ledger;
  if (lost + cut + blocked > 0) return 'messages were lost';
  if (restarts > 0) return 'a node restarted';
  if (pauseUsMax > 0) return 'a node was paused or its disk stalled';
  if (byHand + timersForced > 0) return 'messages or timers were controlled manually';
  return '';
}

export const oneWoken: Property = {
  id: 'Z4',
  kind: 'IF',
  claim:
    'Deleting a znode notifies only the next candidate in the queue. In the herd variant, every watcher is notified.',
  assumes: 'There is a single server, and neither the server nor any connection fails.',
  source: 'ZooKeeper recipes, Leader Election: the herd effect',
  start: () =>
    remembering([], {
      see: (step) => {
        const seen = serverOf(step);
        if (seen === null || serversIn(step.world).length > 1) return null;
        const isHerd = paramsOf(step).variant === 'herd';
        for (const { node, owner } of lostIn(seen.before.tree, seen.after.tree)) {
          const told = woken(step, node);
          if (isHerd || told.length <= 1) continue;
          return breach(
            step,
            `Deleting ${owner}’s znode ${node} notified several candidates (${told.join(', ')})`,
            told,
          );
        }
        return null;
      },
      assumed: (ledger) => {
        const why = disturbed(ledger);
        return { held: why === '', why };
      },
    }),
};
