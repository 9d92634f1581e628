/**
 * Test checks for the captions that all algorithms share: those about elections, the cluster's
 * state, stuck clusters and commands.
 */
import { COMMAND_SKIP_REASONS } from '../../engine/skipReasons';
import type { CaptionStatementCheck, CaptionCheckContext } from './captionClaimHelpers';
import type { NodeSnapshot } from './independentRunRecord';
import {
  NODE_LIST_PATTERN,
  believesItIsLeader,
  holdsForEveryListedNode,
  findVoterSetWithMajoritySize,
  doesCaptionListMatchNodes,
  getMajoritySize,
  getNodeSnapshot,
  hasRoute,
  countReachableNodes,
  haveSameMembers,
  isEstablishedLeader,
} from './captionClaimHelpers';

const N = String.raw`([ncs]\d+)`;
const L = `(${NODE_LIST_PATTERN}(?: and [ncs]\\d+)?)`;
/** Matches the optional term, ballot or epoch, and captures its number. */
const FOR = String.raw`(?: for \w+ (\d+))?`;
/** Matches the first sentence about a new leader and a stale one, and captures both nodes. */
const STALE = String.raw`^${N} [^.]*, but ${N} believes it is still the leader\. `;
const globalRegex = (source: string): RegExp => new RegExp(source, 'g');

/** Returns true if `other` has handled no message that `node` sent after claiming leadership. */
function hasNotHeardSinceClaim(
  { record, events }: CaptionCheckContext,
  node: string,
  other: string,
): boolean {
  const claimed = (record.claimedAt.get(node) ?? []).filter((event) => event < events).at(-1) ?? 0;
  return !(record.deliveries.get(`${node}>${other}`) ?? []).some(
    ({ event, sentBy }) => event < events && sentBy >= claimed,
  );
}

function hasNotSentSinceClaim(
  { record, events }: CaptionCheckContext,
  node: string,
  other: string,
): boolean {
  const claimed = (record.claimedAt.get(node) ?? []).filter((event) => event < events).at(-1) ?? 0;
  return !(record.sent.get(`${node}>${other}`) ?? []).some(
    (event) => event < events && event >= claimed,
  );
}

const getCutDirections = (
  { now }: CaptionCheckContext,
  a: string,
  b: string,
): readonly [boolean, boolean] => [!hasRoute(now, a, b), !hasRoute(now, b, a)];

const isCutOff = (context: CaptionCheckContext, a: string, b: string): boolean =>
  getCutDirections(context, a, b).some((isCut) => isCut);

/** Returns true for a server that knows it is not a cluster member. */
const isOutside = ({ role, voters }: NodeSnapshot): boolean =>
  role === 'outside' && voters !== null;

/** Returns the live cluster members. Nonmembers are included only if no member is up. */
function getLiveMembers({ ids, now }: CaptionCheckContext): readonly string[] {
  const up = ids.filter((id) => getNodeSnapshot(now, id).up);
  const members = up.filter((id) => !isOutside(getNodeSnapshot(now, id)));
  return members.length === 0 ? up : members;
}

interface EmbeddedRaftState {
  readonly role: string;
  readonly stable: { readonly currentTerm?: number };
  readonly votes: { readonly [voter: string]: boolean };
  readonly members: { readonly voters: readonly string[] };
}

/** Returns the state of the Raft layer inside the service's server that took this step, if any. */
function findEmbeddedRaft(
  { step }: CaptionCheckContext,
  id: string,
): EmbeddedRaftState | undefined {
  const inner = step?.node === id ? (step.within?.after?.slice(1) ?? []) : [];
  return (inner as unknown as readonly EmbeddedRaftState[]).find(
    ({ stable }) => stable.currentTerm !== undefined,
  );
}

const isCampaigning = ({ now }: CaptionCheckContext, id: string): boolean =>
  [
    'candidate',
    'precandidate',
    'electing',
    'running',
    'asking',
    'halting',
    'preparing',
    'proposing',
    'campaigning',
    'elected',
  ].includes(getNodeSnapshot(now, id).role);

const getClaimedLeaders = ({ ids, now }: CaptionCheckContext): readonly string[] =>
  ids.filter((id) => believesItIsLeader(now, id));

