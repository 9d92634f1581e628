/** A hook for values that are computed asynchronously. */
import { useEffect, useState } from 'react';

/**
 * Calls `compute` whenever its identity changes, and returns its result, or null while it runs.
 * With `keepsPrevious`, the last result is returned in the meantime, so that a form does not
 * flicker. A failure is rethrown to the nearest error boundary.
 */
export function useAsyncValue<T>(
  compute: (isWanted: () => boolean) => Promise<T>,
  keepsPrevious = false,
): T | null {
  const [result, setResult] = useState<{ readonly value: T; readonly of: unknown } | null>(null);
  useEffect(() => {
    let isWanted = true;
    compute(() => isWanted).then(
      (value) => isWanted && setResult({ value, of: compute }),
      (error: unknown) =>
        isWanted &&
        setResult(() => {
          throw error;
        }),
    );
    return () => {
      isWanted = false;
    };
  }, [compute]);
  return result !== null && (keepsPrevious || result.of === compute) ? result.value : null;
}
