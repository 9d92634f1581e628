/**
 * Presentation of PaxosLease: replies to a proposer, the lease time left on the holder and on the
 * acceptors, and the restart wait. Contains only data and pure functions.
 */
import type {
  AnyMessage,
  BlockingLease,
  Deadline,
  LeaseDeadlines,
  MessageStyle,
  NodeDecoration,
  NodeId,
  WorldView,
} from '../../../../engine/protocol';
import { listVariables } from '../../../../sdk/styles';
import type { Variables } from '../../../../sdk/styles';
import type { PresentationOptions } from '../../../../sdk/types';
import { getMajoritySize } from '../../../shared/quorum';
import {
  getBallotProposerPosition,
  getBallotRunCounter,
} from '../../protocol/lease/ballotEncoding';
import type { LeaseState } from '../../protocol/lease/types';
import type { LeaseParams } from '../../protocol/types';
import { ANNOUNCEMENT, GRANT, REFUSAL, createReplyRing } from '../visuals';
import { getLeaseCaptionValues } from './rules';
import { texts } from './texts';

/** Formats a ballot as `<round counter>.<proposer position>`, such as `3.2`. */
function formatShortBallot(ballot: unknown): string {
  return `${getBallotRunCounter(Number(ballot))}.${getBallotProposerPosition(Number(ballot))}`;
}

const withShortBallot =
  (style: Partial<MessageStyle>) =>
  ({ b }: AnyMessage): Partial<MessageStyle> => ({ ...style, carries: formatShortBallot(b) });

/** True if the acceptor reports no lease, or only that of the proposer that asked. */
const isFreeForProposer = ({ owner, accepted, b }: AnyMessage): boolean =>
  owner === null ||
  getBallotProposerPosition(Number(accepted)) === getBallotProposerPosition(Number(b));

const messages: NonNullable<PresentationOptions['messages']> = {
  Prepare: (m) => {
    const word = m['extends'] === true ? 'word.lease.prepareMore' : 'word.lease.prepare';
    return withShortBallot({ word, initial: 'P' })(m);
  },
  PrepareReply: (m) =>
    isFreeForProposer(m)
      ? withShortBallot({ word: 'word.lease.open', initial: 'PR', ...GRANT })(m)
      : withShortBallot({ word: 'word.lease.held', initial: 'PR', ...REFUSAL })(m),
  Propose: withShortBallot({ word: 'word.lease.propose', initial: 'PP' }),
  ProposeReply: withShortBallot({ word: 'word.lease.accepted', initial: 'PPR', ...GRANT }),
  Nack: withShortBallot({ word: 'word.lease.nack', initial: 'N', ...REFUSAL }),
  Release: withShortBallot({ word: 'word.lease.release', initial: 'R', ...ANNOUNCEMENT }),
  Learn: withShortBallot({ word: 'word.lease.learn', initial: 'L', ...ANNOUNCEMENT }),
};

/**
 * Finds the timer that must expire before acceptor `id` can grant the lease to a node other than
 * `owner`. `dueUs` is in simulation time.
 */
function findBlockingTimer(
  world: WorldView,
  id: NodeId,
  owner: NodeId,
): { readonly until: Deadline; readonly dueUs: number } | null {
  const { up, state, timers } = world.node(id);
  if (!up) return null;
  const { silent, accepted } = state as LeaseState;
  const timer = silent ? 'silence' : accepted?.owner === owner ? 'accepted' : null;
  const found = timers.find(({ name }) => name === timer);
  return found === undefined ? null : { until: { timer: found.name, of: id }, dueUs: found.dueUs };
}

/**
 * Returns the timer whose expiry lets a proposer other than `owner` get the lease from a majority.
 */
function findProtectionEnd(world: WorldView, owner: NodeId): Deadline | null {
  const all = world.candidates;
  const blockingTimers = all
    .flatMap((id) => findBlockingTimer(world, id, owner) ?? [])
    .sort((a, b) => b.dueUs - a.dueUs);
  // Crashed acceptors cannot reply to a competing proposer either.
  const down = all.filter((id) => !world.node(id).up).length;
  const needed = all.length - getMajoritySize(all.length) + 1 - down;
  return (needed < 1 ? blockingTimers[0] : blockingTimers[needed - 1])?.until ?? null;
}

