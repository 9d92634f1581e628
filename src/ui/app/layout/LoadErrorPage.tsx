/**
 * Replaces the cluster view when a link or file cannot be opened. It lists each problem with its
 * location and a hint, and offers ways to continue. The current run is not changed.
 */
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { LoadError } from '../../state/stores/globalUiStore';
import { useApp } from '../../state/context/appContext';
import { loadErrorTexts } from '../../../i18n/en/loadError';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { Button } from '../../components/Button';

registerUiTranslations(loadErrorTexts);

/** The maximum number of problems listed. Any more are shown only as a count. */
const MAX_PROBLEMS_SHOWN = 4;

export function LoadErrorPage({ trouble }: { readonly trouble: LoadError }): ReactNode {
  const { t } = useTranslation();
  const { runAccess, router } = useApp();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [trouble]);
  const hiddenCount = trouble.problems.length - MAX_PROBLEMS_SHOWN;
  return (
    <section className="trouble" role="alert">
      <h2 ref={heading} tabIndex={-1}>
        {t(`trouble.${trouble.from}`)}
      </h2>
      <ul className="trouble__list">
        {trouble.problems.slice(0, MAX_PROBLEMS_SHOWN).map(({ path, problem, hint }) => (
          <li key={`${path} ${problem}`}>
            <p className="trouble__what">{problem}</p>
            <p className="trouble__where">
              {t('trouble.where')}: <code>{path === '' ? t('trouble.whole') : path}</code>
            </p>
            {hint !== '' && <p>{hint}</p>}
          </li>
        ))}
      </ul>
      {hiddenCount > 0 && <p>{t('trouble.more', { count: hiddenCount })}</p>}
      <div className="trouble__ways">
        <Button variant="primary" onPress={() => void runAccess.openStart()}>
          {t('trouble.start')}
        </Button>
        {router.hasWork() && (
          <Button variant="outlined" onPress={() => void router.keepWork()}>
            {t('trouble.keep')}
          </Button>
        )}
      </div>
      {router.hasWork() && <p className="trouble__kept">{t('trouble.kept')}</p>}
    </section>
  );
}
