/**
 * Deliberately buggy versions (mutants) of Raft, each with one mistake in membership changes or
 * snapshots.
 */
import type { Json, LayerState, NodeId } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import { castLayerState, wrapMessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import type { LayerMutation, MessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import type { Mutant } from '../../../fuzz/mutation/types';
import { getListItem } from '../../../lib/collections/persistentList';
import type { RaftState } from '../protocol/types';

type Members = RaftState['members'];

const createMutant = createMutantFactory('raft');

/**
 * Wraps a message handler so that it runs with a fake configuration, then restores the real one.
 */
function withFakeMembership(getFakeMembers: (s: RaftState, from: NodeId) => Members) {
  return (handle: MessageHandler): MessageHandler =>
    (state, m, ctx) => {
      const s = castLayerState<RaftState>(state);
      const { members } = s;
      const fakeMembers = getFakeMembers(s, ctx.from);
      s.members = fakeMembers;
      handle(state, m, ctx);
      if (s.members === fakeMembers) s.members = members;
    };
}

/**
 * Injected bug: a candidate needs one vote fewer than a majority, because it ignores two voters
 * that have not replied.
 */
export const smallerQuorumMutation = withFakeMembership(({ members, votes }, from) => {
  const silent = members.voters.filter((id) => id !== from && votes[id] === undefined);
  return { ...members, voters: members.voters.filter((id) => !silent.slice(-2).includes(id)) };
});

/**
 * Returns the current cluster configuration if it is committed, and the previous configuration
 * otherwise.
 */
function getPreviousConfiguration(s: RaftState): Members {
  const { members, commitIndex, stable } = s;
  if (members.index <= commitIndex) return members;
  for (let index = members.index - 1; index > 0; index--) {
    const command = getListItem(stable.log, index - 1)?.command ?? '';
    if (command.startsWith('{"members"')) {
      const parsed = JSON.parse(command) as { members: Omit<Members, 'index'> };
      return { index, ...parsed.members };
    }
  }
  return members;
}

/** Returns a configuration in which learners replace voters. */
function countLearnersAsVoters({ members }: RaftState): Members {
  const { voters, learners } = members;
  return { ...members, voters: [...learners, ...voters].slice(0, voters.length) };
}

/**
 * Injected bug: the leader applies every membership change immediately, without the safety checks.
 */
const skipsSafetyChecks: LayerMutation = (part) => {
  const change = part.actions?.['change'];
  const createUncheckedAction =
    (actionName: string) => (state: LayerState, args: Json, ctx: never) =>
      change?.(state, { [actionName]: args, careless: true }, ctx);
  const actionNames = ['add', 'addLearner', 'promote', 'demote', 'remove'];
  return {
    ...part,
    actions: {
      ...part.actions,
      ...Object.fromEntries(
        actionNames.map((actionName) => [actionName, createUncheckedAction(actionName)]),
      ),
    },
  };
};

const keepsOldMembership = wrapMessageHandler('AppendEntries', (handle) => (state, m, ctx) => {
  const s = castLayerState<RaftState>(state);
  const { members } = s;
  handle(state, m, ctx);
  s.members = members;
});

/** Injected bug: a snapshot omits the most recently applied request. */
const staleSnapshot: LayerMutation = (part) => {
  const withStaleSnapshot =
    (handle: MessageHandler): MessageHandler =>
    (state, m, ctx) => {
      const s = castLayerState<RaftState>(state);
      const { machine } = s;
      const { snapshot } = s.stable;
      handle(state, m, ctx);
      const { snapshot: fresh } = s.stable;
      if (fresh !== null && fresh !== snapshot) s.stable.snapshot = { ...fresh, machine };
    };
  return wrapMessageHandler(
    'AppendEntriesReply',
    withStaleSnapshot,
  )(wrapMessageHandler('AppendEntries', withStaleSnapshot)(part));
};

export const membershipMutants: readonly Mutant[] = [
  createMutant(
    'quorum-of-old-configuration',
    'A leader counts replicas under the old configuration until the change is committed.',
    ['R9', 'R17'],
    wrapMessageHandler('AppendEntriesReply', withFakeMembership(getPreviousConfiguration)),
  ),
  createMutant(
    'learner-counted',
    "A learner's copy of an entry counts toward the majority.",
    ['R9'],
    wrapMessageHandler('AppendEntriesReply', withFakeMembership(countLearnersAsVoters)),
  ),
  createMutant(
    'premature-membership-change',
    'A leader changes the membership without waiting for its first entry or the previous change to be committed.',
    ['R18'],
    skipsSafetyChecks,
  ),
  createMutant(
    'configuration-not-adopted',
    'A follower stores a new configuration but keeps using the old one.',
    ['R17'],
    keepsOldMembership,
  ),
  createMutant(
    'stale-snapshot',
    'A snapshot claims to cover entries that were not applied to its state.',
    ['R5', 'R19'],
    staleSnapshot,
  ),
];
