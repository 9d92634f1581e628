/**
 * Presentation of Consul: servers are drawn above the candidates, each candidate has a line to its
 * server, and each session is drawn as two countdown arcs. Contains only data and pure functions.
 */
import type {
  BlockingLease,
  Deadline,
  NodeDecoration,
  NodeId,
  WorldView,
} from '../../../engine/protocol';
import { formatMs } from '../../../sdk/styles';
import type { Variables } from '../../../sdk/styles';
import type { PresentationOptions } from '../../../sdk/types';
import {
  ANSWER,
  REFUSAL,
  ROUTINE,
  connectionMessages,
  listNodeVariables,
  serverKind,
  serverRoles,
} from '../../shared/raftStore/presentation';
import { findLatestDatabase, listLiveServers } from '../../shared/raftStore/server';
import { EMPTY_LOCK_KEY } from '../protocol/database';
import { getRenewIntervalUs } from '../protocol/params';
import { raft } from '../protocol/server';
import type { ClientState, Database, Params, ServerState } from '../protocol/types';
import { texts } from './texts';

const GRANT = { shape: 'grant', color: 'yes' } as const;
const NO_SESSION = { word: 'word.SessionRenewReply.gone', ...REFUSAL };

const messages: NonNullable<PresentationOptions['messages']> = {
  SessionCreate: { label: 'New session', initial: 'SC' },
  SessionCreateReply: ({ session }) => ({ initial: 'SCR', ...GRANT, carries: Number(session) }),
  SessionRenew: { label: 'Renew', initial: 'SR', ...ROUTINE },
  SessionRenewReply: ({ done }) => ({ initial: 'SRR', ...(done === true ? ROUTINE : NO_SESSION) }),
  SessionDestroy: ({ session }) => ({ initial: 'SD', shape: 'announce', carries: Number(session) }),
  SessionDestroyReply: ({ done }) => ({ initial: 'SDR', ...(done === true ? ANSWER : NO_SESSION) }),
  Acquire: { label: 'Request lock', initial: 'A' },
  AcquireReply: ({ done, lockIndex }) =>
    done === true
      ? { word: 'word.AcquireReply.yes', initial: 'AR', ...GRANT, carries: Number(lockIndex) }
      : { word: 'word.AcquireReply.no', initial: 'AR', ...REFUSAL },
  Release: { label: 'Release', initial: 'R', shape: 'announce' },
  ReleaseReply: ({ done }) =>
    done === true
      ? { initial: 'RR', ...ANSWER }
      : { word: 'word.ReleaseReply.no', initial: 'RR', ...REFUSAL },
  Query: ({ index }) =>
    Number(index) > 0
      ? { word: 'word.Query.blocking', initial: 'Q', color: 'quiet' }
      : { initial: 'Q' },
  QueryReply: ({ holder }) =>
    typeof holder === 'string'
      ? { initial: 'QR', shape: 'answer', color: 'quiet', carries: holder }
      : { word: 'word.QueryReply.free', initial: 'QR', shape: 'answer', color: 'lead' },
  ...connectionMessages,
};

/**
 * Returns when a session expires on the Raft leader's clock, or null if no running server has a
 * timer for it.
 */
function findServerSessionExpiry(session: number, world: WorldView): Deadline | null {
  for (const id of listLiveServers(world)) {
    const { timers } = world.node(id).state as ServerState;
    const found = timers.find((one) => one.session === session);
    if (found !== undefined) return { untilUs: found.endUs, clock: id };
  }
  return null;
}

/**
 * While there is no leader, finds what blocks the lock: a former holder's session or the
 * lock-delay.
 */
function findLockBlocker(world: WorldView): BlockingLease | null {
  const { ttlUs, lockDelayUs } = world.params as Params;
  const key = findLatestDatabase<Database>(world)?.key ?? null;
  if (key !== null && key.holder !== null && key.session !== null) {
    const { holder: of, session } = key;
    const until = findServerSessionExpiry(session, world);
    const { up, state } = world.node(of);
    // If a running client still uses this session, that client holds the lock and will soon be told
    // so.
    if (until === null || (up && (state as ClientState).session === session)) return null;
    const wholeUs = 2 * ttlUs;
    return { what: 'held.session', of, isOld: up, until, wholeUs, label: 'mark.held' };
  }
  for (const id of listLiveServers(world)) {
    const { role, freeAt } = world.node(id).state as ServerState;
    if (role !== 'leader' || freeAt === null) continue;
    const until = { untilUs: freeAt, clock: id };
    return { what: 'held.lock', of: null, until, wholeUs: lockDelayUs, label: 'mark.lockDelay' };
  }
  return null;
}

