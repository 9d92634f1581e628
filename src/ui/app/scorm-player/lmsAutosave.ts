/** Saves only changed work, so that a page that was left open does not overwrite another device's. */
import type { LmsRecord, SaveResult } from './lmsRecord';
import type { RescuedWork } from './rescuedWork';

/** A commit is a synchronous request, so it waits for a pause in typing, but not forever. */
const SAVE_DELAY_MS = 800;
const MAX_SAVE_DELAY_MS = 10_000;

export interface SaveStatus {
  /** The result of the latest save. Null before the first. */
  readonly saveResult: SaveResult | null;
  readonly isSavePending: boolean;
}

interface AutosaveOptions {
  readonly record: LmsRecord;
  readonly rescued: RescuedWork;
  /** False if the LMS lacks the work that the page has started with. */
  readonly isSaved: boolean;
  readonly getWork: () => unknown;
  readonly onStatus: (status: Partial<SaveStatus>) => void;
}

export function createLmsAutosave({
  record,
  rescued,
  isSaved,
  getWork,
  onStatus,
}: AutosaveOptions): { readonly save: () => void; readonly schedule: () => void } {
  /** Null after a failure. */
  let sentText = isSaved ? JSON.stringify(getWork()) : null;
  let latest: Promise<SaveResult> | null = null;
  /** After a failure, only the next visit can tell that the LMS really has the work. */
  let hasFailed = false;
  let timer: number | undefined;
  let dueAtMs = Infinity;
  const isChanged = (): boolean => JSON.stringify(getWork()) !== sentText;
  const send = async (): Promise<void> => {
    const saved = { work: getWork(), atMs: Date.now() };
    sentText = JSON.stringify(saved.work);
    if (hasFailed) rescued.write(saved);
    const own = (latest = record.saveWork(saved));
    const saveResult = await own;
    if (own !== latest) return;
    latest = null;
    hasFailed ||= saveResult !== 'saved';
    if (hasFailed) rescued.write(saved);
    if (saveResult !== 'saved') sentText = null;
    onStatus({ saveResult, isSavePending: dueAtMs < Infinity });
  };
  const save = (): void => {
    window.clearTimeout(timer);
    dueAtMs = Infinity;
    if (isChanged()) void send();
    onStatus({ isSavePending: latest !== null });
  };
  const schedule = (): void => {
    if (!isChanged()) return;
    window.clearTimeout(timer);
    dueAtMs = Math.min(dueAtMs, performance.now() + MAX_SAVE_DELAY_MS);
    timer = window.setTimeout(save, Math.min(SAVE_DELAY_MS, dueAtMs - performance.now()));
    onStatus({ isSavePending: true });
  };
  return { save, schedule };
}
