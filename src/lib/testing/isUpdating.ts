/** The one flag that regenerates files. */
import { expect } from 'vitest';

/** True if Vitest runs with `-u`, which makes tests rewrite the generated files that they check. */
export function isUpdating(): boolean {
  return expect.getState().snapshotState.snapshotUpdateState === 'all';
}
