/** Checks the captions of Ω by their keys and values. */
import {
  createStepPhraseChecks,
  holdsForListedNodes,
} from '../../../shared/testing/createStepClaims';

interface State {
  readonly leader: string;
  readonly alive: readonly string[];
  readonly suspected: readonly string[];
  readonly timeoutUs: number;
}

/** True if the list's nodes are suspected in one state but not in the other. */
const areSuspectedOnlyIn = (list: unknown, state: State, other: State): boolean =>
  holdsForListedNodes(list, (id) => state.suspected.includes(id) && !other.suspected.includes(id));

export const phraseChecks = createStepPhraseChecks<State>({
  OM1: ({ after }, { leader }) => after.suspected.length === 0 && after.leader === leader,
  'OM2 OM4': ({ before, after }, { nodes }) => areSuspectedOnlyIn(nodes, before, after),
  'OM2 OM5.longer': ({ before, after }, { timeoutMs }) =>
    after.timeoutUs / 1000 === timeoutMs && after.timeoutUs > before.timeoutUs,
  OM3: ({ before, after }, { nodes }) => areSuspectedOnlyIn(nodes, after, before),
  'OM5.self': ({ after, node }) => after.leader === node,
  'OM5.lower': ({ before, after }, { leader }) => areSuspectedOnlyIn(leader, after, before),
  'OM5.longer OM5.higher': ({ before, after }, { highest }) =>
    areSuspectedOnlyIn(highest, before, after),
  'OM5.lower OM5.longer OM5.higher': ({ after }, { highest }) => after.leader === highest,
  OM6: ({ after }) => after.alive.length === 0,
  OM7: ({ sendsTo, from }) => sendsTo(from, 'REPLY'),
  OM8: ({ after, from }) => after.alive.includes(from),
});
