/** Claims of Chubby's sentences, held against ballots, leases, sessions and messages. For tests only. */
import type { ChubbyParams, ClientState, ReplicaState } from '../../../../algorithms/chubby/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { Claim, Court } from '../../claim';
import { believes, majority, nodeIn, sentTo } from '../../claim';

const N = String.raw`([nc]\d+)`;
const COUNT = String.raw`(\d+)`;
const MS = String.raw`(\d+(?:\.\d+)?) ms`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const self = ({ step }: Court): string => step?.node ?? '';
const from = ({ step }: Court): string => step?.from ?? '';
const came = ({ step }: Court): AnyMessage | null => step?.message ?? null;
const before = ({ step }: Court): ReplicaState => step?.before as ReplicaState;
const after = ({ step }: Court): ReplicaState => step?.after as ReplicaState;
const client = ({ step }: Court): ClientState => step?.after as unknown as ClientState;
const wasClient = ({ step }: Court): ClientState => step?.before as unknown as ClientState;
const params = ({ step }: Court): ChubbyParams => step?.params as ChubbyParams;
const kind = ({ step }: Court): string => step?.event.kind ?? '';
const usOf = (ms: string): number => Math.round(Number(ms) * 1000);
const now = ({ step }: Court): number => step?.world.node(step.node ?? '').clock.localUs ?? 0;
const isCome = (court: Court, type: string): boolean => came(court)?.type === type;
const field = (court: Court, name: string): unknown => came(court)?.[name];
const is = (value: unknown, words: string): boolean => value === Number(words);
const granted = (court: Court): number => after(court).votes.filter((vote) => vote.granted).length;
/** The one whose sentence it is and, where one is named, who sent what it is about. */
const acted = (court: Court, node: string, sender?: string): boolean =>
  self(court) === node && (sender === undefined || from(court) === sender);

/** It sent this type to this node, with these fields. */
function sent(court: Court, type: string, to: string, fields: object = {}): boolean {
  return sentTo(court, type, (message) =>
    Object.entries(fields).every(([name, value]) => message[name] === value),
  ).includes(to);
}

