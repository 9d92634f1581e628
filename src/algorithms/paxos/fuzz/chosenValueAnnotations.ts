/** Marks the acceptance that makes a value chosen, which no node can see when it happens. */
import type { NodeId } from '../../../engine/protocol';
import type { BugAnnotations } from '../../../fuzz/mutation/defineBug';
import { createChosenValueTracker, trackChosenValues } from '../properties/chosenValueTracker';
import { getAcceptedProposals, getSentProposals } from '../properties/stateAccessors';

export const chosenValueAnnotations: BugAnnotations = {
  texts: {
    'note.chosen':
      'A majority ({{acceptors}}) has now accepted the value {{value}}, so it is chosen, although no node knows this yet.',
  },
  createAnnotator: (candidates) => {
    const tracker = createChosenValueTracker(candidates);
    const acceptances: { ballot: number; node: NodeId; event: number }[] = [];
    const proposals = new Map<number, number>();
    const chosen = new Set<string | null>();
    return (step) => {
      const { node, event } = step;
      if (node === null) return null;
      for (const { ballot } of getSentProposals(step)) proposals.set(ballot, event.number);
      for (const { ballot } of getAcceptedProposals(step))
        acceptances.push({ ballot, node, event: event.number });
      const [proposal] = trackChosenValues(step, tracker);
      if (proposal === undefined || chosen.has(proposal.value)) return null;
      chosen.add(proposal.value);
      const majority = acceptances.filter(({ ballot }) => ballot === proposal.ballot);
      const acceptors = [...new Set(majority.map((one) => one.node))].join(', ');
      return {
        note: { key: 'note.chosen', values: { value: proposal.value ?? '', acceptors } },
        causes: [
          proposals.get(proposal.ballot) ?? event.number,
          ...majority.map((one) => one.event),
        ],
      };
    };
  },
};
