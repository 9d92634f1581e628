/**
 * States of a run that last for a duration: having a leader, having none, split brain and loss of a
 * majority. Each yields a list of time ranges, computed from the same records as the summary.
 */
import type { Fact, LinkName, Micros, NodeId } from '../engine/protocol';
import type { Lasting } from '../scenario/types';
import { RIVALS } from './instants';
import { leaderlessSpans } from './leaderless';
import type { Span } from './leaderless';
import type { RunView } from './types';

/** The run data needed to find lasting states. */
export type Held = Pick<RunView, 'algorithm' | 'facts' | 'reigns' | 'selfBeliefs' | 'world'>;

interface OneOf {
  readonly node: NodeId;
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/**
 * Returns the time ranges covered by at least `minNodes` distinct nodes, including one of `named`
 * unless that is null. Adjacent ranges of the same node count as continuous.
 */
function heldBy(
  all: readonly OneOf[],
  least: number,
  named: readonly NodeId[] | null,
): readonly Span[] {
  const edges = all
    .filter(({ fromUs, toUs }) => fromUs < toUs)
    .flatMap(({ node, fromUs, toUs }) => [
      { node, us: fromUs, change: 1 },
      { node, us: toUs, change: -1 },
    ]);
  edges.sort((a, b) => a.us - b.us);
  const holders = new Map<NodeId, number>();
  const spans: Span[] = [];
  let sinceUs: Micros | null = null;
  for (let at = 0; at < edges.length;) {
    const { us } = edges[at] as (typeof edges)[number];
    for (let edge = edges[at]; edge?.us === us; edge = edges[++at]) {
      const times = (holders.get(edge.node) ?? 0) + edge.change;
      if (times === 0) holders.delete(edge.node);
      else holders.set(edge.node, times);
    }
    const isMet =
      holders.size >= least && (named === null || named.some((node) => holders.has(node)));
    if (isMet) sinceUs ??= us;
    else if (sinceUs !== null) {
      spans.push({ fromUs: sinceUs, toUs: us });
      sinceUs = null;
    }
  }
  return spans;
}

/**
 * Returns the largest number of these nodes that have two-way links to a single one of them,
 * including that node.
 */
function connected(nodes: readonly NodeId[], cuts: ReadonlySet<LinkName>): number {
  let most = 0;
  for (const middle of nodes) {
    const near = nodes.filter(
      (node) =>
        node === middle || !(cuts.has(`${middle}>${node}`) || cuts.has(`${node}>${middle}`)),
    );
    most = Math.max(most, near.length);
  }
  return most;
}

/**
 * Returns the nodes that form a quorum: the candidates, or the store's replicas if the algorithm
 * uses a store.
 */
function votersOf({ algorithm, world }: Held): readonly NodeId[] {
  if (algorithm.storeLeader === undefined) return world.candidates;
  // A workload's own nodes host only the `app` layer.
  const isReplica = (kind: string): boolean =>
    kind !== algorithm.candidates &&
    algorithm.kinds[kind]?.order.some((part) => part !== 'app') === true;
  return world.ids.filter((id) => isReplica(world.node(id).kind));
}

/**
 * Returns the time ranges in which no voter can reach a majority of voters that are up and not
 * paused.
 */
function withoutMajority(run: Held, endUs: Micros): readonly Span[] {
  const { facts } = run;
  const voters = votersOf(run);
  const need = (voters.length >> 1) + 1;
  const down = new Set<NodeId>();
  const asleep = new Set<NodeId>();
  let cuts: ReadonlySet<LinkName> = new Set();
  const spans: Span[] = [];
  let sinceUs: Micros | null = null;
  const take = (fact: Fact): void => {
    if (fact.fact === 'crashed') down.add(fact.node);
    else if (fact.fact === 'up') down.delete(fact.node);
    else if (fact.fact === 'paused') asleep.add(fact.node);
    else if (fact.fact === 'resumed') asleep.delete(fact.node);
    else if (fact.fact === 'links') ({ cuts } = fact);
  };
  for (let at = 0; at < facts.length;) {
    const { us } = facts[at] as Fact;
    for (let fact = facts[at]; fact?.us === us; fact = facts[++at]) take(fact);
    const awake = voters.filter((node) => !down.has(node) && !asleep.has(node));
    if (connected(awake, cuts) < need) sinceUs ??= us;
    else if (sinceUs !== null) {
      if (us > sinceUs) spans.push({ fromUs: sinceUs, toUs: us });
      sinceUs = null;
    }
  }
  if (sinceUs !== null && sinceUs < endUs) spans.push({ fromUs: sinceUs, toUs: endUs });
  return spans;
}

interface LastingState {
  /** Label for the state on any node. */
  readonly any: string;
  /** Verb phrase that follows a node's name. Omitted if the state is not about a single node. */
  readonly does?: string;
  /** Subject and verb phrase, for states that involve several nodes. */
  readonly all?: readonly [string, string];
  /**
   * Returns the state's time ranges before `endUs`. Unless `named` is null, one of those nodes must
   * be involved.
   */
  readonly spans: (run: Held, named: readonly NodeId[] | null, endUs: Micros) => readonly Span[];
}

/** The lasting states that goals can use, in the order in which the UI offers them. */
export const LASTING: Readonly<Record<Lasting['when'], LastingState>> = {
  rivals: {
    ...RIVALS,
    spans: ({ selfBeliefs }, named, endUs) => {
      const believers = selfBeliefs.map(({ node, fromUs, toUs }) => ({
        node,
        fromUs,
        toUs: toUs ?? endUs,
      }));
      return heldBy(believers, 2, named);
    },
  },
  led: {
    any: 'there is a leader',
    does: 'is the leader',
    spans: ({ reigns }, named, endUs) => {
      const leaders = reigns
        .filter(({ leader }) => named === null || named.includes(leader))
        .map(({ leader, fromUs, toUs }) => ({ node: leader, fromUs, toUs: toUs ?? endUs }));
      return heldBy(leaders, 1, null);
    },
  },
  leaderless: {
    any: 'there is no leader',
    spans: ({ reigns }, _named, endUs) => leaderlessSpans(reigns, endUs),
  },
  majorityLost: {
    any: 'no majority of nodes is running and connected',
    spans: (run, _named, endUs) => withoutMajority(run, endUs),
  },
};

export const LASTING_NAMES = Object.keys(LASTING) as readonly Lasting['when'][];

/** Returns the sorted, disjoint time ranges before `endUs` in which the state holds. */
export function spansOf(
  run: Held,
  when: Lasting['when'],
  named: readonly NodeId[] | null,
  endUs: Micros,
): readonly Span[] {
  return LASTING[when].spans(run, named, endUs);
}
