/** Test checks that verify Raft's captions against messages, votes and logs. */
import type { RaftState } from '../../protocol/types';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, nodeIn, same, sentTo, writes } from '../../../../narration/testing/claim';
import { asked, majorityOf as majority, membersClaims, snapshotClaims, votersOf } from './members';
import { raftSwitchClaims } from './switches';

const N = String.raw`(n\d+)`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const after = ({ step }: Court): RaftState => step?.after as RaftState;
const before = ({ step }: Court): RaftState => step?.before as RaftState;
const self = ({ step }: Court): string => step?.node ?? '';
const message = ({ step }: Court): { readonly [field: string]: unknown } => step?.message ?? {};
const term = (court: Court): number => after(court).stable.currentTerm;

function votes(court: Court, granted: boolean): number {
  const ballot = court.witness.ballots.get(`${self(court)} ${before(court).stable.currentTerm}`);
  return votersOf(court).filter((id) => ballot?.get(id) === granted).length;
}

/** Returns true if the timer that just fired ran for the stated `ms` on the node's own clock. */
function waited(court: Court, ms: number): boolean {
  const { waitedUs } = court.witness;
  return waitedUs !== null && Math.abs(waitedUs / 1000 - ms) <= 0.5;
}

/** Roles that are neither leader nor candidate. Nodes without a vote have their own role names. */
const FOLLOWS: readonly string[] = ['follower', 'learner', 'outside'];

const asking: readonly Claim[] = [
  {
    words: rx(`^${N} has not (?:heard from a leader for|won a majority after) (\\d+) ms`),
    holds: (court, node, ms) => self(court) === node && waited(court, Number(ms)),
  },
  {
    words: rx('timer is fired manually after (\\d+) ms'),
    holds: (court, ms) => waited(court, Number(ms)) && court.step?.byHand === true,
  },
  {
    words: rx('starts an? (?:new )?election for term (\\d+)'),
    holds: (court, inTerm) =>
      term(court) === Number(inTerm) &&
      after(court).role !== 'follower' &&
      same(
        sentTo(court, 'RequestVote', (m) => m['term'] === Number(inTerm)),
        asked(court),
      ),
  },
  {
    words: rx('has not heard from a leader'),
    holds: ({ was, step }) => FOLLOWS.includes(nodeIn(was, step?.node ?? '').role),
  },
  {
    words: rx('has not won a majority'),
    holds: (court) =>
      before(court).role === 'candidate' &&
      // A sole voter has a majority already, but waits for its own vote to reach the disk.
      (votes(court, true) < majority(court) || votersOf(court).length === 1),
  },
  {
    words: rx('times out without hearing from a leader'),
    holds: (court) => before(court).role !== 'leader',
  },
  {
    words: rx('it is (?:still )?the leader of term (\\d+)'),
    holds: (court, led) => believes(court.now, self(court), led),
  },
];

