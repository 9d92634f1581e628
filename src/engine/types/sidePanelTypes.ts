/** Types for a workload's panels beside the cluster, which may show history that no node stores. */
import type { Method } from './layerTypes';
import type { Panel, RecordCard, RecordCardRow, RecordText } from './recordTypes';
import type { Step, WorldView } from './runRecordTypes';
import type { TranslatablePhrase } from './textTypes';
import type { NodeId } from './valueTypes';

export interface HistoryRow extends RecordCardRow {
  /** Joins the row to its owner with a line. Such rows are the last to be left out. */
  readonly tie?: {
    /** The translation key of the line's legend entry. */
    readonly legend: string;
    /** Written beside the line, such as "charged again". */
    readonly label?: RecordText;
    /** The owner's label while it has nothing else to report, such as "Old leader". */
    readonly owner?: { readonly title: RecordText; readonly note: RecordText };
  };
}

export interface SidePanel extends Panel {
  /** At most four rows. Where fewer fit, the last ones are kept. */
  readonly card?: Omit<RecordCard, 'rows'> & { readonly rows: readonly HistoryRow[] };
}

/** The journal `J` is an immutable summary of the steps so far. It never affects a run. */
export interface SidePanels<J = unknown> {
  readonly emptyJournal: J;
  /** Returns the same journal if the step adds nothing. The leaders are the nodes with a solid crown that have not lost their grant. */
  readonly record: Method<[journal: J, step: Step, listLeaders: () => readonly NodeId[]], J>;
  /** Only the first panel has a card. */
  readonly list: Method<[journal: J, world: WorldView], readonly [SidePanel, ...SidePanel[]]>;
  /**
   * Updates the caption of a violation whose count has grown since, so that it agrees with the card.
   * Returns any other phrase, and one that is still true, as it is.
   */
  readonly restate?: Method<[phrase: TranslatablePhrase, journal: J], TranslatablePhrase>;
}