const voting: readonly Claim[] = [
  {
    words: rx(`^${N} starts\\. It waits a little`),
    holds: (court, node = '') =>
      acted(court, node) && kind(court) === 'start' && after(court).promiseUntil === null,
  },
  {
    words: rx(`^${N} is back.* votes for nobody for ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      kind(court) === 'restart' &&
      after(court).waitUntil === now(court) + usOf(ms),
  },
  {
    words: rx(`^${N} has waited long enough`),
    holds: (court, node = '') =>
      acted(court, node) && now(court) >= (before(court).waitUntil ?? Infinity),
  },
  {
    words: rx(`^${N} begins with ${N} as master`),
    holds: (court, node = '', master = '') =>
      acted(court, node) && nodeIn(court.now, node).leader === master,
  },
  {
    words: rx(`^${N} knows of no master, so it asks for votes in ballot ${COUNT}\\.`),
    holds: (court, node = '', ballot = '') =>
      acted(court, node) &&
      after(court).promisedTo === node &&
      is(after(court).stable.promisedBallot, ballot),
  },
  {
    words: rx(`It needs ${COUNT} of ${COUNT}`),
    holds: (court, needed = '', count = '') =>
      is(majority(court), needed) && is(court.ids.length, count),
  },
  {
    words: rx(`^${N} refuses ${N}: it may not vote yet`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && sent(court, 'VOTE', sender, { granted: false }),
  },
  {
    words: rx(`^${N} votes for ${N} and promises to elect nobody else for ${MS}`),
    holds: (court, node = '', sender = '', ms = '') =>
      acted(court, node, sender) &&
      after(court).promisedTo === sender &&
      after(court).promiseUntil === now(court) + usOf(ms),
  },
  {
    words: rx(`^${N} has ${COUNT} of the ${COUNT} votes it needs`),
    holds: (court, node = '', votes = '', needed = '') =>
      acted(court, node) && is(granted(court), votes) && is(majority(court), needed),
  },
  {
    words: rx(`^${N} does not vote for ${N}`),
    holds: (court, sender = '', node = '') =>
      acted(court, node, sender) && field(court, 'granted') === false,
  },
  {
    words: rx(`^${N} is master: a majority has voted for it`),
    holds: (court, node = '') => believes(court.now, node) && granted(court) >= majority(court),
  },
  {
    words: rx(`^${N} has not heard from a master for too long`),
    holds: (court, node = '') =>
      now(court) >= (before(court).promiseUntil ?? Infinity) &&
      nodeIn(court.now, node).leader === null,
  },
];

const mastering: readonly Claim[] = [
  {
    words: rx(`^${N} (promises|tells) ${N} (?:to elect nobody else for a|that it keeps a copy)`),
    holds: ({ step }, from, what, node) =>
      step?.from === from &&
      step.node === node &&
      step.message?.type === (what === 'tells' ? 'WRITE_ACK' : 'RENEW_ACK'),
  },
  {
    words: rx(
      `^(?:[nc]\\d+) hears from ${N} that (?:the lock file now names|the lock is not free)`,
    ),
    holds: ({ step }, from) => step?.from === from,
  },
  {
    words: rx(`has no more need of the vote of ${N}`),
    holds: ({ step }, from) => step?.from === from && step.message?.['granted'] === true,
  },
  {
    words: rx(`^${N} asks all replicas to extend its lease`),
    holds: (court, node = '') =>
      acted(court, node) && sentTo(court, 'RENEW').length === court.ids.length - 1,
  },
  {
    words: rx(`^${N} follows ${N} and extends its lease by ${MS}`),
    holds: (court, node = '', sender = '', ms = '') =>
      acted(court, node, sender) &&
      nodeIn(court.now, node).leader === sender &&
      after(court).promiseUntil === now(court) + usOf(ms),
  },
  {
    words: rx(`^A majority has extended the lease of ${N}`),
    holds: (court, node = '') =>
      acted(court, node) && (after(court).leaseEnd ?? 0) > (before(court).leaseEnd ?? 0),
  },
  {
    words: rx(`Too many replicas have seen a higher ballot: .* ${N} writes`),
    holds: (court, node = '') =>
      acted(court, node) && sentTo(court, 'VOTE_REQ').length === court.ids.length - 1,
  },
  {
    words: rx(`^The lease of ${N} is over by its own clock: it stops`),
    holds: (court, node = '') =>
      acted(court, node) &&
      now(court) >= (before(court).leaseEnd ?? Infinity) &&
      !believes(court.now, node),
  },
  {
    words: rx(`^${N} stores what ${N} has written`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && after(court).stable.version === field(court, 'version'),
  },
  {
    words: rx(`^A majority has stored what ${N} has written`),
    holds: (court, node = '') => {
      const { committed, synced } = after(court);
      const count = synced.filter(({ version }) => version >= (committed ?? Infinity)).length;
      return acted(court, node) && count >= majority(court);
    },
  },
  {
    words: rx(`^${N} begins epoch ${COUNT} and has that stored first`),
    holds: (court, node = '', epoch = '') =>
      acted(court, node) &&
      is(after(court).stable.database.epoch, epoch) &&
      after(court).stage === 'epoch',
  },
  {
    words: rx(`^Epoch ${COUNT} is stored\\. ${N} tells every client`),
    holds: (court, epoch = '', node = '') =>
      acted(court, node) &&
      is(after(court).stable.database.epoch, epoch) &&
      after(court).leases.length === after(court).stable.database.sessions.length,
  },
  {
    words: rx(`^Every client knows of epoch ${COUNT}: ${N} does all`),
    holds: (court, epoch = '', node = '') =>
      acted(court, node) &&
      is(after(court).stable.database.epoch, epoch) &&
      after(court).stage === 'open',
  },
];

const serving: readonly Claim[] = [
  {
    words: rx(`^${N} is asked who is master\\. It names (\\w+)\\.`),
    holds: (court, node = '', master = '') =>
      acted(court, node) &&
      sent(court, 'MASTER', from(court), { master: master === 'nobody' ? null : master }),
  },
  {
    words: rx(`^${N} is not the master\\. It only tells ${N} who is`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && sent(court, 'MASTER', sender),
  },
  {
    words: rx(`^${N} answers ${N} later, once its epoch`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && after(court).parked.some((one) => one.client === sender),
  },
  {
    words: rx(`^${N} tells ${N} that its session is over`),
    holds: (court, one = '', other = '') =>
      isCome(court, 'SESSION_EXPIRED')
        ? acted(court, other, one) &&
          field(court, 'session') === wasClient(court).session &&
          client(court).session === null
        : acted(court, one, other) && sent(court, 'SESSION_EXPIRED', other),
  },
  {
    words: rx(
      `^${N} still speaks of epoch ${COUNT}\\. ${N} tells it that epoch ${COUNT} has begun`,
    ),
    holds: (court, sender = '', old = '', node = '', epoch = '') =>
      acted(court, node, sender) &&
      is(field(court, 'epoch'), old) &&
      sent(court, 'WRONG_EPOCH', sender, { epoch: Number(epoch) }),
  },
  {
    words: rx(`^${N} keeps its session alive\\. ${N} answers when`),
    holds: (court, sender = '', node = '') =>
      acted(court, node, sender) &&
      after(court).leases.some((one) => one.client === sender && one.kept !== null),
  },
  {
    words: rx(`^${N} extends a session by ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      sentTo(court, 'KEEPALIVE_REPLY', ({ leaseLen }) => leaseLen === usOf(ms)).length > 0,
  },
  {
    words: rx(`^${N} opens a session for ${N}`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && after(court).leases.some((one) => one.client === sender),
  },
  {
    words: rx(`^A client has been silent for too long: ${N} ends its session`),
    holds: (court, node = '') =>
      acted(court, node) && after(court).leases.length < before(court).leases.length,
  },
  {
    words: rx(`^${N} gives ${N} the lock, as soon`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && after(court).stable.database.holder === field(court, 'session'),
  },
  {
    words: rx(`^${N} does not get the lock from ${N}`),
    holds: (court, sender = '', node = '') =>
      acted(court, node, sender) && sent(court, 'LOCK', sender, { generation: null }),
  },
  {
    words: rx(`^${N} takes what ${N} writes, because`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) &&
      after(court).stable.database.writtenBy === field(court, 'generation') &&
      after(court).stable.database.generation === field(court, 'generation'),
  },
  {
    words: rx(`^${N} turns ${N} away: it does not hold`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && sent(court, 'CONTENTS_SET', sender, { done: false }),
  },
  {
    words: rx(`^${N} lets go of the lock: it is free at once`),
    holds: (court, sender = '') =>
      from(court) === sender && after(court).stable.database.holder === null,
  },
  {
    words: rx(`^Who held the lock is gone .* nobody gets it for ${MS}`),
    holds: (court, ms = '') =>
      before(court).stable.database.holder !== null &&
      after(court).freeAt === now(court) + usOf(ms),
  },
  {
    words: rx(`^The lock-delay is over: ${N} tells`),
    holds: (court, node = '') =>
      acted(court, node) && now(court) >= (before(court).freeAt ?? Infinity),
  },
];

const using: readonly Claim[] = [
  {
    words: rx(`^${N} starts and has no session`),
    holds: (court, node = '') => acted(court, node) && client(court).session === null,
  },
  {
    words: rx(`^${N} asks ${N} who is master`),
    holds: (court, node = '', to = '') => acted(court, node) && sent(court, 'WHO_IS_MASTER', to),
  },
  {
    words: rx(`^${N} hears that ${N} is master and asks it for (a session|its session to be kept)`),
    holds: (court, node = '', master = '', what = '') =>
      acted(court, node) &&
      field(court, 'master') === master &&
      sent(court, what === 'a session' ? 'OPEN' : 'KEEPALIVE', master),
  },
  {
    words: rx(`^${N} knows of no master\\. Next, ${N} asks ${N}`),
    holds: (court, sender = '', node = '', to = '') =>
      acted(court, node, sender) &&
      field(court, 'master') === null &&
      court.ids.indexOf(to) === client(court).asked % court.ids.length,
  },
  {
    words: rx(String.raw`^${N} is not the master, so ${N} waits ([\d.]+) ms before it searches`),
    holds: (court, sender = '', node = '', ms = '') =>
      acted(court, node, sender) &&
      field(court, 'master') !== sender &&
      court.step!.effects.some(
        (effect) => effect.do === 'setTimer' && Math.abs(effect.us / 1000 - Number(ms)) < 1,
      ),
  },
  {
    words: rx(`^${N} has a session and asks for the lock`),
    holds: (court, node = '') =>
      acted(court, node) && client(court).session !== null && sentTo(court, 'ACQUIRE').length === 1,
  },
  {
    words: rx(`^The session of ${N} is extended`),
    holds: (court, node = '') =>
      acted(court, node) &&
      isCome(court, 'KEEPALIVE_REPLY') &&
      sentTo(court, 'KEEPALIVE').length === 1,
  },
  {
    words: rx(`^By its own clock the session of ${N} is over.* waits up to ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      now(court) >= (wasClient(court).leaseEnd ?? Infinity) &&
      params(court).graceUs === usOf(ms),
  },
  {
    words: rx(`^A master still knows the session of ${N}`),
    holds: (court, node = '') =>
      acted(court, node) &&
      wasClient(court).status === 'jeopardy' &&
      client(court).status === 'safe',
  },
  {
    words: rx(`^No master came within ${MS}: ${N} gives its session up`),
    holds: (court, ms = '', node = '') =>
      acted(court, node) &&
      params(court).graceUs === usOf(ms) &&
      now(court) >= (wasClient(court).graceEnd ?? Infinity) &&
      client(court).session === null,
  },
  {
    words: rx(`^${N} hears that epoch ${COUNT} has begun, and asks`),
    holds: (court, node = '', epoch = '') =>
      acted(court, node) &&
      is(client(court).epoch, epoch) &&
      sentTo(court, 'KEEPALIVE', (message) => message['epoch'] === Number(epoch)).length === 1,
  },
  {
    words: rx(`^${N} has the lock, so it is the primary`),
    holds: (court, node = '') => acted(court, node) && client(court).holds !== null,
  },
  {
    words: rx(`^${N} is no longer the primary: it has lost the lock`),
    holds: (court, node = '') => acted(court, node) && client(court).holds === null,
  },
  {
    words: rx(`^${N} lets go of the lock\\.`),
    holds: (court, node = '') =>
      acted(court, node) &&
      wasClient(court).holds !== null &&
      sentTo(court, 'RELEASE').length === 1,
  },
];

export const claims: readonly Claim[] = [...voting, ...mastering, ...serving, ...using];
