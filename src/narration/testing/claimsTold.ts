/**
 * Test checks for the captions shared by all algorithms: key events, cluster state, dead ends and
 * commands.
 */
import { MISSED } from '../../engine/missed';
import type { Claim, Court } from './claim';
import type { Seen } from './witness';
import {
  NAMES,
  believes,
  each,
  groupFor,
  lists,
  majority,
  nodeIn,
  reach,
  same,
  seated,
} from './claim';

const N = String.raw`([ncs]\d+)`;
const L = `(${NAMES}(?: and [ncs]\\d+)?)`;
/** Matches the optional term, ballot or epoch, and captures its number. */
const FOR = String.raw`(?: for \w+ (\d+))?`;
/** Matches the first sentence about a new leader and a stale one, and captures both nodes. */
const STALE = String.raw`^${N} [^.]*, but ${N} believes it is still the leader\. `;
const rx = (source: string): RegExp => new RegExp(source, 'g');

/** Returns true if `other` has handled no message that `node` sent after claiming leadership. */
function unheard({ witness, events }: Court, node: string, other: string): boolean {
  const claimed = (witness.claimedAt.get(node) ?? []).filter((event) => event < events).at(-1) ?? 0;
  return !(witness.heard.get(`${node}>${other}`) ?? []).some(
    ({ event, sentBy }) => event < events && sentBy >= claimed,
  );
}

function untold({ witness, events }: Court, node: string, other: string): boolean {
  const claimed = (witness.claimedAt.get(node) ?? []).filter((event) => event < events).at(-1) ?? 0;
  return !(witness.sent.get(`${node}>${other}`) ?? []).some(
    (event) => event < events && event >= claimed,
  );
}

const both = ({ now }: Court, a: string, b: string): readonly [boolean, boolean] => [
  now.cuts.has(`${a}>${b}`),
  now.cuts.has(`${b}>${a}`),
];

const isCutOff = (court: Court, a: string, b: string): boolean =>
  both(court, a, b).some((isCut) => isCut);

/** Returns true for a server that knows it is not a cluster member. */
const isOutside = ({ role, voters }: Seen): boolean => role === 'outside' && voters !== null;

/** Returns the live cluster members. Nonmembers are included only if no member is up. */
function live({ ids, now }: Court): readonly string[] {
  const up = ids.filter((id) => nodeIn(now, id).up);
  const members = up.filter((id) => !isOutside(nodeIn(now, id)));
  return members.length === 0 ? up : members;
}

const wants = ({ now }: Court, id: string): boolean =>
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
  ].includes(nodeIn(now, id).role);

const leaders = ({ ids, now }: Court): readonly string[] => ids.filter((id) => believes(now, id));

