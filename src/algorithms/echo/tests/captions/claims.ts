/** Checks the captions of the echo algorithm by their keys and values. */
import {
  createStepPhraseChecks,
  holdsForListedNodes,
} from '../../../shared/testing/createStepClaims';
import type { State } from '../../protocol/types';

export const phraseChecks = createStepPhraseChecks<State>({
  EE1: ({ ownId }, { wave }) => wave === ownId,
  'EE1 EE2.* EE4.* EE5': ({ after }, { wave }) => after.wave === wave,
  'EE2.joins*': ({ before }) => before.wave === null,
  'EE2.switches*': ({ before }, { current, wave }) =>
    before.wave === current && Number(wave) > current,
  'EE2.*': ({ after, from }) => after.parent === from,
  'EE2.joins EE2.switches': ({ countRecipients }) => countRecipients('WAVE') > 0,
  'EE2.*AndEchoes EE5': ({ after, getRecipients }) => getRecipients('ECHO').join() === after.parent,
  EE3: ({ after }, { current, wave }) => after.wave === current && Number(wave) < current,
  'EE3 EE4.* EE5': ({ message }, { wave }) => message['wave'] === wave,
  'EE4.*': ({ after }, { missing }) =>
    holdsForListedNodes(missing, (id) => after.waitingFor.includes(id)),
  EE5: ({ after }, { parent }) => after.parent === parent,
  'EE5 EE6': ({ after }) => after.waitingFor.length === 0,
  EE6: ({ after, node }) => after.leader === node,
  'EE7.*': ({ after }, { leader }) => after.leader === leader,
  'EE7.inner': ({ countRecipients }) => countRecipients('LEADER') > 0,
  'EE7.leaf': ({ countRecipients }) => countRecipients('LEADER') === 0,
  'quiet.wait.initiate': ({ before, after }) => before.wave !== null && after.wave === before.wave,
});
