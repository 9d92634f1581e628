/** Reading a step of Consul as a checker needs it: plain states and messages, no handlers. */
import type { ClientState, ConsulMessages, ConsulParams, ServerState } from '../protocol/types';
import type { NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import type { Ledger } from '../../../properties/types';
import { findSends, readStepOfKind } from '../../../properties/steps';
import type { SendFinder, Stepped } from '../../../properties/steps';

/** The server that stepped, or null if none did. */
export function serverOf(step: Step): Stepped<ServerState> | null {
  return readStepOfKind<ServerState>(step, 'replica');
}

/** The client that stepped, or null if none did. */
export function clientOf(step: Step): Stepped<ClientState> | null {
  return readStepOfKind<ClientState>(step, 'candidate');
}

export function paramsOf(step: Step): ConsulParams {
  return step.params as ConsulParams;
}

/** What a node's own clock shows in this step. */
export function nowOf({ world }: Step, node: NodeId): Micros {
  return world.node(node).clock.localUs;
}

export const isBirth = ({ event }: Step): boolean =>
  event.kind === 'start' || event.kind === 'restart';

/** What the step sent of one type; copies that a link makes are not counted. */
export const sends: SendFinder<ConsulMessages> = findSends;

/** Those of some clients that lead by their own belief. */
export function believers(world: WorldView, clients: readonly NodeId[]): readonly NodeId[] {
  return clients.filter((id) => {
    const { up, state } = world.node(id);
    return up && (state as ClientState).role === 'leader';
  });
}

export const DURABLE = 'No disk is wiped, so everything the servers have written survives a crash.';

/** Why a promise made to a disk is worth nothing in this run; empty if it is. */
export function forgotten({ wiped }: Ledger): string {
  return wiped > 0 ? 'a disk was wiped, so a server lost data that it had written' : '';
}
