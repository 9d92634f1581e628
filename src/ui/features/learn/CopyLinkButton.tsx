/** Copies the short link of built-in material. If the browser blocks copying, it shows the link instead. */
import { Check, Link } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { Material } from '../../../scenario/shortLinks';
import { formatShortLink } from '../../../scenario/shortLinks';
import { Button } from '../../components/Button';
import type { CopyFieldElement } from '../../components/CopyField';
import { CopyField } from '../../components/CopyField';
import { copyFieldToClipboard } from '../../lib/clipboard';

export function CopyLinkButton({
  kind,
  id,
  title,
}: Material & { readonly title: string }): ReactNode {
  const { t } = useTranslation();
  const field = useRef<CopyFieldElement>(null);
  const [state, setState] = useState<'idle' | 'copying' | 'copied' | 'blocked'>('idle');
  const copy = async (): Promise<void> => {
    flushSync(() => setState('copying'));
    setState((await copyFieldToClipboard(field.current)) ? 'copied' : 'blocked');
  };
  const isCopied = state === 'copied';
  return (
    <span className="copy-link" onPointerLeave={() => isCopied && setState('idle')}>
      <Button
        aria-label={t(isCopied ? 'learn.copiedOf' : 'learn.copyOf', { title, context: kind })}
        icon={isCopied ? Check : Link}
        iconSize={16}
        tip={t('learn.copyTip')}
        onPress={() => void copy()}
      >
        {t(isCopied ? 'learn.copied' : 'learn.copy', { context: kind })}
      </Button>
      {(state === 'copying' || state === 'blocked') && (
        <CopyField
          ref={field}
          isHidden={state === 'copying'}
          label={t('learn.linkOf', { title })}
          value={window.location.href.split(/[?#]/, 1)[0] + formatShortLink(kind, id)}
        />
      )}
      <span role="status" className={state === 'blocked' ? undefined : 'visually-hidden'}>
        {isCopied && t('notice.copied')}
        {state === 'blocked' && t('learn.copyByHand')}
      </span>
    </span>
  );
}
