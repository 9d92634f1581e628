/** Explains the surprising votes in which a server supports a candidate that lacks one of its entries. */
import type { BugAnnotations } from '../../../fuzz/mutation/defineBug';
import { castLayerState } from '../../../fuzz/mutation/mutationHelpers';
import { getLastLogIndex, getLastLogTerm } from '../protocol/log';
import type { RaftState, RequestVote } from '../protocol/types';

export const voteAnnotations: BugAnnotations = {
  texts: {
    'note.newerLog':
      "The log check allows this vote: {{candidate}}'s last entry is from term {{theirs}}, which is later than {{node}}'s, from term {{own}}.",
  },
  createAnnotator:
    () =>
    ({ node, message, before, effects }) => {
      const isGranted = effects.some((effect) => effect.do === 'rule' && effect.id === 'RV4');
      if (!isGranted || node === null || before === null || message?.type !== 'RequestVote')
        return null;
      const { candidate, lastLogIndex, lastLogTerm: theirs } = message as unknown as RequestVote;
      const { log } = castLayerState<RaftState>(before).stable;
      const own = getLastLogTerm(log);
      if (theirs <= own || lastLogIndex > getLastLogIndex(log)) return null;
      return {
        note: { key: 'note.newerLog', values: { node, candidate, theirs, own } },
        causes: [],
      };
    },
};
