/**
 * Reads the states and messages of a Consul step for the property checkers, without using the
 * handlers.
 */
import type { ClientState, ConsulMessages, ConsulParams, ServerState } from '../protocol/types';
import type { NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import type { Ledger } from '../../../properties/types';
import { findSends, readStepOfKind } from '../../../properties/steps';
import type { SendFinder, Stepped } from '../../../properties/steps';

/** Returns null unless the step ran on a server. */
export function serverOf(step: Step): Stepped<ServerState> | null {
  return readStepOfKind<ServerState>(step, 'replica');
}

/** Returns null unless the step ran on a client. */
export function clientOf(step: Step): Stepped<ClientState> | null {
  return readStepOfKind<ClientState>(step, 'candidate');
}

export function paramsOf(step: Step): ConsulParams {
  return step.params as ConsulParams;
}

export function nowOf({ world }: Step, node: NodeId): Micros {
  return world.node(node).clock.localUs;
}

export const isBirth = ({ event }: Step): boolean =>
  event.kind === 'start' || event.kind === 'restart';

/** Returns the messages of one type that the step sent, excluding network duplicates. */
export const sends: SendFinder<ConsulMessages> = findSends;

/** Returns the live clients that believe they are the leader. */
export function believers(world: WorldView, clients: readonly NodeId[]): readonly NodeId[] {
  return clients.filter((id) => {
    const { up, state } = world.node(id);
    return up && (state as ClientState).role === 'leader';
  });
}

export const DURABLE = 'No disk is wiped, so everything the servers have written survives a crash.';

/** Returns an explanation if a disk was wiped in this run, and an empty string otherwise. */
export function forgotten({ wiped }: Ledger): string {
  return wiped > 0 ? 'a disk was wiped, so a server lost data that it had written' : '';
}
