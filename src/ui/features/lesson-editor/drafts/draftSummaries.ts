/** Lists the stored lessons from their first lines, without the code that reads lessons. */
import type { DraftHeader, DraftStorage, ParsedHeader } from '../../../state/drafts/draftEntries';
import { listEntries } from '../../../state/drafts/draftEntries';

export interface DraftSummary extends DraftHeader {
  readonly mode?: 'homework';
  readonly scenes: number;
  readonly hasFile: boolean;
}

function summarize(header: ParsedHeader): DraftSummary | null {
  const { id, title, mode, scenes, atMs, seen, hasFile } = header;
  if (typeof scenes !== 'number') return null;
  const kind = mode === 'homework' && ({ mode } as const);
  return { id, title, ...kind, scenes, atMs, seen, hasFile: hasFile === true };
}

export const listStoredDrafts = (storage: DraftStorage) => listEntries(storage, summarize);
