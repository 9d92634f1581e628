/** Payments metrics, computed from the actual state of the bank and the customers. */
import type { WorldView } from '../../engine/protocol';
import { sumCounts } from '../../lib/collections/immutableCounterArray';
import type { BankState, CustomerState } from './protocol/types';

/** Every charge of an invoice after the first is a duplicate. */
export const countDuplicateCharges = (times: number): number => Math.max(0, times - 1);

/**
 * Totals for the whole run: `charges` and `doubleCharges` at the bank, `invoices` created, invoices
 * `paid`, and charges `refused`.
 */
export function computeMetrics(world: WorldView): { readonly [name: string]: number } {
  let charges = 0;
  let doubleCharges = 0;
  let refused = 0;
  let invoices = 0;
  let paid = 0;
  for (const id of world.ids) {
    const { kind, state } = world.node(id);
    if (kind === 'bank') {
      const bank = state as BankState;
      charges += sumCounts(bank.stable.charges);
      doubleCharges += sumCounts(bank.stable.charges, countDuplicateCharges);
      refused += bank.refusals;
    } else if (kind === 'customer') {
      const customer = state as CustomerState;
      invoices += customer.stable.made;
      paid += customer.paid;
    }
  }
  return { invoices, paid, charges, doubleCharges, refused };
}