/** Claims about leaders, conflicts between them, and why a stale leader has not stepped down. */
const leadershipClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(`^Split brain: ${N} and ${N} are both leaders`),
    holds: ({ now }, a = '', b = '') => isEstablishedLeader(now, a) && isEstablishedLeader(now, b),
  },
  {
    words: globalRegex(`^Split brain: ${L} all believe`),
    holds: ({ now }) => now.leaderships.length > 1,
  },
  {
    words: globalRegex(`(n\\d+) and (n\\d+) are both leaders because a network partition`),
    holds: (context, a = '', b = '') => getCutDirections(context, a, b).every(Boolean),
  },
  {
    words: globalRegex(`are both leaders because the link from ${N} to ${N} is down`),
    holds: (context, a = '', b = '') => getCutDirections(context, a, b)[0] === true,
  },
  {
    words: globalRegex(`They are connected, but ${N} has not been notified about ${N}`),
    holds: (context, other = '', node = '') =>
      !getCutDirections(context, node, other)[0] && hasNotHeardSinceClaim(context, node, other),
  },
  {
    words: globalRegex(`both leaders\\. ${N} is paused and unaware`),
    holds: ({ now }, node = '') => getNodeSnapshot(now, node).paused,
  },
  {
    words: globalRegex(`^${N} has been elected${FOR} and is notifying`),
    holds: ({ now }, node = '', term) =>
      believesItIsLeader(now, node, term) && !isEstablishedLeader(now, node),
  },
  {
    words: globalRegex(`^${N} has been elected${FOR}(?: because|\\.)`),
    holds: ({ now }, node = '', term) =>
      believesItIsLeader(now, node, term) && !isEstablishedLeader(now, node),
  },
  {
    words: globalRegex(`${N} is the leader\\. Its log is missing an entry that ${N} has committed`),
    holds: ({ now }, leader = '', node = '') =>
      getNodeSnapshot(now, node).log.length > getNodeSnapshot(now, leader).log.length,
  },
  {
    words: globalRegex(`^${N} believes it is still the leader${FOR}, but it has lost its majority`),
    holds: ({ now }, node = '', term) =>
      believesItIsLeader(now, node, term) && !isEstablishedLeader(now, node),
  },
  {
    words: globalRegex(`${N} is the leader\\. ${N} does not know that it is no longer a voter`),
    holds: ({ now }, leader = '', node = '') =>
      getNodeSnapshot(now, leader).voters?.flat().includes(node) === false &&
      getNodeSnapshot(now, node).voters?.flat().includes(node) === true,
  },
  {
    words: globalRegex(`${N} does not know that it is no longer a voter, and its elections`),
    holds: (context, node = '') =>
      isCampaigning(context, node) && context.now.voters?.flat().includes(node) === false,
  },
  {
    words: globalRegex(`${N} is the leader\\. ${N} is (?:a learner|not a member of the cluster)`),
    holds: ({ now }, leader = '', node = '') =>
      getNodeSnapshot(now, leader).voters?.flat().includes(node) === false,
  },
  {
    words: globalRegex(`${N} has not noticed that its lease has expired and its key is gone`),
    holds: ({ now }, node = '') =>
      getNodeSnapshot(now, node).up && getNodeSnapshot(now, node).role === 'waiting',
  },
  {
    words: globalRegex(`${N} is the leader but no longer a voter`),
    holds: ({ now }, leader = '') =>
      believesItIsLeader(now, leader) &&
      getNodeSnapshot(now, leader).voters?.flat().includes(leader) === false,
  },
  {
    words: globalRegex(`${N} is the leader\\. The membership is changing`),
    holds: ({ now }, leader = '') => getNodeSnapshot(now, leader).voters?.length === 2,
  },
  {
    words: globalRegex(
      `${N} is the leader\\. ${N}'s log is (\\d+) entries behind( and needs a snap)?`,
    ),
    holds: ({ now }, leader = '', node = '', count, needsSnapshot) => {
      const [own, short] = [
        getNodeSnapshot(now, leader).log,
        getNodeSnapshot(now, node).log.length,
      ];
      return (
        own.length - short === Number(count) && own.compacted > short === (needsSnapshot !== '')
      );
    },
  },
  {
    words: globalRegex(`${N} has a stalled disk and will block`),
    holds: ({ now }, node = '') => getNodeSnapshot(now, node).disk === 'stuck',
  },
  {
    words: globalRegex(`${N} is the leader, but its disk is stalled`),
    holds: ({ now }, node = '') => getNodeSnapshot(now, node).disk === 'stuck',
  },
  {
    words: globalRegex(`${N} has a stalled disk and has not`),
    holds: ({ now }, node = '') => getNodeSnapshot(now, node).disk !== 'works',
  },
  {
    words: globalRegex(`^There is no leader because the chosen node, ${N}, is down`),
    holds: ({ now }, node = '') => !getNodeSnapshot(now, node).up,
  },
  {
    words: globalRegex(`${N} has (?:not learned that it has won|stepped down, although)`),
    holds: ({ now }, node = '') => getNodeSnapshot(now, node).up && !believesItIsLeader(now, node),
  },
  {
    words: globalRegex(`${N} has stepped down, although`),
    holds: ({ record, events }, node = '') => (record.claimedAt.get(node)?.[0] ?? events) < events,
  },
  {
    words: globalRegex('there is no valid leader'),
    holds: ({ now }) => now.leaderships.length === 0,
  },
  {
    words: globalRegex(`${N} (?:is paused and )?has not noticed that it lost leadership`),
    holds: ({ now }, node = '') => !isEstablishedLeader(now, node),
  },
  {
    words: globalRegex(`${N} cannot respond because its disk is stalled`),
    holds: ({ now }, node = '') => getNodeSnapshot(now, node).disk === 'hangs',
  },
  {
    words: globalRegex('^There is no leader yet, but an election is in progress'),
    holds: (context) => getClaimedLeaders(context).length === 0,
  },
  {
    words: globalRegex(
      `${N} (?:restarts [^.,]*and (?:immediately )?)?becomes the leader${FOR}[.,]`,
    ),
    holds: ({ now, was }, node = '', term) =>
      believesItIsLeader(now, node, term) && !believesItIsLeader(was, node, term),
  },
  {
    words: globalRegex(`(?<!learns that )${N} is the leader${FOR}(?:[.,]| because| now that)`),
    holds: ({ now }, node = '', term) => isEstablishedLeader(now, node, term),
  },
  {
    words: globalRegex(
      `${N} (?:now also |is paused and )?believes it is (?:still )?the leader${FOR}`,
    ),
    holds: ({ now }, node = '', term) => believesItIsLeader(now, node, term),
  },
  {
    words: globalRegex(`^${N} can .*\\. It believes it is still the leader${FOR}`),
    holds: ({ now }, node = '', term) => believesItIsLeader(now, node, term),
  },
  {
    words: globalRegex(`${N} now believes it is the leader for an earlier`),
    holds: ({ now }, node = '') => believesItIsLeader(now, node),
  },
  {
    words: globalRegex(`${L} all believe they are the leader`),
    holds: (context, list = '') => doesCaptionListMatchNodes(list, getClaimedLeaders(context)),
  },
  {
    words: globalRegex(`${N} and ${N} both believe they are the leader`),
    holds: (context, a = '', b = '') => haveSameMembers([a, b], getClaimedLeaders(context)),
  },
  {
    words: globalRegex(`${STALE}\\w+ has not seen \\w+ (\\d+)`),
    holds: (context, node = '', other = '', term) =>
      (getNodeSnapshot(context.now, other).term ?? -1) < Number(term) &&
      hasNotHeardSinceClaim(context, node, other),
  },
  {
    words: globalRegex(`${STALE}\\w+ has not learned of the change`),
    holds: (context, node = '', other = '') => hasNotHeardSinceClaim(context, node, other),
  },
  {
    words: globalRegex(`${STALE}.*because of the partition`),
    holds: (context, a = '', b = '') => getCutDirections(context, a, b).every(Boolean),
  },
  {
    words: globalRegex(`the link from ${N} to ${N} is down\\.`),
    holds: ({ now }, a = '', b = '') => now.cuts.has(`${a}>${b}`),
  },
  {
    words: globalRegex(`${N} is paused and (?:has not|believes)`),
    holds: ({ now }, node = '') => getNodeSnapshot(now, node).paused,
  },
  {
    words: globalRegex(`${N} has not notified ${N}`),
    holds: (context, node = '', other = '') => hasNotSentSinceClaim(context, node, other),
  },
];

