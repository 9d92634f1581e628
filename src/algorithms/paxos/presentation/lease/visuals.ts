/**
 * Presentation of PaxosLease: replies to a proposer, the lease time left on the holder and on the
 * acceptors, and the restart wait. Contains only data and pure functions.
 */
import type {
  AnyMessage,
  Presentation,
  BlockingLease,
  Json,
  MessageStyle,
  NodeId,
  NodeDecoration,
  LayerState,
  Deadline,
  WorldView,
} from '../../../../engine/protocol';
import { getMajoritySize } from '../../../shared/quorum';
import { didStepApplyRule } from '../../../shared/stepPredicates';
import { holdsLease } from '../../protocol/lease/findLeaseholder';
import {
  getBallotProposerPosition,
  getBallotRunCounter,
} from '../../protocol/lease/ballotEncoding';
import { buildCaptionFunctions } from '../../../../sdk/ruleTable';
import { getLeaseCaptionValues, leaseRuleTable } from './rules';
import { paxosLeaseEnglishTexts } from './texts';
import type { LeaseParams, PaxosLeaseNodeState } from '../../protocol/lease/types';

const PREPARE: MessageStyle = {
  word: 'word.lease.prepare',
  initial: 'P',
  shape: 'request',
  color: 'ask',
};
const PREPARE_EXTENSION: MessageStyle = { ...PREPARE, word: 'word.lease.prepareMore' };
const REPLY_FREE: MessageStyle = {
  word: 'word.lease.open',
  initial: 'PR',
  shape: 'grant',
  color: 'yes',
};
const REPLY_TAKEN: MessageStyle = {
  word: 'word.lease.held',
  initial: 'PR',
  shape: 'refusal',
  color: 'no',
};
const PROPOSE: MessageStyle = {
  word: 'word.lease.propose',
  initial: 'PP',
  shape: 'request',
  color: 'ask',
};
const ACCEPTED: MessageStyle = {
  word: 'word.lease.accepted',
  initial: 'PPR',
  shape: 'grant',
  color: 'yes',
};
const NACK: MessageStyle = { word: 'word.lease.nack', initial: 'N', shape: 'refusal', color: 'no' };
const RELEASE: MessageStyle = {
  word: 'word.lease.release',
  initial: 'R',
  shape: 'announce',
  color: 'lead',
};
const LEARN: MessageStyle = {
  word: 'word.lease.learn',
  initial: 'L',
  shape: 'announce',
  color: 'lead',
};

/** Formats a ballot as `<round counter>.<proposer position>`, such as `3.2`. */
function formatShortBallot(ballot: unknown): string {
  return `${getBallotRunCounter(Number(ballot))}.${getBallotProposerPosition(Number(ballot))}`;
}

const withBallot =
  (style: MessageStyle) =>
  (message: AnyMessage): MessageStyle => ({ ...style, carries: formatShortBallot(message['b']) });

const messages: Presentation['messages'] = {
  Prepare: (m) => withBallot(m['extends'] === true ? PREPARE_EXTENSION : PREPARE)(m),
  PrepareReply: (m) =>
    m['owner'] === null ||
    getBallotProposerPosition(Number(m['accepted'])) === getBallotProposerPosition(Number(m['b']))
      ? withBallot(REPLY_FREE)(m)
      : withBallot(REPLY_TAKEN)(m),
  Propose: withBallot(PROPOSE),
  ProposeReply: withBallot(ACCEPTED),
  Nack: withBallot(NACK),
  Release: withBallot(RELEASE),
  Learn: withBallot(LEARN),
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
  const { silent, accepted } = state as PaxosLeaseNodeState;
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
    if (up && (state as PaxosLeaseNodeState).phase !== 'none') continue;
    const until = findProtectionEnd(world, of);
    if (until === null || !('timer' in until) || until.timer !== 'accepted') continue;
    const { leaseUs: wholeUs } = world.params as LeaseParams;
    return { what: 'held.lease', of, until, wholeUs, label: 'lease.left', endedBy: 'Release' };
  }
  return null;
}