/** Claims about leaders, conflicts between them, and why a stale leader has not stepped down. */
const rivals: readonly Claim[] = [
  {
    words: rx(`^Split brain: ${N} and ${N} are both leaders`),
    holds: ({ now }, a = '', b = '') => seated(now, a) && seated(now, b),
  },
  {
    words: rx(`^Split brain: ${L} all believe`),
    holds: ({ now }) => now.seats.length > 1,
  },
  {
    words: rx(`(n\\d+) and (n\\d+) are both leaders because a network partition`),
    holds: (court, a = '', b = '') => both(court, a, b).every(Boolean),
  },
  {
    words: rx(`are both leaders because the link from ${N} to ${N} is down`),
    holds: (court, a = '', b = '') => both(court, a, b)[0] === true,
  },
  {
    words: rx(`They are connected, but ${N} has not been notified about ${N}`),
    holds: (court, other = '', node = '') =>
      !both(court, node, other)[0] && unheard(court, node, other),
  },
  {
    words: rx(`both leaders\\. ${N} is paused and unaware`),
    holds: ({ now }, node = '') => nodeIn(now, node).paused,
  },
  {
    words: rx(`^${N} has been elected${FOR} and is notifying`),
    holds: ({ now }, node = '', term) => believes(now, node, term) && !seated(now, node),
  },
  {
    words: rx(`^${N} has been elected${FOR}(?: because|\\.)`),
    holds: ({ now }, node = '', term) => believes(now, node, term) && !seated(now, node),
  },
  {
    words: rx(`${N} is the leader\\. Its log is missing an entry that ${N} has committed`),
    holds: ({ now }, leader = '', node = '') =>
      nodeIn(now, node).log.length > nodeIn(now, leader).log.length,
  },
  {
    words: rx(`^${N} believes it is still the leader${FOR}, but it has lost its majority`),
    holds: ({ now }, node = '', term) => believes(now, node, term) && !seated(now, node),
  },
  {
    words: rx(`${N} is the leader\\. ${N} does not know that it is no longer a voter`),
    holds: ({ now }, leader = '', node = '') =>
      nodeIn(now, leader).voters?.flat().includes(node) === false &&
      nodeIn(now, node).voters?.flat().includes(node) === true,
  },
  {
    words: rx(`${N} does not know that it is no longer a voter, and its elections`),
    holds: (court, node = '') =>
      wants(court, node) && court.now.voters?.flat().includes(node) === false,
  },
  {
    words: rx(`${N} is the leader\\. ${N} is (?:a learner|not a member of the cluster)`),
    holds: ({ now }, leader = '', node = '') =>
      nodeIn(now, leader).voters?.flat().includes(node) === false,
  },
  {
    words: rx(`${N} has not noticed that its lease has expired and its key is gone`),
    holds: ({ now }, node = '') => nodeIn(now, node).up && nodeIn(now, node).role === 'waiting',
  },
  {
    words: rx(`${N} is the leader but no longer a voter`),
    holds: ({ now }, leader = '') =>
      believes(now, leader) && nodeIn(now, leader).voters?.flat().includes(leader) === false,
  },
  {
    words: rx(`${N} is the leader\\. The membership is changing`),
    holds: ({ now }, leader = '') => nodeIn(now, leader).voters?.length === 2,
  },
  {
    words: rx(`${N} is the leader\\. ${N}'s log is (\\d+) entries behind( and needs a snap)?`),
    holds: ({ now }, leader = '', node = '', count, needsSnapshot) => {
      const [own, short] = [nodeIn(now, leader).log, nodeIn(now, node).log.length];
      return (
        own.length - short === Number(count) && own.compacted > short === (needsSnapshot !== '')
      );
    },
  },
  {
    words: rx(`${N} has a stalled disk and will block`),
    holds: ({ now }, node = '') => nodeIn(now, node).disk === 'stuck',
  },
  {
    words: rx(`${N} is the leader, but its disk is stalled`),
    holds: ({ now }, node = '') => nodeIn(now, node).disk === 'stuck',
  },
  {
    words: rx(`${N} has a stalled disk and has not`),
    holds: ({ now }, node = '') => nodeIn(now, node).disk !== 'works',
  },
  {
    words: rx(`^There is no leader because the chosen node, ${N}, is down`),
    holds: ({ now }, node = '') => !nodeIn(now, node).up,
  },
  {
    words: rx(`${N} has (?:not learned that it has won|stepped down, although)`),
    holds: ({ now }, node = '') => nodeIn(now, node).up && !believes(now, node),
  },
  {
    words: rx(`${N} has stepped down, although`),
    holds: ({ witness, events }, node = '') =>
      (witness.claimedAt.get(node)?.[0] ?? events) < events,
  },
  { words: rx('there is no valid leader'), holds: ({ now }) => now.seats.length === 0 },
  {
    words: rx(`${N} (?:is paused and )?has not noticed that it lost leadership`),
    holds: ({ now }, node = '') => !seated(now, node),
  },
  {
    words: rx(`${N} cannot respond because its disk is stalled`),
    holds: ({ now }, node = '') => nodeIn(now, node).disk === 'hangs',
  },
  {
    words: rx('^There is no leader yet, but an election is in progress'),
    holds: (court) => leaders(court).length === 0,
  },
  {
    words: rx(`${N} (?:restarts [^.,]*and (?:immediately )?)?becomes the leader${FOR}[.,]`),
    holds: ({ now, was }, node = '', term) =>
      believes(now, node, term) && !believes(was, node, term),
  },
  {
    words: rx(`${N} is the leader${FOR}(?:[.,]| because| now that)`),
    holds: ({ now }, node = '', term) => seated(now, node, term),
  },
  {
    words: rx(`${N} (?:now also |is paused and )?believes it is (?:still )?the leader${FOR}`),
    holds: ({ now }, node = '', term) => believes(now, node, term),
  },
  {
    words: rx(`^${N} can .*\\. It believes it is still the leader${FOR}`),
    holds: ({ now }, node = '', term) => believes(now, node, term),
  },
  {
    words: rx(`${N} now believes it is the leader for an earlier`),
    holds: ({ now }, node = '') => believes(now, node),
  },
  {
    words: rx(`${L} all believe they are the leader`),
    holds: (court, list = '') => lists(list, leaders(court)),
  },
  {
    words: rx(`${N} and ${N} both believe they are the leader`),
    holds: (court, a = '', b = '') => same([a, b], leaders(court)),
  },
  {
    words: rx(`${STALE}\\w+ has not seen \\w+ (\\d+)`),
    holds: (court, node = '', other = '', term) =>
      (nodeIn(court.now, other).term ?? -1) < Number(term) && unheard(court, node, other),
  },
  {
    words: rx(`${STALE}\\w+ has not learned of the change`),
    holds: (court, node = '', other = '') => unheard(court, node, other),
  },
  {
    words: rx(`${STALE}.*because of the partition`),
    holds: (court, a = '', b = '') => both(court, a, b).every(Boolean),
  },
  {
    words: rx(`the link from ${N} to ${N} is down\\.`),
    holds: (court, a = '', b = '') => both(court, a, b)[0],
  },
  {
    words: rx(`${N} is paused and (?:has not|believes)`),
    holds: ({ now }, node = '') => nodeIn(now, node).paused,
  },
  {
    words: rx(`${N} has not notified ${N}`),
    holds: (court, node = '', other = '') => untold(court, node, other),
  },
  {
    words: rx(`${STALE}No server has notified`),
    holds: (court, node = '', other = '') => unheard(court, node, other),
  },
];

