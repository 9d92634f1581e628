/** The last run that the user worked on in this browser. The error pages offer it. */
import type { ShareLinkContent } from '../../../scenario/types';
import { readLocalStorage, writeLocalStorage } from '../../lib/browserStorage';
import { DEFAULT_SCENARIO } from '../../state/persistence/defaultScenario';

export const readStoredWork = (): string | null => readLocalStorage('work');

/** The view settings and the playhead do not count as work. */
function isUntouchedDefault({ scenario, beside }: ShareLinkContent): boolean {
  const { view: _view, ...run } = scenario;
  const defaults: { readonly [key: string]: unknown } = { ...DEFAULT_SCENARIO };
  return !beside && Object.entries(run).every(([key, value]) => defaults[key] === value);
}

/** `isChanged` is false if the user has only followed a link or moved the playhead. */
export type WorkWriter = (content: ShareLinkContent, fragment: string, isChanged: boolean) => void;

/** Only a change by the user replaces a run that another tab or an earlier visit has stored. */
export function createWorkWriter(): WorkWriter {
  let ownFragment: string | null = null;
  return (content, fragment, isChanged) => {
    if (isUntouchedDefault(content)) return;
    const stored = readStoredWork();
    if (!isChanged && stored !== null && stored !== ownFragment) return;
    if (writeLocalStorage('work', fragment)) ownFragment = fragment;
  };
}
