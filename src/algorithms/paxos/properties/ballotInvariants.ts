/**
 * Safety properties P4 to P6: acceptors keep their promises and write them to disk before replying, each ballot has one
 * value, and no different value can be chosen in a ballot below an accepted one.
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableMap } from '../../../properties/rewindableState';
import type { RewindableMap } from '../../../properties/rewindableState';
import { getMajoritySize } from '../../../properties/stepAccessors';
import type { MultiState } from '../protocol/multi/types';
import type { SingleState } from '../protocol/single/types';
import {
  assumesDurableDisks,
  formatValue,
  getAcceptedProposals,
  getPersistedAcceptedBallot,
  getPersistedPromisedBallot,
  getSentMessages,
  getSentProposals,
  getVariant,
} from './stateAccessors';
import type { SlotProposal } from './stateAccessors';

/** The highest ballot for which each node has sent a Promise or Accepted message. */
type AnnouncedBallots = RewindableMap<NodeId, number>;

/** Checks the step's Promise messages against the node's earlier replies and its disk. */
function checkPromises(step: Step, node: NodeId, announced: AnnouncedBallots): string | null {
  for (const message of getSentMessages(step, 'Promise')) {
    const ballot = Number(message['b']);
    const before = announced.get(node) ?? 0;
    if (ballot <= before)
      return `${formatNode(node)} promises ballot ${ballot} after ballot ${before}`;
    if (getPersistedPromisedBallot(step, node) < ballot)
      return `${formatNode(node)} promises ballot ${ballot} before writing it to disk`;
    announced.set(node, ballot);
  }
  return null;
}

function checkAcceptances(step: Step, node: NodeId, announced: AnnouncedBallots): string | null {
  for (const { slot, ballot } of getAcceptedProposals(step)) {
    const before = announced.get(node) ?? 0;
    if (ballot < before)
      return `${formatNode(node)} accepts ballot ${ballot} after promising ballot ${before}`;
    if (
      getPersistedAcceptedBallot(step, node, slot) < ballot ||
      getPersistedPromisedBallot(step, node) < ballot
    )
      return `${formatNode(node)} accepts ballot ${ballot} before writing it to disk`;
    announced.set(node, ballot);
  }
  return null;
}

export const keepsPromises = defineProperty({
  id: 'P4',
  isInternal: true,
  claim: 'An acceptor never breaks a promise, even after a crash.',
  ...assumesDurableDisks,
  source: 'Lamport, Paxos Made Simple, sections 2.2 and 2.5; TLA+ specification of Paxos',
  memory: () => ({ announced: createRewindableMap<NodeId, number>() }),
  holds(step, { announced }) {
    const { node, after } = step;
    if (node === null || after === null || getVariant(step) === 'lease') return true;
    const { maxBal } = (after as SingleState | MultiState).stable;
    const minBallot = announced.get(node) ?? 0;
    if (maxBal < minBallot)
      return `${formatNode(node)}’s promised ballot has dropped from ${minBallot} to ${maxBal}`;
    return checkPromises(step, node, announced) ?? checkAcceptances(step, node, announced) ?? true;
  },
});

export const oneValuePerBallot = defineProperty({
  id: 'P5',
  isInternal: true,
  claim:
    'Each ballot belongs to one proposer and carries only one value (one per slot in Multi-Paxos).',
  ...assumesDurableDisks,
  source: 'Lamport, Paxos Made Simple, section 2.2; TLA+ specification of Paxos: OneValuePerBallot',
  memory: () => ({
    ballotOwners: createRewindableMap<number, NodeId>(),
    proposedValues: createRewindableMap<string, string | null>(),
  }),
  holds(step, { ballotOwners, proposedValues }) {
    const { node } = step;
    if (node === null || getVariant(step) === 'lease') return true;
    for (const { slot, ballot, value } of getSentProposals(step)) {
      const key = `${slot} ${ballot}`;
      const first = proposedValues.get(key);
      if (first === undefined) proposedValues.set(key, value);
      else if (first !== value)
        return `${formatNode(node)} proposes ${formatValue(value)} in ballot ${ballot}, which was already used to propose ${formatValue(first)}`;
    }
    for (const message of getSentMessages(step, 'Prepare')) {
      const ballot = Number(message['b']);
      const first = ballotOwners.get(ballot);
      if (first !== undefined)
        return `${formatNode(node)} starts ballot ${ballot}, which ${formatNode(first === node ? 'it' : first)} has already started`;
      ballotOwners.set(ballot, node);
    }
    return true;
  },
});

/** A proposal that may still be chosen, with the acceptors that have accepted it. */
interface OpenProposal extends SlotProposal {
  readonly from: readonly NodeId[];
}

/**
 * Counts the acceptors that accepted the proposal or still could because they have promised no
 * higher ballot.
 */
function countPossibleAcceptors(
  step: Step,
  candidates: readonly NodeId[],
  { ballot, from }: OpenProposal,
): number {
  return candidates.filter(
    (id) => from.includes(id) || getPersistedPromisedBallot(step, id) <= ballot,
  ).length;
}

export const noConflictingAccept = defineProperty({
  id: 'P6',
  isInternal: true,
  claim:
    'No acceptor accepts a value that conflicts with one that was chosen, or could still be chosen, in a lower ballot.',
  ...assumesDurableDisks,
  source: 'Lamport, Paxos Made Simple, section 2.2: P2c; TLA+ specification of Paxos: SafeAt',
  rules: ['AD2', 'MAD2'],
  isAboutLogs: true,
  memory: ({ candidates }) => ({
    candidates,
    /** For each slot, the proposals that may still be chosen. */
    open: createRewindableMap<number, readonly OpenProposal[]>(),
  }),
  holds(step, { candidates, open }) {
    const { node } = step;
    if (node === null || getVariant(step) === 'lease') return true;
    for (const one of getSentProposals(step)) {
      const known = open.get(one.slot) ?? [];
      if (known.some(({ ballot }) => ballot === one.ballot)) continue;
      open.set(one.slot, [...known, { ...one, from: [] }]);
    }
    for (const { slot, ballot, value } of getAcceptedProposals(step)) {
      const left: OpenProposal[] = [];
      for (const other of open.get(slot) ?? []) {
        const isThis = other.ballot === ballot;
        const from = isThis && !other.from.includes(node) ? [...other.from, node] : other.from;
        const now = { ...other, from };
        if (countPossibleAcceptors(step, candidates, now) < getMajoritySize(candidates)) continue;
        left.push(now);
        if (other.ballot >= ballot || other.value === value) continue;
        return `${formatNode(node)} accepts ${formatValue(value)} in ballot ${ballot} while ${formatValue(other.value)} can still be chosen in ballot ${other.ballot}`;
      }
      open.set(slot, left);
    }
    return true;
  },
});
