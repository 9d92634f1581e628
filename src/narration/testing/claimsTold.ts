/** Claims of the general sentences: beats, how things stand, dead ends, commands, single events. For tests only. */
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
const L = `(${NAMES})`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

/** Nobody has told `other` anything since `node` claimed: no message sent then was handled by it. */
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

/** True for a server that knows it does not belong to its cluster. */
const isOutside = ({ role, voters }: Seen): boolean => role === 'outside' && voters !== null;

/** Who is up and of the cluster; those outside count only where nobody else is up. */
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

/** What two rivals are, and why the one that is behind has not stopped. */
const rivals: readonly Claim[] = [
  {
    words: rx(`^Split brain: ${N} and ${N} both lead`),
    holds: ({ now }, a = '', b = '') => seated(now, a) && seated(now, b),
  },
  {
    words: rx(`^Split brain: ${L} all lead or think so`),
    holds: (court, list = '') => lists(list, leaders(court)),
  },
  {
    words: rx(`(n\\d+) and (n\\d+) both lead, because the network is torn`),
    holds: (court, a = '', b = '') => both(court, a, b).every(Boolean),
  },
  {
    words: rx(`both lead, because the way from ${N} to ${N} is cut`),
    holds: (court, a = '', b = '') => both(court, a, b)[0] === true,
  },
  {
    words: rx(`They could talk, but nobody tells ${N} of ${N}`),
    holds: (court, other = '', node = '') =>
      !both(court, node, other)[0] && unheard(court, node, other),
  },
  {
    words: rx(`both lead\\. ${N} is paused and knows nothing`),
    holds: ({ now }, node = '') => nodeIn(now, node).paused,
  },
  {
    words: rx(`^${N} is elected(?: in \\w+ (\\d+))? and tells the others`),
    holds: ({ now }, node = '', term) => believes(now, node, term) && !seated(now, node),
  },
  {
    words: rx(`^${N} has won, and leads once the others know: [^.]*?(?: in \\w+ (\\d+))?\\.`),
    holds: ({ now }, node = '', term) => believes(now, node, term) && !seated(now, node),
  },
  {
    words: rx(`${N} is the leader\\. Its log is missing an entry that ${N} has committed`),
    holds: ({ now }, leader = '', node = '') =>
      nodeIn(now, node).log.length > nodeIn(now, leader).log.length,
  },
  {
    words: rx(`^${N} still believes it leads(?: \\w+ (\\d+))?, but it has lost its majority`),
    holds: ({ now }, node = '', term) => believes(now, node, term) && !seated(now, node),
  },
  {
    words: rx(`${N} leads\\. ${N} is no voter any more and does not know it`),
    holds: ({ now }, leader = '', node = '') =>
      nodeIn(now, leader).voters?.flat().includes(node) === false &&
      nodeIn(now, node).voters?.flat().includes(node) === true,
  },
  {
    words: rx(`${N} is no voter any more and does not know it, so it goes on asking`),
    holds: (court, node = '') =>
      wants(court, node) && court.now.voters?.flat().includes(node) === false,
  },
  {
    words: rx(`${N} is the leader\\. ${N} is (?:a learner|not a member of the cluster)`),
    holds: ({ now }, leader = '', node = '') =>
      nodeIn(now, leader).voters?.flat().includes(node) === false,
  },
  {
    words: rx(`${N} has lost its place in the queue, and has not noticed`),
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
    words: rx(`The disk of ${N} is stuck: that node will stop`),
    holds: ({ now }, node = '') => nodeIn(now, node).disk === 'stuck',
  },
  {
    words: rx(`${N} leads\\. Its disk is stuck: it will stop`),
    holds: ({ now }, node = '') => nodeIn(now, node).disk === 'stuck',
  },
  {
    words: rx(`${N} still believes it leads: its disk is stuck`),
    holds: ({ now }, node = '') => nodeIn(now, node).disk !== 'works',
  },
  {
    words: rx(`^There is no leader because the chosen node, ${N}, is down`),
    holds: ({ now }, node = '') => !nodeIn(now, node).up,
  },
  {
    words: rx(`(?:it is the turn of |(?=\\w+ has given the lead up))${N}`),
    holds: ({ now }, node = '') => nodeIn(now, node).up && !believes(now, node),
  },
  {
    words: rx(`${N} has given the lead up`),
    holds: ({ witness, events }, node = '') =>
      (witness.claimedAt.get(node)?.[0] ?? events) < events,
  },
  { words: rx('nobody really leads'), holds: ({ now }) => now.seats.length === 0 },
  {
    words: rx(`${N} still believes it leads: [^.]*that it lost the lead`),
    holds: ({ now }, node = '') => !seated(now, node),
  },
  {
    words: rx(`The disk of ${N} is stuck, so it answers nobody`),
    holds: ({ now }, node = '') => nodeIn(now, node).disk === 'hangs',
  },
  {
    words: rx('^Nobody leads yet: they are choosing'),
    holds: (court) => leaders(court).length === 0,
  },
  {
    words: rx(`${N} (?:takes the lead|restarts and takes the lead)(?: in \\w+ (\\d+))?[.,]`),
    holds: ({ now, was }, node = '', term) =>
      believes(now, node, term) && !believes(was, node, term),
  },
  {
    words: rx(`${N} leads(?: in \\w+ (\\d+))?(?:\\. |, but|: |; )`),
    holds: ({ now }, node = '', term) => seated(now, node, term),
  },
  {
    words: rx(`${N} (?:still |now )?believes it leads(?! an older)(?: in| too)?(?: \\w+ (\\d+))?`),
    holds: ({ now }, node = '', term) => believes(now, node, term),
  },
  {
    words: rx(`${N} now believes it leads an older`),
    holds: ({ now }, node = '') => believes(now, node),
  },
  {
    words: rx(`(?<! and )${L} (?:both believe they lead|all believe that they lead)`),
    holds: (court, list = '') => lists(list, leaders(court)),
  },
  {
    words: rx(`${N} and ${N} both believe they lead`),
    holds: (court, a = '', b = '') => same([a, b], leaders(court)),
  },
  {
    words: rx(`^(n\\d+) .*?(n\\d+) still believes it leads: it has not heard of \\w+ (\\d+)`),
    holds: (court, node = '', other = '', term) =>
      (nodeIn(court.now, other).term ?? -1) < Number(term) && unheard(court, node, other),
  },
  {
    words: rx(`^(n\\d+) .*?(n\\d+) still believes it leads: it has not heard of n\\d+`),
    holds: (court, node = '', other = '') => unheard(court, node, other),
  },
  {
    words: rx(`^(n\\d+) .*?(n\\d+) still believes.*the network is torn between them`),
    holds: (court, a = '', b = '') => both(court, a, b).every(Boolean),
  },
  {
    words: rx(`the way from ${N} to ${N} is cut\\.`),
    holds: (court, a = '', b = '') => both(court, a, b)[0],
  },
  {
    words: rx(`${N} still believes it leads: it is paused`),
    holds: ({ now }, node = '') => nodeIn(now, node).paused,
  },
  {
    words: rx(`${N} still believes it leads: (n\\d+) has not told it`),
    holds: (court, other = '', node = '') => untold(court, node, other),
  },
  {
    words: rx(`^(n\\d+) .*?(n\\d+) still believes it leads: no server has told it yet`),
    holds: (court, node = '', other = '') => unheard(court, node, other),
  },
  {
    words: rx('it has not heard of [^.,]+ yet'),
    holds: () => true,
  },
];

