/**
 * Who really leads, with whose votes, and what keeps them apart: counted from beliefs, links and messages of
 * the replayed run. What the picture calls a crown, a vote or a refusal is held against this.
 */
import type {
  Algorithm,
  AnyMessage,
  NodeId,
  NodeView,
  Step,
  WorldView,
} from '../../../src/engine/protocol';

/**
 * What a crown means. `leads`: seated. `split`: seated beside another who can decide as well. `elected`: it has
 * won, and those who can hear it know of nothing newer. `claims`: it thinks so.
 */
export type Crown = 'leads' | 'split' | 'elected' | 'claims';

export interface Standing {
  readonly mandate: Algorithm['mandate'];
  readonly algorithm: string;
  /** Of every node that is up and believes that it leads. */
  readonly crowns: ReadonlyMap<NodeId, Crown>;
  /** Whose role is that of a leader: in Consul one may read its own old name in the key and stand by. */
  readonly leading: ReadonlySet<NodeId>;
  /** Who asks for the lead now, or has asked and waits for an answer. Includes a service's servers. */
  readonly asking: readonly NodeId[];
  /** `3/5`: believers in its reach, and how many it needs; for each that believes that it leads. */
  readonly backers: ReadonlyMap<NodeId, string>;
  /** Answers counted by a node that asks: `n1 yes`, in the order of the voters; and how many win. */
  readonly ballots: ReadonlyMap<
    NodeId,
    { readonly votes: readonly string[]; readonly wins: number }
  >;
  /** Live candidates that believe something else than more than half of those on their side of a cut do. */
  readonly odd: ReadonlySet<NodeId>;
  /** Directed links that are cut: `n1>n2`. */
  readonly cuts: ReadonlySet<string>;
  /** Of a ring: whom each node sends to. */
  readonly order: readonly NodeId[];
}

/** `hasLed`: true of a node that has been seated in this attempt before. */
export function standingOf(
  algorithm: Algorithm,
  world: WorldView,
  hasLed: (node: NodeId, attempt: number | null) => boolean,
): Standing {
  const { mandate, face } = algorithm;
  const candidates = world.candidates.map((id) => world.node(id));
  const live = candidates.filter(({ up }) => up);
  const leaders = live.filter(({ id, belief }) => belief.leader === id);
  const near = (id: NodeId): readonly NodeView[] =>
    live.filter((one) => one.id === id || (world.linked(id, one.id) && world.linked(one.id, id)));
  const majority = Math.floor(candidates.length / 2) + 1;
  const backers = new Map(
    leaders.map(({ id }) => {
      const reached = near(id);
      const have = reached.filter(({ belief }) => belief.leader === id).length;
      return [id, `${have}/${mandate === 'majority' ? majority : reached.length}`];
    }),
  );
  const crownOf = ({ id, belief }: NodeView): Crown => {
    if (world.seats.some(({ node }) => node === id)) {
      const isBehind = world.seats.some(({ attempt }) => attempt > (belief.attempt ?? 0));
      if (mandate === 'majority' && isBehind) return 'claims';
      return mandate === 'component' && world.seats.length > 1 ? 'split' : 'leads';
    }
    const reached = near(id);
    const isEnough =
      mandate !== 'majority' || (reached.length >= majority && !hasLed(id, belief.attempt));
    const isNewest = reached.every(
      (one) => one.belief.leader === id || (one.belief.attempt ?? -1) < (belief.attempt ?? 0),
    );
    return mandate !== 'granted' && isEnough && isNewest ? 'elected' : 'claims';
  };
  const isOdd = ({ id, belief }: NodeView): boolean => {
    const side = sideOf(world, live, id);
    const common = side.find(
      (one) =>
        2 * side.filter((other) => other.belief.leader === one.belief.leader).length > side.length,
    );
    const usual = common?.belief.leader ?? null;
    return usual !== null && belief.leader !== usual;
  };
  return {
    mandate,
    algorithm: algorithm.id,
    crowns: new Map(leaders.map((node) => [node.id, crownOf(node)])),
    leading: new Set(
      live.filter(({ role }) => face.roles[role]?.glyph === 'crown').map(({ id }) => id),
    ),
    asking: world.ids
      .map((id) => world.node(id))
      .filter(({ up, role }) => up && ['hand', 'electing'].includes(face.roles[role]?.glyph ?? ''))
      .map(({ id }) => id),
    backers,
    ballots: ballotsOf(algorithm, world),
    odd: new Set(live.filter(isOdd).map(({ id }) => id)),
    cuts: cutsOf(world),
    order: face.ring?.order?.(world) ?? world.candidates,
  };
}