/** Claims about the state of the cluster. */
const standing: readonly Claim[] = [
  {
    words: rx(`${N} .*can reach only (\\d+) of (\\d+) nodes (?:\\(a majority is|but needs) (\\d+)`),
    holds: (court, node = '', count, total, needed) =>
      reach(court, node) === Number(count) &&
      court.ids.length === Number(total) &&
      majority(court) === Number(needed) &&
      Number(count) < Number(needed),
  },
  {
    words: rx(`${N} [^.]*?(\\d+) of (\\d+) nodes agrees?`),
    holds: ({ ids, now }, node, count, total) =>
      ids.filter((id) => nodeIn(now, id).leader === node).length === Number(count) &&
      ids.length === Number(total),
  },
  {
    words: rx(`${N} is the leader[^.]* now that a majority has accepted it`),
    holds: (court, node) =>
      court.ids.filter((id) => nodeIn(court.now, id).leader === node).length >= majority(court),
  },
  {
    words: rx(`${N} is the leader.*, and all( live)? nodes agree`),
    holds: (court, node, up) =>
      live(court).every((id) => nodeIn(court.now, id).leader === node) &&
      (up !== '' ||
        court.ids.every((id) => {
          const seen = nodeIn(court.now, id);
          return seen.up || isOutside(seen);
        })),
  },
  {
    words: rx(`${N} is the leader.*, but ${L} (?:is|are) not following it`),
    holds: (court, node, list = '') =>
      lists(
        list,
        live(court).filter((id) => nodeIn(court.now, id).leader !== node),
      ),
  },
  {
    words: rx(`${N} is the leader.*, and all live nodes follow it even though some links are down`),
    holds: (court, node) =>
      court.now.cuts.size > 0 && live(court).every((id) => nodeIn(court.now, id).leader === node),
  },
  {
    words: rx(`${N} is the leader(?: for \\w+ \\d+)?, but ${L} cannot communicate with it\\b`),
    holds: (court, node = '', list = '') =>
      lists(
        list,
        court.ids.filter((id) => nodeIn(court.now, id).up && isCutOff(court, node, id)),
      ),
  },
  {
    words: rx('A minority \\((\\d+) of (\\d+)\\) cannot elect'),
    holds: (court, count, total) =>
      Number(count) < majority(court) && Number(total) === court.ids.length,
  },
  {
    words: rx(`is the leader, but ${L} cannot communicate with ${L}\\.`),
    holds: (court, list = '', servers = '') =>
      each(list, (id) => each(servers, (server) => isCutOff(court, server, id))),
  },
  {
    words: rx(`${N} .*, but no other node follows it`),
    holds: ({ ids, now }, node) => ids.filter((id) => nodeIn(now, id).leader === node).length === 1,
  },
  {
    words: rx(`${N} is the leader (?:until its lease expires|for at most another)`),
    holds: ({ now }, node = '') => seated(now, node),
  },
  {
    words: rx(`${N} is the leader because it was given that role at the start`),
    holds: ({ witness, now }, node = '') =>
      seated(now, node) && witness.after[(witness.claimedAt.get(node)?.at(-1) ?? -2) + 1]?.us === 0,
  },
  {
    words: rx(`${N} is the (?:initial )?leader[^.]*it has the (highest|lowest) ID(?! among)`),
    holds: ({ ids, rank }, node = '', end) =>
      ids.every((id) => (end === 'highest' ? rank(id) <= rank(node) : rank(id) >= rank(node))),
  },
  {
    words: rx(`^${N} is the initial leader${FOR} because`),
    holds: ({ now }, node = '', term) => seated(now, node, term) && now.us === 0,
  },
  {
    words: rx(`${N} is the leader.*but it is paused`),
    holds: ({ now }, node = '') => nodeIn(now, node).paused,
  },
  {
    words: rx(`^${N} .*the other nodes do not know yet`),
    holds: ({ ids, now }, node) => ids.filter((id) => nodeIn(now, id).leader === node).length === 1,
  },
  { words: rx('it is the only node'), holds: ({ ids }) => ids.length === 1 },
  {
    words: rx('^There is no (?:leader|master)'),
    holds: (court) => leaders(court).length === 0,
  },
  {
    words: rx(`but ${L} (?:is|are) trying to get elected`),
    holds: (court, list = '') => each(list, (id) => wants(court, id)),
  },
  {
    words: rx('no node has started an election'),
    holds: (court) => !court.ids.some((id) => wants(court, id)),
  },
  {
    words: rx(`but ${L} considers? ${N} to be the leader`),
    holds: ({ now }, list = '', whom = '') => each(list, (id) => nodeIn(now, id).leader === whom),
  },
  {
    words: rx(`There is no leader because ${N} is down, but ${L} (?:has|have) not noticed yet`),
    holds: ({ now }, node = '', list = '') =>
      !nodeIn(now, node).up && each(list, (id) => nodeIn(now, id).leader === node),
  },
  {
    words: rx(`some nodes still follow ${L}`),
    holds: (court, list = '') =>
      each(list, (id) => live(court).some((one) => nodeIn(court.now, one).leader === id)),
  },
  {
    words: rx(`${N} is the leader, but it cannot reach ${L}\\.`),
    holds: (court, node = '', list = '') =>
      seated(court.now, node) &&
      each(list, (id) => !nodeIn(court.now, id).up || both(court, node, id).some((isCut) => isCut)),
  },
  {
    words: rx(`${N}'s (?:old )?\\w+ blocks all`),
    holds: (court) => leaders(court).length === 0,
  },
  {
    words: rx(`There is no leader because ${N} is down, and its \\w+ blocks all`),
    holds: (court, node = '') => !nodeIn(court.now, node).up && leaders(court).length === 0,
  },
  { words: rx('the lock is unavailable'), holds: (court) => leaders(court).length === 0 },
  {
    words: rx(
      `${N} has (?:only )?(\\d+)(?: of (?:the )?(\\d+))?(?: votes it needs| required votes| and|[,.])`,
    ),
    holds: (court, node = '', yes, needed) => {
      const { term } = nodeIn(court.now, node);
      const ballot = court.witness.ballots.get(`${node} ${String(term)}`);
      const groups = nodeIn(court.now, node).voters ?? [court.ids];
      const isRight = (group: readonly string[]): boolean =>
        (needed === '' || (group.length >> 1) + 1 === Number(needed)) &&
        (ballot === undefined ||
          group.filter((id) => ballot.get(id) === true).length === Number(yes));
      return wants(court, node) && groups.some(isRight);
    },
  },
  {
    words: rx('a candidate needs (\\d+) votes, and so far'),
    holds: (court, needed) =>
      leaders(court).length === 0 &&
      live(court)
        .filter((id) => wants(court, id))
        .every((id) => groupFor(court, id, needed) !== undefined),
  },
  {
    words: rx(`${N} has [^.]*\\. Its requests do not reach ${L}\\.`),
    holds: (court, node = '', list = '') => each(list, (id) => both(court, node, id)[0]),
  },
  {
    words: rx(`${N} has [^.]*\\. Its requests reach ${L}, but the replies cannot get back`),
    holds: (court, node = '', list = '') =>
      each(list, (id) => both(court, node, id).join() === 'false,true'),
  },
  {
    words: rx(`${N} is due to start it in`),
    holds: ({ now }, node = '') => nodeIn(now, node).up && nodeIn(now, node).leader === null,
  },
  {
    words: rx(`the server, ${N}, has just started and will not be ready`),
    holds: ({ now }, node = '') =>
      nodeIn(now, node).up &&
      nodeIn(now, node).role === 'storeFollower' &&
      [...now.nodes.keys()].filter((id) => id.startsWith('s')).join() === node,
  },
  {
    words: rx(`${N} is due to time out first`),
    holds: (court, node = '') =>
      nodeIn(court.now, node).up &&
      live(court).every((id) => nodeIn(court.now, id).leader === null),
  },
  {
    words: rx(`^There is no master\\. After a restart, ${L} cannot vote`),
    holds: (court, list = '') => {
      const free = live(court).filter((id) => nodeIn(court.now, id).role !== 'waiting');
      const isBarred = (id: string): boolean =>
        nodeIn(court.now, id).up && nodeIn(court.now, id).role === 'waiting';
      return each(list, isBarred) && free.length < majority(court);
    },
  },
  {
    words: rx(`^There is no leader until a quorum joins ${N}, which won the vote`),
    holds: ({ now }, node = '') => nodeIn(now, node).up && nodeIn(now, node).role === 'elected',
  },
  {
    words: rx(
      `^There is no leader yet, but ${L} (?:is|are) proposing\\. Ballot (\\d+) needs (\\d+) acceptors, and only ${L} accepted`,
    ),
    holds: (court, askers = '', ballot, needed, list = '') => {
      const { ids, now } = court;
      const accepted = ids.map((id) => nodeIn(now, id).accepted ?? 0);
      const asks = live(court).filter((id) => /^(preparing|accepting)$/.test(nodeIn(now, id).role));
      return (
        lists(askers, asks) &&
        Number(needed) === majority(court) &&
        Number(ballot) === Math.max(...accepted) &&
        lists(
          list,
          ids.filter((_, at) => accepted[at] === Number(ballot)),
        )
      );
    },
  },
  {
    words: rx('A quorum requires (\\d+) nodes, but the cluster has only (\\d+) of'),
    holds: (court, needed, up) =>
      Number(needed) === majority(court) &&
      Number(up) === live(court).length &&
      Number(up) < Number(needed),
  },
  {
    words: rx(`^There is no leader yet\\. A majority has accepted ${N}, but ${N} has not learned`),
    holds: (court, value = '') => {
      const ballots = court.ids.map((id) => nodeIn(court.now, id).accepted ?? 0);
      const newest = ballots.filter((one) => one === Math.max(...ballots)).length;
      return newest >= majority(court) && !believes(court.now, value);
    },
  },
  {
    words: rx(`^There is no leader because ${N}, which is first in the queue, is paused`),
    holds: ({ now }, node = '') => nodeIn(now, node).paused && !seated(now, node),
  },
  {
    words: rx(
      `^There is no leader because ${N}’s lease lasts another .*, and the next candidate, ${N}, is paused`,
    ),
    holds: ({ now }, of = '', next = '') => !seated(now, of) && nodeIn(now, next).paused,
  },
  { words: rx('All nodes are down'), holds: (court) => live(court).length === 0 },
];

