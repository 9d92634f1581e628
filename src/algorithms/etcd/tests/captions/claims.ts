/**
 * Test checks that verify etcd's captions against leases, keys and messages. Captions of the
 * embedded Raft layer are verified with Raft.
 */
import type { ClientState, EtcdParams, Expiry, Key, StoreState } from '../../protocol/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, nodeIn, sentTo } from '../../../../narration/testing/claim';

const N = String.raw`(n\d+)`;
const S = String.raw`(s\d+)`;
const COUNT = String.raw`(\d+)`;
const MS = String.raw`(\d+(?:\.\d+)?) ms`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const came = ({ step }: Court): AnyMessage | null => step?.message ?? null;
const client = ({ step }: Court): ClientState => step?.after as ClientState;
const wasClient = ({ step }: Court): ClientState => step?.before as ClientState;
const store = ({ step }: Court): StoreState => step?.after as unknown as StoreState;
const wasStore = ({ step }: Court): StoreState => step?.before as unknown as StoreState;
/** Returns the time on the clock that the stepping node uses. */
const now = ({ step }: Court): number => {
  if (step === null) return 0;
  const { kind, clock } = step.world.node(step.node ?? '');
  const { wallClock } = step.params as EtcdParams;
  return kind === 'replica' && wallClock ? clock.wallUs : clock.localUs;
};
const field = (court: Court, name: string): unknown => came(court)?.[name];
const acted = ({ step }: Court, node: string, from?: string): boolean =>
  step?.node === node && (from === undefined || step.from === from);
const keys = (court: Court): readonly Key[] => store(court).database.keys;
const hasKey = (court: Court, rev: unknown): boolean =>
  keys(court).some(({ createRev }) => createRev === rev);
const isOver = (court: Court, { endUs, revoking }: Expiry): boolean =>
  revoking || now(court) >= endUs;
const asked = (court: Court, type: string, name: string, value: unknown): boolean =>
  sentTo(court, type, (message) => message[name] === value).length === 1;
const asksForLease = (court: Court): boolean =>
  sentTo(court, 'LeaseGrant').length === 1 && client(court).lease === null;
const tellsAll = (court: Court, rev: number): boolean =>
  store(court).observers.every((id) =>
    sentTo(court, 'Leader', (m) => m['rev'] === rev).includes(id),
  );
/** Returns true if the node has dropped its lease, requests a new one, and knows no leader. */
const endsLease = (court: Court, node: string): boolean =>
  acted(court, node) && asksForLease(court) && nodeIn(court.now, node).leader === null;

/**
 * Returns true if the store no longer knows the client's lease, or no reply arrived for a full
 * lease duration.
 */
const hasEnded = (court: Court): boolean =>
  came(court)?.type === 'LeaseKeepAliveReply'
    ? field(court, 'ttl') === 0
    : now(court) > (wasClient(court).leaseEnd ?? Infinity);

