/**
 * Checks etcd's captions by their keys and values, against leases, keys and messages. Captions of
 * the embedded Raft layer are verified with Raft.
 */
import { mergePhraseChecks } from '../../../../narration/testing/captionClaimHelpers';
import { listAppliedCommands } from '../../../../properties/raftStoreChecks';
import type { StepEvidence } from '../../../shared/testing/createStepClaims';
import {
  createStepPhraseChecks,
  holdsForListedNodes,
  toUs,
} from '../../../shared/testing/createStepClaims';
import type { RaftState } from '../../../raft/protocol/types';
import type { ClientState, Command, Params, ServerState } from '../../protocol/types';

type ServerEvidence = StepEvidence<ServerState, Params>;

const getLeaseClockUs = ({ params, step, node, nowUs }: ServerEvidence): number =>
  params.wallClock ? step.world.node(node).clock.wallUs : nowUs;
const hasKey = ({ database }: ServerState, rev: unknown): boolean =>
  database.keys.some(({ createRev }) => createRev === rev);

const serverChecks = createStepPhraseChecks<ServerState, Params>({
  SV0: ({ kind, params, step, node }, { leader }) =>
    kind === 'start' &&
    params.serversReady &&
    (step.world.part(node, 'raft') as RaftState).leaderHint === leader,
  SV2: ({
    after: {
      role,
      database: { leases },
      expiries,
    },
    params,
  }) =>
    role === 'leader' &&
    leases.length === expiries.length &&
    expiries.every(({ fromUs, endUs, lease }) =>
      leases.some(
        (one) => one.lease === lease && endUs === fromUs + one.ttlUs + params.electionTimeoutUsMin,
      ),
    ),
  SV3: ({ after }) => after.expiries.length === 0,
  'SV3 SV5': ({ before }) => before.role === 'leader',
  'SV3 SV4.*': ({ after }) => after.role !== 'leader',
  'SV4.null': ({ countRecipients }) => countRecipients('NotLeader', { leader: null }) === 1,
  'SV4.other': ({ countRecipients }, { leader }) => countRecipients('NotLeader', { leader }) === 1,
  OP1: ({ before }) => before.role === 'leader',
  OP2: ({ sendsTo }, { leader }) => sendsTo(leader, 'ForwardedDelete'),
  'OP3.*': ({ step }) => listAppliedCommands<Command>(step).some(({ op }) => op === 'delete'),
  LK1: ({ before, message, sendsTo, from }) =>
    before.expiries.every(({ lease }) => lease !== message['lease']) &&
    sendsTo(from, 'LeaseKeepAliveReply', { ttl: 0 }),
  LK2: (at) =>
    at.before.expiries.some(
      ({ lease, revoking, endUs }) =>
        lease === at.message['lease'] && (revoking || getLeaseClockUs(at) >= endUs),
    ) &&
    at.after.parked.some(({ lease, from }) => lease === at.message['lease'] && from === at.from),
  LK3: (at) =>
    at.after.expiries.some(
      ({ lease, revoking, fromUs }) =>
        lease === at.message['lease'] && !revoking && fromUs === getLeaseClockUs(at),
    ) && at.sendsTo(at.from, 'LeaseKeepAliveReply', ({ ttl }) => Number(ttl) > 0),
  'LE1.*': (at, { count }) =>
    at.before.expiries.filter(({ revoking, endUs }) => !revoking && getLeaseClockUs(at) >= endUs)
      .length === count,
  WA1: ({ after, message, sendsTo, from }) =>
    !hasKey(after, message['rev'] ?? message['waits']) &&
    sendsTo(from, 'Deleted', ({ rev }) => Number(rev) <= after.database.revision),
  WA2: ({ before, after }, { woken }) =>
    holdsForListedNodes(woken, (id) =>
      before.watchers.some(({ client, rev }) => client === id && !hasKey(after, rev)),
    ),
  'OB1.*': ({ after: { observers, database }, sendsTo, countRecipients }) => {
    const update = { rev: database.keys[0]?.createRev ?? 0 };
    return (
      countRecipients('Leader', update) > 0 &&
      observers.every(
        ({ client, isOwed }) =>
          isOwed || !sendsTo(client, 'Leader') || sendsTo(client, 'Leader', update),
      )
    );
  },
  'OB1.null': ({ after }) => after.database.keys.length === 0,
  'OB1.other': ({ after }, { owner }) => after.database.keys[0]?.owner === String(owner),
  'quiet.word.Watch': ({ message }) => message['type'] === 'Watch',
  'quiet.wait.expiry': ({ sendsNothing }) => sendsNothing,
});

