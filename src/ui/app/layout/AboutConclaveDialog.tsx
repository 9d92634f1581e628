/** The About dialog, which explains what Conclave is and how to get started. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';

export function AboutConclaveDialog(): ReactNode {
  const { t } = useTranslation();
  return (
    <div className="stack stack--loose stack--start">
      <p>{t('conclave.what')}</p>
      <p>{t('conclave.how')}</p>
      <p>{t('conclave.runs')}</p>
    </div>
  );
}
