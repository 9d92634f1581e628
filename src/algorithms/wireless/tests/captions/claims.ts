/** Checks the captions of the wireless election by their keys and values. */
import {
  createStepPhraseChecks,
  holdsForListedNodes,
} from '../../../shared/testing/createStepClaims';
import type { State } from '../../protocol/types';

export const phraseChecks = createStepPhraseChecks<State>({
  WE1: ({ ownId }, { election }) => election === ownId,
  'WE1 WE2.* WE4': ({ after }, { election }) => after.election === election,
  'WE2.*': ({ after, from }) => after.parent === from,
  'WE2.switches*': ({ before }, { current, election }) =>
    before.election === current && Number(election) > current,
  'WE2.joins WE2.switches': ({ countRecipients }) =>
    countRecipients('ELECTION') > 0 && countRecipients('ACK') === 0,
  'WE2.*AsLeaf': ({ after }, { capacity }) => after.capacity === capacity,
  'WE2.*AsLeaf WE7': ({ after, getRecipients }) => getRecipients('ACK').join() === after.parent,
  WE3: ({ after }, { current, election }) =>
    after.election === current && Number(election) < current,
  'WE3 WE4 WE5': ({ message }, { election }) => message['election'] === election,
  WE4: ({ after, from, getRecipients }) =>
    after.parent !== from && getRecipients('ACK').join() === from,
  WE5: ({ after }, { election }) => after.election !== election,
  'WE6.empty': ({ message }) => message['best'] === undefined,
  'WE6.*': ({ after }, { missing }) =>
    holdsForListedNodes(missing, (id) => after.waitingFor.includes(id)),
  'WE6.report WE7 WE8': ({ after }, { best, capacity }) =>
    after.best === best && after.bestCapacity === capacity,
  WE7: ({ after }, { parent }) => after.parent === parent,
  'WE7 WE8': ({ after }) => after.waitingFor.length === 0,
  WE8: ({ after }, { best }) => after.leader === best,
  'WE9.winner': ({ after, node }) => after.leader === node,
  'WE9.inner WE9.leaf': ({ after }, { leader }) => after.leader === leader,
  'WE9.inner': ({ countRecipients }) => countRecipients('LEADER') > 0,
  'WE9.leaf': ({ countRecipients }) => countRecipients('LEADER') === 0,
  'quiet.wait.initiate': ({ before, after }) =>
    before.election !== null && after.election === before.election,
});
