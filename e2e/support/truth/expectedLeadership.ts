/**
 * Computes the expected leaders, votes and cut links from a replay of the run. Tests compare the
 * leaders, votes and rejections that the page draws with these values.
 */
import type {
  Algorithm,
  AnyMessage,
  NodeId,
  NodeView,
  Step,
  WorldView,
} from '../../../src/engine/protocol';
import { electsOnlyOnce } from '../../../src/lib/electsOnlyOnce';
import { findDistances, hasEdge, listReachableNodes } from '../../../src/lib/graphs/graphSearch';
import type { ClusterStatus } from '../../../src/measure/clusterStatus';
import { computeReferenceStatus } from '../../../src/measure/testing/referenceStatus';

/**
 * The status of a node that believes it is the leader. `leads`: it can act, and is working or
 * established. `split`: it is one of several active leaders. `elected`: it has won, its announcement
 * is in flight, and no reachable node knows of a newer election. `claims`: none of these apply.
 */
export type LeaderStatus = 'leads' | 'split' | 'elected' | 'claims';

export interface ExpectedLeadership {
  readonly status: ClusterStatus;
  /** What the page calls the working leader. */
  readonly leaderWord: 'Leader' | 'Primary';
  readonly algorithm: string;
  /** The status of every running node that believes it is the leader. */
  readonly crowns: ReadonlyMap<NodeId, LeaderStatus>;
  /**
   * The nodes whose role is leader. A Consul node on standby is excluded, even if it reads its own
   * name from the leader key.
   */
  readonly leading: ReadonlySet<NodeId>;
  /**
   * The nodes that are trying to become leader or are waiting for replies. A coordination service's
   * servers are included.
   */
  readonly asking: readonly NodeId[];
  /**
   * For each node that believes it is the leader, the number of reachable supporters and the number
   * needed, such as `3 of 5`.
   */
  readonly backers: ReadonlyMap<NodeId, string>;
  /** Each candidate's votes, or each leader's supporters, as a share of all voters. */
  readonly shares: ReadonlyMap<NodeId, string>;
  /**
   * Each candidate's counted votes in voter order, such as `n1 yes`, and the number needed to win.
   */
  readonly ballots: ReadonlyMap<
    NodeId,
    { readonly votes: readonly string[]; readonly wins: number }
  >;
  /**
   * The running candidates that follow a different leader than the majority on their side of a
   * partition.
   */
  readonly odd: ReadonlySet<NodeId>;
  /** The network links that are down, one entry per direction, such as `n1>n2`. */
  readonly cuts: ReadonlySet<string>;
  /** The graph, or nothing if the nodes form a full mesh. */
  readonly topology: WorldView['topology'];
  /** The order of the nodes in a ring. */
  readonly order: readonly NodeId[];
}

interface Support {
  readonly have: number;
  readonly need: number;
  readonly total: number;
}

export function hasSolidCrown(
  algorithm: Algorithm,
  world: WorldView,
  status: ClusterStatus,
  id: NodeId,
): boolean {
  const master = algorithm.authority(world)?.leader ?? null;
  const claims = algorithm.listLockClaims?.(world, master);
  if (claims) {
    const claim = claims.find(({ node }) => node === id);
    if (!claim || world.node(id).role !== 'primary' || status.stale.includes(id)) return false;
    return claim.isGranted || master === null || status.conflicting.includes(id);
  }
  const leaders = [
    status.working,
    ...status.conflicting,
    ...world.leaderships.map(({ node }) => node),
  ];
  return world.node(id).candidate && leaders.includes(id) && !status.stale.includes(id);
}

/**
 * Computes the expected leaders, votes and cut links. `hasLed` tells whether a node was already an
 * established leader in the same term or ballot, and `isAnnouncing` whether the news of its win is
 * in flight.
 */
