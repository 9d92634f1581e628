/** The run that Simulate's comparison has replaced, for a reload that the history entry does not cover. */
import { createStoredStore } from '../../lib/storedStore';
import type { ReplacedRun } from './runViewSettingsStore';

export const replacedRunStore = createStoredStore<ReplacedRun | null>({
  key: 'replacedRun',
  lifetime: 'tab',
  initial: null,
  parse: (stored) => {
    const run = stored as ReplacedRun;
    return run.scenario.algorithm && run.position.event >= 0 ? run : null;
  },
});
