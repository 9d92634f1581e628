/** Claims of Consul's own sentences, held against sessions, lock and messages; Raft's are Raft's. For tests only. */
import type { ClientState, ConsulParams, ServerState } from '../../../../algorithms/consul/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { Claim, Court } from '../../claim';
import { believes, nodeIn, sentTo } from '../../claim';

const N = String.raw`(n\d+)`;
const S = String.raw`(s\d+)`;
const MS = String.raw`(\d+(?:\.\d+)?) ms`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const came = ({ step }: Court): AnyMessage | null => step?.message ?? null;
const client = ({ step }: Court): ClientState => step?.after as ClientState;
const wasClient = ({ step }: Court): ClientState => step?.before as ClientState;
const server = ({ step }: Court): ServerState => step?.after as unknown as ServerState;
const wasServer = ({ step }: Court): ServerState => step?.before as unknown as ServerState;
const params = ({ step }: Court): ConsulParams => step?.params as ConsulParams;
const usOf = (ms: string): number => Math.round(Number(ms) * 1000);
const now = ({ step }: Court): number => step?.world.node(step.node ?? '').clock.localUs ?? 0;
const acted = ({ step }: Court, node: string, from?: string): boolean =>
  step?.node === node && (from === undefined || step.from === from);
const field = (court: Court, name: string): unknown => came(court)?.[name];
const key = (court: Court) => server(court).database.key;

