/** Reads states and messages for the checkers, which must not import the handlers. */
import type { Step, WorldView } from '../../../engine/protocol';
import { getCountAt } from '../../../lib/collections/immutableCounterArray';
import { describeWipe } from '../../../properties/describeFaults';
import { findSentMessages, readWorkloadParams } from '../../../properties/stepAccessors';
import type { SentMessageFinder } from '../../../properties/stepAccessors';
import type { FaultStats } from '../../../properties/types';
import type { BankState, Messages, Params, Service } from '../protocol/types';

export const getParams = readWorkloadParams<Params>;

export const findSent: SentMessageFinder<Messages> = findSentMessages;

/** Returns the request of this type that the service handled in the step, or null if there is none. */
export function findHandledRequest<Type extends 'Charge' | 'Mark'>(
  { node, event, message, world }: Step,
  service: Service,
  type: Type,
): Messages[Type] | null {
  if (node === null || event.kind !== 'deliver' || message?.type !== type) return null;
  return world.node(node).kind === service ? (message as unknown as Messages[Type]) : null;
}

/** Returns how many times the bank has charged an invoice. Invoice numbers start at 1. */
export function countCharges({ stable }: BankState, invoice: number): number {
  return getCountAt(stable.charges, invoice - 1);
}

export function countChargesAtAllBanks(world: WorldView, invoice: number): number {
  let times = 0;
  for (const id of world.ids) {
    const { kind, state } = world.node(id);
    if (kind === 'bank') times += countCharges(state as BankState, invoice);
  }
  return times;
}

/** A wipe erases fencing tokens, idempotency keys and the record of paid invoices. */
export const NO_DISK_WIPE = {
  assumes: 'No disk is wiped.',
  unless: (faultStats: FaultStats): string => describeWipe(faultStats),
};