export function computeExpectedLeadership(
  algorithm: Algorithm,
  world: WorldView,
  hasLed: (node: NodeId, attempt: number | null) => boolean,
  isAnnouncing: (node: NodeId) => boolean,
): ExpectedLeadership {
  const { leadershipRule, presentation } = algorithm;
  const status = computeReferenceStatus({ algorithm, world });
  const candidates = world.candidates.map((id) => world.node(id));
  const live = candidates.filter(({ up }) => up);
  const leaders = live.filter(({ id, belief }) => belief.leader === id);
  const getReachable = (id: NodeId): readonly NodeView[] =>
    listReachableNodes(world, id).flatMap((one) => live.filter((node) => node.id === one));
  /** Counts `nodes` in the leader's set of voters in which they are furthest from a quorum. */
  const countQuorum = (id: NodeId, nodes: readonly NodeView[]): Support => {
    const groups = algorithm.voters?.(world, id) ?? [world.candidates];
    return groups
      .map((voters) => ({
        have: nodes.filter((one) => voters.includes(one.id)).length,
        need: Math.floor(voters.length / 2) + 1,
        total: voters.length,
      }))
      .reduce((worst, one) => (one.need - one.have > worst.need - worst.have ? one : worst));
  };
  const listSupport = (outOf: 'need' | 'total'): (readonly [NodeId, string])[] =>
    leaders.map(({ id }) => {
      const reached = getReachable(id);
      const followers = reached.filter(({ belief }) => belief.leader === id);
      if (leadershipRule !== 'majority') return [id, `${followers.length} of ${reached.length}`];
      const support = countQuorum(id, followers);
      return [id, `${support.have} of ${support[outOf]}`];
    });
  const ballots = getBallots(algorithm, world);
  const shares = new Map(listSupport('total'));
  for (const [id, { votes }] of ballots)
    shares.set(id, `${votes.filter((vote) => vote.endsWith(' yes')).length} of ${votes.length}`);
  const getLeaderStatus = ({ id, belief }: NodeView): LeaderStatus => {
    if (hasSolidCrown(algorithm, world, status, id))
      return status.conflicting.includes(id) ? 'split' : 'leads';
    if (status.stale.includes(id)) return 'claims';
    if (leadershipRule === 'granted' || !isAnnouncing(id)) return 'claims';
    if (electsOnlyOnce(algorithm) && leaders.length > 1) return 'claims';
    const reached = getReachable(id);
    const { have, need } = countQuorum(id, reached);
    const isEnough = leadershipRule !== 'majority' || (have >= need && !hasLed(id, belief.attempt));
    const isNewest = reached.every(
      (one) =>
        one.belief.leader === id ||
        (one.belief.leader === null && one.belief.attempt === belief.attempt) ||
        (one.belief.attempt ?? -1) < (belief.attempt ?? 0),
    );
    return isEnough && isNewest ? 'elected' : 'claims';
  };
  const isDissenting = ({ id, belief }: NodeView): boolean => {
    const side = getPartitionSide(world, live, id);
    const common = side.find(
      (one) =>
        2 * side.filter((other) => other.belief.leader === one.belief.leader).length > side.length,
    );
    const usual = common?.belief.leader ?? null;
    return usual !== null && belief.leader !== usual;
  };
  const hasLock = Boolean(algorithm.listLockClaims?.(world, null));
  const leading = world.ids
    .map((id) => world.node(id))
    .filter(({ up, role }) => up && presentation.roles[role]?.glyph === 'crown');
  return {
    status,
    leaderWord: hasLock ? 'Primary' : 'Leader',
    algorithm: algorithm.id,
    crowns: new Map((hasLock ? leading : leaders).map((node) => [node.id, getLeaderStatus(node)])),
    leading: new Set(leading.map(({ id }) => id)),
    asking: world.ids
      .map((id) => world.node(id))
      .filter(
        ({ up, role }) =>
          up && ['hand', 'electing'].includes(presentation.roles[role]?.glyph ?? ''),
      )
      .map(({ id }) => id),
    backers: new Map(listSupport('need')),
    shares,
    ballots,
    odd: new Set(live.filter(isDissenting).map(({ id }) => id)),
    cuts: getCutLinks(world),
    topology: world.topology,
    order: presentation.ring?.order?.(world) ?? world.candidates,
  };
}

/** Returns the running nodes that are connected to `id`, possibly through crashed nodes. */
function getPartitionSide(
  { candidates, linked, topology }: WorldView,
  live: readonly NodeView[],
  id: NodeId,
): readonly NodeView[] {
  const side = findDistances(id, (from) =>
    candidates.filter((to) => hasEdge(topology, from, to) && linked(from, to) && linked(to, from)),
  );
  return live.filter((one) => side.has(one.id));
}

function getBallots({ presentation }: Algorithm, world: WorldView): ExpectedLeadership['ballots'] {
  const ballots = new Map<NodeId, { readonly votes: readonly string[]; readonly wins: number }>();
  for (const id of world.ids) {
    const { up, state } = world.node(id);
    const ring = up
      ? presentation.decorations(state, world, id).find(({ kind }) => kind === 'voters')
      : null;
    if (ring?.kind !== 'voters') continue;
    const votes = ring.voters.map(({ node, vote }) => `${node} ${vote}`);
    ballots.set(id, { votes, wins: ring.notch });
  }
  return ballots;
}