/** How things stand. */
const standing: readonly Claim[] = [
  {
    words: rx(`${N} .*reaches only (\\d+) of (\\d+) nodes and needs (\\d+)`),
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
    words: rx(`${N} leads[^.]*: a majority has accepted it`),
    holds: (court, node) =>
      court.ids.filter((id) => nodeIn(court.now, id).leader === node).length >= majority(court),
  },
  {
    words: rx(`${N} leads.*everyone( who is up)? agrees`),
    holds: (court, node, up) =>
      live(court).every((id) => nodeIn(court.now, id).leader === node) &&
      (up !== '' ||
        court.ids.every((id) => {
          const seen = nodeIn(court.now, id);
          return seen.up || isOutside(seen);
        })),
  },
  {
    words: rx(`${N} leads.*; (?:only )?${L} (?:does|do) not (?:know it yet|follow it now)`),
    holds: (court, node, list = '') =>
      lists(
        list,
        live(court).filter((id) => nodeIn(court.now, id).leader !== node),
      ),
  },
  {
    words: rx(`${N} leads.*\\. Links are cut, but every candidate still follows it`),
    holds: (court, node) =>
      court.now.cuts.size > 0 && live(court).every((id) => nodeIn(court.now, id).leader === node),
  },
  {
    words: rx(`${N} leads(?: in \\w+ \\d+)?\\. ${L} cannot talk with it\\b`),
    holds: (court, node = '', list = '') =>
      lists(
        list,
        court.ids.filter((id) => nodeIn(court.now, id).up && isCutOff(court, node, id)),
      ),
  },
  {
    words: rx('and (\\d+) of (\\d+) cannot elect another'),
    holds: (court, count, total) =>
      Number(count) < majority(court) && Number(total) === court.ids.length,
  },
  {
    words: rx(`leads\\. ${L} cannot talk with ${L}\\.`),
    holds: (court, list = '', servers = '') =>
      each(list, (id) => each(servers, (server) => isCutOff(court, server, id))),
  },
  {
    words: rx(`${N} .*, but no other node follows it`),
    holds: ({ ids, now }, node) => ids.filter((id) => nodeIn(now, id).leader === node).length === 1,
  },
  {
    words: rx(`${N} leads(?::|, because) (?!it is the only)`),
    holds: ({ now }, node = '') => seated(now, node),
  },
  {
    words: rx(`${N} leads[:,] [^.]* in \\w+ (\\d+)(?:\\.|, but it is paused)`),
    holds: ({ now }, node = '', attempt) => seated(now, node, attempt),
  },
  {
    words: rx(`${N} leads[:,] [^.]*it was the leader when the run began`),
    holds: ({ witness, now }, node = '') =>
      seated(now, node) && witness.after[(witness.claimedAt.get(node)?.at(-1) ?? -2) + 1]?.us === 0,
  },
  {
    words: rx(`${N} leads(?: from the start)?[:,] [^.]*it has the (highest|lowest) ID(?! among)`),
    holds: ({ ids, rank }, node = '', end) =>
      ids.every((id) => (end === 'highest' ? rank(id) <= rank(node) : rank(id) >= rank(node))),
  },
  {
    words: rx(`^${N} leads from the start: `),
    holds: ({ now }, node = '') => seated(now, node) && now.us === 0,
  },
  {
    words: rx(`${N} leads.*but it is paused`),
    holds: ({ now }, node = '') => nodeIn(now, node).paused,
  },
  {
    words: rx(`^${N} .*the others do not know yet`),
    holds: ({ ids, now }, node) => ids.filter((id) => nodeIn(now, id).leader === node).length === 1,
  },
  { words: rx('it is the only node'), holds: ({ ids }) => ids.length === 1 },
  {
    words: rx('Nobody leads|^There is no (?:leader|master)'),
    holds: (court) => leaders(court).length === 0,
  },
  {
    words: rx(`Nobody leads: ${L} wants? to`),
    holds: (court, list = '') => each(list, (id) => wants(court, id)),
  },
  {
    words: rx('nobody has asked to'),
    holds: (court) => !court.ids.some((id) => wants(court, id)),
  },
  {
    words: rx(`but ${L} takes? ${N} for the leader`),
    holds: ({ now }, list = '', whom = '') => each(list, (id) => nodeIn(now, id).leader === whom),
  },
  {
    words: rx(`Nobody leads: ${N} is down, but ${L} (?:has|have) not noticed yet`),
    holds: ({ now }, node = '', list = '') =>
      !nodeIn(now, node).up && each(list, (id) => nodeIn(now, id).leader === node),
  },
  {
    words: rx(`some nodes still follow ${L}`),
    holds: (court, list = '') =>
      each(list, (id) => live(court).some((one) => nodeIn(court.now, one).leader === id)),
  },
  {
    words: rx(`${N} leads, but cannot reach ${L}\\.`),
    holds: (court, node = '', list = '') =>
      seated(court.now, node) &&
      each(list, (id) => !nodeIn(court.now, id).up || both(court, node, id).some((isCut) => isCut)),
  },
  {
    words: rx(`(?:lease|session) of ${N} runs for another`),
    holds: (court) => leaders(court).length === 0,
  },
  {
    words: rx(`Nobody leads: ${N} is down, but its \\w+ runs for another`),
    holds: (court, node = '') => !nodeIn(court.now, node).up && leaders(court).length === 0,
  },
  { words: rx('Nobody gets the lock'), holds: (court) => leaders(court).length === 0 },
  {
    words: rx(`${N} has (\\d+)(?: of (?:the )?(\\d+)(?: votes it needs|[,.])|[,.])`),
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
    words: rx('Nobody leads yet: (\\d+) votes are needed, but'),
    holds: (court, needed) =>
      leaders(court).length === 0 &&
      live(court)
        .filter((id) => wants(court, id))
        .every((id) => groupFor(court, id, needed) !== undefined),
  },
  {
    words: rx(`${N} has [^.]*\\. Its questions do not reach ${L}\\.`),
    holds: (court, node = '', list = '') => each(list, (id) => both(court, node, id)[0]),
  },
  {
    words: rx(`${N} has [^.]*\\. Its questions reach ${L}, but the answers do not get back`),
    holds: (court, node = '', list = '') =>
      each(list, (id) => both(court, node, id).join() === 'false,true'),
  },
  {
    words: rx(`If ${N} hears of none for another`),
    holds: ({ now }, node = '') => nodeIn(now, node).up && nodeIn(now, node).leader === null,
  },
  {
    words: rx(`Nobody leads: ${N}, which makes the leader, has just started and is not ready`),
    holds: ({ now }, node = '') =>
      nodeIn(now, node).up &&
      nodeIn(now, node).role === 'storeFollower' &&
      [...now.nodes.keys()].filter((id) => id.startsWith('s')).join() === node,
  },
  {
    words: rx(`If ${N} hears of no leader`),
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
    words: rx(`^Nobody leads: ${N} is first in the queue, but it is paused`),
    holds: ({ now }, node = '') => nodeIn(now, node).paused && !seated(now, node),
  },
  {
    words: rx(
      `^Nobody leads: the lease of ${N} runs .*, and ${N}, the next in the queue, is paused`,
    ),
    holds: ({ now }, of = '', next = '') => !seated(now, of) && nodeIn(now, next).paused,
  },
  { words: rx('Every node is down'), holds: (court) => live(court).length === 0 },
];

