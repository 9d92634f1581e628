/** Warns that work in another site's frame may not last, and links to the same activity in its own tab. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { hasTemporaryStorage } from '../lib/detectHosting';
import { storageTexts } from '../../i18n/en/storage';
import { registerUiTranslations } from '../../i18n/initTranslations';

registerUiTranslations(storageTexts);

interface Props {
  readonly url?: string | undefined;
  readonly className?: string;
}

export function OwnTabOffer({ url, className = 'callout' }: Props): ReactNode {
  const { t } = useTranslation();
  if (!hasTemporaryStorage()) return null;
  return (
    <p className={className}>
      {t('storage.framed')}{' '}
      <a
        className="button--link"
        href={url ?? window.location.href}
        target="_blank"
        rel="noreferrer"
      >
        {t('storage.ownTab')}
      </a>
    </p>
  );
}