/**
 * Finds a former leader's lease that still blocks new proposers because too many acceptors honor
 * it. Used while there is no leader.
 */
function findLingeringLease(world: WorldView): BlockingLease | null {
  for (const of of world.candidates) {
    const { up, state } = world.node(of);
    // Skip a proposer that is still acquiring the lease, because only leases of former leaders
    // matter here.
    if (up && (state as LeaseState).phase !== 'none') continue;
    const until = findProtectionEnd(world, of);
    if (until === null || !('timer' in until) || until.timer !== 'accepted') continue;
    return { what: 'held.lease', of, until, endedBy: 'Release' };
  }
  return null;
}

function findLeaseDeadlines(world: WorldView, node: NodeId): LeaseDeadlines | null {
  const { candidate, state } = world.node(node);
  const { held } = state as LeaseState;
  if (!candidate || held === null) return null;
  const holder = { timer: 'lease', of: node, key: held.timer };
  return { holder, service: findProtectionEnd(world, node) };
}

function getDecorations(s: LeaseState, world: WorldView, node: NodeId): readonly NodeDecoration[] {
  const all = world.candidates;
  const wholeUs = (world.params as LeaseParams).leaseUs;
  const lease = findLeaseDeadlines(world, node);
  if (lease?.holder) {
    const isUngranted = lease.service === null;
    const note = { key: isUngranted || world.node(node).paused ? 'lease.stillHas' : 'lease.holds' };
    return [{ kind: 'belief', note, countdown: { until: lease.holder, wholeUs, isUngranted } }];
  }
  if (s.phase === 'prepare') return [createReplyRing(all, s.open, s.against, 'lease.open')];
  if (s.phase === 'propose') return [createReplyRing(all, s.accepts, s.against, 'lease.accepts')];
  if (s.silent) return [{ kind: 'window', timer: 'silence', label: 'lease.silence' }];
  if (s.accepted === null) return [];
  const title = { key: 'lease.granted', values: { owner: s.accepted.owner } };
  return [{ kind: 'countdown', title, until: { timer: 'accepted', of: node }, wholeUs }];
}

/** The node list is not available here, so ballots show the proposer's position instead of its ID. */
function getVariables(s: LeaseState): Variables {
  const format = (ballot = 0): string | null => (ballot === 0 ? null : formatShortBallot(ballot));
  return [
    ...listVariables({ restarts: s.stable.restarts }, { durable: true }),
    ...listVariables({
      run: s.run,
      phase: s.phase,
      ballot: format(s.ballot),
      open: s.open,
      against: s.against,
      accepts: s.accepts,
      held: format(s.held?.ballot),
      silent: s.silent,
    }),
    { name: 'highestPromised', value: format(s.promised), durable: false, help: 'var.promised' },
    ...listVariables({
      acceptedProposal:
        s.accepted && `${s.accepted.owner}, ${formatShortBallot(s.accepted.ballot)}`,
      hint: s.hint?.owner ?? null,
    }),
  ];
}

export const presentation: PresentationOptions = {
  roles: {
    waiting: { label: 'no lease' },
    preparing: { glyph: 'hand' },
    proposing: { glyph: 'electing' },
    follower: {},
    leader: { label: 'leaseholder', glyph: 'crown' },
  },
  grants: ['PrepareReply', 'ProposeReply'],
  messages,
  routine: (m) => m['extends'] === true || (m.type === 'Learn' && m['b'] !== m['first']),
  timers: {
    retry: { detection: false, until: 'until.retry' },
    extend: { label: 'lease extension timer' },
    accepted: { label: 'acceptor lease timer' },
    silence: { label: 'restart wait' },
    hint: { detection: true },
  },
  mainActions: { release: 'leader' },
  periods: ({ leaseUs, retryUs: [, maxRetryUs] }: LeaseParams) => ({
    routineUs: Math.ceil(leaseUs / 7),
    detectionUs: leaseUs + maxRetryUs,
  }),
  heldBy: findLingeringLease,
  electedBy: () => 'why.holds',
  variables: getVariables,
  keyVariables: ['highestPromised'],
  decorations: getDecorations,
  hasCountdowns: true,
  lease: findLeaseDeadlines,
  getCaptionValues: getLeaseCaptionValues,
  texts,
};
