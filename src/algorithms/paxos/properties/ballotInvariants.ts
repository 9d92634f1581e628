/**
 * Safety properties P5 and P6: each ballot has one value, and no different value can be chosen in a
 * ballot below an accepted one.
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Violation, Property, CheckerRunInfo } from '../../../properties/types';
import {
  DURABLE_DISK_ASSUMPTION,
  getAcceptedProposals,
  describeDiskLoss,
  getPaxosConsensusVariant,
  formatProposalValue,
  getPersistedPromisedBallot,
  getSentProposals,
  getSentMessages,
} from './stateAccessors';
import type { SlotProposal } from './stateAccessors';
import { getMajoritySize } from '../../../properties/stepAccessors';

export const oneValuePerBallotProperty: Property = {
  id: 'P5',
  kind: 'MUST',
  isInternal: true,
  claim:
    'Each ballot belongs to one proposer and carries only one value (one per slot in Multi-Paxos).',
  assumes: DURABLE_DISK_ASSUMPTION,
  unless: describeDiskLoss,
  source: 'Lamport, Paxos Made Simple, section 2.2; TLA+ specification of Paxos: OneValuePerBallot',
  start: () => {
    const ballotOwners = createRewindableMap<number, NodeId>();
    const proposedValues = createRewindableMap<string, { readonly value: string | null }>();

    const checkBallotIsNew = (step: Step, node: NodeId): Violation | null => {
      for (const message of getSentMessages(step, 'Prepare')) {
        const ballot = Number(message['b']);
        const first = ballotOwners.get(ballot);
        if (first !== undefined) {
          return createViolation(
            step,
            formatClause`${node} starts ballot ${ballot}, which ${first === node ? 'it' : first} has already started`,
            [node],
          );
        }
        ballotOwners.set(ballot, node);
      }
      return null;
    };

    return createStatefulChecker([ballotOwners, proposedValues], {
      see: (step): Violation | null => {
        const { node } = step;
        if (node === null || getPaxosConsensusVariant(step.params) === null) return null;
        for (const { slot, ballot, value } of getSentProposals(step)) {
          const key = `${slot} ${ballot}`;
          const first = proposedValues.get(key);
          if (first === undefined) proposedValues.set(key, { value });
          else if (first.value !== value) {
            const why = formatClause`${node} proposes ${formatProposalValue(value)} in ballot ${ballot}, which was already used to propose ${formatProposalValue(first.value)}`;
            return createViolation(step, why, [node]);
          }
        }
        return checkBallotIsNew(step, node);
      },
    });
  },
};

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
  run: CheckerRunInfo,
  { ballot, from }: OpenProposal,
): number {
  return run.candidates.filter(
    (id) => from.includes(id) || getPersistedPromisedBallot(step, id) <= ballot,
  ).length;
}

export const noConflictingAcceptProperty: Property = {
  id: 'P6',
  kind: 'MUST',
  isInternal: true,
  claim:
    'No acceptor accepts a value that conflicts with one that was chosen, or could still be chosen, in a lower ballot.',
  assumes: DURABLE_DISK_ASSUMPTION,
  unless: describeDiskLoss,
  source: 'Lamport, Paxos Made Simple, section 2.2: P2c; TLA+ specification of Paxos: SafeAt',
  start: (run) => {
    /** For each slot, the proposals that may still be chosen. */
    const open = createRewindableMap<number, readonly OpenProposal[]>();
    return createStatefulChecker([open], {
      see: (step): Violation | null => {
        const { node } = step;
        if (node === null || getPaxosConsensusVariant(step.params) === null) return null;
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
            if (countPossibleAcceptors(step, run, now) < getMajoritySize(run.candidates)) continue;
            left.push(now);
            if (other.ballot >= ballot || other.value === value) continue;
            const why = formatClause`${node} accepts ${formatProposalValue(value)} in ballot ${ballot} while ${formatProposalValue(other.value)} can still be chosen in ballot ${other.ballot}`;
            return createViolation(step, why, [node]);
          }
          open.set(slot, left);
        }
        return null;
      },
    });
  },
};
