/** Marks a part of the page that still shows the whole cluster while the user sees it as one node. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useSeenBy } from '../../state/context/seenBy';

export function TruthNote(): ReactNode {
  const { t } = useTranslation();
  const node = useSeenBy();
  return node && <span className="truth-note">{t('stage.truth', { node })}</span>;
}
