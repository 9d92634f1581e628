/** Test checks that verify Chubby's captions against ballots, leases, sessions and messages. */
import type { ChubbyParams, ClientState, ReplicaState } from '../../protocol/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, majority, nodeIn, sentTo } from '../../../../narration/testing/claim';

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
/** Returns true if `node` took the step and, if `sender` is given, handled a message from it. */
const acted = (court: Court, node: string, sender?: string): boolean =>
  self(court) === node && (sender === undefined || from(court) === sender);

/** Returns true if the step sent a message of this type, with these fields, to this node. */
function sent(court: Court, type: string, to: string, fields: object = {}): boolean {
  return sentTo(court, type, (message) =>
    Object.entries(fields).every(([name, value]) => message[name] === value),
  ).includes(to);
}

const voting: readonly Claim[] = [
  {
    words: rx(`^${N} starts and waits for a random backoff`),
    holds: (court, node = '') =>
      acted(court, node) && kind(court) === 'start' && after(court).promiseUntil === null,
  },
  {
    words: rx(`^${N} restarts.* will not vote for the next ${MS}`),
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
    words: rx(`^${N} starts with ${N} as the master`),
    holds: (court, node = '', master = '') =>
      acted(court, node) && nodeIn(court.now, node).leader === master,
  },
  {
    words: rx(`^${N} knows of no master, so it requests votes for ballot ${COUNT}\\.`),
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
    words: rx(`^${N} rejects the VOTE_REQ from ${N}`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && sent(court, 'VOTE', sender, { granted: false }),
  },
  {
    words: rx(`^${N} votes for ${N} and promises not to elect a different master for ${MS}`),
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
    words: rx(`^${N} refuses to vote for ${N}`),
    holds: (court, sender = '', node = '') =>
      acted(court, node, sender) && field(court, 'granted') === false,
  },
  {
    words: rx(`^${N} becomes the master because a majority has voted for it`),
    holds: (court, node = '') => believes(court.now, node) && granted(court) >= majority(court),
  },
  {
    words: rx(`^${N}’s promise expires without a renewal`),
    holds: (court, node = '') =>
      now(court) >= (before(court).promiseUntil ?? Infinity) &&
      nodeIn(court.now, node).leader === null,
  },
];

const mastering: readonly Claim[] = [
  {
    words: rx(`^${N} receives (RENEW_ACK|WRITE_ACK) from ${N}, which`),
    holds: ({ step }, node, type, from) =>
      step?.from === from && step.node === node && step.message?.type === type,
  },
  {
    words: rx(
      `^(?:[nc]\\d+) learns from ${N} that (?:its name was written|the lock is not available)`,
    ),
    holds: ({ step }, from) => step?.from === from,
  },
  {
    words: rx(`no longer needs the vote from ${N}`),
    holds: ({ step }, from) => step?.from === from && step.message?.['granted'] === true,
  },
  {
    words: rx(`^${N} sends RENEW to the other replicas`),
    holds: (court, node = '') =>
      acted(court, node) && sentTo(court, 'RENEW').length === court.ids.length - 1,
  },
  {
    words: rx(`^${N} renews ${N}’s master lease and will not elect a different master for ${MS}`),
    holds: (court, node = '', sender = '', ms = '') =>
      acted(court, node, sender) &&
      nodeIn(court.now, node).leader === sender &&
      after(court).promiseUntil === now(court) + usOf(ms),
  },
  {
    words: rx(`^A majority has renewed ${N}’s lease`),
    holds: (court, node = '') =>
      acted(court, node) && (after(court).leaseEnd ?? 0) > (before(court).leaseEnd ?? 0),
  },
  {
    words: rx(`^${N} cannot commit writes because too many replicas`),
    holds: (court, node = '') =>
      acted(court, node) && sentTo(court, 'VOTE_REQ').length === court.ids.length - 1,
  },
  {
    words: rx(`^${N}’s master lease has expired by its own clock, so it steps down`),
    holds: (court, node = '') =>
      acted(court, node) &&
      now(court) >= (before(court).leaseEnd ?? Infinity) &&
      !believes(court.now, node),
  },
  {
    words: rx(`^${N} stores the session and lock state from ${N}’s WRITE`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && after(court).stable.version === field(court, 'version'),
  },
  {
    words: rx(`^A majority has stored ${N}’s write`),
    holds: (court, node = '') => {
      const { committed, synced } = after(court);
      const count = synced.filter(({ version }) => version >= (committed ?? Infinity)).length;
      return acted(court, node) && count >= majority(court);
    },
  },
  {
    words: rx(`^${N} starts epoch ${COUNT} and replicates`),
    holds: (court, node = '', epoch = '') =>
      acted(court, node) &&
      is(after(court).stable.database.epoch, epoch) &&
      after(court).stage === 'epoch',
  },
  {
    words: rx(`^Epoch ${COUNT} is committed\\. ${N} notifies every client`),
    holds: (court, epoch = '', node = '') =>
      acted(court, node) &&
      is(after(court).stable.database.epoch, epoch) &&
      after(court).leases.length === after(court).stable.database.sessions.length,
  },
  {
    words: rx(`^Every client has acknowledged epoch ${COUNT}, so ${N} now serves all`),
    holds: (court, epoch = '', node = '') =>
      acted(court, node) &&
      is(after(court).stable.database.epoch, epoch) &&
      after(court).stage === 'open',
  },
];

const serving: readonly Claim[] = [
  {
    words: rx(`^${N} receives WHO_IS_MASTER and replies that the master is (\\w+)\\.`),
    holds: (court, node = '', master = '') =>
      acted(court, node) &&
      sent(court, 'MASTER', from(court), { master: master === 'unknown' ? null : master }),
  },
  {
    words: rx(`^${N} is not the master, so it redirects ${N}`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && sent(court, 'MASTER', sender),
  },
  {
    words: rx(`^${N} holds the KeepAlive from ${N} until its new epoch`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && after(court).parked.some((one) => one.client === sender),
  },
  {
    words: rx(`^${N} notifies ${N} that its session has expired`),
    holds: (court, one = '', other = '') =>
      isCome(court, 'SESSION_EXPIRED')
        ? acted(court, other, one) &&
          field(court, 'session') === wasClient(court).session &&
          client(court).session === null
        : acted(court, one, other) && sent(court, 'SESSION_EXPIRED', other),
  },
  {
    words: rx(
      `^${N} is still using epoch ${COUNT}, so ${N} replies with WRONG_EPOCH\\(${COUNT}\\)`,
    ),
    holds: (court, sender = '', old = '', node = '', epoch = '') =>
      acted(court, node, sender) &&
      is(field(court, 'epoch'), old) &&
      sent(court, 'WRONG_EPOCH', sender, { epoch: Number(epoch) }),
  },
  {
    words: rx(`^${N} has sent a KeepAlive\\. ${N} holds it until`),
    holds: (court, sender = '', node = '') =>
      acted(court, node, sender) &&
      after(court).leases.some((one) => one.client === sender && one.kept !== null),
  },
  {
    words: rx(`^${N} answers a KeepAlive and extends the client’s session lease by ${MS}`),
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
    words: rx(`^A client’s session lease has expired, so ${N} ends the session`),
    holds: (court, node = '') =>
      acted(court, node) && after(court).leases.length < before(court).leases.length,
  },
  {
    words: rx(`^${N} grants the lock to ${N} and will reply once`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && after(court).stable.database.holder === field(court, 'session'),
  },
  {
    words: rx(`^${N} cannot acquire the lock from ${N}`),
    holds: (court, sender = '', node = '') =>
      acted(court, node, sender) && sent(court, 'LOCK', sender, { generation: null }),
  },
  {
    words: rx(`^${N} accepts the write from ${N} because`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) &&
      after(court).stable.database.writtenBy === field(court, 'generation') &&
      after(court).stable.database.generation === field(court, 'generation'),
  },
  {
    words: rx(`^${N} rejects the write from ${N} because`),
    holds: (court, node = '', sender = '') =>
      acted(court, node, sender) && sent(court, 'CONTENTS_SET', sender, { done: false }),
  },
  {
    words: rx(`^${N} has released the lock, so the lock is available`),
    holds: (court, sender = '') =>
      from(court) === sender && after(court).stable.database.holder === null,
  },
  {
    words: rx(`^The holder’s session expired .* keeps the lock unavailable for ${MS}`),
    holds: (court, ms = '') =>
      before(court).stable.database.holder !== null &&
      after(court).freeAt === now(court) + usOf(ms),
  },
  {
    words: rx(`^The lock-delay has ended, so ${N} notifies`),
    holds: (court, node = '') =>
      acted(court, node) && now(court) >= (before(court).freeAt ?? Infinity),
  },
];

const using: readonly Claim[] = [
  {
    words: rx(`^${N} starts without a session`),
    holds: (court, node = '') => acted(court, node) && client(court).session === null,
  },
  {
    words: rx(`^${N} sends WHO_IS_MASTER to ${N}`),
    holds: (court, node = '', to = '') => acted(court, node) && sent(court, 'WHO_IS_MASTER', to),
  },
  {
    words: rx(`^${N} learns that ${N} is the master and asks it to (open a|extend the) session`),
    holds: (court, node = '', master = '', what = '') =>
      acted(court, node) &&
      field(court, 'master') === master &&
      sent(court, what === 'open a' ? 'OPEN' : 'KEEPALIVE', master),
  },
  {
    words: rx(`^${N} knows of no master, so ${N} will ask ${N} next`),
    holds: (court, sender = '', node = '', to = '') =>
      acted(court, node, sender) &&
      field(court, 'master') === null &&
      court.ids.indexOf(to) === client(court).asked % court.ids.length,
  },
  {
    words: rx(String.raw`^${N} is not the master, so ${N} waits ([\d.]+) ms before looking`),
    holds: (court, sender = '', node = '', ms = '') =>
      acted(court, node, sender) &&
      field(court, 'master') !== sender &&
      court.step!.effects.some(
        (effect) => effect.do === 'setTimer' && Math.abs(effect.us / 1000 - Number(ms)) < 1,
      ),
  },
  {
    words: rx(`^${N} has opened a session and sends ACQUIRE`),
    holds: (court, node = '') =>
      acted(court, node) && client(court).session !== null && sentTo(court, 'ACQUIRE').length === 1,
  },
  {
    words: rx(`^${N}’s session has been extended`),
    holds: (court, node = '') =>
      acted(court, node) &&
      isCome(court, 'KEEPALIVE_REPLY') &&
      sentTo(court, 'KEEPALIVE').length === 1,
  },
  {
    words: rx(`^${N}’s local lease has expired.* waits up to ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      now(court) >= (wasClient(court).leaseEnd ?? Infinity) &&
      params(court).graceUs === usOf(ms),
  },
  {
    words: rx(`^A master has extended ${N}’s session`),
    holds: (court, node = '') =>
      acted(court, node) &&
      wasClient(court).status === 'jeopardy' &&
      client(court).status === 'safe',
  },
  {
    words: rx(
      `^No master responded within the ${MS} grace period, so ${N} treats its session as expired`,
    ),
    holds: (court, ms = '', node = '') =>
      acted(court, node) &&
      params(court).graceUs === usOf(ms) &&
      now(court) >= (wasClient(court).graceEnd ?? Infinity) &&
      client(court).session === null,
  },
  {
    words: rx(`^${N} learns that epoch ${COUNT} has started and resends`),
    holds: (court, node = '', epoch = '') =>
      acted(court, node) &&
      is(client(court).epoch, epoch) &&
      sentTo(court, 'KEEPALIVE', (message) => message['epoch'] === Number(epoch)).length === 1,
  },
  {
    words: rx(`^${N} has acquired the lock, so it is the primary`),
    holds: (court, node = '') => acted(court, node) && client(court).holds !== null,
  },
  {
    words: rx(`^${N} has lost the lock and is no longer the primary`),
    holds: (court, node = '') => acted(court, node) && client(court).holds === null,
  },
  {
    words: rx(`^${N} releases the lock\\.`),
    holds: (court, node = '') =>
      acted(court, node) &&
      wasClient(court).holds !== null &&
      sentTo(court, 'RELEASE').length === 1,
  },
];

export const claims: readonly Claim[] = [...voting, ...mastering, ...serving, ...using];