const voting: readonly Claim[] = [
  {
    words: rx(`^${N} (?:.* )?votes for ${N}(?: in term (\\d+) and|\\.)`),
    holds: (court, node, whom = '', inTerm = '') => {
      const { votedFor, currentTerm } = after(court).stable;
      const isGranted = sentTo(court, 'RequestVoteReply', (m) => m['granted'] === true);
      return (
        self(court) === node &&
        votedFor === whom &&
        (inTerm === '' || currentTerm === Number(inTerm)) &&
        (writes(court) || isGranted.includes(whom))
      );
    },
  },
  {
    words: rx('has not voted in term (\\d+) yet'),
    holds: (court, inTerm) => {
      const { votedFor, currentTerm } = before(court).stable;
      return term(court) === Number(inTerm) && (votedFor === null || currentTerm < term(court));
    },
  },
  {
    words: rx(`has already voted for ${N} in term (\\d+), so it grants`),
    holds: (court, whom, inTerm) =>
      before(court).stable.votedFor === whom && before(court).stable.currentTerm === Number(inTerm),
  },
  {
    words: rx(`^${N} (?:.*It )?rejects (?:AppendEntries from |(?=n\\d+'s vote request))${N}`),
    holds: (court, node, whom = '') => {
      const no = sentTo(court, 'RequestVoteReply', (m) => m['granted'] === false);
      const late = sentTo(court, 'AppendEntriesReply', (m) => m['success'] === false);
      return self(court) === node && (writes(court) || no.includes(whom) || late.includes(whom));
    },
  },
  {
    words: rx('vote request for term (\\d+) because it is already in term (\\d+)'),
    holds: (court, asked, own) =>
      message(court)['term'] === Number(asked) &&
      before(court).stable.currentTerm === Number(own) &&
      Number(asked) < Number(own),
  },
  {
    words: rx('the stale leader of term (\\d+), because it is already in term (\\d+)'),
    holds: (court, asked, own) =>
      message(court)['term'] === Number(asked) && term(court) === Number(own),
  },
  {
    words: rx('more up-to-date \\(term (\\d+), index (\\d+) vs\\. term (\\d+), index (\\d+)\\)'),
    holds: (court, ownTerm, ownIndex, asked, index) => {
      const { log } = before(court).stable;
      const last = log.chunks.at(-1)?.at(-1);
      const isOwn = log.length === Number(ownIndex) && (last?.term ?? 0) === Number(ownTerm);
      return (
        isOwn &&
        message(court)['lastLogTerm'] === Number(asked) &&
        message(court)['lastLogIndex'] === Number(index)
      );
    },
  },
  {
    words: rx('its own log is more up-to-date'),
    holds: (court) => {
      const { log } = before(court).stable;
      const termsAhead =
        (log.chunks.at(-1)?.at(-1)?.term ?? 0) - Number(message(court)['lastLogTerm']);
      return termsAhead === 0
        ? log.length > Number(message(court)['lastLogIndex'])
        : termsAhead > 0;
    },
  },
  {
    words: rx('it has already voted for (n\\d+|itself) in term (\\d+)'),
    holds: (court, whom = '', inTerm) =>
      before(court).stable.votedFor === (whom === 'itself' ? self(court) : whom) &&
      term(court) === Number(inTerm),
  },
  {
    words: rx(`${N} receives ${N}'s vote and now has (\\d+) of the (\\d+) votes it needs`),
    holds: (court, node, voter, yes, needed) =>
      court.step?.from === voter &&
      self(court) === node &&
      votes(court, true) === Number(yes) &&
      majority(court) === Number(needed),
  },
  {
    words: rx('still has (\\d+) of the (\\d+) votes'),
    holds: (court, yes, needed) =>
      votes(court, true) === Number(yes) && majority(court) === Number(needed),
  },
  {
    words: rx(`${N} is elected leader for term (\\d+) with (\\d+) of (\\d+) votes`),
    holds: (court, node = '', led, yes, total) =>
      votes(court, true) === Number(yes) &&
      Number(yes) >= majority(court) &&
      votersOf(court).length === Number(total) &&
      believes(court.now, node, led),
  },
  {
    words: rx(
      `(\\d+) of (\\d+) voters have rejected ${N}, so it cannot win term (\\d+) and reverts to follower`,
    ),
    holds: (court, no, total, node = '', lost) =>
      votes(court, false) === Number(no) &&
      Number(no) > Number(total) - majority(court) &&
      nodeIn(court.now, node).role === 'follower' &&
      term(court) === Number(lost),
  },
  {
    words: rx('ignores the reply from (n\\d+)'),
    holds: ({ step, was, now }, whom = '') =>
      step?.from === whom &&
      nodeIn(was, step.node ?? '').role === nodeIn(now, step.node ?? '').role,
  },
];

const learnsTerm = (court: Court, news = '', from = ''): boolean =>
  court.step?.from === from &&
  term(court) === Number(news) &&
  before(court).stable.currentTerm < Number(news);

const terms: readonly Claim[] = [
  {
    words: rx('learns of term (\\d+) from (n\\d+)'),
    holds: (court, news, whom) => learnsTerm(court, news, whom),
  },
  {
    words: rx('from (n\\d+) with a higher term \\((\\d+)\\)'),
    holds: (court, whom, news) => learnsTerm(court, news, whom),
  },
  {
    words: rx('steps down'),
    holds: (court) => believes(court.was, self(court)) && !believes(court.now, self(court)),
  },
  {
    words: rx('abandons its election'),
    holds: ({ was, now, step }) =>
      nodeIn(was, step?.node ?? '').role === 'candidate' &&
      FOLLOWS.includes(nodeIn(now, step?.node ?? '').role),
  },
  {
    words: rx(`learns that ${N} is the leader of term \\d+, so it abandons its election`),
    holds: (court, leader) =>
      nodeIn(court.was, self(court)).role === 'candidate' &&
      nodeIn(court.now, self(court)).leader === leader,
  },
  {
    words: rx(`(?:recognizes ${N} as the leader of term (\\d+)|hears from the leader, ${N})`),
    holds: (court, a = '', inTerm = '', b = '') =>
      nodeIn(court.now, self(court)).leader === (a || b) &&
      (inTerm === '' || term(court) === Number(inTerm)),
  },
  {
    words: rx('the leader of term (\\d+), sends heartbeats'),
    holds: (court, led) => believes(court.now, self(court), led),
  },
  {
    words: rx('starts as (?:the leader of term (\\d+)|a follower of (n\\d+))'),
    holds: (court, led, leader) =>
      leader === ''
        ? believes(court.now, self(court), led)
        : nodeIn(court.now, self(court)).leader === leader,
  },
  {
    words: rx('starts as a follower'),
    holds: (court) => nodeIn(court.now, self(court)).role === 'follower',
  },
  {
    words: rx(
      'restarts and recovers term (\\d+)(?:, its vote for (n\\d+))? and (\\d+) log (entry|entries)',
    ),
    holds: (court, kept, votedFor, entries, form) =>
      term(court) === Number(kept) &&
      (votedFor === '' || after(court).stable.votedFor === votedFor) &&
      after(court).stable.log.length === Number(entries) &&
      (form === 'entry') === (Number(entries) === 1),
  },
  {
    words: rx(
      'restarts with an empty disk\\. It starts in term (\\d+), with no vote and an empty log',
    ),
    holds: (court, kept) =>
      term(court) === Number(kept) &&
      after(court).stable.votedFor === null &&
      after(court).stable.log.length === 0,
  },
  {
    words: rx('It does not know the leader yet'),
    holds: (court) => nodeIn(court.now, self(court)).leader === null,
  },
];

