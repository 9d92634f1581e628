/**
 * Safety property P4: an acceptor keeps its promises across crashes and writes them to disk before
 * replying.
 */
import type { SingleDecreeNodeState, MultiPaxosNodeState } from '../protocol/types';
import type { NodeId, Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { RewindableMap } from '../../../properties/rewindableState';
import type { Violation, Property } from '../../../properties/types';
import {
  DURABLE_DISK_ASSUMPTION,
  getAcceptedProposals,
  getPersistedAcceptedBallot,
  describeDiskLoss,
  getPaxosConsensusVariant,
  getPersistedPromisedBallot,
  getSentMessages,
} from './stateAccessors';

/** The highest ballot for which each node has sent a Promise or Accepted message. */
type AnnouncedBallots = RewindableMap<NodeId, number>;

/** Checks the step's Promise messages against the node's earlier replies and its disk. */
function checkPromises(step: Step, node: NodeId, announced: AnnouncedBallots): Violation | null {
  for (const message of getSentMessages(step, 'Promise')) {
    const ballot = Number(message['b']);
    const before = announced.get(node) ?? 0;
    if (ballot <= before) {
      return createViolation(
        step,
        formatClause`${node} promises ballot ${ballot} after ballot ${before}`,
        [node],
      );
    }
    if (getPersistedPromisedBallot(step, node) < ballot) {
      return createViolation(
        step,
        formatClause`${node} promises ballot ${ballot} before writing it to disk`,
        [node],
      );
    }
    announced.set(node, ballot);
  }
  return null;
}

function checkAcceptances(step: Step, node: NodeId, announced: AnnouncedBallots): Violation | null {
  for (const { slot, ballot } of getAcceptedProposals(step)) {
    const before = announced.get(node) ?? 0;
    if (ballot < before) {
      return createViolation(
        step,
        formatClause`${node} accepts ballot ${ballot} after promising ballot ${before}`,
        [node],
      );
    }
    if (
      getPersistedAcceptedBallot(step, node, slot) < ballot ||
      getPersistedPromisedBallot(step, node) < ballot
    ) {
      return createViolation(
        step,
        formatClause`${node} accepts ballot ${ballot} before writing it to disk`,
        [node],
      );
    }
    announced.set(node, ballot);
  }
  return null;
}

export const promisesKeptProperty: Property = {
  id: 'P4',
  kind: 'MUST',
  isInternal: true,
  claim: 'An acceptor never breaks a promise, even after a crash.',
  assumes: DURABLE_DISK_ASSUMPTION,
  unless: describeDiskLoss,
  source: 'Lamport, Paxos Made Simple, sections 2.2 and 2.5; TLA+ specification of Paxos',
  start: () => {
    const announced: AnnouncedBallots = createRewindableMap();
    return createStatefulChecker([announced], {
      see: (step): Violation | null => {
        const { node, after } = step;
        if (node === null || after === null || getPaxosConsensusVariant(step.params) === null)
          return null;
        const { maxBal } = (after as SingleDecreeNodeState | MultiPaxosNodeState).stable;
        const minBallot = announced.get(node) ?? 0;
        if (maxBal < minBallot) {
          const why = formatClause`${node}’s promised ballot has dropped from ${minBallot} to ${maxBal}`;
          return createViolation(step, why, [node]);
        }
        return checkPromises(step, node, announced) ?? checkAcceptances(step, node, announced);
      },
    });
  },
};
