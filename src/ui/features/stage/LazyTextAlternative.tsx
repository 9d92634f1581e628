/** The text description of the cluster view for the first screen, which does not wait for its code. */
import type { ReactNode } from 'react';
import { ErrorBoundary } from '../../components/ErrorBoundary';
import { createLazyComponent } from '../../components/createLazyComponent';
import { LazyBoundary } from '../../components/LazyBoundary';
import { useHasPainted } from '../../lib/useHasPainted';

const TextAlternative = createLazyComponent(
  async () => (await import('./StageTextAlternative')).StageTextAlternative,
);

/** If `visible` is true, the text replaces the drawing. Its failure leaves the drawing alone. */
export function LazyTextAlternative({
  visible = false,
}: {
  readonly visible?: boolean;
}): ReactNode {
  if (!useHasPainted()) return null;
  return (
    <ErrorBoundary fallback={() => null}>
      <LazyBoundary>
        <TextAlternative visible={visible} />
      </LazyBoundary>
    </ErrorBoundary>
  );
}