const replicas: readonly Claim[] = [
  {
    words: rx(`^${S} is now the Raft leader and resets every lease to its full TTL`),
    holds: (court, node = '') => {
      const { role, database, expiries } = store(court);
      const isWhole = expiries.every(({ fromUs, endUs, lease }) =>
        database.leases.some((known) => known.lease === lease && endUs === fromUs + known.ttlUs),
      );
      const isEvery = database.leases.length === expiries.length;
      return acted(court, node) && role === 'leader' && isWhole && isEvery;
    },
  },
  {
    words: rx(`^${N} gets no reply from ${S}, so it retries`),
    holds: (court, node = '', to = '') =>
      acted(court, node) &&
      (court.step?.effects ?? []).some((effect) => effect.do === 'send' && effect.to === to),
  },
  {
    words: rx(`^${N}’s request was rejected because ${S} was not (the Raft leader|ready yet)`),
    holds: (court, node = '', from = '', why = '') =>
      acted(court, node, from) &&
      court.step?.message?.type === 'NotLeader' &&
      (why === 'the Raft leader' || !court.now.nodes.has('s2')),
  },
  {
    words: rx(`^${S} will notify ${N} when the key ahead of it in the queue is deleted`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && court.step?.message?.type === 'Watch',
  },
  {
    words: rx(`^${S} checks for newly expired leases and finds none`),
    holds: (court, node = '') =>
      acted(court, node) && !(court.step?.effects ?? []).some((effect) => effect.do === 'send'),
  },
  {
    words: rx(`^${S} is no longer the Raft leader`),
    holds: (court, node = '') =>
      acted(court, node) &&
      wasStore(court).role === 'leader' &&
      store(court).role !== 'leader' &&
      store(court).expiries.length === 0,
  },
  {
    words: rx(`^${S} is not the Raft leader(?: and does not know|, so it redirects ${N} to ${S})`),
    holds: (court, node = '', _from = '', leader = '') =>
      acted(court, node) &&
      store(court).role !== 'leader' &&
      asked(court, 'NotLeader', 'leader', leader === '' ? null : leader),
  },
  {
    words: rx(`^${S} appends ${N}’s request to its Raft log`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && wasStore(court).role === 'leader',
  },
  {
    words: rx(`^${S} renews ${N}’s lease`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      store(court).expiries.some(
        (one) => one.lease === field(court, 'lease') && one.fromUs === now(court) && !one.revoking,
      ) &&
      sentTo(court, 'LeaseKeepAliveReply', ({ ttl }) => Number(ttl) > 0).includes(from),
  },
  {
    words: rx(`^${S} cannot renew ${N}’s lease because the lease no longer exists`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      !wasStore(court).expiries.some((one) => one.lease === field(court, 'lease')) &&
      sentTo(court, 'LeaseKeepAliveReply', ({ ttl }) => ttl === 0).includes(from),
  },
  {
    words: rx(`^${N}’s lease has already expired, so ${S} will not reply until`),
    holds: (court, from = '', node = '') =>
      acted(court, node, from) &&
      wasStore(court).expiries.some(
        (one) => one.lease === field(court, 'lease') && isOver(court, one),
      ) &&
      store(court).parked.some((one) => one.lease === field(court, 'lease') && one.from === from),
  },
  {
    words: rx(`^${S} finds (?:(an)|${COUNT}) expired leases? and starts revoking`),
    holds: (court, node = '', one = '', count = '') =>
      acted(court, node) &&
      wasStore(court).expiries.filter((known) => !known.revoking && isOver(court, known)).length ===
        (one === '' ? Number(count) : 1),
  },
  {
    words: rx(`^The key that ${N} wants to watch has already been deleted`),
    holds: (court, from = '') => {
      const rev = field(court, 'rev') ?? field(court, 'waits');
      return !hasKey(court, rev) && sentTo(court, 'Deleted').includes(from);
    },
  },
  {
    words: rx(`^A watched key has been deleted, so ${S} notifies (.*)\\.$`),
    holds: (court, node = '', list = '') =>
      acted(court, node) &&
      list.split(', ').every((id) => {
        const awaited = wasStore(court).watchers.find((one) => one.client === id);
        return awaited !== undefined && !hasKey(court, awaited.rev);
      }),
  },
  {
    words: rx(`^${S} notifies its clients that ${N} is first in the queue`),
    holds: (court, node = '', owner = '') =>
      acted(court, node) &&
      keys(court)[0]?.owner === owner &&
      tellsAll(court, keys(court)[0]?.createRev ?? 0),
  },
  {
    words: rx(`^The queue is empty, so ${S} notifies its clients`),
    holds: (court, node = '') =>
      acted(court, node) && keys(court).length === 0 && tellsAll(court, 0),
  },
];

const sessions: readonly Claim[] = [
  {
    words: rx(`^${N} (starts|restarts without a session) and sends LeaseGrant`),
    holds: (court, node = '', how = '') =>
      acted(court, node) &&
      asksForLease(court) &&
      court.step?.event.kind === (how === 'starts' ? 'start' : 'restart'),
  },
  {
    words: rx(`^${N} is granted a lease with a TTL of ${MS} and sends Campaign`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      client(court).lease !== null &&
      client(court).leaseLengthUs === Math.round(Number(ms) * 1000) &&
      asked(court, 'Campaign', 'lease', client(court).lease),
  },
  {
    words: rx(`^${N} sends LeaseKeepAlive to ${S} to renew its lease`),
    holds: (court, node = '', to = '') =>
      acted(court, node) &&
      sentTo(court, 'LeaseKeepAlive', (one) => one['lease'] === client(court).lease).join() === to,
  },
  {
    words: rx(`^${N} receives confirmation that its lease was renewed`),
    holds: (court, node = '') =>
      acted(court, node) && client(court).lease !== null && Number(field(court, 'ttl')) > 0,
  },
  {
    words: rx(
      `^${N} notices that its session has ended(\\. It steps down)? and requests a new lease`,
    ),
    holds: (court, node = '', stops = '') =>
      endsLease(court, node) &&
      hasEnded(court) &&
      (wasClient(court).role === 'leader') === (stops !== ''),
  },
  {
    words: rx(
      `^${N}’s session has ended, but the application does not check(?:\\. It| and) (still believes it is the leader|keeps running)`,
    ),
    holds: (court, node = '', how = '') =>
      acted(court, node) &&
      hasEnded(court) &&
      client(court).isDone &&
      client(court).lease === wasClient(court).lease &&
      believes(court.now, node) === how.startsWith('still'),
  },
  {
    words: rx(`^${N} no longer has a session, so it requests a new lease`),
    holds: (court, node = '') => endsLease(court, node) && wasClient(court).lease !== null,
  },
  {
    words: rx(`^${N} loses its connection to ${S} and (?:switches to ${S}|has no other server)`),
    holds: (court, node = '', from = '', to = '') =>
      acted(court, node, from) &&
      came(court)?.type === 'Closed' &&
      wasClient(court).store === from &&
      client(court).store === (to === '' ? from : to),
  },
  {
    words: rx(`^${N} gets no reply from ${S}, so it switches to ${S}`),
    holds: (court, node = '', old = '', to = '') =>
      acted(court, node) &&
      wasClient(court).store === old &&
      client(court).store === to &&
      (wasClient(court).awaited !== null || wasClient(court).isRenewing),
  },
  {
    words: rx(`^${S} is not the Raft leader, so ${N} switches to ${S}`),
    holds: (court, from = '', node = '', to = '') =>
      acted(court, node, from) && field(court, 'leader') === to && client(court).store === to,
  },
];

const campaigns: readonly Claim[] = [
  {
    words: rx(`^${N} now has a key in the queue`),
    holds: (court, node = '') =>
      acted(court, node) && client(court).rev !== null && field(court, 'rev') === client(court).rev,
  },
  {
    words: rx(`^${N} is behind ${N} in the queue, so it watches \\2’s key`),
    holds: (court, node = '', owner = '') =>
      acted(court, node) &&
      field(court, 'owner') === owner &&
      asked(court, 'Watch', 'rev', field(court, 'before')) &&
      !believes(court.now, node),
  },
  {
    words: rx(`^${N}’s key has the lowest create revision, so \\1 becomes the leader`),
    holds: (court, node = '') =>
      believes(court.now, node) && field(court, 'before') === 0 && field(court, 'mine') === true,
  },
  {
    words: rx(`^${N} finds that its own key was deleted, so it requests a new lease instead`),
    holds: (court, node = '') => endsLease(court, node) && field(court, 'mine') === false,
  },
  {
    words: rx(`^${N} finds no older key and believes it is the leader\\. It has not noticed`),
    holds: (court, node = '') =>
      believes(court.now, node) && field(court, 'before') === 0 && field(court, 'mine') === false,
  },
  {
    words: rx(`^${N} sends Proclaim to set the value of its key to "([^"]*)"`),
    holds: (court, node = '', value = '') =>
      acted(court, node) && asked(court, 'Proclaim', 'value', value),
  },
  {
    words: rx(`^${N}’s key now has the value "([^"]*)"`),
    holds: (court, node = '', value = '') =>
      acted(court, node) && field(court, 'done') === true && wasClient(court).wanted === value,
  },
  {
    words: rx(`^${N}’s Proclaim is rejected because its key no longer exists`),
    holds: (court, node = '') =>
      endsLease(court, node) && wasClient(court).rev !== null && field(court, 'done') === false,
  },
  {
    words: rx(`^${N} (steps down as leader|stops waiting) and asks etcd to remove it`),
    holds: (court, node = '', how = '') =>
      believes(court.was, node) === how.startsWith('steps down') &&
      acted(court, node) &&
      !believes(court.now, node) &&
      sentTo(court, 'Resign').length + sentTo(court, 'LeaseRevoke').length === 1,
  },
  {
    words: rx(`^${N} learns that ${N} is first in the queue`),
    holds: (court, node = '', owner = '') => acted(court, node) && field(court, 'owner') === owner,
  },
];

export const claims: readonly Claim[] = [...replicas, ...sessions, ...campaigns];
