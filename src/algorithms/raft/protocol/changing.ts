/**
 * Membership changes on the leader: one voter at a time (Raft thesis 4.1), or several at once
 * through a joint configuration (Raft §6, thesis 4.3).
 */
import type { Json, Missed, NodeId } from '../../../engine/protocol';
import { append } from '../../../lib/list';
import { advanceCommit, hasCommittedOwn } from './committing';
import { stepDown } from './contact';
import { lastIndex, lastTerm } from './log';
import { entryOf, isVoter } from './members';
import { hasLearnerCaughtUp, recordAppend, updateProgress } from './progress';
import { MAX_ENTRIES, sendToAll } from './sending';
import type { Configuration, RaftContext, RaftState } from './types';

/** The status that each action gives to the servers it names. */
const BECOMES = {
  add: 'voter',
  addLearner: 'learner',
  promote: 'voter',
  demote: 'learner',
  remove: 'outside',
} as const;

type Verb = keyof typeof BECOMES;
type Standing = (typeof BECOMES)[Verb];

const VERBS: readonly Verb[] = ['add', 'addLearner', 'promote', 'demote', 'remove'];

interface Change {
  readonly to: ReadonlyMap<NodeId, Standing>;
  /**
   * Skips all waiting and changes several voters without a joint configuration, to reproduce
   * failures of real clusters.
   */
  readonly careless: boolean;
  readonly hasUnknownNode: boolean;
}

// Parsing a request

function standing({ voters, learners }: Configuration, id: NodeId): Standing {
  if (voters.includes(id)) return 'voter';
  return learners.includes(id) ? 'learner' : 'outside';
}

/**
 * True if the action applies to a server with this status. For example, a non-member cannot be
 * promoted or demoted.
 */
function fits(verb: Verb, now: Standing): boolean {
  if (verb === 'promote') return now === 'learner';
  if (verb === 'demote') return now === 'voter';
  return verb !== 'addLearner' || now === 'outside';
}

function idsIn(named: Json | undefined): readonly Json[] {
  if (named === undefined || named === null) return [];
  return Array.isArray(named) ? (named as readonly Json[]) : [named as Json];
}

/** Parses arguments such as `{"add": ["n4", "n5"], "remove": "n1"}`. */
function changeOf(args: Json, { members }: RaftState, all: readonly NodeId[]): Change {
  const asked = (typeof args === 'object' && args !== null ? args : {}) as { [verb: string]: Json };
  const to = new Map<NodeId, Standing>();
  for (const verb of VERBS) {
    const named = idsIn(asked[verb]);
    for (const id of all) {
      if (named.includes(id) && fits(verb, standing(members, id))) to.set(id, BECOMES[verb]);
    }
  }
  const named = VERBS.flatMap((verb) => idsIn(asked[verb]));
  const hasUnknownNode = named.some((name) => !all.some((id) => id === name));
  return { to, careless: asked['careless'] === true, hasUnknownNode };
}

/** Returns the configuration after a change, with servers in node list order. */
function changed(members: Configuration, { to }: Change, all: readonly NodeId[]): Configuration {
  const are = (wanted: Standing): readonly NodeId[] =>
    all.filter((id) => (to.get(id) ?? standing(members, id)) === wanted);
  return { voters: are('voter'), old: null, learners: are('learner') };
}

/** Counts the servers in the first list that are not in the second. */
function less(one: readonly NodeId[], other: readonly NodeId[]): number {
  return one.filter((id) => !other.includes(id)).length;
}

/** True if a majority of one configuration might not overlap a majority of the other. */
function isFar(a: Configuration, b: Configuration): boolean {
  return less(a.voters, b.voters) + less(b.voters, a.voters) > 1;
}

function isSame(a: Configuration, b: Configuration): boolean {
  return `${a.voters.join()} ${a.learners.join()}` === `${b.voters.join()} ${b.learners.join()}`;
}

// Making the change

/**
 * True until the last change is complete, which means committed and no longer in a joint
 * configuration.
 */
export function isChanging({ members, wanted, commitIndex }: RaftState): boolean {
  return members.index > commitIndex || members.old !== null || wanted !== null;
}

/** Returns the reason why a change is invalid, or null if it is valid. */
function findInvalid(s: RaftState, change: Change, next: Configuration): Missed | null {
  if (change.hasUnknownNode) return 'unknownNode';
  if (s.role !== 'leader') return 'notLeader';
  if (next.voters.length === 0) return 'noVotersLeft';
  return isSame(s.members, next) ? 'noChange' : null;
}

