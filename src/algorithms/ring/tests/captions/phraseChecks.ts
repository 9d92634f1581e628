/** Checks the captions of `highest-id` by their keys and values. Other variants share some of the keys. */
import type { PhraseChecks } from '../../../../narration/testing/captionClaimHelpers';
import {
  doesCaptionListMatchNodes,
  getMessageRecipients,
} from '../../../../narration/testing/captionClaimHelpers';
import type { StepEvidence } from '../../../shared/testing/createStepClaims';
import { createStepPhraseChecks } from '../../../shared/testing/createStepClaims';
import type { Params, State } from '../../protocol/types';

type Evidence = StepEvidence<State>;

const sendsId = ({ step }: Evidence, type: string, id: unknown): boolean =>
  getMessageRecipients({ step }, type, (message) => message['id'] === id).length === 1;
const isMax = ({ step }: Evidence): boolean => (step.params as Params).winner === 'max';
const outranks = (at: Evidence, id: unknown): boolean =>
  isMax(at) ? at.ownId > Number(id) : at.ownId < Number(id);

const stepChecks = createStepPhraseChecks<State>({
  'ST1 ST3 SU1.silent SU1.suspects SU1.forced HI7': ({ step, ownId, node }, { next }) =>
    ['ELECTION', 'PROBE'].some((type) =>
      getMessageRecipients(
        { step },
        type,
        ({ id, list }) => id === ownId || String(list) === node,
      ).includes(String(next)),
    ),
  HI7: ({ before }) => before.leader === null,
  'HI2 HI3 HI4 HI5.true HI5.false': ({ message }, { id }) => message['id'] === id,
  'HI2 HI3': (at, { better }) => better === (isMax(at) ? 'higher' : 'lower'),
  HI2: (at, { id, own }) => own === at.ownId && outranks(at, id) && sendsId(at, 'ELECTION', own),
  HI3: (at, { id }) => !outranks(at, id) && sendsId(at, 'ELECTION', id),
  'HI4 HI6': ({ message, node }) => message['initiator'] === node,
  'HI4 HI5.true HI5.false': (at, { id, holder }) =>
    at.after.leader === holder &&
    at.step.world.node(String(holder)).priority === id &&
    sendsId(at, 'ELECTED', id),
  'HI5.true': ({ after, node }) => after.leader === node,
  HI6: ({ getRecipients }) => getRecipients('ELECTED').length === 0,
  PA3: ({ before, getRecipients }, { silent, next }) =>
    before.unacked.some(
      ({ to, token }) => to === silent && getRecipients(token.type).includes(String(next)),
    ),
  PA6: ({ before, message: { attempt, number }, getRecipients }, { type, origin }) =>
    before.seen.includes(
      (attempt === undefined ? [origin, number] : [type, origin, attempt]).join('/'),
    ) && getRecipients(String(type)).length === 0,
  PI1: ({ after, getRecipients }, { leader }) =>
    after.leader === leader && getRecipients('PING').includes(String(leader)),
});

export const phraseChecks: PhraseChecks = {
  ...stepChecks,
  'awaits.winner': (values, { candidates, node }) =>
    (node(String(values['node'])).state as State).leader === null &&
    candidates.some((id) => node(id).up && (node(id).state as State).leader === values['node']),
  'awaits.initiators': ({ nodes }, { candidates, node }) =>
    doesCaptionListMatchNodes(
      String(nodes),
      candidates.filter((id) => node(id).up && (node(id).state as State).status === 'running'),
    ),
};