function getCutLinks({ ids, linked }: WorldView): ReadonlySet<string> {
  const cuts = new Set<string>();
  for (const from of ids) {
    for (const to of ids) if (from !== to && !linked(from, to)) cuts.add(`${from}>${to}`);
  }
  return cuts;
}

/**
 * Returns whether a reply grants or refuses a vote, or null if the message is not a reply. A
 * message that announces the sender's vote gives `either`, because the receiver may or may not
 * agree.
 */
function classifyVoteReply(message: AnyMessage): 'yes' | 'no' | 'either' | null {
  const type = getBaseType(message);
  if (type === 'NOTIFICATION') return 'either';
  if (isRejectionMessage(message)) return 'no';
  const result = message['granted'] ?? message['success'] ?? message['done'];
  return result === true || ACCEPTANCE_TYPES.has(type) ? 'yes' : null;
}

/** Strips the prefix of an embedded protocol, as in `fle/CLOSE`. */
const getBaseType = ({ type }: AnyMessage): string => type.slice(type.indexOf('/') + 1);

/**
 * True if the message rejects a request or closes a connection. Only the message's fields are used,
 * not how it is drawn.
 */
export function isRejectionMessage(message: AnyMessage): boolean {
  const type = getBaseType(message);
  if ([message['granted'], message['success'], message['done']].includes(false)) return true;
  if (type === 'PrepareReply') {
    // An acceptor rejects the request while it holds a lease for another proposer.
    const isOwn =
      Number(message['accepted']) % BALLOT_MODULUS === Number(message['b']) % BALLOT_MODULUS;
    return message['owner'] !== null && !isOwn;
  }
  const field = REJECTION_FIELDS[type];
  return REJECTION_TYPES.has(type) || (field !== undefined && !message[field]);
}

/** A PaxosLease ballot modulo this number is its proposer's index. */
const BALLOT_MODULUS = 64;
const REJECTION_TYPES: ReadonlySet<string> = new Set([
  'Nack',
  'NACK',
  'NotLeader',
  'Redirect',
  'WRONG_EPOCH',
  'SESSION_EXPIRED',
  'Closed',
  'Gone',
  'CLOSE',
]);
/**
 * Maps a reply type to the field that indicates success. The reply is a rejection if that field is
 * null, 0 or false.
 */
const REJECTION_FIELDS: { readonly [type: string]: string } = {
  MASTER: 'master',
  LOCK: 'generation',
  ConnectReply: 'session',
  LeaseKeepAliveReply: 'ttl',
  CampaignReply: 'rev',
  RangeReply: 'mine',
  AreYouNormalReply: 'normal',
};
const ACCEPTANCE_TYPES: ReadonlySet<string> = new Set([
  'Promise',
  'Accepted',
  'PrepareReply',
  'ProposeReply',
  'HaltReply',
  'FOLLOWERINFO',
  'RENEW_ACK',
  'ACKEPOCH',
  'ACK',
]);

/** Chubby's master counts again in each renewal. Its first round only announces the win. */
const startsCount = (effect: Step['effects'][number]): boolean =>
  effect.do === 'attempt' ||
  (effect.do === 'send' &&
    getBaseType(effect.message) === 'RENEW' &&
    Number(effect.message['round']) > 1);

/**
 * Records the replies that each node received, to check that every drawn vote has actually arrived.
 */
export class ReceivedVoteLog {
  /**
   * One entry per received reply, with its event number, its network link and whether it was a yes
   * or a no.
   */
  private readonly heard: {
    readonly event: number;
    readonly way: string;
    readonly says: 'yes' | 'no' | 'either';
  }[] = [];
  private readonly asked: { readonly event: number; readonly node: NodeId }[] = [];
  private seen = -1;

  see({ event, message, from, node, after, effects }: Step): void {
    if (event.number <= this.seen || node === null) return;
    this.seen = event.number;
    const says = message === null || after === null ? null : classifyVoteReply(message);
    if (says !== null) this.heard.push({ event: event.number, way: `${from}>${node}`, says });
    if (effects.some(startsCount)) this.asked.push({ event: event.number, node });
  }

  /**
   * True if `node` received this reply from `voter` between the start of its latest election
   * attempt or renewal and event number `events`.
   */
  has(events: number, voter: NodeId, node: NodeId, says: 'yes' | 'no'): boolean {
    const began = this.asked.findLast((one) => one.node === node && one.event < events);
    const way = `${voter}>${node}`;
    return this.heard.some(
      (one) =>
        one.way === way &&
        (one.says === says || one.says === 'either') &&
        one.event < events &&
        one.event >= (began?.event ?? 0),
    );
  }
}
