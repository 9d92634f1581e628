/** Types for what is stored, as opposed to what the nodes believe: record cards and their panels. */
import type { Countdown } from './decorationTypes';
import type { TranslatablePhrase } from './textTypes';
import type { NodeId } from './valueTypes';

/** A phrase, or data that is shown as it is, such as "0003". */
export type RecordText = TranslatablePhrase | string;

/** One record on a card, such as a znode, a lease or a charge. */
export interface RecordCardRow {
  /** Unique on the card, and constant while the record exists. Watches refer to it. */
  readonly id: string;
  /** The first column. On a card without `columns`, the owner takes its place. */
  readonly name?: RecordText;
  /** A remark below the name, such as "lowest". */
  readonly note?: RecordText;
  readonly owner: NodeId | null;
  /** A `leading` row is gold and crowned, a `deleted` row struck through, and an `alarm` row orange. */
  readonly status: 'leading' | 'waiting' | 'deleted' | 'alarm';
  /** The crown after the owner, where the status does not imply it. */
  readonly crown?: 'solid' | 'stale';
  /** A warning after the owner, such as "stale". */
  readonly warning?: RecordText;
  /** The last column has a bar while the countdown runs, and otherwise the value, such as "expired". */
  readonly countdown?: Countdown;
  readonly value?: RecordText;
  /** Names the bar or the value where the column's heading does not, such as "lock-delay". */
  readonly valueNote?: RecordText;
  /** True for a row that is about all the others, such as a lock. No node sits level with it. */
  readonly isShared?: boolean;
}

export interface RecordCard {
  /** The heading of the first column, such as "/election". */
  readonly title: RecordText;
  /** The headings of the other two columns. `hasBars` is true if the last is for countdowns. */
  readonly columns?: {
    readonly owner: RecordText;
    readonly value: RecordText;
    readonly hasBars?: boolean;
  };
  readonly rows: readonly RecordCardRow[];
  readonly whenEmpty: RecordText;
  /** An empty card keeps the place of its one shared row, so that the nodes beside it do not move. */
  readonly keepsRow?: boolean;
  /** A banner above the rows, such as "Charged twice". */
  readonly alarm?: RecordText;
  /** Why the records cannot change, such as "No quorum". The card is then gray. */
  readonly unavailable?: RecordText;
}

/** The paper around some nodes, with what they store. */
export interface Panel {
  readonly nodes: readonly NodeId[];
  readonly title: RecordText;
  /** Lines below the title, such as "3 servers", most important first. */
  readonly details: readonly RecordText[];
  readonly card?: RecordCard;
}

/** A coordination service. Its card shows the leading server's committed copy. */
export interface StorePanel extends Panel {
  readonly card: RecordCard;
  /** The leading server, or null if there is none. */
  readonly leader: NodeId | null;
}

/** One server's copy of a replicated state machine. Entries are read on demand, because a log can have thousands. */
export interface Replica {
  readonly labels: Readonly<Record<'log' | 'table' | 'applied', RecordText>>;
  readonly lastIndex: number;
  /** Names the command at a 1-based index of the log. */
  readonly describeEntry: (index: number) => RecordText;
  /** The last index that the table reflects. */
  readonly applied: number;
  /** Every server has the same rows at all times. */
  readonly table: readonly { readonly name: RecordText; readonly value: RecordText }[];
}
