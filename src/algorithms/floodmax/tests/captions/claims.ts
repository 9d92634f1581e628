/** Checks the captions of FloodMax by their keys and values. */
import { createStepPhraseChecks } from '../../../shared/testing/createStepClaims';
import type { State } from '../../protocol/types';

export const phraseChecks = createStepPhraseChecks<State>({
  'FM1.* FM7': ({ ownId, after }) => after.maxId === ownId,
  'FM1.* FM6.learns FM6.repeats FM8': ({ after }, { maxId }) => after.maxId === maxId,
  'FM3.late FM4.*': ({ message }, { id }) => message['id'] === id,
  'FM4.early FM4.timer': ({ message }, { round }) => message['round'] === round,
  'FM3.late': ({ before }, { round }) => before.rounds >= Number(round),
  'FM3.duplicate': ({ before, from }, { round }) =>
    before.inbox.some((one) => one.from === from && one.round === round),
  'FM4.early': ({ after }, { current }) => after.rounds + 1 === current,
  'FM4.neighbors FM5': ({ after }, { round }) => after.rounds + 1 === round,
  'FM6.*': ({ before, after }, { round }) => after.rounds === round && before.rounds < round,
  'FM6.learns': ({ before, after }) => before.maxId < after.maxId,
  'FM6.repeats FM6.silent': ({ before, after }) => after.maxId === before.maxId,
  'FM1.true FM6.learns FM6.repeats': ({ countRecipients }) => countRecipients('MAX') > 0,
  'FM6.silent': ({ countRecipients }) => countRecipients('MAX') === 0,
  FM7: ({ after, node }) => after.leader === node,
  FM8: ({ after }, { leader }) => after.leader === leader,
  'quiet.wait.round': ({ before }) => before.roundEndsUs === null,
});
