/**
 * Repeats export errors and warnings inside the open dialog, because a modal dialog hides the
 * page's notices both visually and from screen readers.
 */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { noticeStore } from '../../state/stores/noticeStore';
import { TEXT_TRUNCATED_NOTICE } from './inputTruncationWarning';
import { EXPORT_FAILED_NOTICE_KEY } from '../../state/actions/runExportAndReportErrors';

const KEYS = [TEXT_TRUNCATED_NOTICE, EXPORT_FAILED_NOTICE_KEY, 'export.longDiagram'];

export function ExportNotices(): ReactNode {
  const { t } = useTranslation();
  const { notices, next } = useStore(noticeStore);
  // Ignore notices from before the dialog opened, which are unrelated to the export.
  const [firstId] = useState(next);
  const notice = notices.findLast(({ id, key }) => id >= firstId && KEYS.includes(key));
  if (notice === undefined) return null;
  return (
    <p
      key={notice.id}
      className={`floating dialog__notice notice notice--${notice.tone}`}
      role="alert"
    >
      {t(notice.key, notice.values)}
    </p>
  );
}