const logs: readonly Claim[] = [
  {
    words: rx('has no entry at index (\\d+), so (n\\d+) must send'),
    holds: (court, index, whom) =>
      before(court).stable.log.length < Number(index) && court.step?.from === whom,
  },
  {
    words: rx('its entry (\\d+) is from term (\\d+), not term (\\d+)'),
    holds: (court, index, has, wanted) =>
      message(court)['prevIndex'] === Number(index) &&
      message(court)['prevTerm'] === Number(wanted) &&
      has !== wanted,
  },
  {
    words: rx("stores (?:the entries from the leader, n\\d+,|n\\d+'s entries) up to index (\\d+)"),
    holds: (court, last) => after(court).stable.log.length >= Number(last),
  },
  {
    words: rx('learns that the entries up to index (\\d+) are committed'),
    holds: (court, index) =>
      after(court).commitIndex === Number(index) &&
      // If the caption follows a disk write, the step no longer has the message.
      (court.step?.message === null || Number(message(court)['leaderCommit']) >= Number(index)),
  },
  {
    words: rx(`^${N} has acknowledged (?:n\\d+'s|the) entries up to index (\\d+)`),
    holds: ({ witness }, whom = '', index) => (witness.longest.get(whom) ?? 0) >= Number(index),
  },
  {
    words: rx(`^${N} receives an acknowledgment from its follower ${N}`),
    holds: (court, node = '', whom) =>
      believes(court.now, node) && court.step?.from === whom && message(court)['success'] === true,
  },
  {
    words: rx('is the leader of a single-node cluster'),
    holds: (court) => asked(court).length === 0 && believes(court.now, self(court)),
  },
  {
    words: rx('The rejection from n\\d+ is out of date'),
    holds: ({ step }) => step?.message?.type === 'AppendEntriesReply',
  },
  {
    words: rx('backs up and retries from index (\\d+)|sends the ones that follow'),
    holds: (court, next) =>
      sentTo(court, 'AppendEntries').length > 0 &&
      (next === '' || after(court).nextIndex[court.step?.from ?? ''] !== undefined),
  },
  {
    words: rx(
      '[Ee]ntry (\\d+) is (?:stored on at least (\\d+) of (\\d+) voters|committed as soon as it is on disk)',
    ),
    holds: (court, index, needed) => {
      const holders = votersOf(court).filter(
        (id) => (court.witness.longest.get(id) ?? 0) >= Number(index),
      );
      return (
        holders.length >= majority(court) &&
        (needed === '' || Number(needed) === majority(court)) &&
        after(court).commitIndex === Number(index)
      );
    },
  },
  {
    words: rx('Entries from earlier terms have reached (\\d+) nodes'),
    holds: (court, needed) => Number(needed) === majority(court),
  },
  {
    words: rx('appends the request to its log at index (\\d+) in term (\\d+)'),
    holds: (court, index, inTerm) =>
      after(court).stable.log.length === Number(index) && term(court) === Number(inTerm),
  },
  {
    words: rx(
      'rejects the request because it is not the leader\\. It (?:does not know|redirects the client to (n\\d+))',
    ),
    holds: (court, named = '') =>
      !believes(court.now, self(court)) &&
      nodeIn(court.now, self(court)).leader === (named === '' ? null : named),
  },
];

export const claims: readonly Claim[] = [
  ...asking,
  ...voting,
  ...terms,
  ...logs,
  ...raftSwitchClaims,
  ...membersClaims,
  ...snapshotClaims,
];
