/**
 * Creates, shows and copies a lesson's share link. If the browser blocks copying, the link is
 * selected so that the user can copy it.
 */
import { Check, Link } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Lesson } from '../../../../lessons';
import { encodeLessonLink } from '../../../../lessons';
import type { Result } from '../../../../scenario/types';
import { copyFieldToClipboard } from '../../../lib/clipboard';
import { useShareUrl } from '../../../lib/shareUrl';
import { Button } from '../../../components/Button';
import type { CopyFieldElement } from '../../../components/forms/CopyField';
import { CopyField } from '../../../components/forms/CopyField';
import { LinkReach } from '../../share/LinkReach';
import { revealOnMount } from '../../../lib/revealOnMount';

interface Props {
  readonly label: string;
  readonly lesson: () => Promise<Lesson>;
  /** Why the button is disabled, or null if it is enabled. */
  readonly reason: string | null;
}

export function LessonLinkSection({ label, lesson, reason }: Props): ReactNode {
  const { t } = useTranslation();
  const [link, setLink] = useState<Result<string> | null>(null);
  const [isCopied, setCopied] = useState<boolean | null>(null);
  const field = useRef<CopyFieldElement>(null);
  const url = useShareUrl(link?.ok === true ? link.value : '');
  const [copiedUrl, setCopiedUrl] = useState('');
  useEffect(() => {
    setCopiedUrl(field.current?.value ?? '');
    if (link?.ok === true) void copyFieldToClipboard(field.current).then(setCopied);
  }, [link]);
  const problems = link === null ? [] : link.ok ? (link.notes ?? []) : link.problems;
  return (
    <div className="row writing__link">
      <Button
        variant="outlined"
        icon={isCopied === true && copiedUrl === url ? Check : Link}
        iconSize={16}
        disabledReason={reason}
        onPress={() => void lesson().then((built) => setLink(encodeLessonLink(built)))}
      >
        {label}
      </Button>
      {link?.ok === true && <CopyField ref={field} label={t('writing.address')} value={url} />}
      <div role="status">
        {isCopied !== null && (
          <p>
            {t(
              copiedUrl !== url
                ? 'writing.linkChanged'
                : isCopied
                  ? 'writing.linkCopied'
                  : 'writing.linkByHand',
            )}
          </p>
        )}
        {problems.map(({ problem, hint }) => (
          <p key={problem}>
            {problem} {hint}
          </p>
        ))}
      </div>
      {link?.ok === true && (
        <div ref={revealOnMount}>
          <LinkReach />
        </div>
      )}
    </div>
  );
}
