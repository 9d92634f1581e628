/** Checks the captions of Multi-Paxos by their keys and values. */
import { mergePhraseChecks } from '../../../../../narration/testing/captionClaimHelpers';
import { createStepPhraseChecks } from '../../../../shared/testing/createStepClaims';
import type { MultiState } from '../../../protocol/multi/types';
import { ballotChecks } from '../ballotChecks';

const listNumbers = (text: unknown): number[] => String(text).match(/\d+/g)?.map(Number) ?? [NaN];

const ownChecks = createStepPhraseChecks<MultiState>({
  'MST1 MST3.none': ({ kind, after }) => kind === 'start' && after.leader === null,
  'MST1 MRT2 MCR2.* MAD3 MCH2 MHR1 MHR3': ({ sendsNothing }) => sendsNothing,
  'MST2.other': ({ after }, { maxBal }) => after.stable.maxBal === maxBal,
  'MST2.other MCH1.*': ({ after }, { chosen }) => after.stable.ledger.length === chosen,
  'MST3.leader': ({ isLeader, after }, { b }) => isLeader && after.ballot === b,
  'MST3.follower MHB3': ({ now }, { leader }) => now.leader === leader,
  'MRT1.* MCR2.*': ({ before }) => before.role !== 'leader',
  'MRT1.false': ({ after }, { first }) => after.stable.ledger.length + 1 === first,
  'MRT2 MNK4': ({ before }) => before.role === 'leader',
  'MPP1.empty MPP1.slots': ({ countRecipients }, { count }) =>
    countRecipients('Promise', ({ slots }) => (slots as unknown[]).length === count) > 0,
  'MPP1.empty': (_, { count }) => count === 0,
  'MPM2 MPM3.*': ({ isLeader, now }, { b }) => isLeader && now.attempt === b,
  MPM2: ({ countRecipients }) => countRecipients('Accept') === 0,
  'MPM3.*': ({ countRecipients }, { slots }) => {
    const [first = NaN, last = first] = listNumbers(slots);
    const range = Array.from({ length: last - first + 1 }, (_, index) => first + index);
    return range.length > 0 && range.every((slot) => countRecipients('Accept', { slot }) > 0);
  },
  'MPM3.true': ({ countRecipients }, { gaps }) =>
    listNumbers(gaps).every((slot) => countRecipients('Accept', { slot, command: null }) > 0),
  MNK4: ({ isLeader }, { b, maxBal }) => !isLeader && Number(maxBal) > Number(b),
  MCR1: ({ after, countRecipients }, { slot }) =>
    after.role === 'leader' && countRecipients('Accept', { slot }) > 0,
  'MCR2.true': ({ before }, { leader }) => before.leader === leader,
  'MAC1.* MAC2 MAC3 MAD3 MCH1.* MCH2': ({ message }, { slot }) => message['slot'] === slot,
  MAD1: ({ after }, { slot, yes }) =>
    after.proposals.some((one) => one.slot === slot && one.from.length === yes),
  'MAD2.*': ({ before, after }, { slot }) =>
    before.proposals.some((one) => one.slot === slot) &&
    after.proposals.every((one) => one.slot !== slot),
  'MCH1.true': (_, { chosen, slot }) => Number(chosen) < Number(slot),
  'MCH1.false': (_, { chosen, slot }) => Number(chosen) >= Number(slot),
  'MHB1 MHB2': ({ countRecipients, size }) => countRecipients('Heartbeat') === size - 1,
  MHB2: ({ countRecipients }, { slots }) =>
    countRecipients('Accept', { slot: listNumbers(slots)[0] }) > 0,
  MHR2: ({ message, getRecipients, from }, { chosen }) =>
    message['chosen'] === chosen && getRecipients('Chosen').join() === from,
});

export const phraseChecks = mergePhraseChecks(ballotChecks, ownChecks);
