/**
 * Adapts an algorithm's properties for use when it runs as a protocol layer inside another
 * algorithm. The same checkers run on the layer's view of each step.
 */
import { hostsOf, inside, worldInside } from '../engine/inside';
import type { Embedding } from '../engine/inside';
import type { RaftState } from '../algorithms/raft/protocol/types';
import type { Fact, WorldView } from '../engine/protocol';
import type { Checker, Property, RunFacts, StepFilter } from './types';

/**
 * Role and leadership facts describe the host node, so they are hidden from the embedded layer's
 * checkers.
 */
const HOSTS_OWN: readonly Fact['fact'][] = ['role', 'belief', 'attempt', 'seated', 'unseated'];

const isOfHost = ({ fact }: Fact): boolean => HOSTS_OWN.includes(fact);

function checker(property: Property, run: RunFacts, embedding: Embedding): Checker {
  let started: Checker | null = null;
  const first: unknown[] = [];
  // The checker starts lazily, because the hosts are known only from the world. A mark taken
  // earlier rewinds to the checker's initial state.
  const of = (world: WorldView): Checker => {
    if (started === null) {
      started = property.start({ ...run, candidates: hostsOf(world, embedding) });
      first.push(started.mark());
    }
    return started;
  };
  const { judge, assumed, occurred, remark } = property.start({ ...run, candidates: [] });
  return {
    see: (step, facts) => {
      const known = facts.length === 0 ? facts : facts.filter((fact) => !isOfHost(fact));
      const seen = inside(step, embedding);
      // Most steps of a service do not involve the embedded layer, so the checker can skip them.
      const isNothing = seen.event.kind === 'arrive' && known.length === 0 && !step.byHand;
      const checker = of(step.world);
      return isNothing && step.params === run.params ? null : checker.see(seen, known);
    },
    ...(judge && {
      judge: (world, ledger) => of(world).judge?.(worldInside(world, embedding), ledger) ?? null,
    }),
    ...(assumed && {
      assumed: (ledger, world) =>
        of(world).assumed?.(ledger, worldInside(world, embedding)) ?? { held: true, why: '' },
    }),
    ...(occurred && { occurred: () => started?.occurred?.() === true }),
    ...(remark && {
      remark: (world, ledger) => of(world).remark?.(worldInside(world, embedding), ledger) ?? '',
    }),
    mark: () => started?.mark() ?? null,
    rewind: (mark) => {
      if (started !== null) started.rewind(mark ?? first[0]);
    },
  };
}

/**
 * Wraps properties for an embedded layer, and prefixes their IDs with its name, as in `raft:R1`.
 */
export function embedded(
  properties: readonly Property[],
  embedding: Embedding,
): readonly Property[] {
  // Properties that shared a filter still share one.
  const filters = new Map<StepFilter, StepFilter>();
  const embedFilter = (filter: StepFilter): StepFilter => {
    const outer = filters.get(filter) ?? ((step, facts) => filter(inside(step, embedding), facts));
    filters.set(filter, outer);
    return outer;
  };
  return properties.map((property) => ({
    ...property,
    ...(property.subscribesTo && { subscribesTo: embedFilter(property.subscribesTo) }),
    id: `${embedding.part}:${property.id}`,
    start: (run) => checker(property, run, embedding),
  }));
}

/**
 * Describes Raft as the second protocol layer of nodes of this kind. Must match Raft's own
 * embedding definition.
 */
export function raftIn(kind: string): Embedding {
  return {
    kind,
    part: 'raft',
    place: 1,
    asked: ['CR1', 'CR2', 'CR3'],
    roleOf: (state) => (state as RaftState).role,
    beliefOf: (state) => {
      const { leaderHint, stable } = state as RaftState;
      return { leader: leaderHint, attempt: leaderHint === null ? null : stable.currentTerm };
    },
  };
}
