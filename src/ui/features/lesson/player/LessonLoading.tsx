/** Fills the lesson panel until the lesson and its player have loaded. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';

export function LessonLoading(): ReactNode {
  const { t } = useTranslation();
  return <p className="panel__loading">{t('panel.loading')}</p>;
}
