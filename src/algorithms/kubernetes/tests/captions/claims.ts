/**
 * Test checks that verify the Kubernetes election's captions against the Lease object, resource
 * versions and messages.
 */
import type { CandidateState, KubernetesParams, ServerState } from '../../protocol/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, nodeIn, sentTo } from '../../../../narration/testing/claim';

const N = String.raw`(n\d+)`;
const S = String.raw`(s\d+)`;
const MS = String.raw`(\d+(?:\.\d+)?) ms`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const came = ({ step }: Court): AnyMessage | null => step?.message ?? null;
const after = ({ step }: Court): CandidateState => step?.after as CandidateState;
const before = ({ step }: Court): CandidateState => step?.before as CandidateState;
const stored = ({ step }: Court) => (step!.after as unknown as ServerState).stable;
const params = ({ step }: Court): KubernetesParams => step?.params as KubernetesParams;
const usOf = (ms: string): number => Math.round(Number(ms) * 1000);
const now = ({ step }: Court): number => step?.world.node(step.node ?? '').clock.localUs ?? 0;
const acted = ({ step }: Court, node: string, from?: string): boolean =>
  step?.node === node && (from === undefined || step.from === from);
const field = (court: Court, name: string): unknown => came(court)?.[name];
/** Extracts the node ID from a lease holder's process identity. */
const nodeOf = (holder: unknown): string => String(holder ?? '').replace(/_.*/, '');
const takes = (court: Court): boolean =>
  sentTo(court, 'Update', (m) => m['holder'] === after(court).identity).length === 1;

/** Matches a duration as captions write it: in seconds to one decimal, or in milliseconds. */
const SPAN = String.raw`(\d+(?:\.\d)?) (ms|s)\.`;

/**
 * Returns true if the stated duration is the time left until the leader's deadline, which is
 * counted from when it sent its request.
 */
function isLeft(court: Court, span: string, unit: string): boolean {
  const { deadline } = after(court);
  const { retryUs, deadlineUs } = params(court);
  const until = (before(court).pending?.sentUs ?? 0) + retryUs + deadlineUs;
  const [whole, most] = unit === 's' ? [1_000_000, 50_000] : [1000, 500];
  return deadline === until && Math.abs(until - now(court) - Number(span) * whole) <= most;
}