function createReplyRing(
  { candidates }: WorldView,
  yes: readonly NodeId[],
  no: readonly NodeId[],
  label: string,
): NodeDecoration {
  return {
    kind: 'voters',
    notch: getMajoritySize(candidates.length),
    voters: candidates.map((node) => ({
      node,
      vote: yes.includes(node) ? 'yes' : no.includes(node) ? 'no' : 'pending',
    })),
    label,
  };
}

function getDecorations(
  state: LayerState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const s = state as PaxosLeaseNodeState;
  const wholeUs = (world.params as LeaseParams).leaseUs;
  if (s.held !== null) {
    const holder: Deadline = { timer: 'lease', of: node, key: s.held.timer };
    const service = findProtectionEnd(world, node);
    return [{ kind: 'lease', wholeUs, holder, service, label: 'lease.lease' }];
  }
  if (s.phase === 'prepare') return [createReplyRing(world, s.open, s.against, 'lease.open')];
  if (s.phase === 'propose') return [createReplyRing(world, s.accepts, s.against, 'lease.accepts')];
  if (s.silent) return [{ kind: 'window', timer: 'silence', label: 'lease.silence' }];
  const { accepted } = s;
  // Show the time left only for a former holder's lease, which blocks other proposers until it
  // expires.
  if (accepted === null || holdsLease(world, accepted.owner)) return [];
  return [{ kind: 'arc', until: { timer: 'accepted', of: node }, wholeUs, label: 'lease.left' }];
}

function describeVariable(name: string, value: Json, durable = false, help = name) {
  return { name, value, durable, help: `var.${help}` };
}

/**
 * The node list is not available here, so ballots show the proposer's position instead of its ID.
 */
function getVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as PaxosLeaseNodeState;
  const ballot = (b: number | undefined): Json =>
    b === undefined || b === 0 ? null : formatShortBallot(b);
  return [
    describeVariable('restarts', s.stable.restarts, true),
    describeVariable('run', s.run),
    describeVariable('phase', s.phase),
    describeVariable('ballot', ballot(s.ballot)),
    describeVariable('open', [...s.open]),
    describeVariable('against', [...s.against]),
    describeVariable('accepts', [...s.accepts]),
    describeVariable('held', ballot(s.held?.ballot)),
    describeVariable('silent', s.silent),
    describeVariable('highestPromised', ballot(s.promised), false, 'promised'),
    describeVariable(
      'acceptedProposal',
      s.accepted === null ? null : `${s.accepted.owner}, ${formatShortBallot(s.accepted.ballot)}`,
    ),
    describeVariable('hint', s.hint?.owner ?? null),
  ];
}

export const leasePresentation: Presentation = {
  roles: {
    waiting: { glyph: 'plain', word: 'role.waiting' },
    preparing: { glyph: 'hand', word: 'role.preparing' },
    proposing: { glyph: 'electing', word: 'role.proposing' },
    follower: { glyph: 'plain', word: 'role.follower' },
    leader: { glyph: 'crown', word: 'role.leader' },
  },
  messages,
  routine: (m) => m['extends'] === true || (m.type === 'Learn' && m['b'] !== m['first']),
  waits: {
    retry: { word: 'wait.retry', arc: true, until: 'until.retry' },
    extend: { word: 'wait.extend', arc: false },
    lease: { word: 'wait.lease', arc: false },
    accepted: { word: 'wait.accepted', arc: false },
    silence: { word: 'wait.silence', arc: false },
    hint: { word: 'wait.hint', arc: false, detection: true },
  },
  periods: (params) => {
    const { leaseUs, retryUsMax } = params as LeaseParams;
    return { routineUs: Math.ceil(leaseUs / 7), detectionUs: leaseUs + retryUsMax };
  },
  heldBy: findLingeringLease,
  electedBy: () => 'why.holds',
  badge: () => null,
  sentences: buildCaptionFunctions(leaseRuleTable, getLeaseCaptionValues),
  variables: getVariables,
  keyVariables: ['highestPromised'],
  decorations: getDecorations,
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: ['about.differs.1', 'about.differs.2', 'about.differs.3', 'about.differs.4'],
  },
  deviations: [
    {
      key: 'about.differs.4',
      appliesTo: (step) => didStepApplyRule(step, 'LST4'),
      isRoutine: true,
    },
  ],
  layout: 'circle',
  texts: { en: paxosLeaseEnglishTexts },
};
