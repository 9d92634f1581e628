/**
 * Safety properties P1 to P3: at most one value is chosen, it was proposed, and nodes learn only
 * chosen values.
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Violation, Property } from '../../../properties/types';
import { createChosenValueTracker } from './chosenValueTracker';
import {
  DURABLE_DISK_ASSUMPTION,
  describeDiskLoss,
  getPaxosConsensusVariant,
  getInitiallyChosenValue,
  getLearnedValues,
  formatProposalValue,
  getSentProposals,
  getSentMessages,
} from './stateAccessors';

const CONSISTENCY = 'Lamport, Paxos Made Simple, section 2.1: the safety requirements';

/**
 * Returns a suffix such as ` for slot 3`. Returns an empty string for slot 0, which single-decree
 * Paxos uses.
 */
const formatSlotSuffix = (slot: number): string => (slot === 0 ? '' : ` for slot ${slot}`);

export const paxosAgreementProperty: Property = {
  id: 'P1',
  kind: 'MUST',
  claim: 'Agreement: at most one value is ever chosen (one per slot in Multi-Paxos).',
  assumes: DURABLE_DISK_ASSUMPTION,
  unless: describeDiskLoss,
  source: CONSISTENCY,
  start: (run) => {
    const tracker = createChosenValueTracker(run.candidates);
    /** The first node to learn each slot, and the value it learned. */
    const known = createRewindableMap<
      number,
      { readonly node: NodeId; readonly value: string | null }
    >();
    return createStatefulChecker([...tracker.memory, known], {
      see: (step): Violation | null => {
        const { node } = step;
        if (node === null || getPaxosConsensusVariant(step.params) === null) return null;
        for (const { slot, value } of getLearnedValues(step)) {
          const first = known.get(slot);
          if (first === undefined) known.set(slot, { node, value });
          if (first === undefined || first.value === value) continue;
          const why = formatClause`${node} learns ${formatProposalValue(value)}${formatSlotSuffix(slot)}, but ${first.node} learned ${formatProposalValue(first.value)}`;
          return createViolation(step, why, [node, first.node]);
        }
        for (const { slot, ballot, value } of tracker.see(step)) {
          const first = tracker.chosen(slot);
          if (first === undefined || first === value) continue;
          const why = formatClause`two values are chosen${formatSlotSuffix(slot)}: first ${formatProposalValue(first)}, and now ${formatProposalValue(value)} in ballot ${ballot}`;
          return createViolation(step, why, [node]);
        }
        return null;
      },
    });
  },
};

/**
 * Returns the values that may legitimately be chosen because of this step: the ID of a node that
 * starts a ballot, the initial leader's ID, or a client request.
 */
function getRequestedValues(step: Step): readonly string[] {
  if (getPaxosConsensusVariant(step.params) === 'single') {
    const given = getInitiallyChosenValue(step);
    const begins = step.node !== null && getSentMessages(step, 'Prepare').length > 0;
    return [
      ...(begins && step.node !== null ? [step.node] : []),
      ...(given === null ? [] : [given]),
    ];
  }
  if (step.event.kind !== 'request') return [];
  return getSentProposals(step).flatMap(({ value }) => (value === null ? [] : [value]));
}

export const paxosValidityProperty: Property = {
  id: 'P2',
  kind: 'MUST',
  claim: 'Validity: only a value that has been proposed can be chosen.',
  assumes: '',
  source: CONSISTENCY,
  start: (run) => {
    const tracker = createChosenValueTracker(run.candidates);
    const requested = createRewindableMap<string, boolean>();
    return createStatefulChecker([...tracker.memory, requested], {
      see: (step): Violation | null => {
        if (getPaxosConsensusVariant(step.params) === null) return null;
        for (const value of getRequestedValues(step)) requested.set(value, true);
        for (const { slot, value } of tracker.see(step)) {
          const isNoop = value === null && slot > 0;
          if (isNoop || (value !== null && requested.get(value) === true)) continue;
          return createViolation(
            step,
            formatClause`${formatProposalValue(value)} is chosen${formatSlotSuffix(slot)}, but no node proposed it`,
            [],
          );
        }
        return null;
      },
    });
  },
};

export const learnsOnlyChosenValuesProperty: Property = {
  id: 'P3',
  kind: 'MUST',
  claim: 'A node learns a value only if it has been chosen.',
  assumes: DURABLE_DISK_ASSUMPTION,
  unless: describeDiskLoss,
  source: CONSISTENCY,
  start: (run) => {
    const tracker = createChosenValueTracker(run.candidates);
    return createStatefulChecker(tracker.memory, {
      see: (step): Violation | null => {
        if (getPaxosConsensusVariant(step.params) === null) return null;
        tracker.see(step);
        for (const { slot, value } of getLearnedValues(step)) {
          const chosen = tracker.chosen(slot);
          if (chosen === value) continue;
          const actual =
            chosen === undefined
              ? 'no value has been'
              : formatClause`${formatProposalValue(chosen)} was`;
          const why = formatClause`${step.node} learns that ${formatProposalValue(value)} was chosen${formatSlotSuffix(slot)}, but in fact ${actual} chosen`;
          return createViolation(step, why, step.node === null ? [] : [step.node]);
        }
        return null;
      },
    });
  },
};
