/** Raft's "What if?" switches. Each removes or weakens one rule of Figure 2. */
import type { MessageContext } from '../../../engine/protocol';
import {
  createBugFactory,
  overrideConditions,
  withQuorumMark,
  withVolatileVariables,
} from '../../../fuzz/mutation/defineBug';
import type { BugAnnotations } from '../../../fuzz/mutation/defineBug';
import {
  castLayerState,
  createContextWithoutPersistence,
  overrideHandlerContext,
  wrapMessageHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { truncateList } from '../../../lib/collections/persistentList';
import { getCaptionValues, rules } from '../presentation/rules';
import { updateMembersFromLog } from '../protocol/configuration';
import {
  countMatchingEntries,
  getLastIndex,
  getLastTerm,
  getTermAt,
  isUpToDate,
} from '../protocol/log';
import type {
  AppendEntries,
  AppendEntriesReply,
  Ctx,
  RaftParams,
  RaftState,
  RequestVote,
  RequestVoteReply,
} from '../protocol/types';

/** Explains the surprising votes in which a server supports a candidate that lacks one of its entries. */
const annotations: BugAnnotations = {
  texts: {
    'note.newerLog':
      "The log check allows this vote: {{candidate, node}}'s last entry is from term {{theirs}}, which is later than {{node, node}}'s, from term {{own}}.",
  },
  createAnnotator:
    () =>
    ({ node, message, before, effects }) => {
      const isGranted = effects.some((effect) => effect.do === 'rule' && effect.id === 'RV4');
      if (!isGranted || node === null || before === null || message?.type !== 'RequestVote')
        return null;
      const { candidate, lastLogIndex, lastLogTerm: theirs } = message as unknown as RequestVote;
      const { log } = castLayerState<RaftState>(before).stable;
      const own = getLastTerm(log);
      if (theirs <= own || lastLogIndex > getLastIndex(log)) return null;
      return {
        note: { key: 'note.newerLog', values: { node, candidate, theirs, own } },
        causes: [],
      };
    },
};

const defineBug = createBugFactory<RaftState, RaftParams>({
  table: rules,
  getCaptionValues,
  annotations,
});

const { AE3, AE5, C1, RV4, RVR2, RVR3, T1 } = rules;
const TWO_LEADERS = { property: 'R1', consequence: 'Two leaders in one term' };
const OVERWRITABLE_LOG_TEXTS = {
  'var.log': 'The log entries, each with its index, command and term.',
};
const NO_MAJORITY_TEXTS = {
  'why.majority': 'it counted enough votes',
  'why.elected': 'it counted enough votes',
};

const UNSAVED_VOTE = {
  row: 'vote[s|] for {{peers}}, unsaved',
  caption:
    '{{node, Node}} votes for {{from, node}} in term {{term}} because it remembers no other vote. It does not save the vote.',
};

export const voteNotDurable = defineBug({
  id: 'vote-not-durable',
  question: 'What if a vote is not written to disk?',
  explanation:
    'A server grants its vote without writing it to disk. After a restart, it has forgotten the vote and can vote again in the same term.',
  changedRule:
    'Before sending: save your term, vote and log to disk[+, except when you answer a RequestVote+].',
  prevention:
    'A server writes its vote to disk before replying, so after a restart it rejects a second candidate in that term. Any two majorities share a server, so only one candidate can win.',
  ...TWO_LEADERS,
  mutate: wrapMessageHandler('RequestVote', (handle) => (s, m, ctx) => {
    handle(s, m, createContextWithoutPersistence(ctx));
  }),
  changes: {
    RV4: {
      lines: [
        'else: votedFor := the candidate; reset the election timer',
        '  grant the vote without persisting currentTerm and votedFor',
      ],
      row: { first: UNSAVED_VOTE.row, compared: UNSAVED_VOTE.row },
      action: { first: 'voteUnsaved', compared: 'voteUnsaved' },
      caption: {
        ...RV4.caption,
        first: UNSAVED_VOTE.caption,
        compared: UNSAVED_VOTE.caption,
      },
    },
    RS1: {
      row: { nothing: 'remember[s|] no vote' },
      caption: {
        ...rules.RS1.caption,
        nothing: '{{node, Node}} {{restarts}} in term {{term}} and remembers no vote.',
      },
    },
  },
  texts: {
    'var.votedFor':
      'The candidate this node voted for in the current term. With this bug, granting a vote does not write it to disk.',
  },
  present: (correct) => withVolatileVariables(correct, ['votedFor']),
});

export const votesTwice = defineBug({
  id: 'votes-twice',
  question: 'What if a follower can vote twice in one term?',
  explanation:
    'A follower grants its vote even if it has already voted in that term. Two candidates can then both collect a majority.',
  changedRule:
    'On RequestVote: grant [-one vote per term-][+any number of votes as a follower+], unless your log is more up-to-date (higher last term, then longer).',
  prevention:
    'A server votes once per term and rejects every other candidate. Any two majorities share a server, so only one candidate can win.',
  ...TWO_LEADERS,
  mutate: wrapMessageHandler('RequestVote', (handle) => (state, m, ctx) => {
    const s = castLayerState<RaftState>(state);
    const RV3 = (holds: boolean, values: Parameters<typeof ctx.when>[2]): boolean =>
      ctx.given('RV3', holds, values) && ctx.when('RV3', s.role !== 'follower', { role: s.role });
    handle(s, m, overrideConditions(ctx, 'when', { RV3 }));
  }),
  changes: {
    RV3: {
      if: ['votedFor is another server', 'not a follower'],
      lines: ['if votedFor is another server: reject, unless this server is a follower'],
      getValues: ({ step, before }) => ({
        whom: before.stable.votedFor === step.node ? 'self' : 'other',
      }),
    },
    RV4: {
      row: { twice: 'also vote[s|] for {{peers}}' },
      caption: {
        ...RV4.caption,
        twice:
          '{{node, Node}} has already voted for {{earlier, node}} in term {{term}}, but votes for {{from, node}} too.',
      },
      getValues: (context) => {
        const { currentTerm, votedFor } = context.before.stable;
        const { term, candidate } = context.message;
        if (currentTerm !== term || votedFor === null || votedFor === candidate)
          return RV4.getValues(context);
        return { how: 'twice', earlier: votedFor === context.step.node ? 'itself' : votedFor };
      },
    },
  },
  texts: { 'var.votedFor': 'The candidate this node last voted for in the current term.' },
});

export const noUpToDateCheck = defineBug({
  id: 'no-up-to-date-check',
  question: "What if voters do not check the candidate's log?",
  explanation:
    'A server votes without comparing logs. A candidate that missed a committed entry can win, and can then overwrite that entry.',
  changedRule:
    'On RequestVote: grant one vote per term[-, unless your log is more up-to-date (higher last term, then longer)-].',
  prevention:
    'A server rejects a candidate whose log is less up-to-date than its own. A committed entry is on a majority, so a candidate without it cannot collect enough votes.',
  property: 'R4',
  consequence: 'A committed entry is lost',
  mutate: wrapMessageHandler('RequestVote', (handle) => (s, m, ctx) => {
    handle(s, m, overrideConditions(ctx, 'when', { RV2: () => false }));
  }),
  changes: {
    RV2: { lines: ['do not compare the logs'] },
    RV4: {
      row: { stale: 'vote[s|] for {{peers}}, log unchecked' },
      caption: {
        ...RV4.caption,
        stale:
          "{{node, Node}} votes for {{from, node}} in term {{term}} without noticing that {{from, node}}'s log is less up-to-date than its own.",
      },
      getValues: (context) => {
        const { lastLogIndex, lastLogTerm } = context.message as unknown as RequestVote;
        return isUpToDate(lastLogIndex, lastLogTerm, context.before.stable.log)
          ? RV4.getValues(context)
          : { how: 'stale' };
      },
    },
  },
  texts: OVERWRITABLE_LOG_TEXTS,
});

/** Votes are counted only when a reply arrives, so a candidate always needs one besides its own. */
const getSmallerQuorum = (majority: number): number => (majority > 2 ? majority - 1 : majority);

export const majorityOffByOne = defineBug({
  id: 'majority-off-by-one',
  question: 'What if one vote short of a majority is enough?',
  explanation:
    'In a cluster of four or more, a candidate wins with one vote fewer than a majority. Two such groups of voters need not overlap.',
  changedRule:
    'On RequestVoteReply, as a candidate: count each granted vote once. With [+one vote less than +]a majority of all servers, become the leader.',
  prevention:
    'A candidate needs votes from more than half of the servers. Any two such groups share a server, which votes only once per term, so only one candidate can win.',
  ...TWO_LEADERS,
  weakensQuorum: true,
  mutate: wrapMessageHandler('RequestVoteReply', (handle) => (s, m, ctx) => {
    const decided = overrideConditions(ctx, 'when', {
      RVR3: (_, values) => {
        const yes = Number(values?.['yes']);
        const needed = getSmallerQuorum(Number(values?.['needed']));
        return ctx.when('RVR3', yes >= needed, { yes, needed });
      },
    });
    handle(s, m, decided);
  }),
  changes: {
    RVR2: {
      getValues: (context) => ({
        ...RVR2.getValues(context),
        majority: getSmallerQuorum(Number(context.values['majority'])),
      }),
      caption: { ...RVR2.caption, joint: "{{node, Node}} counts {{from, node}}'s reply." },
    },
    RVR3: {
      if: 'votes granted >= max(2, majority - 1)',
      lines: ['if votes granted >= max(2, majority - 1): become leader'],
      row: { true: 'lead[s|] without a majority' },
      caption: {
        by: 'isShort',
        true: '{{node, Node}} becomes the leader of term {{term}} with only {{yes}} of {{voters}} votes, which is not a majority.',
        other: RVR3.caption.other,
      },
      getValues: ({ values }) => ({ isShort: Number(values['yes']) < Number(values['majority']) }),
    },
    RVR4: {
      row: 'give[s|] up',
      caption:
        '{{no}} of {{voters}} voters have rejected {{node, node}}, so it gives up on term {{term}} and reverts to follower.',
    },
  },
  texts: NO_MAJORITY_TEXTS,
  present: (correct) =>
    withQuorumMark(correct, ({ notch, areVotes }) => (areVotes ? getSmallerQuorum(notch) : notch)),
});

/** A repeated vote is stored in `votes` under its own key. No node ID contains this text. */
const REPEAT_MARK = ' again ';

const countRepeatedVotes = ({ votes }: RaftState): number =>
  Object.keys(votes).filter((voter) => voter.includes(REPEAT_MARK)).length;

export const duplicateVoteCounted = defineBug({
  id: 'duplicate-vote-counted',
  question: 'What if a duplicated vote counts twice?',
  explanation:
    'A candidate counts replies instead of voters. If the network duplicates a reply, the candidate can win without a majority.',
  changedRule:
    'On RequestVoteReply, as a candidate: count each granted vote [-once-][+every time it arrives+].',
  prevention:
    'A candidate counts each voter once, so a duplicated reply changes nothing. It needs a real majority, and only one candidate per term can have one.',
  ...TWO_LEADERS,
  weakensQuorum: true,
  mutate: wrapMessageHandler('RequestVoteReply', (handle) => (state, m, ctx) => {
    const s = castLayerState<RaftState>(state);
    const { term, granted } = m as RequestVoteReply;
    const isCurrent = s.role === 'candidate' && term === s.stable.currentTerm;
    if (isCurrent && granted && ctx.from !== ctx.self && getOwnProperty(s.votes, ctx.from) === true)
      s.votes = { ...s.votes, [`${ctx.from}${REPEAT_MARK}${countRepeatedVotes(s) + 1}`]: true };
    const repeats = countRepeatedVotes(s);
    const decided = overrideConditions(ctx, 'when', {
      RVR3: (_, values) => {
        const yes = Number(values?.['yes']) + repeats;
        const needed = Number(values?.['needed']);
        return ctx.when('RVR3', yes >= needed, { yes, needed });
      },
    });
    const rule: MessageContext['rule'] = (id, values) => {
      if (id !== 'RVR2') return ctx.rule(id, values);
      const distinct = Number(values?.['yes']);
      return ctx.rule(id, { ...values, distinct, yes: distinct + repeats });
    };
    handle(s, m, overrideHandlerContext<MessageContext>(decided, { rule }));
  }),
  changes: {
    RVR2: {
      lines: ['count every granted vote in this term, even from the same voter'],
      row: { repeat: 'count[s|] <a vote|votes> again' },
      caption: {
        ...RVR2.caption,
        repeat:
          "{{node, Node}} counts {{from, node}}'s vote again, but it needs {{majority}} votes and has only {{yes}} so far.",
      },
      getValues: (context) =>
        countRepeatedVotes(context.after) > countRepeatedVotes(context.before)
          ? { how: 'repeat' }
          : RVR2.getValues(context),
    },
    RVR3: {
      if: 'votes counted >= majority',
      lines: ['if votes counted >= majority: become leader'],
      row: { true: 'lead[s|] on repeated votes' },
      caption: {
        by: 'isInflated',
        true: '{{node, Node}} counts {{yes}} votes and becomes the leader of term {{term}}, although only {{distinct}} of {{voters}} servers voted for it.',
        other: RVR3.caption.other,
      },
      getValues: ({ values }) => ({ isInflated: values['yes'] !== values['distinct'] }),
    },
  },
  texts: NO_MAJORITY_TEXTS,
});

export const commitsOldTermEntry = defineBug({
  id: 'commits-old-term-entry',
  question: 'What if a leader commits an entry from an earlier term?',
  explanation:
    'A leader commits any entry that a majority has stored. As Figure 8 of the Raft paper shows, a later leader can still overwrite an entry from an earlier term.',
  changedRule:
    'Commit rule: once a majority stores an entry[- of your own term-], commit it and all before it.',
  prevention:
    'A leader commits an older entry only together with an entry from its own term. Once a majority has that newer entry, it rejects every candidate that lacks it. Until then the older entry is uncommitted, and may safely be overwritten.',
  property: 'R4',
  consequence: 'A committed entry is lost',
  mutate: wrapMessageHandler('AppendEntriesReply', (handle) => (s, m, ctx) => {
    const firstOnly = overrideConditions(ctx, 'given', {
      C1: (holds, values) => ctx.when('C1', holds, values),
    });
    handle(s, m, overrideConditions(firstOnly, 'when', { C1: () => true }));
  }),
  changes: {
    C1: {
      lines: [
        'N := the highest index stored on a majority',
        'if N > commitIndex, regardless of the term of log[N]:',
        '  commitIndex := N; apply the entries; if commitNotice = immediate: notify all followers',
      ],
      row: { old: 'commit[s|] <an old entry|old entries>' },
      caption: {
        ...C1.caption,
        old: 'Entry {{index}} is stored on a majority, so {{node, node}} commits it, although it is from term {{entryTerm}} and not from term {{term}}.',
      },
      getValues: (context) => {
        const { log, currentTerm } = context.after.stable;
        const entryTerm = getTermAt(log, Number(context.values['index']));
        return entryTerm === currentTerm ? C1.getValues(context) : { how: 'old', entryTerm };
      },
    },
    C2: { lines: ['do not wait for an entry from the current term'] },
  },
  texts: OVERWRITABLE_LOG_TEXTS,
});

export const noStepDown = defineBug({
  id: 'no-step-down',
  question: 'What if a leader does not step down for a higher term?',
  explanation:
    "A leader that finds a higher term in a follower's reply adopts that term and keeps leading, although it was not elected in that term.",
  changedRule:
    'On any message: reject a lower term. On a higher term, first adopt it, forget your vote and leader, and become a follower[+, unless you lead and it is an AppendEntriesReply+].',
  prevention:
    'A leader that sees a higher term becomes a follower. It can lead in that term only by winning its election, and each election has at most one winner.',
  ...TWO_LEADERS,
  mutate: wrapMessageHandler('AppendEntriesReply', (handle) => (state, m, ctx) => {
    const s = castLayerState<RaftState>(state);
    const { term } = m as AppendEntriesReply;
    const { currentTerm } = s.stable;
    if (s.role !== 'leader' || term <= currentTerm) return handle(state, m, ctx);
    ctx.when('T1', true, { asked: term, currentTerm });
    s.stable.currentTerm = term;
    s.stable.votedFor = null;
    ctx.believes(ctx.self, term);
    return ctx.persist();
  }),
  changes: {
    T1: {
      lines: [
        'if message.term > currentTerm:',
        '  currentTerm := message.term; votedFor := none',
        '  become follower, unless leader and the message is an AppendEntriesReply',
      ],
      row: { stays: 'see[s|] <term {{term}}|a later term>, but lead[s|] on' },
      action: 'ignoreTerm(term)',
      caption: {
        ...T1.caption,
        stays:
          '{{node, Node}} learns of term {{term}} from {{from, node}} and adopts it, but does not step down as leader.',
      },
      getValues: (context) =>
        context.after.role === 'leader' ? { news: 'stays' } : T1.getValues(context),
    },
  },
  present: () => ({ electedBy: () => null }),
});

export const cutsLogWithoutConflict = defineBug({
  id: 'cuts-log-without-conflict',
  question: 'What if a follower cuts its log without checking for a conflict?',
  explanation:
    'A follower replaces the rest of its log with the entries in AppendEntries. A delayed message can then delete entries that it has already acknowledged.',
  changedRule:
    'If AppendEntries passes the check: append the entries you lack. [-Only if one conflicts (same index, different term), first delete yours and all after it-][+Always delete all entries after them+].',
  prevention:
    'A follower deletes entries only from a conflict onward. An old message conflicts with nothing, so a committed entry stays on a majority.',
  property: 'R4',
  consequence: 'A committed entry is lost',
  mutate: wrapMessageHandler('AppendEntries', (handle) => (state, m, ctx) => {
    const s = castLayerState<RaftState>(state);
    const { prevIndex, entries } = m as AppendEntries;
    const last = Math.max(prevIndex + entries.length, s.stable.snapshot?.index ?? 0);
    const AE4 = (isRejected: boolean, values: Parameters<typeof ctx.when>[2]): boolean => {
      const { log } = s.stable;
      if (ctx.when('AE4', isRejected, values)) return true;
      // The correct handler cuts the log at a conflict.
      const isHeld = countMatchingEntries(log, prevIndex, entries) === entries.length;
      if (!isHeld || getLastIndex(log) <= last) return false;
      ctx.when('AE5', true, { first: last + 1, last });
      s.stable.log = truncateList(log, last);
      updateMembersFromLog(s, last + 1, [], ctx as unknown as Ctx);
      ctx.persist();
      return false;
    };
    handle(s, m, overrideConditions(ctx, 'when', { AE4 }));
  }),
  changes: {
    AE3: {
      caption: {
        ...AE3.caption,
        held: '{{node, Node}} already has {{entries}} from {{from, node}}.',
      },
    },
    AE5: {
      if: 'an existing entry conflicts with the new ones, or follows them',
      lines: ['replace all entries after prevIndex, even without a conflict'],
      row: { cut: 'cut[s|] [its log|their logs] without a conflict' },
      caption: {
        ...AE5.caption,
        cut: "{{node, Node}} deletes its entries from index {{first}} onward, although none conflicts with {{from, node}}'s message.",
      },
      getValues: (context) =>
        Number(context.values['first']) > Number(context.values['last'])
          ? { what: 'cut' }
          : AE5.getValues(context),
    },
  },
  texts: OVERWRITABLE_LOG_TEXTS,
});

export const heartbeatClearsVote = defineBug({
  id: 'heartbeat-clears-vote',
  question: 'What if a heartbeat clears the vote?',
  explanation:
    'A follower forgets its vote when it hears from the leader. A slower candidate of the same term can then get that vote too.',
  changedRule:
    'On Heartbeat (AppendEntries): become the sender’s follower, [+forget your vote, +]and reset your timer.',
  prevention:
    'A server keeps its vote until a later term begins, so it rejects a second candidate in that term. Any two majorities share a server, so only one candidate can win.',
  ...TWO_LEADERS,
  mutate: wrapMessageHandler('AppendEntries', (handle) => (state, m, ctx) => {
    handle(state, m, ctx);
    const { role, stable } = castLayerState<RaftState>(state);
    const { term } = m as AppendEntries;
    if (role === 'leader' || term !== stable.currentTerm || stable.votedFor === null) return;
    stable.votedFor = null;
    ctx.persist();
  }),
  changes: {
    AE3: {
      lines: ['leader := the sender; votedFor := none', 'reset the election timer'],
      row: { forgets: 'follow[s|] {{from, node}} and forget[s|] [its vote|their votes]' },
      caption: {
        ...AE3.caption,
        forgets:
          '{{node, Node}} follows {{from, node}}, and forgets that it has voted in term {{term}}.',
      },
      getValues: (context) => {
        const { votedFor, currentTerm } = context.before.stable;
        const isCleared = votedFor !== null && context.after.stable.votedFor === null;
        return isCleared && currentTerm === context.message['term']
          ? { what: 'forgets' }
          : AE3.getValues(context);
      },
    },
  },
  texts: { 'var.votedFor': 'The candidate this node voted for, until it hears from a leader.' },
});

export const bugs = [
  voteNotDurable,
  votesTwice,
  noUpToDateCheck,
  majorityOffByOne,
  duplicateVoteCounted,
  commitsOldTermEntry,
  noStepDown,
  cutsLogWithoutConflict,
  heartbeatClearsVote,
];
