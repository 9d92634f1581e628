/** A link with its Copy button. If the browser blocks copying, the link is selected instead. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../components/Button';
import { CopyField, useCopyField } from '../../components/forms/CopyField';

export function LinkField({ address }: { readonly address: string }): ReactNode {
  const { t, i18n } = useTranslation();
  const { field, button, isCopied, isBlocked } = useCopyField(address);
  const length = address.length.toLocaleString(i18n.language);
  return (
    <div className="share__link">
      <CopyField {...field} label={t('share.link')} />
      <Button variant="primary" {...button}>
        {isCopied ? t('share.copied') : t('share.copy')}
      </Button>
      <p className="note share__length" role="status">
        {isBlocked
          ? t('share.copyByHand')
          : t('share.length', { count: address.length, replace: { count: length } })}
      </p>
    </div>
  );
}
