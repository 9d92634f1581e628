/**
 * Adapts an algorithm's properties for use when it runs as a protocol layer inside another
 * algorithm. The same checkers run on the layer's view of each step.
 */
import {
  getNodesHostingLayer,
  projectStepOntoEmbeddedLayer,
  getEmbeddedLayerWorldView,
} from '../engine/embeddedView';
import type { EmbeddedLayerSpec } from '../engine/embeddedView';
import type { RaftState } from '../algorithms/raft/protocol/types';
import type { Fact, WorldView } from '../engine/protocol';
import type { Checker, Property, CheckerRunInfo, StepFilter } from './types';

/**
 * Role and leadership facts describe the host node, so they are hidden from the embedded layer's
 * checkers.
 */
const HOST_FACT_TYPES: readonly Fact['fact'][] = [
  'role',
  'belief',
  'attempt',
  'seated',
  'unseated',
];

const isHostFact = ({ fact }: Fact): boolean => HOST_FACT_TYPES.includes(fact);

function checker(property: Property, run: CheckerRunInfo, embedding: EmbeddedLayerSpec): Checker {
  let started: Checker | null = null;
  const initialMarks: unknown[] = [];
  // Start the checker on first use, because the nodes that run the embedded protocol are not known
  // earlier. Rewinding to before that point restores the checker's initial state.
  const getChecker = (world: WorldView): Checker => {
    if (started === null) {
      started = property.start({ ...run, candidates: getNodesHostingLayer(world, embedding) });
      initialMarks.push(started.mark());
    }
    return started;
  };
  const { judge, assumed, occurred, remark } = property.start({ ...run, candidates: [] });
  return {
    see: (step, facts) => {
      const layerFacts = facts.length === 0 ? facts : facts.filter((fact) => !isHostFact(fact));
      const layerStep = projectStepOntoEmbeddedLayer(step, embedding);
      // Most steps of a service do not involve the embedded layer, so the checker can skip them.
      const isIrrelevant =
        layerStep.event.kind === 'arrive' && layerFacts.length === 0 && !step.byHand;
      const checker = getChecker(step.world);
      return isIrrelevant && step.params === run.params ? null : checker.see(layerStep, layerFacts);
    },
    ...(judge && {
      judge: (world, faultStats, us) =>
        getChecker(world).judge?.(getEmbeddedLayerWorldView(world, embedding), faultStats, us) ??
        null,
    }),
    ...(assumed && {
      assumed: (faultStats, world, us) =>
        getChecker(world).assumed?.(
          faultStats,
          getEmbeddedLayerWorldView(world, embedding),
          us,
        ) ?? {
          held: true,
          why: '',
        },
    }),
    ...(occurred && { occurred: () => started?.occurred?.() === true }),
    ...(remark && {
      remark: (world, faultStats, us) =>
        getChecker(world).remark?.(getEmbeddedLayerWorldView(world, embedding), faultStats, us) ??
        '',
    }),
    mark: () => started?.mark() ?? null,
    rewind: (mark) => {
      if (started !== null) started.rewind(mark ?? initialMarks[0]);
    },
  };
}

/**
 * Wraps properties for an embedded layer, and prefixes their IDs and rules with its name, as in
 * `raft:R1`.
 */
export function adaptPropertiesToEmbeddedLayer(
  properties: readonly Property[],
  embedding: EmbeddedLayerSpec,
): readonly Property[] {
  // Properties that shared a step filter must also share its wrapped version.
  const filters = new Map<StepFilter, StepFilter>();
  const embedFilter = (filter: StepFilter): StepFilter => {
    const outer =
      filters.get(filter) ??
      ((step, facts) => filter(projectStepOntoEmbeddedLayer(step, embedding), facts));
    filters.set(filter, outer);
    return outer;
  };
  const addPrefix = (id: string): string => `${embedding.part}:${id}`;
  return properties.map(({ unless, ...property }) => ({
    ...property,
    ...(unless && {
      unless: (faultStats, world, run) =>
        unless(faultStats, getEmbeddedLayerWorldView(world, embedding), run),
    }),
    ...(property.subscribesTo && { subscribesTo: embedFilter(property.subscribesTo) }),
    ...(property.rules && { rules: property.rules.map(addPrefix) }),
    id: addPrefix(property.id),
    start: (run) => checker(property, run, embedding),
  }));
}

/**
 * Describes Raft running as the second protocol layer inside nodes of this kind. Must match the
 * definition in the Raft module.
 */
export function createRaftEmbedding(kind: string): EmbeddedLayerSpec {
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
