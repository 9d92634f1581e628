/** Checks the captions of single-decree Paxos by their keys and values. */
import { mergePhraseChecks } from '../../../../../narration/testing/captionClaimHelpers';
import type { StepEvidence } from '../../../../shared/testing/createStepClaims';
import { createStepPhraseChecks, toUs } from '../../../../shared/testing/createStepClaims';
import type { SingleState } from '../../../protocol/single/types';
import type { CommonParams } from '../../../protocol/types';
import { ballotChecks, sendsToAll } from '../ballotChecks';

function isProposer({
  params: { proposers },
  context,
  node,
  ownId,
}: StepEvidence<SingleState, CommonParams>): boolean {
  if (proposers === 'one') return context.ids.every((id) => context.rank(id) <= ownId);
  return proposers === 'all' || proposers.includes(node);
}

const countAcceptances = ({ acceptances }: SingleState, b: unknown): number =>
  acceptances.find(({ ballot }) => ballot === b)?.from.length ?? 0;

const ownChecks = createStepPhraseChecks<SingleState, CommonParams>({
  'ST1.* ST2 ST4': ({ sendsNothing }) => sendsNothing,
  'ST1.other': ({ getTimerUs }, { ms }) => getTimerUs('propose') === toUs(ms),
  'ST2 ST4': (at) => !isProposer(at),
  'ST3.*': ({ after }) => after.chosen === null,
  'ST3.other': ({ getTimerUs }, { ms }) => getTimerUs('retry') === toUs(ms),
  'ST5.true AD2.self*': ({ after, node }) => after.chosen === node,
  'ST5.false': ({ after }, { leader }) => after.chosen === leader,
  'RT2 AD3 CH3': ({ before, after }, { chosen }) =>
    before.chosen === chosen && after.chosen === chosen,
  // The `timeout` command can give any node a turn.
  'BB1.turn*': (at) => isProposer(at) || at.step.byHand,
  'BB1.again* BB1.first* AD2.* CH2': ({ before }) => before.chosen === null,
  'BB1.again*': ({ before }, { old }) => before.ballot === old,
  'PP1.empty': ({ before }) => before.stable.maxVal === null,
  'PP1.value*': ({ before: { stable } }, { vVal, vBal }) =>
    stable.maxVal === vVal && stable.maxVBal === vBal,
  PM2: (at, { b }) =>
    at.after.promises.every(({ vVal }) => vVal === null) &&
    sendsToAll(at, 'Accept', { v: at.node, b }),
  PM3: (at, { b, v, vBal }) =>
    at.after.promises.every((one) => one.vBal <= Number(vBal)) &&
    at.after.promises.some((one) => one.vBal === vBal && one.vVal === v) &&
    sendsToAll(at, 'Accept', { v, b }),
  'AC1.* AC2 AC3 AD1': ({ message }, { v }) => message['v'] === v,
  'AC1.*': ({ after }, { v }) => after.stable.maxVal === v,
  'AC1.all': (at) => sendsToAll(at, 'Accepted'),
  AD1: ({ after }, { b, yes }) => countAcceptances(after, b) === yes,
  'AD2.*': ({ after, quorum }, { b, v }) =>
    after.chosen === v && countAcceptances(after, b) >= quorum,
  CH2: ({ now }, { v }) => now.leader === v,
});

export const phraseChecks = mergePhraseChecks(ballotChecks, ownChecks);