const servers: readonly Claim[] = [
  {
    words: rx(`^${S} cannot help ${N}: the servers have no head`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && nodeIn(court.now, node).leader === null,
  },
  {
    words: rx(`^${N} asked ${S}, which (could not help: it was not the head|was not ready yet)`),
    holds: (court, node = '', from = '', why = '') =>
      acted(court, node, from) &&
      came(court)?.type === 'NotLeader' &&
      (why.startsWith('could') || !court.now.nodes.has('s2')),
  },
  {
    words: rx(`^${S} starts with an empty log`),
    holds: (court, node = '') => acted(court, node) && court.step?.event.kind === 'start',
  },
  {
    words: rx(`^${S} is back: what it knows`),
    holds: (court, node = '') => acted(court, node) && court.step?.event.kind === 'restart',
  },
  {
    words: rx(`^${S} is the head of the servers now\\. Every session has its whole ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      server(court).ready &&
      // What is told when a write ends was reckoned when it began.
      server(court).timers.every(({ endUs }) =>
        court.step?.event.kind === 'written'
          ? endUs < now(court) + usOf(ms)
          : endUs === now(court) + usOf(ms),
      ) &&
      usOf(ms) === 2 * params(court).ttlUs,
  },
  {
    words: rx(`^${S} is no longer the head of the servers`),
    holds: (court, node = '') => acted(court, node) && server(court).role !== 'leader',
  },
  {
    words: rx(`^${S} is not the head of the servers and sends ${N} on to ${S}`),
    holds: (court, node = '', from = '', leader = '') =>
      acted(court, node, from) &&
      sentTo(court, 'NotLeader', (m) => m['leader'] === leader).includes(from),
  },
  {
    words: rx(`^${N} asks for (?:a session|the lock|a change): ${S} writes that into the log`),
    holds: (court, from = '', node = '') =>
      acted(court, node, from) && wasServer(court).role === 'leader',
  },
  {
    words: rx(`^${S} stores that ${N} holds the lock`),
    holds: (court, node = '', holder = '') => acted(court, node) && key(court)?.holder === holder,
  },
  {
    words: rx(`^${S} stores that ${N} has let go of the lock`),
    holds: (court, node = '') => acted(court, node) && (key(court)?.holder ?? null) === null,
  },
  {
    words: rx(`^${S} stores that the session of ${N}, which held the lock, has ended`),
    holds: (court, node = '') => acted(court, node) && (key(court)?.holder ?? null) === null,
  },
  {
    words: rx(`^${S} refuses ${N}: after a lost leader`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      now(court) < (wasServer(court).freeAt ?? 0) &&
      sentTo(court, 'AcquireReply', (m) => m['done'] === false).includes(from),
  },
  {
    words: rx(`^The session that held the lock has ended: ${S} gives the lock to nobody for ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) && params(court).lockDelayUs === usOf(ms),
  },
  {
    words: rx(`^${S} keeps the session of ${N} for another ${MS}`),
    holds: (court, node = '', from = '', ms = '') =>
      acted(court, node, from) &&
      server(court).timers.some(
        (one) => one.session === field(court, 'session') && one.endUs === now(court) + usOf(ms),
      ),
  },
  {
    words: rx(`^${S} cannot renew the session of ${N}: it is over`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      !wasServer(court).timers.some(
        (one) => one.session === field(court, 'session') && !one.ending,
      ),
  },
  {
    words: rx(`^A session was not renewed for ${MS}: ${S} ends it`),
    holds: (court, ms = '', node = '') =>
      acted(court, node) &&
      wasServer(court).timers.some(
        (one) =>
          String(one.session) === court.step?.event.timer?.key &&
          now(court) - one.fromUs >= usOf(ms),
      ),
  },
  {
    words: rx(`^${S} tells ${N} who holds the lock`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && sentTo(court, 'QueryReply').includes(from),
  },
  {
    words: rx(`^${S} will answer ${N} as soon as`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && server(court).blocked.some((one) => one.client === from),
  },
  {
    words: rx(`^${S} answers after a long wait`),
    holds: (court, node = '') => acted(court, node) && sentTo(court, 'QueryReply').length === 1,
  },
];

const stopsLeading = (court: Court, node: string): boolean =>
  believes(court.was, node) && !believes(court.now, node);
/** It leads on with a session that nobody renews any more. */
const leadsOn = (court: Court, node: string): boolean =>
  acted(court, node) &&
  believes(court.now, node) &&
  client(court).sessionEnd === null &&
  !params(court).careful;

const asks = (court: Court, type: string): boolean => sentTo(court, type).length === 1;

const clients: readonly Claim[] = [
  {
    words: rx(`^${N} starts and asks for a session`),
    holds: (court, node = '') => acted(court, node) && asks(court, 'SessionCreate'),
  },
  {
    words: rx(`^${N} has a session and asks for the lock`),
    holds: (court, node = '') =>
      acted(court, node) && client(court).session !== null && asks(court, 'Acquire'),
  },
  {
    words: rx(`^${N} renews its session`),
    holds: (court, node = '') =>
      acted(court, node) &&
      sentTo(court, 'SessionRenew', (m) => m['session'] === client(court).session).length === 1,
  },
  {
    words: rx(`^${N} may trust its session for ${MS} from when it asked`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) && params(court).ttlUs === usOf(ms) && field(court, 'done') === true,
  },
  {
    words: rx(`^The session of ${N} is gone\\. It asks for another`),
    holds: (court, node = '') =>
      acted(court, node) && wasClient(court).session !== null && asks(court, 'SessionCreate'),
  },
  {
    words: rx(`^${N} could not renew its session for ${MS} by its own clock`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      wasClient(court).session !== null &&
      params(court).ttlUs === usOf(ms) &&
      now(court) >= (wasClient(court).sessionEnd ?? Infinity) &&
      nodeIn(court.now, node).leader === null,
  },
  {
    words: rx(`^${N} got no answer in time, so it asks ${S}`),
    holds: (court, node = '', to = '') => acted(court, node) && client(court).store === to,
  },
  {
    words: rx(`^${N} hears that ${S} is the head of the servers, and asks it`),
    holds: (court, node = '', to = '') =>
      acted(court, node) && field(court, 'leader') === to && client(court).store === to,
  },
  {
    words: rx(`^${N} has the lock, so it leads`),
    holds: (court, node = '') => believes(court.now, node) && field(court, 'done') === true,
  },
  {
    words: rx(`^${N} does not get the lock and asks`),
    holds: (court, node = '') =>
      acted(court, node) && field(court, 'done') === false && asks(court, 'Query'),
  },
  {
    words: rx(`^${N} hears that it holds the lock: it leads`),
    holds: (court, node = '') => believes(court.now, node) && field(court, 'holder') === node,
  },
  {
    words: rx(`^${N} hears that its session from before still holds the lock`),
    holds: (court, node = '') =>
      acted(court, node) &&
      field(court, 'holder') === node &&
      !believes(court.now, node) &&
      asks(court, 'Query'),
  },
  {
    words: rx(`^${N} hears that ${N} holds the lock, and waits`),
    holds: (court, node = '', holder = '') =>
      acted(court, node) && field(court, 'holder') === holder && asks(court, 'Query'),
  },
  {
    words: rx(`^${N} hears that the lock is free, and asks for it`),
    holds: (court, node = '') =>
      acted(court, node) && field(court, 'session') === null && asks(court, 'Acquire'),
  },
  {
    words: rx(`^${N} looks again whether the lock is free`),
    holds: (court, node = '') =>
      acted(court, node) &&
      wasClient(court).awaited === null &&
      sentTo(court, 'Query', (m) => m['index'] === 0).length === 1,
  },
  {
    words: rx(
      `^${N} could not renew its session for ${MS}\\. The library gives up .*: ${N} leads on`,
    ),
    holds: (court, node = '', ms = '') =>
      leadsOn(court, node) &&
      params(court).ttlUs === usOf(ms) &&
      now(court) >= (wasClient(court).sessionEnd ?? Infinity),
  },
  {
    words: rx(`^The session of ${N} is gone\\. The library .*: ${N} leads on`),
    holds: (court, node = '') => leadsOn(court, node) && field(court, 'done') === false,
  },
  {
    words: rx(`^${S} has crashed, so ${N} asks ${S} instead`),
    holds: (court, from = '', node = '', to = '') =>
      acted(court, node, from) &&
      came(court)?.type === 'Closed' &&
      !believes(court.was, node) &&
      client(court).store === to &&
      (court.step?.effects ?? []).some((effect) => effect.do === 'send' && effect.to === to),
  },
  {
    words: rx(`^${S} has crashed, and ${N} has lost its connection: ${N} stops leading`),
    holds: (court, from = '', node = '') =>
      acted(court, node, from) && came(court)?.type === 'Closed' && stopsLeading(court, node),
  },
  {
    words: rx(`^The answer that ${N} waits for is ${MS} late: .* only now ${N} stops leading`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) && params(court).tcpUs === usOf(ms) && stopsLeading(court, node),
  },
  {
    words: rx(`^${N} no longer leads: it has lost the lock`),
    holds: (court, node = '') =>
      believes(court.was, node) &&
      (field(court, 'session') === null || field(court, 'session') !== client(court).session),
  },
  {
    words: rx(`^Nobody holds the lock, but ${N} waits ${MS} before`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) && field(court, 'session') === null && params(court).retryUs === usOf(ms),
  },
  {
    words: rx(`^${N} stops leading and lets go of the lock`),
    holds: (court, node = '') =>
      acted(court, node) && !believes(court.now, node) && asks(court, 'Release'),
  },
  {
    words: rx(`^${N} ends its own session`),
    holds: (court, node = '') =>
      acted(court, node) &&
      sentTo(court, 'SessionDestroy', (m) => m['session'] === wasClient(court).session).length ===
        1,
  },
  {
    words: rx(`^${N} hears that its lock is free again`),
    holds: (court, node = '') => acted(court, node) && came(court)?.type === 'ReleaseReply',
  },
  {
    words: rx(`^${N} hears that its session has ended, and asks`),
    holds: (court, node = '') => acted(court, node) && asks(court, 'SessionCreate'),
  },
];

export const claims: readonly Claim[] = [...servers, ...clients];
