/** Every download on the page runs through `tryExport`, so that none fails silently. */
import { closeNotice, noticeStore, notify } from '../stores/noticeStore';

export const EXPORT_FAILED = 'notice.exportFailed';

/** Runs an export and shows an error if it throws or rejects. The error of an earlier attempt is cleared first. */
export async function tryExport(save: () => void | Promise<void>): Promise<void> {
  const earlier = noticeStore.getState().notices.find(({ key }) => key === EXPORT_FAILED);
  if (earlier !== undefined) closeNotice(earlier.id);
  try {
    await save();
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    notify({ key: EXPORT_FAILED, values: { why }, tone: 'alert', way: null });
  }
}
