/**
 * Test checks that verify Consul's captions against sessions, the lock and messages. Captions of
 * the embedded Raft layer are verified with Raft.
 */
import type { ClientState, ConsulParams, ServerState } from '../../protocol/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, nodeIn, sentTo } from '../../../../narration/testing/claim';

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
    words: rx(`^${S} rejects ${N}’s request because it knows of no active Raft leader`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && nodeIn(court.now, node).leader === null,
  },
  {
    words: rx(`^${N}’s request was rejected because ${S} was not (the Raft leader|ready yet)`),
    holds: (court, node = '', from = '', why = '') =>
      acted(court, node, from) &&
      came(court)?.type === 'NotLeader' &&
      (why === 'the Raft leader' || !court.now.nodes.has('s2')),
  },
  {
    words: rx(`^${S} starts with an empty log`),
    holds: (court, node = '') => acted(court, node) && court.step?.event.kind === 'start',
  },
  {
    words: rx(`^${S} restarts and will rebuild its state from the log`),
    holds: (court, node = '') => acted(court, node) && court.step?.event.kind === 'restart',
  },
  {
    words: rx(`^${S} is now the Raft leader and resets every session timer to ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      server(court).ready &&
      // If the caption follows a disk write, the deadline was computed when the write began.
      server(court).timers.every(({ endUs }) =>
        court.step?.event.kind === 'written'
          ? endUs < now(court) + usOf(ms)
          : endUs === now(court) + usOf(ms),
      ) &&
      usOf(ms) === 2 * params(court).ttlUs,
  },
  {
    words: rx(`^${S} is no longer the Raft leader`),
    holds: (court, node = '') => acted(court, node) && server(court).role !== 'leader',
  },
  {
    words: rx(`^${S} is not the Raft leader, so it redirects ${N} to ${S}`),
    holds: (court, node = '', from = '', leader = '') =>
      acted(court, node, from) &&
      sentTo(court, 'NotLeader', (m) => m['leader'] === leader).includes(from),
  },
  {
    words: rx(`^${S} receives (\\w+) from ${N} and appends it to the Raft log`),
    holds: (court, node = '', type = '', from = '') =>
      acted(court, node, from) && came(court)?.type === type && wasServer(court).role === 'leader',
  },
  {
    words: rx(`^${S} records that ${N} holds the lock`),
    holds: (court, node = '', holder = '') => acted(court, node) && key(court)?.holder === holder,
  },
  {
    words: rx(`^${S} records that ${N} has released the lock`),
    holds: (court, node = '') => acted(court, node) && (key(court)?.holder ?? null) === null,
  },
  {
    words: rx(`^${S} records that ${N}’s session has ended, which frees the lock`),
    holds: (court, node = '') => acted(court, node) && (key(court)?.holder ?? null) === null,
  },
  {
    words: rx(`^${S} denies ${N} the lock because the lock-delay`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      now(court) < (wasServer(court).freeAt ?? 0) &&
      sentTo(court, 'AcquireReply', (m) => m['done'] === false).includes(from),
  },
  {
    words: rx(`^The lock holder’s session has ended, so ${S} starts a lock-delay of ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) && params(court).lockDelayUs === usOf(ms),
  },
  {
    words: rx(`^${S} renews ${N}’s session for another ${MS}`),
    holds: (court, node = '', from = '', ms = '') =>
      acted(court, node, from) &&
      server(court).timers.some(
        (one) => one.session === field(court, 'session') && one.endUs === now(court) + usOf(ms),
      ),
  },
  {
    words: rx(`^${S} cannot renew ${N}’s session because the session has already ended`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      !wasServer(court).timers.some(
        (one) => one.session === field(court, 'session') && !one.ending,
      ),
  },
  {
    words: rx(`^A session has not been renewed for ${MS}, so ${S} invalidates it`),
    holds: (court, ms = '', node = '') =>
      acted(court, node) &&
      wasServer(court).timers.some(
        (one) =>
          String(one.session) === court.step?.event.timer?.key &&
          now(court) - one.fromUs >= usOf(ms),
      ),
  },
  {
    words: rx(`^${S} replies to ${N} with the current state of the lock`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && sentTo(court, 'QueryReply').includes(from),
  },
  {
    words: rx(`^${S} holds ${N}’s blocking query`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && server(court).blocked.some((one) => one.client === from),
  },
  {
    words: rx(`^A blocking query times out, so ${S} replies`),
    holds: (court, node = '') => acted(court, node) && sentTo(court, 'QueryReply').length === 1,
  },
];

const stopsLeading = (court: Court, node: string): boolean =>
  believes(court.was, node) && !believes(court.now, node);
/**
 * Returns true if the node keeps acting as the leader although its session is no longer renewed.
 */
const leadsOn = (court: Court, node: string): boolean =>
  acted(court, node) &&
  believes(court.now, node) &&
  client(court).sessionEnd === null &&
  !params(court).careful;

const asks = (court: Court, type: string): boolean => sentTo(court, type).length === 1;

const clients: readonly Claim[] = [
  {
    words: rx(`^${N} starts and sends SessionCreate`),
    holds: (court, node = '') => acted(court, node) && asks(court, 'SessionCreate'),
  },
  {
    words: rx(`^${N} now has a session and sends Acquire`),
    holds: (court, node = '') =>
      acted(court, node) && client(court).session !== null && asks(court, 'Acquire'),
  },
  {
    words: rx(`^${N} sends SessionRenew`),
    holds: (court, node = '') =>
      acted(court, node) &&
      sentTo(court, 'SessionRenew', (m) => m['session'] === client(court).session).length === 1,
  },
  {
    words: rx(`^${N}’s renewal succeeded, so its session is valid for ${MS} from when it sent`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) && params(court).ttlUs === usOf(ms) && field(court, 'done') === true,
  },
  {
    words: rx(`^${N} learns that its session was invalidated and requests a new one`),
    holds: (court, node = '') =>
      acted(court, node) && wasClient(court).session !== null && asks(court, 'SessionCreate'),
  },
  {
    words: rx(`^${N} has been unable to renew its session for ${MS} by its own clock`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      wasClient(court).session !== null &&
      params(court).ttlUs === usOf(ms) &&
      now(court) >= (wasClient(court).sessionEnd ?? Infinity) &&
      nodeIn(court.now, node).leader === null,
  },
  {
    words: rx(`^${N}’s request times out, so it retries with ${S}`),
    holds: (court, node = '', to = '') => acted(court, node) && client(court).store === to,
  },
  {
    words: rx(`^${N} learns that ${S} is the Raft leader and resends its request there`),
    holds: (court, node = '', to = '') =>
      acted(court, node) && field(court, 'leader') === to && client(court).store === to,
  },
  {
    words: rx(`^${N} acquires the lock and becomes the leader`),
    holds: (court, node = '') => believes(court.now, node) && field(court, 'done') === true,
  },
  {
    words: rx(`^${N} is denied the lock and sends Query`),
    holds: (court, node = '') =>
      acted(court, node) && field(court, 'done') === false && asks(court, 'Query'),
  },
  {
    words: rx(`^${N} confirms that its session holds the lock, so it is the leader`),
    holds: (court, node = '') => believes(court.now, node) && field(court, 'holder') === node,
  },
  {
    words: rx(`^${N} learns that its previous session still holds the lock`),
    holds: (court, node = '') =>
      acted(court, node) &&
      field(court, 'holder') === node &&
      !believes(court.now, node) &&
      asks(court, 'Query'),
  },
  {
    words: rx(`^${N} learns that ${N} holds the lock and sends a blocking query`),
    holds: (court, node = '', holder = '') =>
      acted(court, node) && field(court, 'holder') === holder && asks(court, 'Query'),
  },
  {
    words: rx(`^${N} learns that the lock is free and sends Acquire`),
    holds: (court, node = '') =>
      acted(court, node) && field(court, 'session') === null && asks(court, 'Acquire'),
  },
  {
    words: rx(`^${N} checks again whether the lock is free`),
    holds: (court, node = '') =>
      acted(court, node) &&
      wasClient(court).awaited === null &&
      sentTo(court, 'Query', (m) => m['index'] === 0).length === 1,
  },
  {
    words: rx(
      `^After ${MS} without a renewal, the client library silently gives up\\. ${N} keeps acting as leader`,
    ),
    holds: (court, ms = '', node = '') =>
      leadsOn(court, node) &&
      params(court).ttlUs === usOf(ms) &&
      now(court) >= (wasClient(court).sessionEnd ?? Infinity),
  },
  {
    words: rx(`^${N}’s session was invalidated, but .*\\. \\1 keeps acting as leader`),
    holds: (court, node = '') => leadsOn(court, node) && field(court, 'done') === false,
  },
  {
    words: rx(`^${S} has crashed, so ${N} retries with ${S}`),
    holds: (court, from = '', node = '', to = '') =>
      acted(court, node, from) &&
      came(court)?.type === 'Closed' &&
      !believes(court.was, node) &&
      client(court).store === to &&
      (court.step?.effects ?? []).some((effect) => effect.do === 'send' && effect.to === to),
  },
  {
    words: rx(`^${S} has crashed, so ${N}’s blocking query fails\\. \\2 steps down`),
    holds: (court, from = '', node = '') =>
      acted(court, node, from) && came(court)?.type === 'Closed' && stopsLeading(court, node),
  },
  {
    words: rx(`^The reply to ${N}’s blocking query is ${MS} overdue\\. .* \\1 finally steps down`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) && params(court).tcpUs === usOf(ms) && stopsLeading(court, node),
  },
  {
    words: rx(`^${N} learns that it has lost the lock and steps down`),
    holds: (court, node = '') =>
      believes(court.was, node) &&
      (field(court, 'session') === null || field(court, 'session') !== client(court).session),
  },
  {
    words: rx(`^The lock is free, but ${N} waits ${MS} before`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) && field(court, 'session') === null && params(court).retryUs === usOf(ms),
  },
  {
    words: rx(`^${N} steps down and sends Release`),
    holds: (court, node = '') =>
      acted(court, node) && !believes(court.now, node) && asks(court, 'Release'),
  },
  {
    words: rx(`^${N} sends SessionDestroy`),
    holds: (court, node = '') =>
      acted(court, node) &&
      sentTo(court, 'SessionDestroy', (m) => m['session'] === wasClient(court).session).length ===
        1,
  },
  {
    words: rx(`^${N} receives ReleaseReply`),
    holds: (court, node = '') => acted(court, node) && came(court)?.type === 'ReleaseReply',
  },
  {
    words: rx(`^${N} learns that its session has been destroyed and requests`),
    holds: (court, node = '') => acted(court, node) && asks(court, 'SessionCreate'),
  },
];

export const claims: readonly Claim[] = [...servers, ...clients];
