/** Records who asked the bank for which charge. The bank itself only counts the charges. */
import type { NodeId, Step, WithWorkloadParams } from '../../../engine/protocol';
import { getCountAt } from '../../../lib/collections/immutableCounterArray';
import type { LinkedList } from '../../../lib/collections/linkedList';
import { iterateList, takeItems } from '../../../lib/collections/linkedList';
import { BANK } from '../protocol/params';
import type { BankState, Messages, Params } from '../protocol/types';

export const LEDGER_ROWS = 4;

export interface LedgerEntry {
  readonly event: number;
  readonly invoice: number;
  readonly token: number | null;
  readonly sender: NodeId;
  /** `solid` if the sender was a leader when its request arrived, and `stale` if it had been replaced or only believed so. */
  readonly crown: 'solid' | 'stale' | null;
  /** A request is `rejected` for its fencing token, and `ignored` for its idempotency key. */
  readonly outcome: 'charged' | 'rejected' | 'ignored';
  /** The number of charges of the invoice after this request. */
  readonly times: number;
}

export interface Ledger {
  /** Latest first, as is `pinned`. */
  readonly entries: LinkedList<LedgerEntry>;
  /** The latest duplicate, or else the latest request that the bank declined, with its invoice's charges. */
  readonly pinned: readonly LedgerEntry[];
  readonly charges: number;
  readonly invoices: number;
}

export const EMPTY_LEDGER: Ledger = { entries: null, pinned: [], charges: 0, invoices: 0 };

function addEntry({ entries, pinned, charges, invoices }: Ledger, entry: LedgerEntry): Ledger {
  const isCharged = entry.outcome === 'charged';
  const isPinned = isCharged ? entry.times > 1 : charges === invoices;
  const listEarlierCharges = (): readonly LedgerEntry[] =>
    takeItems(
      entries,
      Math.min(LEDGER_ROWS - 1, entry.times - Number(isCharged)),
      ({ invoice, outcome }) => invoice === entry.invoice && outcome === 'charged',
    );
  return {
    entries: { first: entry, rest: entries },
    pinned: isPinned ? [entry, ...listEarlierCharges()] : pinned,
    charges: charges + Number(isCharged),
    invoices: invoices + Number(isCharged && entry.times === 1),
  };
}

const countCharges = ({ stable }: BankState, invoice: number): number =>
  getCountAt(stable.charges, invoice - 1);

/** A crashed bank has lost the charges that were not on its disk. */
function dropLostEntries({ entries }: Ledger, bank: BankState): Ledger {
  return [...iterateList(entries)]
    .filter(({ invoice, times }) => times <= countCharges(bank, invoice))
    .reduceRight(addEntry, EMPTY_LEDGER);
}

export function recordCharge(
  ledger: Ledger,
  step: Step,
  listLeaders: () => readonly NodeId[],
): Ledger {
  const { event, node, from: sender, world } = step;
  if (event.kind === 'command' && !world.node(BANK).up)
    return dropLostEntries(ledger, world.node(BANK).state as BankState);
  if (node !== BANK || step.after === null) return ledger;
  const [before, after] = [step.before as BankState | null, step.after as BankState];
  if (before === null) return dropLostEntries(ledger, after);
  if (event.kind !== 'deliver' || step.message?.type !== 'Charge' || sender === null) return ledger;
  const { invoice, token } = step.message as unknown as Messages['Charge'];
  const times = countCharges(after, invoice);
  const declined = after.refusals > before.refusals ? 'rejected' : 'ignored';
  const leaders = listLeaders();
  const hasLeader =
    (step.params as WithWorkloadParams<Params>).workload.elect &&
    (leaders.length > 0 || world.node(sender).belief.leader === sender);
  const crown = leaders.includes(sender) ? 'solid' : 'stale';
  return addEntry(ledger, {
    event: event.number,
    invoice,
    token,
    sender,
    crown: hasLeader ? crown : null,
    outcome: times > countCharges(before, invoice) ? 'charged' : declined,
    times,
  });
}