/** Claims about the state of the cluster. */
const stateClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(
      `${N} .*can reach only (\\d+) of (\\d+) nodes (?:\\(a majority is|but needs) (\\d+)`,
    ),
    holds: (context, node = '', count, total, needed) =>
      countReachableNodes(context, node) === Number(count) &&
      context.ids.length === Number(total) &&
      getMajoritySize(context) === Number(needed) &&
      Number(count) < Number(needed),
  },
  {
    words: globalRegex(`${N} [^.]*?(\\d+) of (\\d+) (reachable )?nodes agrees?`),
    holds({ ids, now }, node = '', count, total, reachable) {
      const isReached = (id: string): boolean =>
        getNodeSnapshot(now, id).up && hasRoute(now, node, id) && hasRoute(now, id, node);
      const among = reachable ? ids.filter(isReached) : ids;
      const agreeing = among.filter((id) => getNodeSnapshot(now, id).leader === node);
      return agreeing.length === Number(count) && among.length === Number(total);
    },
  },
  {
    words: globalRegex(`${N} is the leader[^.]* now that a majority has accepted it`),
    // A node may accept the leader and give it up again within the same instant.
    holds: (context, node) => {
      const { record, was, events, ids } = context;
      return record.after
        .slice(record.after.lastIndexOf(was), events + 1)
        .map((state) => ids.filter((id) => getNodeSnapshot(state, id).leader === node))
        .some(({ length }) => length >= getMajoritySize(context));
    },
  },
  {
    words: globalRegex(`${N} is the leader.*, and all( live)? nodes agree`),
    holds: (context, node, up) =>
      getLiveMembers(context).every((id) => getNodeSnapshot(context.now, id).leader === node) &&
      (up !== '' ||
        context.ids.every((id) => {
          const nodeState = getNodeSnapshot(context.now, id);
          return nodeState.up || isOutside(nodeState);
        })),
  },
  {
    words: globalRegex(`${N} is the leader.*, but ${L} (?:is|are) not following it`),
    holds: (context, node, list = '') =>
      doesCaptionListMatchNodes(
        list,
        getLiveMembers(context).filter((id) => getNodeSnapshot(context.now, id).leader !== node),
      ),
  },
  {
    words: globalRegex(
      `${N} is the leader.*, and all live nodes follow it even though some links are down`,
    ),
    holds: (context, node) =>
      context.now.cuts.size > 0 &&
      getLiveMembers(context).every((id) => getNodeSnapshot(context.now, id).leader === node),
  },
  {
    words: globalRegex(
      `${N} is the leader(?: for \\w+ \\d+)?, but ${L} cannot communicate with it\\b`,
    ),
    holds: (context, node = '', list = '') =>
      doesCaptionListMatchNodes(
        list,
        context.ids.filter(
          (id) => getNodeSnapshot(context.now, id).up && isCutOff(context, node, id),
        ),
      ),
  },
  {
    words: globalRegex('A minority \\((\\d+) of (\\d+)\\) cannot elect'),
    holds: (context, count, total) =>
      Number(count) < getMajoritySize(context) && Number(total) === context.ids.length,
  },
  {
    words: globalRegex(`is the leader, but ${L} cannot communicate with ${L}\\.`),
    holds: (context, list = '', servers = '') =>
      holdsForEveryListedNode(list, (id) =>
        holdsForEveryListedNode(servers, (server) => isCutOff(context, server, id)),
      ),
  },
  {
    words: globalRegex(`${N} .*, but no other node follows it`),
    holds: ({ ids, now }, node) =>
      ids.filter((id) => getNodeSnapshot(now, id).leader === node).length === 1,
  },
  {
    words: globalRegex(`${N} is the leader (?:until its lease expires|for at most another)`),
    holds: ({ now }, node = '') => isEstablishedLeader(now, node),
  },
  {
    words: globalRegex(`^No events remain\\. ${N} is the leader\\.`),
    holds: ({ now }, node = '') => isEstablishedLeader(now, node),
  },
  {
    words: globalRegex(
      `${N} is the (?:initial )?leader[^.]*it has the (highest|lowest) ID(?! among)`,
    ),
    holds: ({ ids, rank }, node = '', end) =>
      ids.every((id) => (end === 'highest' ? rank(id) <= rank(node) : rank(id) >= rank(node))),
  },
  {
    words: globalRegex(`^${N} is the initial leader${FOR}(?: because|\\.)`),
    holds: ({ now }, node = '', term) => isEstablishedLeader(now, node, term) && now.us === 0,
  },
  {
    words: globalRegex(`${N} is the leader.*but it is paused`),
    holds: ({ now }, node = '') => getNodeSnapshot(now, node).paused,
  },
  {
    words: globalRegex(`^${N} .*the other nodes do not know yet`),
    holds: ({ ids, now }, node) =>
      ids.filter((id) => getNodeSnapshot(now, id).leader === node).length === 1,
  },
  { words: globalRegex('it is the only node'), holds: ({ ids }) => ids.length === 1 },
  {
    words: globalRegex('^There is no (?:leader|master)'),
    holds: (context) => getClaimedLeaders(context).length === 0,
  },
  {
    words: globalRegex(`but ${L} (?:is|are) trying to get elected`),
    holds: (context, list = '') =>
      holdsForEveryListedNode(list, (id) => isCampaigning(context, id)),
  },
  {
    words: globalRegex('no node has started (?:an|a new) election'),
    holds: (context) => !context.ids.some((id) => isCampaigning(context, id)),
  },
  {
    words: globalRegex(`but ${L} considers? ${N} to be the leader`),
    holds: ({ now }, list = '', whom = '') =>
      holdsForEveryListedNode(list, (id) => getNodeSnapshot(now, id).leader === whom),
  },
  {
    words: globalRegex(`There is no leader because ${N} is down, but ${L} still follows? it`),
    holds: ({ now }, node = '', list = '') =>
      !getNodeSnapshot(now, node).up &&
      holdsForEveryListedNode(list, (id) => getNodeSnapshot(now, id).leader === node),
  },
  {
    words: globalRegex(`some nodes still follow ${L}`),
    holds: (context, list = '') =>
      holdsForEveryListedNode(list, (id) =>
        getLiveMembers(context).some((one) => getNodeSnapshot(context.now, one).leader === id),
      ),
  },
  {
    words: globalRegex(`${N} is the leader, but it cannot reach ${L}\\.`),
    holds: (context, node = '', list = '') =>
      isEstablishedLeader(context.now, node) &&
      holdsForEveryListedNode(
        list,
        (id) =>
          !getNodeSnapshot(context.now, id).up ||
          getCutDirections(context, node, id).some((isCut) => isCut),
      ),
  },
  {
    words: globalRegex(`${N}'s (?:old )?\\w+ blocks all`),
    holds: (context) => getClaimedLeaders(context).length === 0,
  },
  {
    words: globalRegex(`There is no leader because ${N} is down, and its \\w+ blocks all`),
    holds: (context, node = '') =>
      !getNodeSnapshot(context.now, node).up && getClaimedLeaders(context).length === 0,
  },
  {
    words: globalRegex('the lock is unavailable'),
    holds: (context) => getClaimedLeaders(context).length === 0,
  },
  {
    words: globalRegex(
      `${N} (?:needs (\\d+) votes and )?has (?:only )?(\\d+)(?: votes? \\(needs (\\d+)\\)| so far| and|[,.])`,
    ),
    holds: (context, node = '', neededFirst, yes, neededLast) => {
      const needed = neededFirst || neededLast;
      const raft = findEmbeddedRaft(context, node);
      if (raft !== undefined) {
        const granted = Object.values(raft.votes).filter(Boolean).length;
        return granted === Number(yes) && (raft.members.voters.length >> 1) + 1 === Number(needed);
      }
      const { term } = getNodeSnapshot(context.now, node);
      const ballot = context.record.ballots.get(`${node} ${String(term)}`);
      const groups = getNodeSnapshot(context.now, node).voters ?? [context.ids];
      const isRight = (group: readonly string[]): boolean =>
        (needed === '' || (group.length >> 1) + 1 === Number(needed)) &&
        (ballot === undefined ||
          group.filter((id) => ballot.get(id) === true).length === Number(yes));
      return isCampaigning(context, node) && groups.some(isRight);
    },
  },
  {
    words: globalRegex('a candidate needs (\\d+) votes, and so far'),
    holds: (context, needed) =>
      getClaimedLeaders(context).length === 0 &&
      getLiveMembers(context)
        .filter((id) => isCampaigning(context, id))
        .every((id) => findVoterSetWithMajoritySize(context, id, needed) !== undefined),
  },
  {
    words: globalRegex(`${N} has [^.]*\\. Its requests do not reach ${L}\\.`),
    holds: (context, node = '', list = '') =>
      holdsForEveryListedNode(list, (id) => getCutDirections(context, node, id)[0]),
  },
  {
    words: globalRegex(
      `${N} has [^.]*\\. Its requests reach ${L}, but the replies cannot get back`,
    ),
    holds: (context, node = '', list = '') =>
      holdsForEveryListedNode(
        list,
        (id) => getCutDirections(context, node, id).join() === 'false,true',
      ),
  },
  {
    words: globalRegex(`${N} is due to start it in`),
    holds: ({ now }, node = '') =>
      getNodeSnapshot(now, node).up && getNodeSnapshot(now, node).leader === null,
  },
  {
    words: globalRegex(`the server, ${N}, has just started and will not be ready`),
    holds: ({ now }, node = '') =>
      getNodeSnapshot(now, node).up &&
      getNodeSnapshot(now, node).role === 'storeFollower' &&
      [...now.nodes.keys()].filter((id) => id.startsWith('s')).join() === node,
  },
  {
    words: globalRegex(`${N} is due to time out first`),
    holds: (context, node = '') =>
      getNodeSnapshot(context.now, node).up &&
      // A paused node cannot time out, whatever it believes.
      getLiveMembers(context)
        .map((id) => getNodeSnapshot(context.now, id))
        .every(({ leader, paused }) => paused || leader === null),
  },
  {
    words: globalRegex(`^There is no master\\. After a restart, ${L} cannot vote`),
    holds: (context, list = '') => {
      const free = getLiveMembers(context).filter(
        (id) => getNodeSnapshot(context.now, id).role !== 'waiting',
      );
      const isBarred = (id: string): boolean =>
        getNodeSnapshot(context.now, id).up && getNodeSnapshot(context.now, id).role === 'waiting';
      return holdsForEveryListedNode(list, isBarred) && free.length < getMajoritySize(context);
    },
  },
  {
    words: globalRegex(`^There is no leader until a quorum joins ${N}, which won the vote`),
    holds: ({ now }, node = '') =>
      getNodeSnapshot(now, node).up && getNodeSnapshot(now, node).role === 'elected',
  },
  {
    words: globalRegex(
      `^There is no leader yet, but ${L} (?:is|are) proposing\\. Ballot (\\d+) needs (\\d+) acceptors, and only ${L} accepted`,
    ),
    holds: (context, askers = '', ballot, needed, list = '') => {
      const { ids, now } = context;
      const accepted = ids.map((id) => getNodeSnapshot(now, id).accepted ?? 0);
      const asks = getLiveMembers(context).filter((id) =>
        /^(preparing|accepting)$/.test(getNodeSnapshot(now, id).role),
      );
      return (
        doesCaptionListMatchNodes(askers, asks) &&
        Number(needed) === getMajoritySize(context) &&
        Number(ballot) === Math.max(...accepted) &&
        doesCaptionListMatchNodes(
          list,
          ids.filter((_, at) => accepted[at] === Number(ballot)),
        )
      );
    },
  },
  {
    words: globalRegex('A quorum requires (\\d+) nodes, but the cluster has only (\\d+) of'),
    holds: (context, needed, up) =>
      Number(needed) === getMajoritySize(context) &&
      Number(up) === getLiveMembers(context).length &&
      Number(up) < Number(needed),
  },
  {
    words: globalRegex(
      `^There is no leader yet\\. A majority has accepted ${N}, but ${N} has not learned`,
    ),
    holds: (context, value = '') => {
      const ballots = context.ids.map((id) => getNodeSnapshot(context.now, id).accepted ?? 0);
      const newest = ballots.filter((one) => one === Math.max(...ballots)).length;
      return newest >= getMajoritySize(context) && !believesItIsLeader(context.now, value);
    },
  },
  {
    words: globalRegex(`^There is no leader because ${N}, which is first in the queue, is paused`),
    holds: ({ now }, node = '') =>
      getNodeSnapshot(now, node).paused && !isEstablishedLeader(now, node),
  },
  {
    words: globalRegex(
      `^There is no leader because ${N}’s lease lasts about .*, and the next candidate, ${N}, is paused`,
    ),
    holds: ({ now }, of = '', next = '') =>
      !isEstablishedLeader(now, of) && getNodeSnapshot(now, next).paused,
  },
  {
    words: globalRegex('All nodes are down'),
    holds: ({ now }) => [...now.nodes.values()].every(({ up }) => !up),
  },
  {
    words: globalRegex('All eligible nodes are down'),
    holds: (context) => getLiveMembers(context).length === 0,
  },
];

