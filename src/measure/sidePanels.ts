/** Reads the run's journal, and a workload's panels, at the playhead. */
import type { SidePanel } from '../engine/protocol';
import { countChanges } from './statusHistory';
import type { RecordedRunView } from './types';

/** Returns undefined before the journal's first change. */
export const getJournal = ({ journalChanges, playhead }: RecordedRunView): unknown =>
  journalChanges[countChanges(journalChanges, playhead.event) - 1]?.journal;

export function listSidePanels(run: RecordedRunView): readonly SidePanel[] {
  const { panels } = run.algorithm.presentation;
  if (panels === undefined) return [];
  return panels.list(getJournal(run) ?? panels.emptyJournal, run.world);
}
