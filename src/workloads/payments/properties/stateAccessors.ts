/**
 * Accessors that the payments checkers use to read states and messages from a step, without
 * importing handlers.
 */
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { getCountAt } from '../../../lib/immutableCounterArray';
import type { BankNodeState, PaymentsParams } from '../protocol/types';
import type { FaultStats } from '../../../properties/types';
import { readWorkloadParams } from '../../../properties/stepAccessors';
import { describeWipe } from '../../../properties/describeFaults';

export const getPaymentsParams = readWorkloadParams<PaymentsParams>;

/**
 * Returns the step's node if it is of this kind and handled a message of this type; otherwise null.
 */
export function findNodeHandlingMessage(step: Step, kind: string, type: string): NodeId | null {
  const { node, event, message } = step;
  if (node === null || event.kind !== 'deliver' || message?.type !== type) return null;
  return step.world.node(node).kind === kind ? node : null;
}

/**
 * Returns the messages of one type sent in the step. Duplicates made by the network are not
 * distinguished.
 */
export function getSentMessages(
  step: Step,
  type: string,
): readonly { readonly [field: string]: unknown }[] {
  const found: { readonly [field: string]: unknown }[] = [];
  for (const effect of step.effects) {
    if (effect.do === 'send' && effect.message.type === type) found.push(effect.message);
  }
  return found;
}

/** Returns how many times the bank has charged an invoice. Invoice numbers start at 1. */
export function getInvoiceChargeCount({ stable }: BankNodeState, invoice: number): number {
  return getCountAt(stable.charges, invoice - 1);
}

/** Returns how many times an invoice has been charged across all banks. */
export function getInvoiceChargeCountAcrossBanks(world: WorldView, invoice: number): number {
  let times = 0;
  for (const id of world.ids) {
    const { kind, state } = world.node(id);
    if (kind === 'bank') times += getInvoiceChargeCount(state as BankNodeState, invoice);
  }
  return times;
}

/**
 * Returns an explanation if a disk was wiped in this run, and '' otherwise. A wipe erases fencing
 * tokens, idempotency keys and the record of paid invoices.
 */
export function explainDiskWipeViolation(faultStats: FaultStats): string {
  return describeWipe(faultStats);
}