/** Checks for the captions that explain why a cluster is stuck. */
const deadEndClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(
      `^(?:The ring is broken at )?${N}(?:, so no election can| is down, and the other)`,
    ),
    holds: (context, node = '') =>
      !getNodeSnapshot(context.now, node).up && getClaimedLeaders(context).length === 0,
  },
  {
    words: globalRegex('too few voters are (up|running)'),
    holds: ({ now }, what) =>
      (now.voters ?? []).some((group) => {
        const able = group.filter(
          (id) =>
            getNodeSnapshot(now, id).up && (what === 'up' || !getNodeSnapshot(now, id).paused),
        );
        return able.length * 2 <= group.length;
      }),
  },
  {
    words: globalRegex('A network partition prevents the voters'),
    holds: ({ now }) => now.voters !== null && now.cuts.size > 0,
  },
  {
    words: globalRegex(`${N} can no longer reach a majority of the voters`),
    holds: ({ was, now }, node = '') =>
      isEstablishedLeader(was, node) && !isEstablishedLeader(now, node),
  },
  {
    words: globalRegex('All (\\d+) (?:eligible nodes|servers) are down'),
    holds: ({ now }, count) =>
      [...now.nodes.keys()].filter((id) => !getNodeSnapshot(now, id).up).length >= Number(count),
  },
  {
    words: globalRegex(
      '[Oo]nly (\\d+) of (\\d+) nodes (?:is|are) (up|running)(?:, but|\\. A majority is) (\\d+)',
    ),
    holds: (context, count, total, what, needed) => {
      const up = getLiveMembers(context).filter(
        (id) => what === 'up' || !getNodeSnapshot(context.now, id).paused,
      );
      return (
        up.length === Number(count) &&
        context.ids.length === Number(total) &&
        getMajoritySize(context) === Number(needed)
      );
    },
  },
  {
    words: globalRegex(`[Ww]ith ${L} down[,.]`),
    holds: ({ now }, list = '') =>
      holdsForEveryListedNode(list, (id) => !getNodeSnapshot(now, id).up),
  },
  {
    words: globalRegex(`With ${L} (?:unavailable|paused),`),
    holds: ({ now }, list = '') =>
      holdsForEveryListedNode(
        list,
        (id) => !getNodeSnapshot(now, id).up || getNodeSnapshot(now, id).paused,
      ),
  },
  {
    words: globalRegex(`^No leader can be elected while ${N} is (down|paused)`),
    holds: ({ now }, node = '', what = '') =>
      what.startsWith('down') ? !getNodeSnapshot(now, node).up : getNodeSnapshot(now, node).paused,
  },
  {
    words: globalRegex(
      '[Oo]nly (\\d+) of (\\d+) servers (?:is|are) up(?:, but|\\. A majority is) (\\d+)',
    ),
    holds: ({ now }, count, total, needed) => {
      const servers = [...now.nodes.keys()].filter((id) => id.startsWith('s'));
      return (
        servers.length === Number(total) &&
        servers.filter((id) => getNodeSnapshot(now, id).up).length === Number(count) &&
        Number(count) < Number(needed)
      );
    },
  },
  {
    words: globalRegex('partition separates the servers|No live client can reach a server'),
    holds: ({ now }) => now.cuts.size > 0,
  },
  {
    words: globalRegex('and some message types are blocked'),
    holds: ({ now }) => now.hasBlockedMessages,
  },
  {
    words: globalRegex('[Nn]o leader can be elected'),
    holds: ({ now }) => now.leaderships.length === 0,
  },
  { words: globalRegex('cannot make progress'), holds: ({ now }) => now.leaderships.length === 0 },
  {
    words: globalRegex('[Nn]o side of the partition has a majority \\((\\d+) of'),
    holds: (context, needed) =>
      getLiveMembers(context).every((id) => countReachableNodes(context, id) < Number(needed)),
  },
  {
    words: globalRegex('All live nodes are paused'),
    holds: ({ now }) => [...now.nodes.values()].every(({ up, paused }) => !up || paused),
  },
  {
    words: globalRegex('All live eligible nodes are paused'),
    holds: (context) =>
      getLiveMembers(context).every((id) => getNodeSnapshot(context.now, id).paused),
  },
  {
    words: globalRegex('No leader has been elected after (\\d+) attempts'),
    holds: ({ now, record, events }, count) =>
      now.leaderships.length === 0 &&
      record.attempts.filter(({ event }) => event < events).length >= Number(count),
  },
  { words: globalRegex('and some network links are down'), holds: ({ now }) => now.cuts.size > 0 },
  {
    words: globalRegex(`^${N} is the leader, but the ring is partitioned`),
    holds: ({ now }, node = '') => now.cuts.size > 0 && isEstablishedLeader(now, node),
  },
  {
    words: globalRegex(`^${N} is the leader, but the ring is broken at ${N}`),
    holds: ({ now }, node = '', down = '') =>
      !getNodeSnapshot(now, down).up && isEstablishedLeader(now, node),
  },
  {
    words: globalRegex(
      `(?:restarts,|starts,|is the leader, but) ${L} (?:cannot complete an election|will have no leader|do(?:es)? not know that)\\.`,
    ),
    holds: (context, list = '') =>
      doesCaptionListMatchNodes(
        list,
        getLiveMembers(context).filter((id) => getNodeSnapshot(context.now, id).leader === null),
      ),
  },
  {
    words: globalRegex(`partitioned, but ${N} remains the leader\\. Although ${L} cannot reach it`),
    holds: (context, node = '', list = '') =>
      isEstablishedLeader(context.now, node) &&
      holdsForEveryListedNode(
        list,
        (id) => isCutOff(context, node, id) && getNodeSnapshot(context.now, id).leader === node,
      ),
  },
  {
    words: globalRegex(
      '[Nn]o events remain|All remaining events are on hold|The scenario has ended|The run stopped',
    ),
    holds: () => true,
  },
];