function getClientDecorations(
  s: ClientState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const { ttlUs } = world.params as Params;
  const decorations: NodeDecoration[] = [];
  if (s.store !== null) decorations.push({ kind: 'tie', to: s.store, label: 'mark.tie' });
  if (s.lockIndex !== null) {
    const key = findLatestDatabase<Database>(world)?.key;
    const spent = key !== undefined && key?.holder !== node;
    decorations.push({ kind: 'token', value: s.lockIndex, spent, label: 'mark.lock' });
  }
  if (s.session !== null) {
    decorations.push({
      kind: 'lease',
      wholeUs: 2 * ttlUs,
      holder: s.sessionEnd === null ? null : { untilUs: s.sessionEnd, clock: node },
      service: findServerSessionExpiry(s.session, world),
      label: 'mark.session',
    });
  }
  return decorations;
}

function getLockDelayArc(
  { role, freeAt }: ServerState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  if (role !== 'leader' || freeAt === null || world.node(node).clock.localUs >= freeAt) return [];
  const { lockDelayUs: wholeUs } = world.params as Params;
  const until = { untilUs: freeAt, clock: node };
  return [{ kind: 'arc', until, wholeUs, label: 'mark.lockDelay' }];
}

function getClientVariables(s: ClientState): Variables {
  return listNodeVariables(s, {
    store: s.store,
    session: s.session,
    sessionEnd: formatMs(s.sessionEnd),
    held: s.lockIndex,
    token: s.token,
    request: s.awaited?.what ?? null,
  });
}

function getServerVariables(s: ServerState): Variables {
  const { index, key, modifyIndex, sessions } = s.database;
  const { holder, lockIndex } = key ?? EMPTY_LOCK_KEY;
  return listNodeVariables(s, {
    storeLeader: s.leader,
    ready: s.ready,
    applied: s.applied,
    index,
    holder,
    lockIndex,
    modifyIndex,
    sessions: sessions.map(({ session, client }) => `${session}: ${client}`),
    timers: s.timers.map(({ session, endUs }) => `${session}: ${formatMs(endUs)}`),
    freeAt: formatMs(s.freeAt),
    blocked: s.blocked.map(({ client }) => client),
  });
}

export const presentation: PresentationOptions = {
  roles: {
    outside: { label: 'no session' },
    standby: {},
    leader: { glyph: 'crown' },
    ...serverRoles,
    storeCandidate: { ...serverRoles.storeCandidate, does: 'mark.storeCandidate' },
  },
  kinds: {
    replica: { ...serverKind, variables: getServerVariables },
    candidate: { glyph: 'client' },
  },
  grants: ['SessionCreateReply', 'AcquireReply'],
  messages,
  routine: ({ type, done }) =>
    (type === 'SessionRenew' || type === 'SessionRenewReply') && done !== false,
  timers: {
    session: { detection: true },
    block: { label: 'query timer' },
    answer: { label: 'request timer' },
    renew: { label: 'renewal timer' },
    sessionEnd: { label: 'session TTL timer' },
    retry: { until: 'until.retry', detection: false },
    connection: { label: 'TCP timer' },
  },
  mainActions: { release: 'leader' },
  periods: (params: Params) => ({
    routineUs: getRenewIntervalUs(params),
    detectionUs: 2 * params.ttlUs + params.lockDelayUs + params.retryUs,
  }),
  attemptWord: 'attempt.lock',
  leadsBy: 'why.locked',
  heldBy: findLockBlocker,
  mainSteps: ['SE4', 'LK5', 'LD1', 'LK1'],
  variables: getClientVariables,
  keyVariables: ['session', 'holder', 'lockIndex'],
  summaryVariables: ['session', 'holder', 'raft.currentTerm', 'raft.votedFor'],
  decorations: (state, world, node) =>
    world.node(node).kind === 'replica'
      ? [...getLockDelayArc(state as ServerState, world, node), ...raft.decorations(world, node)]
      : getClientDecorations(state as ClientState, world, node),
  texts,
};
