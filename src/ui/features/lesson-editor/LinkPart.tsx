/**
 * Creates, shows and copies a lesson's share link. If the browser blocks copying, the link is
 * selected so that the user can copy it.
 */
import { Check, Link } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Lesson } from '../../../lessons';
import { lessonLink } from '../../../lessons';
import type { Result } from '../../../scenario/types';
import { addressOf, copyFrom } from '../../lib/copying';
import { Press } from '../../components/Press';

interface Props {
  readonly label: string;
  readonly lesson: () => Promise<Lesson>;
  /** Why the button is disabled, or null if it is enabled. */
  readonly reason: string | null;
}

export function LinkPart({ label, lesson, reason }: Props): ReactNode {
  const { t } = useTranslation();
  const [link, setLink] = useState<Result<string> | null>(null);
  const [isCopied, setCopied] = useState<boolean | null>(null);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (link?.ok === true) void copyFrom(field.current).then(setCopied);
  }, [link]);
  const problems = link === null ? [] : link.ok ? (link.notes ?? []) : link.problems;
  return (
    <div className="writing__link">
      <Press
        className="button--outlined"
        label={label}
        icon={isCopied === true ? Check : Link}
        iconSize={16}
        reason={reason}
        onPress={() => void lesson().then((whole) => setLink(lessonLink(whole)))}
      >
        {label}
      </Press>
      {link?.ok === true && (
        <input
          ref={field}
          className="field mono"
          aria-label={t('writing.address')}
          readOnly
          value={addressOf(link.value)}
          onFocus={({ target }) => target.select()}
        />
      )}
      <div role="status">
        {isCopied !== null && <p>{t(isCopied ? 'writing.linkCopied' : 'writing.linkByHand')}</p>}
        {problems.map(({ problem, hint }) => (
          <p key={problem}>
            {problem} {hint}
          </p>
        ))}
      </div>
    </div>
  );
}