/** Where the cluster is stuck. */
const ends: readonly Claim[] = [
  {
    words: rx('Too few of the nodes that have a vote are (up|awake)'),
    holds: ({ now }, what) =>
      (now.voters ?? []).some((group) => {
        const able = group.filter(
          (id) => nodeIn(now, id).up && (what === 'up' || !nodeIn(now, id).paused),
        );
        return able.length * 2 <= group.length;
      }),
  },
  {
    words: rx('The network is torn between the nodes that have a vote'),
    holds: ({ now }) => now.voters !== null && now.cuts.size > 0,
  },
  {
    words: rx(`${N} no longer reaches a majority of those who decide`),
    holds: ({ was, now }, node = '') => seated(was, node) && !seated(now, node),
  },
  {
    words: rx('All (\\d+) (?:nodes that could lead|servers) are down'),
    holds: ({ now }, count) =>
      [...now.nodes.keys()].filter((id) => !nodeIn(now, id).up).length >= Number(count),
  },
  {
    words: rx('Only (\\d+) of (\\d+) nodes (?:is|are) (up|awake) and (\\d+) must agree'),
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
    words: rx(`Down: ${L}\\.`),
    holds: ({ now }, list = '') => each(list, (id) => !nodeIn(now, id).up),
  },
  {
    words: rx(`Not awake: ${L}\\.`),
    holds: ({ now }, list = '') =>
      each(list, (id) => !nodeIn(now, id).up || nodeIn(now, id).paused),
  },
  {
    words: rx(`^${N} is (down: without it|paused: until it goes on) nobody can be made leader`),
    holds: ({ now }, node = '', what = '') =>
      what.startsWith('down') ? !nodeIn(now, node).up : nodeIn(now, node).paused,
  },
  {
    words: rx('Only (\\d+) of (\\d+) servers (?:is|are) up and (\\d+) must agree'),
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
    words: rx('(?:torn between the servers|that is up reaches a server)'),
    holds: ({ now }) => now.cuts.size > 0,
  },
  {
    words: rx('(?:nobody|Nobody) can be made leader'),
    holds: ({ now }) => now.seats.length === 0,
  },
  { words: rx('and messages of some types are blocked'), holds: () => true },
  {
    words: rx('nobody can be elected'),
    holds: ({ now }) => now.seats.length === 0,
  },
  { words: rx('can decide nothing'), holds: ({ now }) => now.seats.length === 0 },
  {
    words: rx('no part has the (\\d+) of \\d+ nodes that are needed'),
    holds: (court, needed) => live(court).every((id) => reach(court, id) < Number(needed)),
  },
  {
    words: rx('Every node that is up is paused'),
    holds: (court) => live(court).every((id) => nodeIn(court.now, id).paused),
  },
  {
    words: rx('After (\\d+) tries nobody has been elected'),
    holds: ({ now, witness, events }, count) =>
      now.seats.length === 0 &&
      witness.attempts.filter(({ event }) => event < events).length >= Number(count),
  },
  { words: rx('and links are cut'), holds: ({ now }) => now.cuts.size > 0 },
  {
    words: rx(`^${N} is the leader, but the ring is partitioned`),
    holds: ({ now }, node = '') => now.cuts.size > 0 && seated(now, node),
  },
  {
    words: rx(`^The network is torn\\. ${N} leads`),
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
    words: rx('Nothing (?:is left to|more) happen|The scenario is over|The run was stopped'),
    holds: () => true,
  },
];

