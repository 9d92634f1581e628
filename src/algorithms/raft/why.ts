/** Why a Raft node is in its role. */
import type { NodeView, WhyTexts } from '../../engine/protocol';
import type { RaftState } from './protocol/types';

/** A vote in an older term says nothing about this one. */
const inThisTerm =
  (text: string) =>
  ({ term }: { readonly term?: unknown }, { state }: NodeView): string | false =>
    term === (state as RaftState).stable.currentTerm && text;

export const why: WhyTexts = {
  refused: {
    RV2: 'It ran in term {{term}}, but was refused by {{node, node}}, whose log is more up-to-date.',
    PV3: 'It asked for pre-votes, but was refused by {{node, node}}, whose log is more up-to-date.',
  },
  lost: {
    'RV4.leader': inThisTerm(
      'It led until {{from, node}} asked for its vote in the later term {{term}}.',
    ),
    'RV4.candidate': inThisTerm(
      'It ran without winning, and then voted for {{from, node}} in term {{term}}.',
    ),
    RV4: inThisTerm(
      'It did not run in term {{term}}, because {{from, node}} asked first and got its vote.',
    ),
    RS1: 'It restarted as a follower, and has not run since.',
  },
  changed: {
    RVR3: 'It ran in term {{term}}, and got the votes of a majority.',
    'T1.leader follows':
      'It led until it heard from {{from, node}}, which won the later term {{term}}.',
    'T1.leader': 'It led until {{from, node}} told it of the later term {{term}}.',
    'T1.candidate follows':
      'It ran without winning, and {{from, node}} won the later term {{term}}.',
    'AE2.other': 'It also ran in term {{term}}, but {{from, node}} won a majority.',
    AE3: 'It heard from {{from, node}}, which had already won term {{term}}.',
    PVR3: 'It won a pre-vote, and now needs the votes of a majority in term {{term}}.',
    TN2: 'It was told to run by {{from, node}}, and needs the votes of a majority in term {{term}}.',
    E1: 'It timed out, and needs a majority of the votes in term {{term}}.',
    CQ2: 'It stepped down, because it had not heard from a majority.',
    ST1: 'It started as a follower, and runs if its election timeout expires.',
  },
};
