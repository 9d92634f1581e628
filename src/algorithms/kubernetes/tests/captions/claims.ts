/** Checks the Kubernetes election's captions by their keys and values, against the Lease object and messages. */
import { mergePhraseChecks } from '../../../../narration/testing/captionClaimHelpers';
import { createStepPhraseChecks, toUs } from '../../../shared/testing/createStepClaims';
import type { CandidateState, Params, ServerState } from '../../protocol/types';

/** Extracts the node ID from a lease holder's process identity. */
const getHolderNode = (holder: unknown): string => String(holder ?? '').replace(/_.*/, '');

const candidateChecks = createStepPhraseChecks<CandidateState, Params>({
  CA0: ({ kind }) => kind === 'start' || kind === 'restart',
  'CA0 TR2': ({ countRecipients }) => countRecipients('Get') === 1,
  'TR1.false': ({ isLeader }) => !isLeader,
  'TR1.*': ({ before }) => before.observed?.holder === before.identity,
  'TR1.* TR5 TR6.*': ({ after, countRecipients }) =>
    countRecipients('Update', { holder: after.identity }) === 1,
  TR3: ({ message, after, countRecipients }) =>
    message['found'] === false && countRecipients('Create', { holder: after.identity }) === 1,
  'TR4.false TR4.true TR6.other TR6.own': ({ message }, { holder }) =>
    getHolderNode(message['holder']) === holder,
  'TR4.false': ({ after, nowUs, params }) =>
    Math.min(after.triedUs, nowUs) < (after.observedTime ?? 0) + params.leaseUs,
  'TR4.true': ({ after, nowUs }) => (after.deadline ?? 0) > nowUs,
  'TR4.own': ({ message: { holder }, after, node }) =>
    getHolderNode(holder) === node && holder !== after.identity,
  'TR4.true LE1 LE2 RC2': ({ isLeader }) => isLeader,
  'TR4.own RD1 RC1 RC3': ({ now }) => now.leader === null,
  TR5: ({ message, after }) => message['holder'] === after.identity,
  'TR6.null': ({ message }) => message['holder'] === null,
  'TR6.own': ({ step }, { holder }) => holder === step.node,
  'TR6.other TR6.own': ({ before, nowUs }, { leaseMs }) =>
    nowUs - (before.observedTime ?? Infinity) >= toUs(leaseMs),
  TR7: ({ message }) => message['done'] === false,
  TR8: ({ timer, params }, { callMs }) => timer === 'call' && params.callUs === toUs(callMs),
  TR9: ({ message, before, after }) =>
    message['type'] === 'Reset' &&
    before.pending !== null &&
    after.pending?.number !== before.pending.number,
  LE1: ({ message }) => message['done'] === true,
  // The deadline counts from when the leader sent its request.
  'LE1 LE2': ({ before, after, params, nowUs }, { left }) => {
    const untilUs = (before.pending?.sentUs ?? 0) + params.retryPeriodUs + params.renewDeadlineUs;
    const toleranceUs = Number(left) >= 1000 ? 50_000 : 500;
    return (
      after.deadline === untilUs && Math.abs(untilUs - nowUs - Number(left) * 1000) <= toleranceUs
    );
  },
  'LE2 RC3': ({ wasLeader }) => wasLeader,
  RD1: ({ params, before, nowUs }, { actMs }) =>
    params.retryPeriodUs + params.renewDeadlineUs === toUs(actMs) &&
    nowUs >= (before.deadline ?? Infinity),
  'RC1 RC2': ({ countRecipients }) => countRecipients('Update', { holder: null }) === 1,
  RC3: ({ before }) => before.pending?.what === 'release',
});

const serverChecks = createStepPhraseChecks<ServerState>({
  'AS0.true AS3': ({ after }) => after.stable.record !== null,
  'AS0.false AS1.none': ({ after }) => after.stable.record === null,
  'AS1.*': ({ sendsTo, from }) => sendsTo(from, 'GetReply'),
  'AS1.held AS2 AS4.other': ({ after }, { holder }) =>
    getHolderNode(after.stable.record?.holder) === holder,
  'AS1.free AS4.null': ({ after }) => after.stable.record?.holder === null,
  AS6: ({ kind, after, sendsNothing }) =>
    kind === 'act' && after.stable.record === null && sendsNothing,
  AS3: ({ sendsTo, from }) => sendsTo(from, 'CreateReply', { done: false }),
  AS5: ({ message, after, sendsTo, from }) =>
    message['resourceVersion'] !== after.stable.resourceVersion &&
    sendsTo(from, 'UpdateReply', { done: false }),
});

export const phraseChecks = mergePhraseChecks(candidateChecks, serverChecks);
