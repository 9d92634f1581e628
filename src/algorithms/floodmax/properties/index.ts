/** The properties of FloodMax. */
import type { WorldView } from '../../../engine/protocol';
import { findDistances, getGraphSize } from '../../../lib/graphs/graphSearch';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import {
  createMessageCountProperty,
  createRightWinnerProperty,
  createTerminationProperty,
  describeCrashOrLoss,
} from '../../../properties/election/singleElectionProperties';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { CheckerRunInfo, FaultStats, Property } from '../../../properties/types';
import type { Params, State } from '../protocol/types';

const source = 'Lynch, Distributed Algorithms, section 4.1';
const SYNCHRONY =
  'OptFloodMax needs a run without faults, in which every message arrives within one round.';

/** Plain FloodMax waits for every neighbor, so a fault can stop its rounds but not corrupt them. */
function describeBrokenRounds(
  faultStats: FaultStats,
  world: WorldView,
  run: CheckerRunInfo,
): string {
  const { optimized, roundUs } = world.params as Params;
  const { lastFaultUs, slowestPpm, fastestPpm } = faultStats;
  if (!optimized) return '';
  if (run.delayUs.max > roundUs) return 'a message can take longer than a round';
  if (lastFaultUs !== null) return 'a fault or a manual action occurred';
  return slowestPpm === fastestPpm ? describeCrashOrLoss(faultStats) : 'a clock drifted';
}

function describeWrongDiameter({ params, candidates, topology }: WorldView): string {
  const { diameter } = getGraphSize(candidates.length, topology);
  const assumed = (params as Params).assumedDiameter ?? diameter;
  return assumed < diameter ? `the nodes assume diameter ${assumed}, but it is ${diameter}` : '';
}

const roundInvariant = defineProperty({
  id: 'roundInvariant',
  isInternal: true,
  claim: 'After r rounds, a node’s maximum is the highest ID within r hops.',
  assumes: SYNCHRONY,
  unless: describeBrokenRounds,
  source,
  holds(step) {
    const transition = readNodeTransition<State>(step);
    if (transition === null || transition.after.rounds === transition.before.rounds) return true;
    const { node, after } = transition;
    const { world } = step;
    const distances = findDistances(
      node,
      (id) => world.topology?.neighbors.get(id) ?? world.candidates,
    );
    const nearby = [...distances].filter(([, hops]) => hops <= after.rounds);
    const highest = Math.max(...nearby.map(([id]) => world.node(id).priority));
    if (after.maxId === highest) return true;
    return `${formatNode(node)} has maximum ${after.maxId} after round ${after.rounds}, but the highest ID within that many hops is ${highest}`;
  },
});

export const properties: readonly Property[] = [
  createRightWinnerProperty({
    among: 'all',
    assumes: `The assumed diameter is not too small. ${SYNCHRONY}`,
    unless: (faultStats, world, run) =>
      describeWrongDiameter(world) || describeBrokenRounds(faultStats, world, run),
    source,
  }),
  roundInvariant,
  createTerminationProperty({ claim: 'Every node completes its last round and decides.', source }),
  createMessageCountProperty({
    claim:
      'Each round sends one message in each direction of each of the m edges, so D rounds take 2mD messages. OptFloodMax takes at most that many.',
    getBounds: ({ edges, diameter, params }) => {
      const { assumedDiameter, optimized } = params as Params;
      const total = 2 * edges * (assumedDiameter ?? diameter);
      return [optimized ? 2 * edges : total, total];
    },
    source,
  }),
];
