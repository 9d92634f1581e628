/** Warns when input exceeds a field's `maxLength`, because browsers truncate it silently. */
import { showNotice } from '../../state/stores/noticeStore';

export const TEXT_TRUNCATED_NOTICE = 'notice.textCut';
const EXCERPT_LENGTH = 40;

function reportOverflow(field: EventTarget | null, inserted: string): void {
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
  const { maxLength, value, selectionStart, selectionEnd } = field;
  if (maxLength < 0) return;
  const remaining = maxLength - value.length + (selectionEnd ?? 0) - (selectionStart ?? 0);
  const lost = inserted.replaceAll('\r\n', '\n').slice(Math.max(0, remaining));
  if (lost === '') return;
  const excerpt = lost.length > EXCERPT_LENGTH ? `${lost.slice(0, EXCERPT_LENGTH)}…` : lost;
  showNotice({
    key: TEXT_TRUNCATED_NOTICE,
    values: { limit: maxLength, count: lost.length, excerpt },
    tone: 'alert',
    way: null,
  });
}

export function warnOnInputTruncation(): void {
  // Also listen for `paste`, because not all browsers include pasted text in `beforeinput`. If both
  // events report the truncation, the second notice replaces the first.
  window.addEventListener('paste', ({ target, clipboardData }) =>
    reportOverflow(target, clipboardData?.getData('text') ?? ''),
  );
  window.addEventListener('beforeinput', ({ target, data, isComposing }) => {
    if (!isComposing) reportOverflow(target, data ?? '');
  });
}
