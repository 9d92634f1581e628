/**
 * Checks the lock service's captions by their keys and values, against ballots, leases, sessions and
 * messages. A key that the vote without clients shares must pass the checks of both.
 */
import type { WorldView } from '../../../../engine/protocol';
import type { PhraseChecks } from '../../../../narration/testing/captionClaimHelpers';
import { mergePhraseChecks } from '../../../../narration/testing/captionClaimHelpers';
import { createStepPhraseChecks, toUs } from '../../../shared/testing/createStepClaims';
import type { ClientState, Params, ReplicaState } from '../../protocol/types';
import { votingChecks } from './votingChecks';

const replicaChecks = createStepPhraseChecks<ReplicaState>({
  ST1: ({ kind, after }) => kind === 'start' && after.promiseUntil === null,
  ST2: ({ kind, after, nowUs }, { leaseMs }) =>
    kind === 'restart' && after.waitUntil === nowUs + toUs(leaseMs),
  ST3: ({ before, nowUs }) => nowUs >= (before.waitUntil ?? Infinity),
  ST4: ({ now }, { master }) => now.leader === master,
  EL1: ({ after }, { ballot }) => after.stable.promisedBallot === ballot,
  VR1: ({ sendsTo, from }) => sendsTo(from, 'VOTE', { granted: false }),
  'VR2 RN2': ({ after, nowUs }, { leaseMs }) => after.promiseUntil === nowUs + toUs(leaseMs),
  VO2: ({ message }) => message['granted'] === false,
  VO3: ({ isLeader, after, quorum }) =>
    isLeader && after.votes.filter(({ granted }) => granted).length >= quorum,
  PR1: ({ before, nowUs, now }) =>
    nowUs >= (before.promiseUntil ?? Infinity) && now.leader === null,
  RN2: ({ now, from }) => now.leader === from,
  RN3: ({ before, after }) => (after.leaseEnd ?? 0) > (before.leaseEnd ?? 0),
  RN4: ({ countRecipients, size }) => countRecipients('VOTE_REQ') === size - 1,
  LE1: ({ isLeader }) => !isLeader,
  WR2: ({ after, message }) => after.stable.version === message['version'],
  WR4: ({ after: { committed, synced }, quorum }) =>
    synced.filter(({ version }) => version >= (committed ?? Infinity)).length >= quorum,
  'TK1 TK2': ({ after }, { epoch }) => after.stable.database.epoch === epoch,
  TK1: ({ after }) => after.stage === 'epoch',
  TK2: ({ after }) => after.leases.length === after.stable.database.sessions.length,
  TK3: ({ after }) => after.stage === 'open',
  SE1: ({ sendsTo, from }, { master }) =>
    sendsTo(from, 'MASTER', { master: master === 'unknown' ? null : master }),
  SE2: ({ sendsTo, from }) => sendsTo(from, 'MASTER'),
  SE3: ({ after, from }) => after.parked.some((one) => one.client === from),
  SE4: ({ sendsTo, from }) => sendsTo(from, 'SESSION_EXPIRED'),
  'SE5.true': ({ message, sendsTo, from }, { callerEpoch, epoch }) =>
    message['epoch'] === callerEpoch && sendsTo(from, 'WRONG_EPOCH', { epoch }),
  SE6: ({ after, from }) => after.leases.some((one) => one.client === from && one.kept !== null),
  SE7: ({ countRecipients }, { sessionLeaseMs }) =>
    countRecipients('KEEPALIVE_REPLY', { leaseLen: toUs(sessionLeaseMs) }) > 0,
  SE8: ({ after, from }) => after.leases.some((one) => one.client === from),
  SE9: ({ before, after }) => after.leases.length < before.leases.length,
  LK1: ({ after, message }) => after.stable.database.holder === message['session'],
  'LK2.false': ({ sendsTo, from }) => sendsTo(from, 'CONTENTS_SET', { done: false }),
  'LK2.other': ({ sendsTo, from }) => sendsTo(from, 'LOCK', { generation: null }),
  LK3: ({ after: { stable }, message: { generation } }) =>
    stable.database.writtenBy === generation && stable.database.generation === generation,
  LK5: ({ after }) => after.stable.database.holder === null,
  LK6: (
    {
      before: {
        stable: { database },
      },
      after,
      nowUs,
    },
    { client, delayMs },
  ) =>
    database.sessions.some((one) => one.session === database.holder && one.client === client) &&
    after.freeAt === nowUs + toUs(delayMs),
  LK7: ({ before, nowUs }) => nowUs >= (before.freeAt ?? Infinity),
  'quiet.word.RENEW_ACK': ({ message }) => message['type'] === 'RENEW_ACK',
  'quiet.word.VOTE.yes': ({ message }) => message['granted'] === true,
});

