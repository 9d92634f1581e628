/** What a screen reader hears of the run, kept apart from the caption one sees: one announcement for a beat. */
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';

/** Least wall ms between two announcements while playing. */
const ANNOUNCE_EVERY_MS = 4000;

/**
 * The live region: polite, never more often than every 4 s while playing, at once when paused. Nothing
 * new (null) takes nothing back: what waits for its turn is still said.
 */
export function Announcer({
  text,
  playing,
}: {
  readonly text: string | null;
  readonly playing: boolean;
}): ReactNode {
  const { t } = useTranslation();
  const [said, setSaid] = useState('');
  const lastMs = useRef(-Infinity);
  const [next, setNext] = useState(text);
  if (text !== null && text !== next) setNext(text);
  useEffect(() => {
    if (next === null) return;
    const speak = (): void => {
      lastMs.current = performance.now();
      setSaid(next);
    };
    const waitMs = playing ? lastMs.current + ANNOUNCE_EVERY_MS - performance.now() : 0;
    if (waitMs <= 0) {
      speak();
      return;
    }
    const timer = window.setTimeout(speak, waitMs);
    return () => window.clearTimeout(timer);
  }, [next, playing]);
  return (
    <div className="visually-hidden" role="status" aria-label={t('caption.region')}>
      {said}
    </div>
  );
}
