/** Claims of the Kubernetes election's sentences, held against record, versions and messages. For tests only. */
import type {
  CandidateState,
  KubernetesParams,
  ServerState,
} from '../../../../algorithms/kubernetes/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { Claim, Court } from '../../claim';
import { believes, nodeIn, sentTo } from '../../claim';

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
/** The node of a process. */
const nodeOf = (holder: unknown): string => String(holder ?? '').replace(/_.*/, '');
const takes = (court: Court): boolean =>
  sentTo(court, 'Update', (m) => m['holder'] === after(court).identity).length === 1;

/** A span as it is written: to a tenth of a second, or to a millisecond. */
const SPAN = String.raw`(\d+(?:\.\d)?) (ms|s)\.`;

/** So long it leads on by what it has just been told: counted from when it asked. */
function isLeft(court: Court, span: string, unit: string): boolean {
  const { deadline } = after(court);
  const { retryUs, deadlineUs } = params(court);
  const until = (before(court).pending?.sentUs ?? 0) + retryUs + deadlineUs;
  const [whole, most] = unit === 's' ? [1_000_000, 50_000] : [1000, 500];
  return deadline === until && Math.abs(until - now(court) - Number(span) * whole) <= most;
}

const candidates: readonly Claim[] = [
  {
    words: rx(`^${N} starts and asks who holds the lease`),
    holds: (court, node = '') =>
      acted(court, node) &&
      ['start', 'restart'].includes(court.step?.event.kind ?? '') &&
      sentTo(court, 'Get').length === 1,
  },
  {
    words: rx(`^${N} renews its lease, so`),
    holds: (court, node = '') =>
      acted(court, node) &&
      before(court).observed?.holder === before(court).identity &&
      sentTo(court, 'Update', (m) => m['holder'] === before(court).identity).length === 1,
  },
  {
    words: rx(`^${N} asks who holds the lease`),
    holds: (court, node = '') => acted(court, node) && sentTo(court, 'Get').length === 1,
  },
  {
    words: rx(`^Nobody holds the lease yet: ${N} asks`),
    holds: (court, node = '') =>
      acted(court, node) &&
      field(court, 'found') === false &&
      sentTo(court, 'Create', (m) => m['holder'] === after(court).identity).length === 1,
  },
  {
    words: rx(`^${N} hears from ${S} that ${N} holds the lease, so it does not`),
    holds: (court, node = '', from = '', holder = '') =>
      acted(court, node, from) &&
      nodeOf(field(court, 'holder')) === holder &&
      Math.min(after(court).triedUs, now(court)) <
        (after(court).observedTime ?? 0) + params(court).leaseUs,
  },
  {
    words: rx(`^${N} finds its old name from before its restart`),
    holds: (court, node = '') =>
      acted(court, node) &&
      nodeOf(field(court, 'holder')) === node &&
      field(court, 'holder') !== after(court).identity &&
      nodeIn(court.now, node).leader === null,
  },
  {
    words: rx(`^${N} hears that ${N} holds the lease now\\. It still leads`),
    holds: (court, node = '', holder = '') =>
      acted(court, node) &&
      nodeOf(field(court, 'holder')) === holder &&
      believes(court.now, node) &&
      (after(court).deadline ?? 0) > now(court),
  },
  {
    words: rx(`^${N} hears that it still holds the lease, and renews`),
    holds: (court, node = '') =>
      acted(court, node) &&
      field(court, 'holder') === after(court).identity &&
      sentTo(court, 'Update').length === 1,
  },
  {
    words: rx(`^Nobody holds the lease: ${N} asks`),
    holds: (court, node = '') =>
      acted(court, node) && field(court, 'holder') === null && takes(court),
  },
  {
    words: rx(
      `^${N} has not renewed its lease for ${MS}, as ${N} sees it: ${N} asks for the lease`,
    ),
    holds: (court, holder = '', ms = '', node = '') =>
      acted(court, node) &&
      nodeOf(field(court, 'holder')) === holder &&
      now(court) - (before(court).observedTime ?? Infinity) >= usOf(ms) &&
      takes(court),
  },
  {
    words: rx(`^${N} does not get the lease: another has written to the lease`),
    holds: (court, node = '') => acted(court, node) && field(court, 'done') === false,
  },
  {
    words: rx(`^${N} gives up a request that was not answered for ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      court.step?.event.timer?.name === 'call' &&
      params(court).callUs === usOf(ms),
  },
  {
    words: rx(`^The request of ${N} fails at once, because the process on ${S} crashed`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      came(court)?.type === 'Reset' &&
      before(court).pending !== null &&
      after(court).pending?.number !== before(court).pending?.number,
  },
  {
    words: rx(`^${N} has the lease, so it leads\\. Unless it renews, it stops in ${SPAN}`),
    holds: (court, node = '', span = '', unit = '') =>
      believes(court.now, node) && field(court, 'done') === true && isLeft(court, span, unit),
  },
  {
    words: rx(`^${N} has renewed its lease\\. Unless it renews again, it stops leading in ${SPAN}`),
    holds: (court, node = '', span = '', unit = '') =>
      believes(court.now, node) && believes(court.was, node) && isLeft(court, span, unit),
  },
  {
    words: rx(`^${N} could not renew its lease for ${MS} by its own clock: it stops leading`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      params(court).retryUs + params(court).deadlineUs === usOf(ms) &&
      now(court) >= (before(court).deadline ?? Infinity) &&
      nodeIn(court.now, node).leader === null,
  },
  {
    words: rx(`^${N} stops leading and gives the lease back`),
    holds: (court, node = '') =>
      acted(court, node) &&
      nodeIn(court.now, node).leader === null &&
      sentTo(court, 'Update', (m) => m['holder'] === null).length === 1,
  },
  {
    words: rx(`^${N} gives the lease back, but leads on until`),
    holds: (court, node = '') =>
      acted(court, node) &&
      believes(court.now, node) &&
      sentTo(court, 'Update', (m) => m['holder'] === null).length === 1,
  },
  {
    words: rx(`^${N} hears that it has given the lease back, and only now stops leading`),
    holds: (court, node = '') =>
      acted(court, node) &&
      before(court).pending?.what === 'release' &&
      believes(court.was, node) &&
      nodeIn(court.now, node).leader === null,
  },
];

const servers: readonly Claim[] = [
  {
    words: rx(`^${S} is up, with all that it had stored`),
    holds: (court, node = '') => acted(court, node),
  },
  {
    words: rx(`^${S} tells ${N} that (\\w+) holds the lease`),
    holds: (court, node = '', from = '', holder = '') =>
      acted(court, node, from) &&
      (holder === 'nobody'
        ? stored(court).record?.holder === null
        : nodeOf(stored(court).record?.holder) === holder) &&
      sentTo(court, 'GetReply').includes(from),
  },
  {
    words: rx(`^${S} tells ${N} that nobody has held the lease yet`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && stored(court).record === null,
  },
  {
    words: rx(`^${S} stores that ${N} holds the lease`),
    holds: (court, node = '', holder = '') =>
      acted(court, node) && nodeOf(stored(court).record?.holder) === holder,
  },
  {
    words: rx(`^${S} stores that nobody holds the lease`),
    holds: (court, node = '') => acted(court, node) && stored(court).record?.holder === null,
  },
  {
    words: rx(`^${S} refuses ${N}: another was faster`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      stored(court).record !== null &&
      sentTo(court, 'CreateReply', (m) => m['done'] === false).includes(from),
  },
  {
    words: rx(`^${S} refuses ${N}: another has written to the lease since ${N} looked`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      field(court, 'resourceVersion') !== stored(court).resourceVersion &&
      sentTo(court, 'UpdateReply', (m) => m['done'] === false).includes(from),
  },
];

export const claims: readonly Claim[] = [...candidates, ...servers];
