/**
 * Runs downloads and reports their errors. Every download on the page uses this module, so that
 * none fails silently.
 */
import { closeNotice, noticeStore, showNotice } from '../stores/noticeStore';

export const EXPORT_FAILED_NOTICE_KEY = 'notice.exportFailed';

/** Runs an export and shows an error if it throws or rejects. The error of an earlier attempt is cleared first. */
export async function runExportAndReportErrors(save: () => void | Promise<void>): Promise<void> {
  const earlier = noticeStore
    .getState()
    .notices.find(({ key }) => key === EXPORT_FAILED_NOTICE_KEY);
  if (earlier !== undefined) closeNotice(earlier.id);
  try {
    await save();
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    showNotice({ key: EXPORT_FAILED_NOTICE_KEY, values: { why }, tone: 'alert', way: null });
  }
}
