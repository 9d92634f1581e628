/** Mutants of Raft, each with one bug in membership changes or snapshots. */
import type { Json, NodeId, PartState } from '../../../engine/protocol';
import { at } from '../../../lib/list';
import type { Stepped } from '../properties/view';
import type { Mutant } from '../../../fuzz/mutation/types';
import { as, onMessage } from '../../../fuzz/mutation/wrap';
import type { Change, MessageHandler } from '../../../fuzz/mutation/wrap';
import { createMutantFactory } from '../../../fuzz/mutation/define';

type RaftState = Stepped['after'];
type Members = RaftState['members'];

const mutant = createMutantFactory('raft');

/**
 * Wraps a message handler so that it runs with a fake configuration, then restores the real one.
 */
function pretending(pretend: (s: RaftState, from: NodeId) => Members) {
  return (handle: MessageHandler): MessageHandler =>
    (state, m, ctx) => {
      const s = as<RaftState>(state);
      const { members } = s;
      const pretended = pretend(s, ctx.from);
      s.members = pretended;
      handle(state, m, ctx);
      if (s.members === pretended) s.members = members;
    };
}

/** Lowers the majority by one vote, by dropping two voters that have not replied. */
export const byFewer = pretending(({ members, votes }, from) => {
  const silent = members.voters.filter((id) => id !== from && votes[id] === undefined);
  return { ...members, voters: members.voters.filter((id) => !silent.slice(-2).includes(id)) };
});

/**
 * Returns the configuration that precedes an uncommitted one, or the current configuration if it is
 * committed.
 */
function before(s: RaftState): Members {
  const { members, commitIndex, stable } = s;
  if (members.index <= commitIndex) return members;
  for (let index = members.index - 1; index > 0; index--) {
    const command = at(stable.log, index - 1)?.command ?? '';
    if (command.startsWith('{"members"')) {
      const parsed = JSON.parse(command) as { members: Omit<Members, 'index'> };
      return { index, ...parsed.members };
    }
  }
  return members;
}

/** Returns a configuration in which learners replace voters. */
function withLearners({ members }: RaftState): Members {
  const { voters, learners } = members;
  return { ...members, voters: [...learners, ...voters].slice(0, voters.length) };
}

/** The leader makes every membership change immediately, without the safety checks. */
const hasty: Change = (part) => {
  const change = part.actions?.['change'];
  const careless = (verb: string) => (state: PartState, args: Json, ctx: never) =>
    change?.(state, { [verb]: args, careless: true }, ctx);
  const verbs = ['add', 'addLearner', 'promote', 'demote', 'remove'];
  return {
    ...part,
    actions: {
      ...part.actions,
      ...Object.fromEntries(verbs.map((verb) => [verb, careless(verb)])),
    },
  };
};

const keepsMembers = onMessage('AppendEntries', (handle) => (state, m, ctx) => {
  const s = as<RaftState>(state);
  const { members } = s;
  handle(state, m, ctx);
  s.members = members;
});

/** The snapshot's state machine is missing the most recently applied request. */
const staleSnapshot: Change = (part) => {
  const late =
    (handle: MessageHandler): MessageHandler =>
    (state, m, ctx) => {
      const s = as<RaftState>(state);
      const { machine } = s;
      const { snapshot } = s.stable;
      handle(state, m, ctx);
      const { snapshot: fresh } = s.stable;
      if (fresh !== null && fresh !== snapshot) s.stable.snapshot = { ...fresh, machine };
    };
  return onMessage('AppendEntriesReply', late)(onMessage('AppendEntries', late)(part));
};

export const raftMembersMutants: readonly Mutant[] = [
  mutant(
    'quorum-of-old-members',
    'A leader counts replicas under the old configuration until the change is committed.',
    ['R9', 'R17'],
    onMessage('AppendEntriesReply', pretending(before)),
  ),
  mutant(
    'learner-counted',
    "A learner's copy of an entry counts toward the majority.",
    ['R9'],
    onMessage('AppendEntriesReply', pretending(withLearners)),
  ),
  mutant(
    'hasty-change',
    'A leader changes the membership without waiting for its first entry or the previous change to be committed.',
    ['R18'],
    hasty,
  ),
  mutant(
    'members-not-adopted',
    'A follower stores a new configuration but keeps using the old one.',
    ['R17'],
    keepsMembers,
  ),
  mutant(
    'stale-snapshot',
    'A snapshot claims to cover entries that were not applied to its state.',
    ['R5', 'R19'],
    staleSnapshot,
  ),
];