/** Claims about the effects of commands. */
const commandClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(
      `^${L}(?:, the leader${FOR},|, which believed it was the leader,)? (?:crash(?:es)?|loses? power)`,
    ),
    holds: ({ was, now }, list = '') =>
      holdsForEveryListedNode(
        list,
        (id) => getNodeSnapshot(was, id).up && !getNodeSnapshot(now, id).up,
      ),
  },
  {
    words: globalRegex(`^${N}, the leader${FOR},`),
    holds: ({ was }, node = '', term) => isEstablishedLeader(was, node, term),
  },
  {
    words: globalRegex(`^${N}, which believed it was the leader`),
    holds: ({ was }, node = '') => believesItIsLeader(was, node) && !isEstablishedLeader(was, node),
  },
  {
    words: globalRegex(`${N} loses its majority`),
    holds: (context, node = '') =>
      isEstablishedLeader(context.was, node) &&
      !isEstablishedLeader(context.now, node) &&
      (getNodeSnapshot(context.now, node).voters ?? [context.ids]).some(
        (ids) =>
          countReachableNodes({ ...context, ids }, node) < getMajoritySize({ ...context, ids }),
      ),
  },
  {
    words: globalRegex(`^${L} restarts?(?! and (?:immediately )?becomes)`),
    holds: ({ was, now }, list = '') =>
      holdsForEveryListedNode(
        list,
        (id) =>
          (!getNodeSnapshot(was, id).up && getNodeSnapshot(now, id).up) ||
          getNodeSnapshot(was, id).up,
      ),
  },
  {
    words: globalRegex(`^${L} (?:is|are) paused`),
    holds: ({ now }, list = '') =>
      holdsForEveryListedNode(list, (id) => getNodeSnapshot(now, id).paused),
  },
  {
    words: globalRegex(`^${L} resumes?\\b`),
    holds: ({ was, now }, list = '') =>
      holdsForEveryListedNode(
        list,
        (id) => getNodeSnapshot(was, id).paused && !getNodeSnapshot(now, id).paused,
      ),
  },
  {
    words: globalRegex(
      `The network is partitioned into (\\[.*\\](?: and \\d+ others)?)(?:, but every side can still reach ([^.]+))?`,
    ),
    holds: ({ now }, groups = '', between = '') =>
      /\d others/.test(`${groups}${between}`) ||
      groups
        .slice(1, -1)
        .split(/\](?:,| and) \[/)
        .every((group) => {
          const [first = ''] = group.split(', ');
          const near = [...now.nodes.keys()].filter((id) =>
            hasRoute(
              now,
              first,
              id,
              () => true,
              (a, b) => !now.cuts.has(`${a}>${b}`) && !now.cuts.has(`${b}>${a}`),
            ),
          );
          return haveSameMembers(
            [...group.split(', '), ...between.split(/, | and /).filter(Boolean)],
            near,
          );
        }),
  },
  { words: globalRegex('The network heals'), holds: ({ now }) => now.cuts.size === 0 },
  {
    words: globalRegex(`The link between ${N} and ${N} is (cut|restored)`),
    holds: ({ now }, a = '', b = '', what) =>
      [`${a}>${b}`, `${b}>${a}`].every((link) => now.cuts.has(link) === (what === 'cut')),
  },
  {
    words: globalRegex(`The link from ${N} to ${N} is (cut|restored)`),
    holds: ({ now }, a = '', b = '', what) => now.cuts.has(`${a}>${b}`) === (what === 'cut'),
  },
  {
    words: globalRegex(`^${L} can no longer communicate with ${L}`),
    holds: (context, from = '', to = '') =>
      holdsForEveryListedNode(from, (a) =>
        holdsForEveryListedNode(to, (b) => getCutDirections(context, a, b).every(Boolean)),
      ),
  },
  {
    words: globalRegex(`Some links between ${L} are (cut|restored)`),
    holds: ({ now, was }, list = '', what) =>
      what === 'cut' ? now.cuts.size > 0 : now.cuts.size < was.cuts.size && list !== '',
  },
  {
    words: globalRegex(`${N} (?:is no longer|steps down as) the leader${FOR}`),
    // The node may have become the leader in the same instant.
    holds: ({ record: { after }, was, now, events }, node = '', term) =>
      after
        .slice(after.lastIndexOf(was), events)
        .some((one) => isEstablishedLeader(one, node, term)) &&
      !isEstablishedLeader(now, node, term),
  },
  {
    words: globalRegex(`${N} is no longer the leader.* does not know that yet`),
    holds: ({ now }, node = '') => believesItIsLeader(now, node),
  },
  {
    words: globalRegex(`${N} no longer believes it is the leader`),
    holds: ({ was, now }, node = '') =>
      believesItIsLeader(was, node) &&
      !believesItIsLeader(now, node) &&
      getNodeSnapshot(now, node).up,
  },
  {
    words: globalRegex(`${N} has lost its leader`),
    holds: ({ was, now }, node = '') =>
      getNodeSnapshot(was, node).leader !== getNodeSnapshot(now, node).leader,
  },
  {
    words: globalRegex(`^${L} times? out`),
    holds: ({ now }, list = '') =>
      holdsForEveryListedNode(list, (id) => getNodeSnapshot(now, id).up),
  },
  {
    words: globalRegex(`${N} (?:.*starts an election${FOR}|tries to become the leader)`),
    holds: (context, node = '', key) => {
      const isKey = (attempt?: number): boolean => key === '' || attempt === Number(key);
      // The run records no attempts for an embedded protocol. A lone server wins at once.
      const raft = findEmbeddedRaft(context, node);
      if (raft !== undefined)
        return ['candidate', 'leader'].includes(raft.role) && isKey(raft.stable.currentTerm);
      return context.record.attempts.some(
        (one) => one.node === node && one.event < context.events && isKey(one.key),
      );
    },
  },
  {
    words: globalRegex(`${L} (?:start elections at the same time|join the election in progress)`),
    holds: ({ record, now }, list = '') =>
      holdsForEveryListedNode(list, (id) =>
        record.attempts.some(
          ({ event, node }) => node === id && record.after[event + 1]?.us === now.us,
        ),
      ),
  },
  {
    words: globalRegex(`^The request to ${L} has no effect because (it is not the leader)?`),
    holds: ({ was, now }, nodes = '', notLeader) =>
      notLeader === '' ||
      holdsForEveryListedNode(
        nodes,
        (id) => !believesItIsLeader(was, id) || !believesItIsLeader(now, id),
      ),
  },
  {
    words: globalRegex(
      [
        '^(?:A client|From now on|The parameters (?:of .+ )?change|All held events|An election begins|The run begins)',
        "^(?:The (?:clocks|disks|disk writes) of|[ncs]\\d+'s (?:clock|disk))",
        '^The .* message from [ncs]\\d+ to [ncs]\\d+ (?:is (?:dropped|delayed|duplicated|released)|arrives)',
        'no longer (?:on hold|blocked)|expires early|receives? the command|(?:is|are) now down',
        ...Object.values(COMMAND_SKIP_REASONS).map(
          ({ sentence, brief }) =>
            `^${sentence}$|^The scenario’s “\\w+” command is skipped because ${brief}\\.$`,
        ),
      ].join('|'),
    ),
    holds: ({ step }) =>
      step === null || step.event.kind === 'command' || step.event.kind === 'timer',
  },
];

export const sharedCaptionChecks: readonly CaptionStatementCheck[] = [
  ...leadershipClaims,
  ...stateClaims,
  ...deadEndClaims,
  ...commandClaims,
];
