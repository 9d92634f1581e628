/** Loads the captions of outcomes, rounds and one node's view on first use. */
import { hasRounds } from '../../../narration/rounds/rounds';
import type { App } from '../../state/context/appContext';
import { getSeenBy } from '../../state/context/seenBy';
import type * as LateCaptions from './lateCaptions';
import { isAtOutcome } from './chapterEnd';

let loaded: typeof LateCaptions | null = null;

export const getLateCaptions = (): typeof LateCaptions | null => loaded;

export async function loadLateCaptions(): Promise<void> {
  loaded = await import('./lateCaptions');
}

export const needsLateCaption = (app: App): boolean =>
  hasRounds(app.session) || !!getSeenBy(app) || isAtOutcome(app);