/** What commands did. */
const deeds: readonly Claim[] = [
  {
    words: rx(
      `^${L}(?:, the leader(?: of \\w+ (\\d+))?,|, which believed it led,)? (?:crash(?:es)?|loses? power)`,
    ),
    holds: ({ was, now }, list = '') =>
      each(list, (id) => nodeIn(was, id).up && !nodeIn(now, id).up),
  },
  {
    words: rx(`^${N}, the leader(?: of \\w+ (\\d+))?,`),
    holds: ({ was }, node = '', term) => seated(was, node, term),
  },
  {
    words: rx(`^${N}, which believed it led`),
    holds: ({ was }, node = '') => believes(was, node) && !seated(was, node),
  },
  {
    words: rx(`${N} has no majority left`),
    holds: (court, node = '') =>
      seated(court.was, node) && !seated(court.now, node) && reach(court, node) < majority(court),
  },
  {
    words: rx(`^${L} restarts?(?! and takes)`),
    holds: ({ was, now }, list = '') =>
      each(list, (id) => (!nodeIn(was, id).up && nodeIn(now, id).up) || nodeIn(was, id).up),
  },
  {
    words: rx(`^${L} (?:is|are) paused`),
    holds: ({ now }, list = '') => each(list, (id) => nodeIn(now, id).paused),
  },
  {
    words: rx(`^${L} (?:goes|go) on after`),
    holds: ({ was, now }, list = '') =>
      each(list, (id) => nodeIn(was, id).paused && !nodeIn(now, id).paused),
  },
  {
    words: rx('The network is split: ([^.]+)\\.(?: Every side still reaches ([^.]+)\\.)?'),
    holds: ({ now }, groups = '', between = '') =>
      `${groups}${between}`.includes('…') ||
      groups
        .split(/ on (?:one side|the other)(?:, |$)| \| /)
        .filter(Boolean)
        .every((group) => {
          const [first = ''] = group.split(', ');
          const near = [...now.nodes.keys()].filter(
            (id) => !now.cuts.has(`${first}>${id}`) && !now.cuts.has(`${id}>${first}`),
          );
          return same([...group.split(', '), ...between.split(', ').filter(Boolean)], near);
        }),
  },
  { words: rx('The network is whole again'), holds: ({ now }) => now.cuts.size === 0 },
  {
    words: rx(`The link between ${N} and ${N} is (cut|joined)`),
    holds: (court, a = '', b = '', what) =>
      both(court, a, b).every((isCut) => isCut === (what === 'cut')),
  },
  {
    words: rx(`The way from ${N} to ${N} is (cut|joined)`),
    holds: (court, a = '', b = '', what) => both(court, a, b)[0] === (what === 'cut'),
  },
  {
    words: rx(`^${L} can no longer talk with ${L}`),
    holds: (court, from = '', to = '') =>
      each(from, (a) => each(to, (b) => both(court, a, b).every(Boolean))),
  },
  {
    words: rx(`Links between ${L} are (cut|joined)`),
    holds: ({ now, was }, list = '', what) =>
      what === 'cut' ? now.cuts.size > 0 : now.cuts.size < was.cuts.size && list !== '',
  },
  {
    words: rx(`${N} no longer leads(?: \\w+ (\\d+))?`),
    holds: ({ was, now }, node = '', term) => seated(was, node, term) && !seated(now, node, term),
  },
  {
    words: rx(`${N} no longer leads.* does not know it yet`),
    holds: ({ now }, node = '') => believes(now, node),
  },
  {
    words: rx(`${N} no longer believes that it leads`),
    holds: ({ was, now }, node = '') =>
      believes(was, node) && !believes(now, node) && nodeIn(now, node).up,
  },
  {
    words: rx(`${N} has lost its leader`),
    holds: ({ was, now }, node = '') => nodeIn(was, node).leader !== nodeIn(now, node).leader,
  },
  {
    words: rx(`^${L} (?:is|are) made to suspect`),
    holds: ({ now }, list = '') => each(list, (id) => nodeIn(now, id).up),
  },
  {
    words: rx(`${N} (?:.*starts an election(?: in \\w+ (\\d+))?|wants to lead)`),
    holds: ({ witness, events }, node, key) =>
      witness.attempts.some(
        (one) => one.node === node && one.event < events && (key === '' || one.key === Number(key)),
      ),
  },
  {
    words: rx(`${L} start elections at the same instant`),
    holds: ({ witness, now }, list = '') =>
      each(list, (id) =>
        witness.attempts.some(
          ({ event, node }) => node === id && witness.after[event + 1]?.us === now.us,
        ),
      ),
  },
  {
    words: rx(`^${L} does not carry out the request: (it is not the leader)?`),
    holds: ({ was, now }, nodes = '', notLeader) =>
      notLeader === '' || each(nodes, (id) => !believes(was, id) || !believes(now, id)),
  },
  {
    words: rx(
      '^(?:A command|A client|A node was|The message that|What was chosen|Something was|From now on|Set from now|The clocks? of|The disks? of|The disk writes?|“[^”]+” from [ncs]\\d+ to [ncs]\\d+ (?:is (?:thrown|delayed|sent|chosen)|arrives)|The .* of (?:each of )?[ncs]\\d|Nothing is held|A message was|An election begins|The run begins|[ncs]\\d+ is told by hand|.* messages are delivered again|[ncs][\\d, ncs]+ are (?:told|down))',
    ),
    holds: ({ step }) =>
      step === null || step.event.kind === 'command' || step.event.kind === 'timer',
  },
];

export const toldClaims: readonly Claim[] = [...rivals, ...standing, ...ends, ...deeds];
