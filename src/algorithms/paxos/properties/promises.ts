/**
 * Safety property P4: an acceptor keeps its promises across crashes and writes them to disk before
 * replying.
 */
import type { SingleState, MultiState } from '../protocol/types';
import type { NodeId, Step } from '../../../engine/protocol';
import { breach, history, remembering } from '../../../properties/history';
import type { History } from '../../../properties/history';
import type { Breach, Property } from '../../../properties/types';
import { DURABLE, accepted, acceptedOnDisk, forgotten, formOf, promiseOnDisk, sent } from './view';

/** The highest ballot for which each node has sent a Promise or Accepted message. */
type Told = History<NodeId, number>;

/** Checks the step's Promise messages against the node's earlier replies and its disk. */
function promises(step: Step, node: NodeId, told: Told): Breach | null {
  for (const message of sent(step, 'Promise')) {
    const ballot = Number(message['b']);
    const before = told.get(node) ?? 0;
    if (ballot <= before) {
      return breach(step, `${node} promises ballot ${ballot} after ballot ${before}`, [node]);
    }
    if (promiseOnDisk(step, node) < ballot) {
      return breach(step, `${node} promises ballot ${ballot} before writing it to disk`, [node]);
    }
    told.set(node, ballot);
  }
  return null;
}

function acceptances(step: Step, node: NodeId, told: Told): Breach | null {
  for (const { slot, ballot } of accepted(step)) {
    const before = told.get(node) ?? 0;
    if (ballot < before) {
      return breach(step, `${node} accepts ballot ${ballot} after promising ballot ${before}`, [
        node,
      ]);
    }
    if (acceptedOnDisk(step, node, slot) < ballot || promiseOnDisk(step, node) < ballot) {
      return breach(step, `${node} accepts ballot ${ballot} before writing it to disk`, [node]);
    }
    told.set(node, ballot);
  }
  return null;
}

export const keptPromises: Property = {
  id: 'P4',
  kind: 'MUST',
  claim: 'An acceptor never breaks a promise, even after a crash.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Lamport, Paxos Made Simple, sections 2.2 and 2.5; TLA+ specification of Paxos',
  start: () => {
    const told: Told = history();
    return remembering([told], {
      see: (step): Breach | null => {
        const { node, after } = step;
        if (node === null || after === null || formOf(step.params) === null) return null;
        const { maxBal } = (after as SingleState | MultiState).stable;
        const least = told.get(node) ?? 0;
        if (maxBal < least) {
          const why = `${node}’s promised ballot has dropped from ${least} to ${maxBal}`;
          return breach(step, why, [node]);
        }
        return promises(step, node, told) ?? acceptances(step, node, told);
      },
    });
  },
};
