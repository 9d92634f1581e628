/**
 * Helpers that Bully's property checkers use to read states and messages from a step, and to
 * compute time bounds. They do not depend on the handlers.
 */
import type {
  BullyParams,
  BullyState,
  GarciaMolinaParams,
  GarciaMolinaState,
} from '../protocol/types';
import type { NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import type { Property } from '../../../properties/types';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { NodeTransition as SteppedNode } from '../../../properties/stepAccessors';
import { checkPropertyOnlyIf } from '../../../properties/conditionalProperties';

/** The parameters of either Bully variant. */
export type AnyBullyParams = BullyParams | GarciaMolinaParams;

export function isGarciaMolinaVariant(params: object): params is GarciaMolinaParams {
  return 'variant' in params;
}

/** Wraps a property so that it is checked in only one Bully variant. */
export function restrictToBullyVariant(
  variant: 'textbook' | 'original',
  property: Property,
): Property {
  return checkPropertyOnlyIf(
    (run) => isGarciaMolinaVariant(run.params) === (variant === 'original'),
    property,
  );
}

/**
 * Returns the Garcia-Molina node that ran in this step with its state before and after, or null if
 * no node ran.
 */
export const getGarciaMolinaTransition = readNodeTransition<GarciaMolinaState>;

/** A node with its state before and after a step. */
export type BullyNodeTransition = SteppedNode<BullyState>;

/**
 * Returns the Bully node that ran in this step with its state before and after, or null if no node
 * ran.
 */
export const getBullyNodeTransition = readNodeTransition<BullyState>;

/** True if the step delivered a message of this type. */
export function isDeliveryOf(step: Step, type: string): boolean {
  return step.event.kind === 'deliver' && step.message?.type === type;
}

const ELECTION_TYPES: readonly string[] = ['ELECTION', 'OK', 'COORDINATOR']
  .concat(['Halt', 'NewCoordinator', 'Ready'])
  .concat(['HaltReply', 'NewCoordinatorReply', 'ReadyReply']);

/** True for election messages, and false for pings and their replies. */
export function isElectionMessageType(type: string | undefined): boolean {
  return type !== undefined && ELECTION_TYPES.includes(type);
}

/** The nodes to which the step sent a message of this type, without duplicates. */
export function getMessageRecipients(step: Step, type: string): readonly NodeId[] {
  const found: NodeId[] = [];
  for (const effect of step.effects) {
    if (effect.do !== 'send' || effect.message.type !== type) continue;
    if (!found.includes(effect.to)) found.push(effect.to);
  }
  return found;
}

/** Returns null if every node in the group is down. */
export function findHighestLiveNode(
  world: WorldView,
  group: readonly NodeId[],
  rank: (id: NodeId) => number,
): NodeId | null {
  let best: NodeId | null = null;
  for (const id of group) {
    if (world.node(id).up && (best === null || rank(id) > rank(best))) best = id;
  }
  return best;
}

/** Returns how long it takes to call `nodes` nodes one after another if every call times out. */
function getCallRoundUs({ okWaitUs }: AnyBullyParams, nodes: number): Micros {
  return nodes * okWaitUs;
}

/**
 * The longest time for which a leader crash can go undetected, plus 1% for slow clocks. The
 * Garcia-Molina variant makes its calls sequentially, so its bound depends on the number of nodes.
 */
export function getMaxCrashDetectionUs(params: AnyBullyParams, nodes: number): Micros {
  const { pingEveryUs, pingWaitUs } = params;
  const calls = isGarciaMolinaVariant(params) ? getCallRoundUs(params, nodes + 1) : 0;
  return Math.ceil((pingEveryUs + pingWaitUs + calls) * 1.01);
}

/**
 * Returns the longest time the nodes may take to agree on a leader after the last fault. `crashes`
 * is the number of crashes during the election. The Garcia-Molina bound allows for four rounds of
 * calls, and for a missed node that the coordinator's next check finds.
 */
export function getMaxConvergenceUs(
  params: AnyBullyParams,
  crashes: number,
  nodes: number,
): Micros {
  const { okWaitUs, coordinatorWaitUs, pingEveryUs } = params;
  const detectionTimeUs = getMaxCrashDetectionUs(params, nodes);
  if (!isGarciaMolinaVariant(params)) {
    return (
      detectionTimeUs + (crashes + 1) * (okWaitUs + coordinatorWaitUs) + getMaxSafeDelayUs(params)
    );
  }
  const electionUs = 4 * getCallRoundUs(params, nodes);
  const checkUs = pingEveryUs + getCallRoundUs(params, nodes);
  return (crashes + 1) * (detectionTimeUs + coordinatorWaitUs + checkUs + 2 * electionUs);
}

/** The longest message delay at which a round trip still fits within the reply timeout. */
export function getMaxSafeDelayUs({ okWaitUs }: AnyBullyParams): Micros {
  return Math.floor(okWaitUs / 2);
}
