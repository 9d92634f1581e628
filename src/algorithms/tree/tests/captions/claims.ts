/** Checks the captions of the tree election by their keys and values. */
import {
  createStepPhraseChecks,
  holdsForListedNodes,
} from '../../../shared/testing/createStepClaims';
import type { State } from '../../protocol/types';

export const phraseChecks = createStepPhraseChecks<State>({
  'TE1 TE2 TE6.wokenLeaf': ({ before, after, getRecipients }) =>
    before.role === 'asleep' &&
    after.role !== 'asleep' &&
    getRecipients('WAKEUP').join() === before.missingWakeups.join(),
  'TE3.wakeup TE4': ({ after }, { wakeups }) =>
    holdsForListedNodes(wakeups, (id) => after.missingWakeups.includes(id)),
  'TE3.tokens TE5.WAKEUP': ({ after }) => after.missingWakeups.length === 0,
  'TE3.tokens TE5.*': ({ after: { missingTokens } }, { tokens }) =>
    missingTokens.length > 1 && holdsForListedNodes(tokens, (id) => missingTokens.includes(id)),
  TE4: ({ before, after }) => after.queue.length === before.queue.length + 1,
  'TE5.*': ({ before, after }) => after.missingTokens.length < before.missingTokens.length,
  'TE5.TOKEN TE6.inner TE7.inner TE7.leaf': ({ after }, { highest }) => after.highest === highest,
  'TE6.wokenLeaf TE6.leaf TE7.leader': ({ after, ownId }) => after.highest === ownId,
  'TE6.wokenLeaf TE6.leaf': ({ before }, { parent }) => before.missingTokens.join() === parent,
  'TE6.*': ({ after, getRecipients }, { parent }) =>
    after.parent === parent && getRecipients('TOKEN').join() === parent,
  'TE7.leader TE7.inner': ({ after }) => after.missingTokens.length === 0,
  'TE7.leader': ({ after, node }) => after.leader === node,
  'TE7.inner': ({ countRecipients }) => countRecipients('TOKEN') > 0,
  'TE7.leaf': ({ after, from }) => after.parent === from,
  'TE7.inner TE7.leaf': ({ after }, { leader }) => after.leader === leader,
  'quiet.wait.initiate': ({ before }) => before.role !== 'asleep',
});