const candidates: readonly Claim[] = [
  {
    words: rx(`^${N} starts and sends Get`),
    holds: (court, node = '') =>
      acted(court, node) &&
      ['start', 'restart'].includes(court.step?.event.kind ?? '') &&
      sentTo(court, 'Get').length === 1,
  },
  {
    words: rx(`^${N} sends Update to renew its lease, so`),
    holds: (court, node = '') =>
      acted(court, node) &&
      before(court).observed?.holder === before(court).identity &&
      sentTo(court, 'Update', (m) => m['holder'] === before(court).identity).length === 1,
  },
  {
    words: rx(`^${N} sends Get to check who holds the lease`),
    holds: (court, node = '') => acted(court, node) && sentTo(court, 'Get').length === 1,
  },
  {
    words: rx(`^The Lease object does not exist yet, so ${N} sends Create`),
    holds: (court, node = '') =>
      acted(court, node) &&
      field(court, 'found') === false &&
      sentTo(court, 'Create', (m) => m['holder'] === after(court).identity).length === 1,
  },
  {
    words: rx(`^${N} learns from ${S} that ${N} holds the lease, so it remains on standby`),
    holds: (court, node = '', from = '', holder = '') =>
      acted(court, node, from) &&
      nodeOf(field(court, 'holder')) === holder &&
      Math.min(after(court).triedUs, now(court)) <
        (after(court).observedTime ?? 0) + params(court).leaseUs,
  },
  {
    words: rx(
      `^${N} finds that the lease is still held under the identity it had before restarting`,
    ),
    holds: (court, node = '') =>
      acted(court, node) &&
      nodeOf(field(court, 'holder')) === node &&
      field(court, 'holder') !== after(court).identity &&
      nodeIn(court.now, node).leader === null,
  },
  {
    words: rx(`^${N} learns that ${N} now holds the lease, but keeps acting as leader`),
    holds: (court, node = '', holder = '') =>
      acted(court, node) &&
      nodeOf(field(court, 'holder')) === holder &&
      believes(court.now, node) &&
      (after(court).deadline ?? 0) > now(court),
  },
  {
    words: rx(`^${N} learns that it still holds the lease and sends Update`),
    holds: (court, node = '') =>
      acted(court, node) &&
      field(court, 'holder') === after(court).identity &&
      sentTo(court, 'Update').length === 1,
  },
  {
    words: rx(`^The lease has no holder, so ${N} sends Update`),
    holds: (court, node = '') =>
      acted(court, node) && field(court, 'holder') === null && takes(court),
  },
  {
    words: rx(`^${N} has seen no renewal from ${N} for ${MS}, so it sends Update`),
    holds: (court, node = '', holder = '', ms = '') =>
      acted(court, node) &&
      nodeOf(field(court, 'holder')) === holder &&
      now(court) - (before(court).observedTime ?? Infinity) >= usOf(ms) &&
      takes(court),
  },
  {
    words: rx(`^${N}’s write fails with a conflict`),
    holds: (court, node = '') => acted(court, node) && field(court, 'done') === false,
  },
  {
    words: rx(`^${N}’s request times out after ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      court.step?.event.timer?.name === 'call' &&
      params(court).callUs === usOf(ms),
  },
  {
    words: rx(
      `^${N}’s request fails immediately, because the API server process on ${S} has crashed`,
    ),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      came(court)?.type === 'Reset' &&
      before(court).pending !== null &&
      after(court).pending?.number !== before(court).pending?.number,
  },
  {
    words: rx(
      `^${N} acquires the lease and becomes the leader\\. Unless .*, it will step down in ${SPAN}`,
    ),
    holds: (court, node = '', span = '', unit = '') =>
      believes(court.now, node) && field(court, 'done') === true && isLeft(court, span, unit),
  },
  {
    words: rx(
      `^${N} has renewed its lease\\. Unless it renews again, it will step down in ${SPAN}`,
    ),
    holds: (court, node = '', span = '', unit = '') =>
      believes(court.now, node) && believes(court.was, node) && isLeft(court, span, unit),
  },
  {
    words: rx(
      `^${N} has been unable to renew its lease for ${MS} by its own clock, so it steps down`,
    ),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      params(court).retryUs + params(court).deadlineUs === usOf(ms) &&
      now(court) >= (before(court).deadline ?? Infinity) &&
      nodeIn(court.now, node).leader === null,
  },
  {
    words: rx(`^${N} steps down and then releases the lease`),
    holds: (court, node = '') =>
      acted(court, node) &&
      nodeIn(court.now, node).leader === null &&
      sentTo(court, 'Update', (m) => m['holder'] === null).length === 1,
  },
  {
    words: rx(`^${N} releases the lease but keeps acting as leader`),
    holds: (court, node = '') =>
      acted(court, node) &&
      believes(court.now, node) &&
      sentTo(court, 'Update', (m) => m['holder'] === null).length === 1,
  },
  {
    words: rx(`^${N} receives the reply to its release request and only now steps down`),
    holds: (court, node = '') =>
      acted(court, node) &&
      before(court).pending?.what === 'release' &&
      believes(court.was, node) &&
      nodeIn(court.now, node).leader === null,
  },
];

const servers: readonly Claim[] = [
  {
    words: rx(`^The API server ${S} starts with its stored data intact`),
    holds: (court, node = '') => acted(court, node),
  },
  {
    words: rx(`^${S} replies to ${N} that (?:${N} holds the lease|the lease has no holder)`),
    holds: (court, node = '', from = '', holder = '') =>
      acted(court, node, from) &&
      (holder === ''
        ? stored(court).record?.holder === null
        : nodeOf(stored(court).record?.holder) === holder) &&
      sentTo(court, 'GetReply').includes(from),
  },
  {
    words: rx(`^${S} replies to ${N} that the Lease object does not exist yet`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && stored(court).record === null,
  },
  {
    words: rx(`^${S} records ${N} as the lease holder`),
    holds: (court, node = '', holder = '') =>
      acted(court, node) && nodeOf(stored(court).record?.holder) === holder,
  },
  {
    words: rx(`^${S} records that the lease has been released`),
    holds: (court, node = '') => acted(court, node) && stored(court).record?.holder === null,
  },
  {
    words: rx(`^${S} rejects ${N}’s Create, because the Lease object already exists`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      stored(court).record !== null &&
      sentTo(court, 'CreateReply', (m) => m['done'] === false).includes(from),
  },
  {
    words: rx(`^${S} rejects ${N}’s Update, because its resourceVersion is out of date`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      field(court, 'resourceVersion') !== stored(court).resourceVersion &&
      sentTo(court, 'UpdateReply', (m) => m['done'] === false).includes(from),
  },
];

export const claims: readonly Claim[] = [...candidates, ...servers];
