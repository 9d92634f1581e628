/** Captions an outcome, a round or one node's view. None is on the first frame of the usual page, so this loads later. */
import { summarizeKnowledge } from '../../../drawing/node-view/describeKnowledge';
import { readNodeKnowledge } from '../../../drawing/node-view/nodeKnowledge';
import type { TranslatablePhrase } from '../../../engine/protocol';
import { describeOutcome, formatOutcomeText } from '../../../narration/outcomes/describeOutcome';
import { findOutcomeAt } from '../../../narration/outcomes/findOutcomes';
import { getRoundCaption } from '../../../narration/rounds/roundSummary';
import { hasRounds } from '../../../narration/rounds/rounds';
import type { App } from '../../state/context/appContext';
import { getSeenBy } from '../../state/context/seenBy';

export function readLateCaption(
  app: App,
  say: (phrase: TranslatablePhrase) => string,
  maxLength: number,
): string | null {
  const { session, stores } = app;
  const { playing } = stores.player.getState();
  const seenBy = getSeenBy(app);
  if (seenBy !== undefined)
    return summarizeKnowledge(readNodeKnowledge(session, seenBy, String), playing);
  if (hasRounds(session)) return getRoundCaption(session, say, playing, maxLength);
  return formatOutcomeText(describeOutcome(session, findOutcomeAt(session)!, say), maxLength);
}
