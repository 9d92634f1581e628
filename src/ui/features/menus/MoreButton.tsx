/** The button that opens the More menu, in the header of a single run and of a comparison. */
import { Ellipsis } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MenuButton } from './MenuButton';

export function MoreButton(): ReactNode {
  const { t } = useTranslation();
  return (
    <MenuButton menu="more" label={t('title.more')} iconLabel={t('word.more')} icon={Ellipsis} />
  );
}
