/** Tells the user that a forward search has found nothing. */
import { showNotice } from '../stores/noticeStore';
import type { GuideReader } from '../stores/guideTypes';

/** A lesson cuts the run short at its question, and while a scene opens, the previous run is still there. */
export function notifyNothingAhead(guide: GuideReader, notFoundKey: string): void {
  const { isOpening, isAsking } = guide.getState();
  if (isOpening) return;
  const key = isAsking ? 'time.atQuestion' : notFoundKey;
  showNotice({ key, values: {}, tone: 'info', way: null });
}