/** Claims about dead ends. */
const ends: readonly Claim[] = [
  {
    words: rx(`^(?:The ring is broken at )?${N}(?:, so no election can| is down, and the other)`),
    holds: (court, node = '') => !nodeIn(court.now, node).up && leaders(court).length === 0,
  },
  {
    words: rx('too few voters are (up|running)'),
    holds: ({ now }, what) =>
      (now.voters ?? []).some((group) => {
        const able = group.filter(
          (id) => nodeIn(now, id).up && (what === 'up' || !nodeIn(now, id).paused),
        );
        return able.length * 2 <= group.length;
      }),
  },
  {
    words: rx('A network partition prevents the voters'),
    holds: ({ now }) => now.voters !== null && now.cuts.size > 0,
  },
  {
    words: rx(`${N} can no longer reach a majority of the voters`),
    holds: ({ was, now }, node = '') => seated(was, node) && !seated(now, node),
  },
  {
    words: rx('All (\\d+) (?:eligible nodes|servers) are down'),
    holds: ({ now }, count) =>
      [...now.nodes.keys()].filter((id) => !nodeIn(now, id).up).length >= Number(count),
  },
  {
    words: rx(
      '[Oo]nly (\\d+) of (\\d+) nodes (?:is|are) (up|running)(?:, but|\\. A majority is) (\\d+)',
    ),
    holds: (court, count, total, what, needed) => {
      const up = live(court).filter((id) => what === 'up' || !nodeIn(court.now, id).paused);
      return (
        up.length === Number(count) &&
        court.ids.length === Number(total) &&
        majority(court) === Number(needed)
      );
    },
  },
  {
    words: rx(`[Ww]ith ${L} down[,.]`),
    holds: ({ now }, list = '') => each(list, (id) => !nodeIn(now, id).up),
  },
  {
    words: rx(`With ${L} (?:unavailable|paused),`),
    holds: ({ now }, list = '') =>
      each(list, (id) => !nodeIn(now, id).up || nodeIn(now, id).paused),
  },
  {
    words: rx(`^No leader can be elected while ${N} is (down|paused)`),
    holds: ({ now }, node = '', what = '') =>
      what.startsWith('down') ? !nodeIn(now, node).up : nodeIn(now, node).paused,
  },
  {
    words: rx('[Oo]nly (\\d+) of (\\d+) servers (?:is|are) up(?:, but|\\. A majority is) (\\d+)'),
    holds: ({ now }, count, total, needed) => {
      const servers = [...now.nodes.keys()].filter((id) => id.startsWith('s'));
      return (
        servers.length === Number(total) &&
        servers.filter((id) => nodeIn(now, id).up).length === Number(count) &&
        Number(count) < Number(needed)
      );
    },
  },
  {
    words: rx('partition separates the servers|No live client can reach a server'),
    holds: ({ now }) => now.cuts.size > 0,
  },
  { words: rx('and some message types are blocked'), holds: () => true },
  {
    words: rx('[Nn]o leader can be elected'),
    holds: ({ now }) => now.seats.length === 0,
  },
  { words: rx('cannot make progress'), holds: ({ now }) => now.seats.length === 0 },
  {
    words: rx('[Nn]o side of the partition has a majority \\((\\d+) of'),
    holds: (court, needed) => live(court).every((id) => reach(court, id) < Number(needed)),
  },
  {
    words: rx('All live nodes are paused'),
    holds: (court) => live(court).every((id) => nodeIn(court.now, id).paused),
  },
  {
    words: rx('No leader has been elected after (\\d+) attempts'),
    holds: ({ now, witness, events }, count) =>
      now.seats.length === 0 &&
      witness.attempts.filter(({ event }) => event < events).length >= Number(count),
  },
  { words: rx('and some network links are down'), holds: ({ now }) => now.cuts.size > 0 },
  {
    words: rx(`^${N} is the leader, but the ring is partitioned`),
    holds: ({ now }, node = '') => now.cuts.size > 0 && seated(now, node),
  },
  {
    words: rx(`^${N} is the leader, but the ring is broken at ${N}`),
    holds: ({ now }, node = '', down = '') => !nodeIn(now, down).up && seated(now, node),
  },
  {
    words: rx(
      `(?:restarts,|starts,|is the leader, but) ${L} (?:cannot complete an election|will have no leader|do(?:es)? not know that)\\.`,
    ),
    holds: (court, list = '') =>
      lists(
        list,
        live(court).filter((id) => nodeIn(court.now, id).leader === null),
      ),
  },
  {
    words: rx(`partitioned, but ${N} remains the leader\\. Although ${L} cannot reach it`),
    holds: (court, node = '', list = '') =>
      seated(court.now, node) &&
      each(list, (id) => isCutOff(court, node, id) && nodeIn(court.now, id).leader === node),
  },
  {
    words: rx(
      '[Nn]o events remain|All remaining events are on hold|The scenario has ended|The run stopped',
    ),
    holds: () => true,
  },
];