/** Whoever of these can still be reached from a node, through others that may be down. */
function sideOf(
  { candidates, linked }: WorldView,
  live: readonly NodeView[],
  id: NodeId,
): readonly NodeView[] {
  const side = new Set([id]);
  for (const from of side) {
    for (const to of candidates) if (linked(from, to) && linked(to, from)) side.add(to);
  }
  return live.filter((one) => side.has(one.id));
}

function ballotsOf({ face }: Algorithm, world: WorldView): Standing['ballots'] {
  const ballots = new Map<NodeId, { readonly votes: readonly string[]; readonly wins: number }>();
  for (const id of world.ids) {
    const { up, state } = world.node(id);
    const ring = up ? face.ornaments(state, world, id).find(({ kind }) => kind === 'voters') : null;
    if (ring?.kind !== 'voters') continue;
    const votes = ring.voters.map(({ node, vote }) => `${node} ${vote}`);
    ballots.set(id, { votes, wins: ring.notch });
  }
  return ballots;
}

function cutsOf({ ids, linked }: WorldView): ReadonlySet<string> {
  const cuts = new Set<string>();
  for (const from of ids) {
    for (const to of ids) if (from !== to && !linked(from, to)) cuts.add(`${from}>${to}`);
  }
  return cuts;
}

/**
 * What an answer comes to, by its content alone; null: it is no answer. Whoever is told a vote may find that it is like
 * its own, or not.
 */
export function answerOf(message: AnyMessage): 'yes' | 'no' | 'either' | null {
  const type = bare(message);
  if (type === 'NOTIFICATION') return 'either';
  if (refuses(message)) return 'no';
  const said = message['granted'] ?? message['success'] ?? message['done'];
  return said === true || AGREEING.has(type) ? 'yes' : null;
}

/** What a protocol inside another says bears its name: `fle/CLOSE`. */
const bare = ({ type }: AnyMessage): string => type.slice(type.indexOf('/') + 1);

/** True if it turns down what was asked, or ends a connection: by its content, not by how it is drawn. */
export function refuses(message: AnyMessage): boolean {
  const type = bare(message);
  if ([message['granted'], message['success'], message['done']].includes(false)) return true;
  if (type === 'PrepareReply') {
    // An acceptor whose lease runs for somebody else is not open.
    const isOwn = Number(message['accepted']) % PLACES === Number(message['b']) % PLACES;
    return message['owner'] !== null && !isOwn;
  }
  const field = EMPTY[type];
  return REFUSING.has(type) || (field !== undefined && !message[field]);
}

/** A ballot of PaxosLease ends in the place of its proposer, a number below this. */
const PLACES = 64;
const REFUSING: ReadonlySet<string> = new Set([
  'Nack',
  'NotLeader',
  'Redirect',
  'WRONG_EPOCH',
  'SESSION_EXPIRED',
  'Closed',
  'Gone',
  'CLOSE',
]);
/** Answers that refuse by leaving out what was asked for: null, 0 or false. */
const EMPTY: { readonly [type: string]: string } = {
  MASTER: 'master',
  LOCK: 'generation',
  ConnectReply: 'session',
  LeaseKeepAliveReply: 'ttl',
  CampaignReply: 'rev',
  RangeReply: 'mine',
  AreYouNormalReply: 'normal',
};
const AGREEING: ReadonlySet<string> = new Set([
  'Promise',
  'Accepted',
  'PrepareReply',
  'ProposeReply',
  'HaltReply',
  'FOLLOWERINFO',
  'ACKEPOCH',
  'ACK',
]);

/** Answers as they came in: whoever paints a vote must have heard it. */
export class Answers {
  /** Event, sender and receiver of each; and each event in which a node began to ask. */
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
    const says = message === null || after === null ? null : answerOf(message);
    if (says !== null) this.heard.push({ event: event.number, way: `${from}>${node}`, says });
    if (effects.some((effect) => effect.do === 'attempt')) {
      this.asked.push({ event: event.number, node });
    }
  }

  /** True if this node had such an answer after so many events, since it last began to ask. */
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
