/**
 * States of a run that last: who leads, how many believe they do, whether a majority is left. Each is a list of
 * spans of time, from the same records that the summary reads.
 */
import type { Fact, LinkName, Micros, NodeId } from '../engine/protocol';
import type { Lasting } from '../scenario/types';
import { RIVALS } from './instants';
import { leaderlessSpans } from './leaderless';
import type { Span } from './leaderless';
import type { RunView } from './types';

/** What looking for a state needs of a run. */
export type Held = Pick<RunView, 'algorithm' | 'facts' | 'reigns' | 'selfBeliefs' | 'world'>;

interface OneOf {
  readonly node: NodeId;
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/**
 * The spans in which at least `least` different nodes hold something, one of `named` among them (null: whoever).
 * A node that gives it up and takes it again at one instant never let go.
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

/** The largest number of these nodes that are linked with one another, both ways. */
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

/** Who makes up the majority: the candidates, or the replicas of the store where one stands behind them. */
function votersOf({ algorithm, world }: Held): readonly NodeId[] {
  if (algorithm.storeLeader === undefined) return world.candidates;
  // What a workload brings along hosts its part `app` and nothing else.
  const isReplica = (kind: string): boolean =>
    kind !== algorithm.candidates &&
    algorithm.kinds[kind]?.order.some((part) => part !== 'app') === true;
  return world.ids.filter((id) => isReplica(world.node(id).kind));
}

/** The spans in which no majority of the voters is up, awake and within reach of one of them. */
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
  /** That it lasts, whoever it is about. */
  readonly any: string;
  /** What a node does while it lasts, after its name. Left out: it is no matter of one node. */
  readonly does?: string;
  /** Who and what, where it takes more than one node. */
  readonly all?: readonly [string, string];
  /** Its spans before `endUs`. `named`: one of these takes part; null: whoever. */
  readonly spans: (run: Held, named: readonly NodeId[] | null, endUs: Micros) => readonly Span[];
}

/** The states that conditions know, in the order in which a person is offered them. */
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

/** The spans before `endUs` in which the state holds, in order and apart. */
export function spansOf(
  run: Held,
  when: Lasting['when'],
  named: readonly NodeId[] | null,
  endUs: Micros,
): readonly Span[] {
  return LASTING[when].spans(run, named, endUs);
}
