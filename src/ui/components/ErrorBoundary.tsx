/**
 * Error boundaries that isolate a failure and offer a retry. `SectionBoundary` wraps one section of
 * the page. Errors thrown outside React, such as in frame callbacks or observers, reach a boundary
 * through `useThrowToBoundary`.
 */
import type { ReactNode } from 'react';
import { Component, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { reloadPageOnce } from '../lib/reloadOnStaleChunk';
import { isLoadError, resetFailedLazyComponents } from './createLazyComponent';
import { Button } from './Button';

interface Props {
  readonly children: ReactNode;
  /** Rendered after an error. Calling `retry` renders the children again. */
  readonly fallback: (retry: () => void, error: unknown) => ReactNode;
}

interface State {
  readonly failed: boolean;
  readonly error: unknown;
}

export class ErrorBoundary extends Component<Props, State> {
  override state: State = { failed: false, error: null };

  static getDerivedStateFromError(error: unknown): State {
    return { failed: true, error };
  }

  override render(): ReactNode {
    const retry = (): void => {
      resetFailedLazyComponents();
      this.setState({ failed: false, error: null });
    };
    if (this.state.failed) return this.props.fallback(retry, this.state.error);
    return this.props.children;
  }
}

interface FailureMessageProps {
  /** Selects the i18n key `part.<name>`. */
  readonly name: string;
  readonly error: unknown;
}

/** Says that a section has failed, or that its code is not on this device yet. */
export function FailureMessage({ name, error }: FailureMessageProps): ReactNode {
  const { t } = useTranslation();
  const part = t(`part.${name}`);
  return <p>{t(isLoadError(error) ? 'part.notLoaded' : 'part.failed', { part })}</p>;
}

interface SectionBoundaryProps {
  /** Selects the i18n key `part.<name>`, which names the section in the error message. */
  readonly name: string;
  readonly children: ReactNode;
  /** A simpler version of the section, shown next to the error message. */
  readonly fallbackContent?: ReactNode;
  /** If set, the error message has a Close button that calls this. */
  readonly onClose?: () => void;
}

/** An error boundary for one section of the page, with a standard message and a retry button. */
export function SectionBoundary({
  name,
  children,
  fallbackContent,
  onClose,
}: SectionBoundaryProps): ReactNode {
  const { t } = useTranslation();
  return (
    <ErrorBoundary
      fallback={(retry, error) => (
        <div className="failed" role="alert">
          <FailureMessage name={name} error={error} />
          <Button
            variant="outlined"
            onPress={() => {
              // A style sheet that failed to load is requested again only by a new page.
              if (isLoadError(error)) void reloadPageOnce().then(retry);
              else retry();
            }}
          >
            {t('part.again')}
          </Button>
          {onClose !== undefined && (
            <Button
              onPress={() => {
                onClose();
                retry();
              }}
            >
              {t('notice.close')}
            </Button>
          )}
          {fallbackContent}
        </div>
      )}
    >
      {children}
    </ErrorBoundary>
  );
}

/** Returns a function that rethrows an error in the nearest error boundary. */
export function useThrowToBoundary(): (error: unknown) => void {
  const [, set] = useState<null>(null);
  const [fail] = useState(() => (error: unknown) => {
    set(() => {
      throw error;
    });
  });
  return fail;
}
