/** Reads states and messages for the properties of both variants. */
import type { Micros, NodeId, Step, WorldView } from '../../../engine/protocol';
import type { Outcome } from '../../../properties/defineProperty';
import type {
  Params as GarciaMolinaParams,
  State as GarciaMolinaState,
} from '../protocol/garcia-molina/types';
import type { Params } from '../protocol/types';

export type AnyParams = Params | GarciaMolinaParams;

export type Rank = (id: NodeId) => number;

/** Explains how a step broke one rule. Null if it did not. */
export type RuleViolation = Exclude<Outcome, boolean> | null;

/** The local time at which a node sent a request, and how long it must wait for the reply. */
export interface PendingReply {
  readonly localUs: Micros;
  readonly waitUs: Micros;
}

export function isGarciaMolina(params: object): params is GarciaMolinaParams {
  return 'variant' in params;
}

export function getGarciaMolinaState(world: WorldView, node: NodeId): GarciaMolinaState {
  return world.node(node).state as GarciaMolinaState;
}

export function isDeliveryOf(step: Step, type: string): boolean {
  return step.event.kind === 'deliver' && step.message?.type === type;
}

const ELECTION_TYPES: readonly string[] = ['ELECTION', 'OK', 'COORDINATOR']
  .concat(['Halt', 'NewCoordinator', 'Ready'])
  .concat(['HaltReply', 'NewCoordinatorReply', 'ReadyReply']);

/** True for election messages, and false for pings and their replies. */
export function isElectionMessage(type: string | undefined): boolean {
  return type !== undefined && ELECTION_TYPES.includes(type);
}

/** The nodes to which the step sent a message of this type, without duplicates. */
export function getRecipients(step: Step, type: string): readonly NodeId[] {
  const found: NodeId[] = [];
  for (const effect of step.effects) {
    if (effect.do !== 'send' || effect.message.type !== type) continue;
    if (!found.includes(effect.to)) found.push(effect.to);
  }
  return found;
}