/** Claims about the effects of commands. */
const deeds: readonly Claim[] = [
  {
    words: rx(
      `^${L}(?:, the leader${FOR},|, which believed it was the leader,)? (?:crash(?:es)?|loses? power)`,
    ),
    holds: ({ was, now }, list = '') =>
      each(list, (id) => nodeIn(was, id).up && !nodeIn(now, id).up),
  },
  {
    words: rx(`^${N}, the leader${FOR},`),
    holds: ({ was }, node = '', term) => seated(was, node, term),
  },
  {
    words: rx(`^${N}, which believed it was the leader`),
    holds: ({ was }, node = '') => believes(was, node) && !seated(was, node),
  },
  {
    words: rx(`${N} loses its majority`),
    holds: (court, node = '') =>
      seated(court.was, node) && !seated(court.now, node) && reach(court, node) < majority(court),
  },
  {
    words: rx(`^${L} restarts?(?! and (?:immediately )?becomes)`),
    holds: ({ was, now }, list = '') =>
      each(list, (id) => (!nodeIn(was, id).up && nodeIn(now, id).up) || nodeIn(was, id).up),
  },
  {
    words: rx(`^${L} (?:is|are) paused`),
    holds: ({ now }, list = '') => each(list, (id) => nodeIn(now, id).paused),
  },
  {
    words: rx(`^${L} resumes?\\b`),
    holds: ({ was, now }, list = '') =>
      each(list, (id) => nodeIn(was, id).paused && !nodeIn(now, id).paused),
  },
  {
    words: rx(
      `The network is partitioned into (\\[.*\\](?: \\(\\d+\\))?)(?:, but every side can still reach ${L})?`,
    ),
    holds: ({ now }, groups = '', between = '') =>
      `${groups}${between}`.includes('…') ||
      groups
        .slice(1, -1)
        .split(/\](?:,| and) \[/)
        .every((group) => {
          const [first = ''] = group.split(', ');
          const near = [...now.nodes.keys()].filter(
            (id) => !now.cuts.has(`${first}>${id}`) && !now.cuts.has(`${id}>${first}`),
          );
          return same([...group.split(', '), ...between.split(/, | and /).filter(Boolean)], near);
        }),
  },
  { words: rx('The network heals'), holds: ({ now }) => now.cuts.size === 0 },
  {
    words: rx(`The link between ${N} and ${N} is (cut|restored)`),
    holds: (court, a = '', b = '', what) =>
      both(court, a, b).every((isCut) => isCut === (what === 'cut')),
  },
  {
    words: rx(`The link from ${N} to ${N} is (cut|restored)`),
    holds: (court, a = '', b = '', what) => both(court, a, b)[0] === (what === 'cut'),
  },
  {
    words: rx(`^${L} can no longer communicate with ${L}`),
    holds: (court, from = '', to = '') =>
      each(from, (a) => each(to, (b) => both(court, a, b).every(Boolean))),
  },
  {
    words: rx(`Links between ${L} are (cut|restored)`),
    holds: ({ now, was }, list = '', what) =>
      what === 'cut' ? now.cuts.size > 0 : now.cuts.size < was.cuts.size && list !== '',
  },
  {
    words: rx(`${N} (?:is no longer|steps down as) the leader${FOR}`),
    holds: ({ was, now }, node = '', term) => seated(was, node, term) && !seated(now, node, term),
  },
  {
    words: rx(`${N} is no longer the leader.* does not know that yet`),
    holds: ({ now }, node = '') => believes(now, node),
  },
  {
    words: rx(`${N} no longer believes it is the leader`),
    holds: ({ was, now }, node = '') =>
      believes(was, node) && !believes(now, node) && nodeIn(now, node).up,
  },
  {
    words: rx(`${N} has lost its leader`),
    holds: ({ was, now }, node = '') => nodeIn(was, node).leader !== nodeIn(now, node).leader,
  },
  {
    words: rx(`^${L} (?:is|are) forced to suspect`),
    holds: ({ now }, list = '') => each(list, (id) => nodeIn(now, id).up),
  },
  {
    words: rx(`${N} (?:.*starts an election${FOR}|tries to become the leader)`),
    holds: ({ witness, events }, node, key) =>
      witness.attempts.some(
        (one) => one.node === node && one.event < events && (key === '' || one.key === Number(key)),
      ),
  },
  {
    words: rx(`${L} start elections at the same time`),
    holds: ({ witness, now }, list = '') =>
      each(list, (id) =>
        witness.attempts.some(
          ({ event, node }) => node === id && witness.after[event + 1]?.us === now.us,
        ),
      ),
  },
  {
    words: rx(`^The request to ${L} has no effect because (it is not the leader)?`),
    holds: ({ was, now }, nodes = '', notLeader) =>
      notLeader === '' || each(nodes, (id) => !believes(was, id) || !believes(now, id)),
  },
  {
    words: rx(
      [
        '^(?:A client|From now on|The parameters change|All held events|An election begins|The run begins)',
        "^(?:The (?:clocks|disks|disk writes) of|[ncs]\\d+'s (?:clock|disk))",
        '^The .* message from [ncs]\\d+ to [ncs]\\d+ (?:is (?:dropped|delayed|duplicated|released)|arrives)',
        'no longer (?:on hold|blocked)|is forced to expire|receives? the command|(?:is|are) now down',
        ...Object.values(MISSED).map(({ sentence }) => `^${sentence}$`),
      ].join('|'),
    ),
    holds: ({ step }) =>
      step === null || step.event.kind === 'command' || step.event.kind === 'timer',
  },
];

export const toldClaims: readonly Claim[] = [...rivals, ...standing, ...ends, ...deeds];