const clientChecks = createStepPhraseChecks<ClientState>({
  'SE1.restart': ({ kind }) => kind === 'restart',
  'SE1.other': ({ kind }) => kind === 'start',
  'SE1.* DO1.* DO3 EL5 PR3': ({ after, now, countRecipients }) =>
    countRecipients('LeaseGrant') === 1 && after.lease === null && now.leader === null,
  'SE2 SE5': ({ after }) => after.lease !== null,
  SE2: ({ after, countRecipients }, { ttlMs }) =>
    after.leaseLengthUs === toUs(ttlMs) &&
    countRecipients('Campaign', { lease: after.lease }) === 1,
  SE3: ({ after, getRecipients }, { store }) =>
    getRecipients('LeaseKeepAlive', { lease: after.lease }).join() === store,
  SE5: ({ message }) => Number(message['ttl']) > 0,
  // The store no longer knows the lease, or no reply arrived for a full lease duration.
  'DO1.* DO2.*': ({ message, before, nowUs }) =>
    message['type'] === 'LeaseKeepAliveReply'
      ? message['ttl'] === 0
      : nowUs > (before.leaseEnd ?? Infinity),
  'DO1.leader': ({ before }) => before.role === 'leader',
  'DO1.other': ({ before }) => before.role !== 'leader',
  'DO2.*': ({ before, after }) => after.isDone && after.lease === before.lease,
  'DO2.leader EL6.*': ({ isLeader }) => isLeader,
  'DO2.other EL4.* RE1.*': ({ isLeader }) => !isLeader,
  DO3: ({ before }) => before.lease !== null,
  'CN1.true': ({ before }, { old }) =>
    before.store === old && (before.awaited !== null || before.isRenewing),
  'CN1.false': ({ step }, { store }) =>
    step.effects.some((effect) => effect.do === 'send' && effect.to === store),
  'CN1.true CN2 CN3.true': ({ after }, { store }) => after.store === store,
  CN2: ({ message }, { store }) => message['leader'] === store,
  'CN3.*': ({ message, before, from }) => message['type'] === 'Closed' && before.store === from,
  'CN3.false': ({ after, from }) => after.store === from,
  EL2: ({ after, message }) => after.rev !== null && message['rev'] === after.rev,
  'EL2 EL3.Deleted': ({ message }, { rev }) => message['rev'] === rev,
  'EL3.Deleted': ({ before, message, countRecipients }) =>
    message['type'] === 'Deleted' &&
    before.before?.rev === message['rev'] &&
    countRecipients('Range') === 1,
  'EL4.true OB2.old': ({ message, step }) => message['owner'] === step.node,
  'EL4.* OB2.*': ({ message }, { owner }) => message['owner'] === String(owner),
  'EL4.*': ({ message, countRecipients }, { before }) =>
    message['before'] === before && countRecipients('Watch', { rev: message['before'] }) === 1,
  'EL5 EL6.false': ({ message }) => message['mine'] === false,
  'EL6.true': ({ message, after }, { rev }) => after.rev === rev && message['mine'] === true,
  'EL6.*': ({ message }) => message['before'] === 0,
  PR1: ({ countRecipients }, { value }) => countRecipients('Proclaim', { value }) === 1,
  PR2: ({ message, before }, { value }) => message['done'] === true && before.wanted === value,
  PR3: ({ message, before }) => message['done'] === false && before.rev !== null,
  'RE1.*': ({ countRecipients }) =>
    countRecipients('Resign') + countRecipients('LeaseRevoke') === 1,
  'RE1.leader': ({ wasLeader }) => wasLeader,
  'RE1.queued': ({ wasLeader }) => !wasLeader,
  'quiet.word.NotLeader*': ({ message }) => message['type'] === 'NotLeader',
  'quiet.word.NotLeader.alone': ({ context }) => !context.now.nodes.has('s2'),
});

export const phraseChecks = mergePhraseChecks(serverChecks, clientChecks);
