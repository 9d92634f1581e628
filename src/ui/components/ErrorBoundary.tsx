/**
 * Error boundaries that isolate a failure and offer a retry. `SectionBoundary` wraps one section of
 * the page. Errors thrown outside React, such as in frame callbacks or observers, reach a boundary
 * through `useThrowToBoundary`.
 */
import type { ReactNode } from 'react';
import { Component, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { tryFailedParts } from './lazyPart';
import { Press } from './Press';

interface Props {
  readonly children: ReactNode;
  /** Rendered after an error. Calling `retry` renders the children again. */
  readonly instead: (again: () => void, error: unknown) => ReactNode;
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
    const again = (): void => {
      tryFailedParts();
      this.setState({ failed: false, error: null });
    };
    if (this.state.failed) return this.props.instead(again, this.state.error);
    return this.props.children;
  }
}

interface PartProps {
  /** Selects the i18n key `part.<name>`, which names the section in the error message. */
  readonly name: string;
  readonly children: ReactNode;
  /** A simpler version of the section, shown next to the error message. */
  readonly plain?: ReactNode;
  /** If set, the error message has a Close button that calls this. */
  readonly onClose?: () => void;
}

/** An error boundary for one section of the page, with a standard message and a retry button. */
export function Part({ name, children, plain, onClose }: PartProps): ReactNode {
  const { t } = useTranslation();
  return (
    <ErrorBoundary
      instead={(again) => (
        <div className="failed" role="alert">
          <p>{t('part.failed', { part: t(`part.${name}`) })}</p>
          <Press className="button--outlined" label={t('part.again')} onPress={again}>
            {t('part.again')}
          </Press>
          {onClose !== undefined && (
            <Press
              label={t('notice.close')}
              onPress={() => {
                onClose();
                again();
              }}
            >
              {t('notice.close')}
            </Press>
          )}
          {plain}
        </div>
      )}
    >
      {children}
    </ErrorBoundary>
  );
}

/** Returns a function that rethrows an error in the nearest error boundary. */
export function useFail(): (error: unknown) => void {
  const [, set] = useState<null>(null);
  const [fail] = useState(() => (error: unknown) => {
    set(() => {
      throw error;
    });
  });
  return fail;
}
