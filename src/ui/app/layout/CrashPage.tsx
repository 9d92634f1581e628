/**
 * The fallback shown when the whole page fails to render. The run is still in memory, so the
 * options to save it come first, then retry and reload, and starting over comes last.
 */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import { isLoadError } from '../../components/createLazyComponent';
import { FailureMessage } from '../../components/ErrorBoundary';

export interface CrashPageProps {
  /** Tries to render the page again. */
  readonly onRetry: () => void;
  readonly error: unknown;
}

export function CrashPage({ onRetry, error }: CrashPageProps): ReactNode {
  const { t } = useTranslation();
  const { runAccess } = useApp();
  const [status, setStatus] = useState('');
  const copy = async (): Promise<void> => {
    try {
      const link = await runAccess.link('author');
      const { findReachWarning, getShareUrl } = await import('../../lib/shareUrl');
      if (!link.ok) throw new Error(link.problems[0]?.problem);
      await navigator.clipboard.writeText(getShareUrl(link.value));
      setStatus(`${t('notice.copied')} ${findReachWarning() ?? ''}`);
    } catch {
      setStatus(t('notice.copyFailed'));
    }
  };
  return (
    <main>
      <section className="trouble" role="alert">
        <h1>{t('crash.title')}</h1>
        <p>{t('crash.text')}</p>
        {isLoadError(error) ? (
          <FailureMessage name="trouble" error={error} />
        ) : (
          <p>
            <code>{error instanceof Error ? error.message : String(error)}</code>
          </p>
        )}
        <div className="trouble__ways">
          <Button variant="primary" onPress={runAccess.saveFile}>
            {t('crash.save')}
          </Button>
          <Button variant="outlined" onPress={() => void copy()}>
            {t('crash.link')}
          </Button>
        </div>
        <p role="status">{status}</p>
        <div className="trouble__ways">
          <Button variant="outlined" onPress={onRetry}>
            {t('crash.again')}
          </Button>
          <Button onPress={() => window.location.reload()}>{t('crash.reload')}</Button>
          <Button onPress={() => void runAccess.openStart().then(onRetry)}>
            {t('crash.reset')}
          </Button>
        </div>
      </section>
    </main>
  );
}
