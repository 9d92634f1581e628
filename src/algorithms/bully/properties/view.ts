/**
 * Reading a step of Bully as a checker needs it: plain states and messages, nothing of the handlers.
 */
import type { BullyParams, BullyState, OriginalParams, OriginalState } from '../protocol/types';
import type { NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import type { Property } from '../../../properties/types';
import { readStep } from '../../../properties/steps';
import type { Stepped as SteppedNode } from '../../../properties/steps';
import { checkOnlyIf } from '../../../properties/inactive';

/** Parameters of either form. */
export type Params = BullyParams | OriginalParams;

/** True for the paper's own form. */
export function isOriginal(params: object): params is OriginalParams {
  return 'variant' in params;
}

/** A claim about one form, which says nothing of the other. */
export function onlyIn(form: 'textbook' | 'original', property: Property): Property {
  return checkOnlyIf((run) => isOriginal(run.params) === (form === 'original'), property);
}

/** The node of the paper's form that stepped, before and after; null if none did. */
export const steppedOriginal = readStep<OriginalState>;

/** A node that has just made a step. */
export type Stepped = SteppedNode<BullyState>;

/** The node that stepped, or null if none did. */
export const stepped = readStep<BullyState>;

/** True if the step handled a message of this type. */
export function handled(step: Step, type: string): boolean {
  return step.event.kind === 'deliver' && step.message?.type === type;
}

const ELECTION_TYPES: readonly string[] = ['ELECTION', 'OK', 'COORDINATOR']
  .concat(['Halt', 'NewCoordinator', 'Ready'])
  .concat(['HaltReply', 'NewCoordinatorReply', 'ReadyReply']);

/** True for the messages of an election; false for pings and their answers. */
export function isOfElection(type: string | undefined): boolean {
  return type !== undefined && ELECTION_TYPES.includes(type);
}

/** To whom the step sent messages of this type, copies not counted twice. */
export function receivers(step: Step, type: string): readonly NodeId[] {
  const found: NodeId[] = [];
  for (const effect of step.effects) {
    if (effect.do !== 'send' || effect.message.type !== type) continue;
    if (!found.includes(effect.to)) found.push(effect.to);
  }
  return found;
}

/** Whom a group of nodes must agree on: its highest live node. */
export function highestLive(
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

/** One call of the paper's form to each of so many nodes, none of which answers. */
function roundUs({ okWaitUs }: Params, nodes: number): Micros {
  return nodes * okWaitUs;
}

/**
 * How long a dead leader can go unnoticed. A hundredth is added for clocks that run a little slow. The
 * paper's form calls one after another, so that there it depends on how many there are.
 */
export function detectionUs(params: Params, nodes: number): Micros {
  const { pingEveryUs, pingWaitUs } = params;
  const calls = isOriginal(params) ? roundUs(params, nodes + 1) : 0;
  return Math.ceil((pingEveryUs + pingWaitUs + calls) * 1.01);
}

/**
 * How long a run may take to settle after the last fault, with `crashes` during the election. The paper's
 * form goes round four times in an election, and may find at the coordinator's next look that a node was
 * left out.
 */
export function settlingUs(params: Params, crashes: number, nodes: number): Micros {
  const { okWaitUs, coordinatorWaitUs, pingEveryUs } = params;
  const notice = detectionUs(params, nodes);
  if (!isOriginal(params)) {
    return notice + (crashes + 1) * (okWaitUs + coordinatorWaitUs) + delayAllowedUs(params);
  }
  const election = 4 * roundUs(params, nodes);
  const look = pingEveryUs + roundUs(params, nodes);
  return (crashes + 1) * (notice + coordinatorWaitUs + look + 2 * election);
}

/** The longest delay under which the answer window is long enough. */
export function delayAllowedUs({ okWaitUs }: Params): Micros {
  return Math.floor(okWaitUs / 2);
}