const clientChecks = createStepPhraseChecks<ClientState, Params>({
  'CS0 CS8 CS9': ({ after }) => after.session === null,
  'CS1.true': ({ before, after }) => before.session !== null && after.session === null,
  'CS1.*': ({ sendsTo }, { to }) => sendsTo(to, 'WHO_IS_MASTER'),
  CS2: ({ message, sendsTo }, { master, call }) =>
    message['master'] === master &&
    sendsTo(master, String(call).startsWith('open') ? 'OPEN' : 'KEEPALIVE'),
  CS3: ({ message, after, context, size }, { to }) =>
    message['master'] === null && context.ids[after.asked % size] === to,
  CS4: ({ after, countRecipients }) => after.session !== null && countRecipients('ACQUIRE') === 1,
  'CS5.free CS5.retry': ({ countRecipients }) => countRecipients('ACQUIRE') === 1,
  'CS5.free': ({ message }) => String(message['events']).includes('lockFree'),
  'CS5.*': ({ message, countRecipients }) =>
    message['type'] === 'KEEPALIVE_REPLY' && countRecipients('KEEPALIVE') === 1,
  CS6: ({ before, nowUs }) => nowUs >= (before.leaseEnd ?? Infinity),
  'CS6 CS8': ({ params }, { graceMs }) => params.graceUs === toUs(graceMs),
  CS7: ({ before, after }) => before.status === 'jeopardy' && after.status === 'safe',
  CS8: ({ before, nowUs }) => nowUs >= (before.graceEnd ?? Infinity),
  CS9: ({ message, before }) =>
    message['type'] === 'SESSION_EXPIRED' && message['session'] === before.session,
  CS10: ({ after, countRecipients }, { epoch }) =>
    after.epoch === epoch && countRecipients('KEEPALIVE', { epoch }) === 1,
  CS11: ({ message, from, step }, { waitMs }) =>
    message['master'] !== from &&
    step.effects.some((one) => one.do === 'setTimer' && Math.abs(one.us - toUs(waitMs)) < 1000),
  CL2: ({ after }) => after.holds !== null,
  'CL4.false': ({ after }) => after.holds === null,
  'CL4.other': ({ before, countRecipients }) =>
    before.holds !== null && countRecipients('RELEASE') === 1,
  'quiet.word.CONTENTS_SET.yes': ({ message }) => message['done'] === true,
  'quiet.word.SESSION_EXPIRED': ({ message, before }) => message['session'] !== before.session,
  'quiet.word.LOCK.no': ({ message }) => message['generation'] === null,
});

const readReplicas = (world: WorldView): readonly ReplicaState[] =>
  world.candidates.map((id) => world.node(id).state as ReplicaState);

const lockChecks: PhraseChecks = {
  'lock.held': ({ node, master }, world) => {
    const { holds, session, status } = world.node(String(node)).state as ClientState;
    const { role, stable } = world.node(String(master)).state as ReplicaState;
    return (
      holds !== null && status === 'safe' && role === 'master' && stable.database.holder === session
    );
  },
  'lock.free': ({ master }, world) => {
    const { stable, freeAt } = world.node(String(master)).state as ReplicaState;
    return stable.database.holder === null && freeAt === null;
  },
  'lock.lastKeepAlive': ({ node }, world) =>
    !world.node(String(node)).up &&
    readReplicas(world).some(({ leases }) =>
      leases.some(({ client, kept }) => client === node && kept !== null),
    ),
  'lock.holderDown': ({ node }, world) =>
    !world.node(String(node)).up &&
    readReplicas(world).some(({ leases }) => leases.some(({ client }) => client === node)),
  'lock.delayed': (_values, world) =>
    readReplicas(world).some(({ role, stable }) => role === 'master' && stable.database.delayed),
};

export const phraseChecks = mergePhraseChecks(
  votingChecks,
  replicaChecks,
  clientChecks,
  lockChecks,
);
