/** Claims of etcd's own sentences, held against leases, keys and messages; Raft's are Raft's. For tests only. */
import type {
  ClientState,
  EtcdParams,
  Expiry,
  Key,
  StoreState,
} from '../../../../algorithms/etcd/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { Claim, Court } from '../../claim';
import { believes, nodeIn, sentTo } from '../../claim';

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
/** By the clock that whoever stepped goes by. */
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
/** It has no lease any more, and leads nothing. */
const endsLease = (court: Court, node: string): boolean =>
  acted(court, node) && asksForLease(court) && nodeIn(court.now, node).leader === null;

/** The store knew its lease no more, or no answer has come for a whole lease. */
const hasEnded = (court: Court): boolean =>
  came(court)?.type === 'LeaseKeepAliveReply'
    ? field(court, 'ttl') === 0
    : now(court) > (wasClient(court).leaseEnd ?? Infinity);

const replicas: readonly Claim[] = [
  {
    words: rx(`^${S} is the head of the servers now\\. Every lease has its full time again`),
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
    words: rx(`^${N} has no answer from ${S} and asks it again`),
    holds: (court, node = '', to = '') =>
      acted(court, node) &&
      (court.step?.effects ?? []).some((effect) => effect.do === 'send' && effect.to === to),
  },
  {
    words: rx(`^${N} asked ${S}, which (could not help: it was not the head|was not ready yet)`),
    holds: (court, node = '', from = '', why = '') =>
      acted(court, node, from) &&
      court.step?.message?.type === 'NotLeader' &&
      (why.startsWith('could') || !court.now.nodes.has('s2')),
  },
  {
    words: rx(`^${S} will tell ${N} when the one before it leaves the queue`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && court.step?.message?.type === 'Watch',
  },
  {
    words: rx(`^${S} looks whether a lease has run out: none has`),
    holds: (court, node = '') =>
      acted(court, node) && !(court.step?.effects ?? []).some((effect) => effect.do === 'send'),
  },
  {
    words: rx(`^${S} is no longer the head of the servers`),
    holds: (court, node = '') =>
      acted(court, node) &&
      wasStore(court).role === 'leader' &&
      store(court).role !== 'leader' &&
      store(court).expiries.length === 0,
  },
  {
    words: rx(`^${S} is not the head of the servers and (?:does not know|sends ${N} on to ${S})`),
    holds: (court, node = '', _from = '', leader = '') =>
      acted(court, node) &&
      store(court).role !== 'leader' &&
      asked(court, 'NotLeader', 'leader', leader === '' ? null : leader),
  },
  {
    words: rx(`^${S} puts the request of ${N} into its log`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && wasStore(court).role === 'leader',
  },
  {
    words: rx(`^${S} renews the lease of ${N}`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      store(court).expiries.some(
        (one) => one.lease === field(court, 'lease') && one.fromUs === now(court) && !one.revoking,
      ) &&
      sentTo(court, 'LeaseKeepAliveReply', ({ ttl }) => Number(ttl) > 0).includes(from),
  },
  {
    words: rx(`^${S} cannot renew the lease of ${N}: it is over`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      !wasStore(court).expiries.some((one) => one.lease === field(court, 'lease')) &&
      sentTo(court, 'LeaseKeepAliveReply', ({ ttl }) => ttl === 0).includes(from),
  },
  {
    words: rx(`^The lease of ${N} has run out: ${S} ends it before`),
    holds: (court, from = '', node = '') =>
      acted(court, node, from) &&
      wasStore(court).expiries.some(
        (one) => one.lease === field(court, 'lease') && isOver(court, one),
      ) &&
      store(court).parked.some((one) => one.lease === field(court, 'lease') && one.from === from),
  },
  {
    words: rx(`^${S} finds (?:(a) lease|${COUNT} leases) that ha(?:s|ve) run out`),
    holds: (court, node = '', one = '', count = '') =>
      acted(court, node) &&
      wasStore(court).expiries.filter((known) => !known.revoking && isOver(court, known)).length ===
        (one === '' ? Number(count) : 1),
  },
  {
    words: rx(`^Whom ${N} waits for has left the queue already`),
    holds: (court, from = '') => {
      const rev = field(court, 'rev') ?? field(court, 'waits');
      return !hasKey(court, rev) && sentTo(court, 'Deleted').includes(from);
    },
  },
  {
    words: rx(`^Somebody has left the queue: ${S} tells (.*)\\.$`),
    holds: (court, node = '', list = '') =>
      acted(court, node) &&
      list.split(', ').every((id) => {
        const awaited = wasStore(court).watchers.find((one) => one.client === id);
        return awaited !== undefined && !hasKey(court, awaited.rev);
      }),
  },
  {
    words: rx(`^${N} is first in the queue now: ${S} tells all`),
    holds: (court, owner = '', node = '') =>
      acted(court, node) &&
      keys(court)[0]?.owner === owner &&
      tellsAll(court, keys(court)[0]?.createRev ?? 0),
  },
  {
    words: rx(`^The queue is empty: ${S} tells all`),
    holds: (court, node = '') =>
      acted(court, node) && keys(court).length === 0 && tellsAll(court, 0),
  },
];

const sessions: readonly Claim[] = [
  {
    words: rx(`^${N} (starts|is back without a session) and asks for a lease`),
    holds: (court, node = '', how = '') =>
      acted(court, node) &&
      asksForLease(court) &&
      court.step?.event.kind === (how === 'starts' ? 'start' : 'restart'),
  },
  {
    words: rx(`^${N} has a lease for ${MS} and joins the queue`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      client(court).lease !== null &&
      client(court).leaseLengthUs === Math.round(Number(ms) * 1000) &&
      asked(court, 'Campaign', 'lease', client(court).lease),
  },
  {
    words: rx(`^${N} asks ${S} to renew its lease`),
    holds: (court, node = '', to = '') =>
      acted(court, node) &&
      sentTo(court, 'LeaseKeepAlive', (one) => one['lease'] === client(court).lease).join() === to,
  },
  {
    words: rx(`^The lease of ${N} is renewed`),
    holds: (court, node = '') =>
      acted(court, node) && client(court).lease !== null && Number(field(court, 'ttl')) > 0,
  },
  {
    words: rx(
      `^The session of ${N} is over\\. Its program sees that(, stops leading)? and asks for a new lease`,
    ),
    holds: (court, node = '', stops = '') =>
      endsLease(court, node) &&
      hasEnded(court) &&
      (wasClient(court).role === 'leader') === (stops !== ''),
  },
  {
    words: rx(
      `^The session of ${N} is over, but its program does not look: it (still believes that it leads|goes on)`,
    ),
    holds: (court, node = '', how = '') =>
      acted(court, node) &&
      hasEnded(court) &&
      client(court).isDone &&
      client(court).lease === wasClient(court).lease &&
      believes(court.now, node) === how.startsWith('still'),
  },
  {
    words: rx(`^${N} has no session any more and asks for a new lease`),
    holds: (court, node = '') => endsLease(court, node) && wasClient(court).lease !== null,
  },
  {
    words: rx(`^${S} has closed its connection to ${N}, which (?:turns to ${S}|knows no other)`),
    holds: (court, from = '', node = '', to = '') =>
      acted(court, node, from) &&
      came(court)?.type === 'Closed' &&
      wasClient(court).store === from &&
      client(court).store === (to === '' ? from : to),
  },
  {
    words: rx(`^${N} has no answer from ${S} and turns to ${S}`),
    holds: (court, node = '', old = '', to = '') =>
      acted(court, node) &&
      wasClient(court).store === old &&
      client(court).store === to &&
      (wasClient(court).awaited !== null || wasClient(court).isRenewing),
  },
  {
    words: rx(`^${S} is not the head of the servers\\. ${N} turns to ${S}`),
    holds: (court, from = '', node = '', to = '') =>
      acted(court, node, from) && field(court, 'leader') === to && client(court).store === to,
  },
];

const campaigns: readonly Claim[] = [
  {
    words: rx(`^${N} has a place in the queue`),
    holds: (court, node = '') =>
      acted(court, node) && client(court).rev !== null && field(court, 'rev') === client(court).rev,
  },
  {
    words: rx(`^${N} waits behind ${N} in the queue`),
    holds: (court, node = '', owner = '') =>
      acted(court, node) &&
      field(court, 'owner') === owner &&
      asked(court, 'Watch', 'rev', field(court, 'before')) &&
      !believes(court.now, node),
  },
  {
    words: rx(`^${N} is first in the queue, so it leads`),
    holds: (court, node = '') =>
      believes(court.now, node) && field(court, 'before') === 0 && field(court, 'mine') === true,
  },
  {
    words: rx(
      `^${N} has lost its place in the queue, so it does not lead\\. It asks for a new lease`,
    ),
    holds: (court, node = '') => endsLease(court, node) && field(court, 'mine') === false,
  },
  {
    words: rx(`^Nobody is before ${N}, so it believes that it leads\\. It does not see`),
    holds: (court, node = '') =>
      believes(court.now, node) && field(court, 'before') === 0 && field(court, 'mine') === false,
  },
  {
    words: rx(`^${N} wants its entry in the queue to say "([^"]*)"`),
    holds: (court, node = '', value = '') =>
      acted(court, node) && asked(court, 'Proclaim', 'value', value),
  },
  {
    words: rx(`^The entry of ${N} says "([^"]*)" now`),
    holds: (court, node = '', value = '') =>
      acted(court, node) && field(court, 'done') === true && wasClient(court).wanted === value,
  },
  {
    words: rx(`^${N} has lost its place in the queue: its write was refused`),
    holds: (court, node = '') =>
      endsLease(court, node) && wasClient(court).rev !== null && field(court, 'done') === false,
  },
  {
    words: rx(`^${N} (resigns: it stops leading|stops waiting), and then leaves`),
    holds: (court, node = '', how = '') =>
      believes(court.was, node) === how.startsWith('resigns') &&
      acted(court, node) &&
      !believes(court.now, node) &&
      sentTo(court, 'Resign').length + sentTo(court, 'LeaseRevoke').length === 1,
  },
  {
    words: rx(`^${N} hears that ${N} is first in the queue`),
    holds: (court, node = '', owner = '') => acted(court, node) && field(court, 'owner') === owner,
  },
];

export const claims: readonly Claim[] = [...replicas, ...sessions, ...campaigns];