function onChange(s: RaftState, args: Json, ctx: RaftContext): void {
  const { members, transferee } = s;
  const change = changeOf(args, s, ctx.all);
  const next = changed(members, change, ctx.all);
  const invalid = findInvalid(s, change, next);
  ctx.when('MC1', invalid !== null, { invalid });
  if (invalid !== null) return ctx.refuse(invalid);
  const isBusy = transferee !== null || (!change.careless && isChanging(s));
  if (ctx.when('MC2', isBusy, { transferee })) {
    return ctx.refuse(transferee === null ? 'changePending' : 'transferPending');
  }
  if (!change.careless) {
    const behind = members.learners.find(
      (id) => next.voters.includes(id) && !hasLearnerCaughtUp(s, id, ctx),
    );
    if (ctx.when('MC3', behind !== undefined, { behind: behind ?? null }))
      return ctx.refuse('learnerBehind');
    if (ctx.when('MC4', !hasCommittedOwn(s))) {
      s.wanted = next;
      if (lastTerm(s.stable.log) !== s.stable.currentTerm) appendEmpty(s, ctx);
      return;
    }
  }
  begin(s, next, change.careless, ctx);
}

/** Without an entry from its own term, a leader could wait forever for one to be committed. */
function appendEmpty(s: RaftState, ctx: RaftContext): void {
  s.stable.log = append(s.stable.log, { term: s.stable.currentTerm, command: null });
  sendToAll(s, MAX_ENTRIES, ctx);
  ctx.persist();
  advanceCommit(s, ctx);
}

function begin(s: RaftState, next: Configuration, isCareless: boolean, ctx: RaftContext): void {
  s.wanted = null;
  const { voters } = s.members;
  const isJoint = !isCareless && isFar(s.members, next);
  ctx.rule('MC5', { isJoint, ...told(next) });
  write(s, isJoint ? { ...next, old: voters } : next, ctx);
}

/** A configuration takes effect as soon as it is appended to the log. */
function write(s: RaftState, next: Configuration, ctx: RaftContext): void {
  s.stable.log = append(s.stable.log, entryOf(next, s.stable.currentTerm));
  const members = { index: lastIndex(s.stable.log), ...next };
  recordAppend(s, ctx);
  updateProgress(s, members, ctx);
  s.members = members;
  sendToAll(s, MAX_ENTRIES, ctx);
  ctx.persist();
  advanceCommit(s, ctx);
}

function told({ voters }: Configuration) {
  return { count: voters.length, members: voters.join(', ') };
}

/**
 * Takes the next step of a membership change after a commit. Call it only if the leader has not
 * written to disk in this step.
 */
export function goOn(s: RaftState, ctx: RaftContext): void {
  const { members, wanted, commitIndex } = s;
  const isSettled = members.index === 0 && wanted === null;
  if (isSettled || s.role !== 'leader' || members.index > commitIndex) return;
  const { voters, old, learners } = members;
  if (old !== null) {
    // An entry appended during a transfer would leave the target behind, and it could lose its election.
    if (s.transferee !== null || !hasCommittedOwn(s)) return;
    ctx.rule('MC6', told(members));
    write(s, { voters, old: null, learners }, ctx);
  } else if (!isVoter(members, ctx.self)) {
    ctx.rule('MC7');
    stepDown(s, 'removed', ctx);
  } else if (wanted !== null && hasCommittedOwn(s)) {
    begin(s, wanted, false, ctx);
  }
}

/** Each action takes a server or a list of servers. `change` combines several actions. */
export const changes = {
  add: (s: RaftState, args: Json, ctx: RaftContext) => onChange(s, { add: args }, ctx),
  addLearner: (s: RaftState, args: Json, ctx: RaftContext) =>
    onChange(s, { addLearner: args }, ctx),
  promote: (s: RaftState, args: Json, ctx: RaftContext) => onChange(s, { promote: args }, ctx),
  demote: (s: RaftState, args: Json, ctx: RaftContext) => onChange(s, { demote: args }, ctx),
  remove: (s: RaftState, args: Json, ctx: RaftContext) => onChange(s, { remove: args }, ctx),
  change: onChange,
};
