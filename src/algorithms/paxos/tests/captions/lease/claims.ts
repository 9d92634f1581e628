/** Checks the captions of PaxosLease by their keys and values, against ballots, timers and messages. */
import {
  createStepPhraseChecks,
  resolveNode,
  toUs,
} from '../../../../shared/testing/createStepClaims';
import type { LeaseState } from '../../../protocol/lease/types';
import type { LeaseParams } from '../../../protocol/types';

export const phraseChecks = createStepPhraseChecks<LeaseState, LeaseParams>({
  'LPR2.* LPR4 LPR5.PrepareReply LPP1': ({ node, from }, { whom }) =>
    resolveNode(whom, from) === node,
  'LPR6 LPP3.* LNK2 LAC1.* LAC2.* LAC3 LAC5 LAC6 LAC7': ({ node, from }, { asker }) =>
    resolveNode(asker, node) === from,
  'LST1.*': ({ kind }) => kind === 'start',
  'LST1.true LRT1.* LEX1 LLN3.true LLN4.true': ({ countRecipients, size }) =>
    countRecipients('Prepare') === size,
  'LST1.false': ({ getTimerUs }, { waitMs }) => getTimerUs('retry') === toUs(waitMs),
  'LST3.null': ({ kind, after }) => kind === 'restart' && !after.silent,
  'LST3.other': ({ kind, after, params }, { silentMs }) =>
    kind === 'restart' && after.silent && params.restartWaitUs === toUs(silentMs),
  'LST6.true LPR3.true': ({ after }) => after.held !== null,
  'LST6.false': ({ after, node }, { owner }) =>
    after.accepted?.owner === resolveNode(String(owner), node),
  'LST6.true LRT1.true LEX1 LPP2.* LPP3.surplus': ({ isLeader }) => isLeader,
  'LRT1.false LLE1.true LRE1': ({ isLeader }) => !isLeader,
  'LPP2.true LLE1.true LRE1': ({ wasLeader }) => wasLeader,
  'LPP2.false LRE2': ({ wasLeader }) => !wasLeader,

  'LPR2.* LPP1': ({ quorum }, { needed }) => needed === quorum,
  'LPR2.*': ({ after }, { open }) => after.open.length === open,
  'LPR2.true': ({ message }) => message['owner'] === null,
  'LPR2.false': ({ message, node }) => message['owner'] === node,
  'LPR3.*': ({ after, quorum, size, node, countRecipients }, { leaseMs }) =>
    after.open.length >= quorum &&
    countRecipients('Propose', { owner: node, forUs: toUs(leaseMs) }) === size,
  'LPR3.true': ({ before }) => before.held !== null,
  'LPR4 LPR5.PrepareReply': ({ message, node }, { owner }) =>
    message['owner'] === owner && owner !== node,
  'LPR5.*': ({ after, size, quorum }) =>
    after.phase === 'none' && size - after.against.length < quorum,
  'LPR5.Nack LNK1 LNK2': ({ message }) => message['type'] === 'Nack',
  'LPR5.Nack LNK1': ({ message }) => Number(message['maxBal']) > Number(message['b']),
  LPR6: ({ countRecipients }) => countRecipients('Propose') === 0,
  LPP1: ({ after }, { accepts }) => after.accepts.length === accepts,
  'LPP2.*': ({ after, quorum, step, node, context }, { leftMs }) => {
    const { timers, clock } = step.world.node(node);
    const timer = timers.find(({ name, key }) => name === 'lease' && key === after.held?.timer);
    // The duration is on the node's own clock, so it is unknown if that clock drifts or any clock was set.
    const isKnown = context.record.clockSet.size === 0 && clock.ppm === 0;
    const errorUs = Math.abs((timer?.dueUs ?? 0) - context.now.us - toUs(leftMs));
    return after.accepts.length >= quorum && (!isKnown || errorUs <= 500);
  },
  'LPP3.stale': ({ before: { phase, held, ballot }, message }) =>
    (phase !== 'propose' && held === null) || message['b'] !== ballot,
  'LPP3.duplicate': ({ before, from }) => before.accepts.includes(from),
  'LPP3.late': ({ before, after, from }) =>
    before.phase === 'propose' && !after.accepts.includes(from),
  'LLE1.false': ({ before, after }) => before.phase === 'propose' && after.phase === 'none',
  LRE1: ({ countRecipients, size }) => countRecipients('Release') === size,

  'LAC1.*': ({ sendsTo, from }) => sendsTo(from, 'PrepareReply'),
  'LAC1.true': ({ before }) => before.accepted === null,
  'LAC1.false LAC4': ({ before, node }, { owner }) =>
    before.accepted?.owner === resolveNode(String(owner), node),
  'LAC2.*': ({ before, message }) => before.promised > Number(message['b']),
  'LAC2.true': ({ sendsTo, from }) => sendsTo(from, 'Nack'),
  'LAC2.false': ({ countRecipients }) => countRecipients('Nack') === 0,
  LAC3: ({ after, message, sendsTo, from }, { leaseMs }) =>
    after.accepted?.owner === from &&
    message['forUs'] === toUs(leaseMs) &&
    sendsTo(from, 'ProposeReply'),
  'LAC4 LAC5': ({ before, after }) => before.accepted !== null && after.accepted === null,
  LAC6: ({ before, after }) => after.accepted === before.accepted,
  LAC7: ({ before, step, node, from }) =>
    before.silent &&
    step.world.node(node).incarnation > 1 &&
    step.effects.every((one) => one.do !== 'send' || one.to !== from),
  LAC8: ({ before, after }) => before.silent && !after.silent,

  LLN1: ({ now, from }) => now.leader === from,
  LLN2: ({ was, now }) => now.leader === was.leader,
  'LLN3.*': ({ before, timer }, { owner }) =>
    before.hint?.owner === String(owner) && timer === 'hint',
  'LLN3.* LLN4.*': ({ after }) => after.hint === null,
  'LLN4.*': ({ message }) => message['type'] === 'Release',
});
