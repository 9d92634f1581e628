/**
 * The small non-modal dialogs above the leader bar: Go to, breakpoints and loop, and the legend.
 * They leave the cluster visible and stay open during playback. Loaded on first use.
 */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp } from '../../state/context/appContext';
import { ActionButton } from '../actions/ActionButton';
import { useKeepFocusInside } from '../../lib/useKeepFocusInside';
import { Button } from '../../components/Button';
import { timeNavigationTexts } from '../../../i18n/en/timeNavigation';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { PlaybackDialogId } from '../../state/stores/timeNavigationStore';
import { GoToEventOrTimeForm } from './GoToEventOrTimeForm';
import { PlaybackLoopSection } from './PlaybackLoopSection';
import { BreakpointsSection } from './BreakpointsSection';
import { LeaderBarLegend } from './LeaderBarLegend';
import { watchBreakpoints } from './watchBreakpoints';
import './playbackDialog.css';

registerUiTranslations(timeNavigationTexts);

const TITLES: Readonly<Record<PlaybackDialogId, string>> = {
  go: 'go.title',
  stops: 'stops.title',
  key: 'stripKey.title',
};

export function PlaybackDialog({ open }: { readonly open: PlaybackDialogId }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const dialog = useRef<HTMLDivElement>(null);
  useEffect(() => watchBreakpoints(app), [app]);
  useDialogFocus(dialog, open);
  useKeepFocusInside(dialog);
  const close = (): void => app.stores.time.setState({ sheet: null });
  return (
    <div
      ref={dialog}
      className={`floating stack time-sheet time-sheet--${open}`}
      role="dialog"
      tabIndex={-1}
      aria-labelledby="time-sheet-title"
      data-scrolls
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || event.defaultPrevented) return;
        event.preventDefault();
        close();
      }}
    >
      <div className="row row--spread time-sheet__head">
        <h2 id="time-sheet-title" tabIndex={-1}>
          {t(TITLES[open])}
        </h2>
        <Button label={t('notice.close')} icon={X} iconSize={18} onPress={close} />
      </div>
      {open === 'go' && <GoToEventOrTimeForm onDone={close} />}
      {open === 'stops' && (
        <>
          <BreakpointsSection />
          <PlaybackLoopSection />
        </>
      )}
      {open === 'key' && (
        <>
          <LeaderBarLegend />
          <ActionButton action="done" showLabel variant="outlined" />
        </>
      )}
    </div>
  );
}

/** Moves focus into the dialog when it opens, and restores it when the dialog closes. */
function useDialogFocus(
  dialog: { readonly current: HTMLElement | null },
  open: PlaybackDialogId,
): void {
  const opener = useRef<Element | null>(null);
  useEffect(() => {
    if (!dialog.current?.contains(document.activeElement)) opener.current = document.activeElement;
    const wanted = open === 'go' ? 'input' : 'h2';
    const first = dialog.current?.querySelector<HTMLElement>(wanted);
    first?.focus();
    if (first instanceof HTMLInputElement) first.select();
  }, [dialog, open]);
  useEffect(() => {
    const element = dialog.current;
    return () => {
      const now = document.activeElement;
      const hadFocus = now === null || now === document.body || element?.contains(now) === true;
      if (hadFocus && opener.current instanceof HTMLElement) opener.current.focus();
    };
  }, [dialog]);
}
