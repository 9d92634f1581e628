/** A sentence that explains what caused an event, with a link to the originating event. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Step } from '../../../../engine/protocol';
import { useApp } from '../../../state/context/appContext';
import { findEventCause } from './findEventCause';
import { useMessageAndTimerNames } from './useMessageAndTimerNames';
import { Button } from '../../../components/Button';
import { useTimeFormatter } from '../../../../i18n/initTranslations';

export function EventCause({ step }: { readonly step: Step }): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session, controls, stores } = useApp();
  const names = useMessageAndTimerNames();
  const playing = useStore(stores.player, (state) => state.playing);
  // Skip the search for the event that set a timer during playback, because the search has to
  // replay events.
  const cause = findEventCause(session, step, !playing);
  if (cause === null) return null;
  const { origin } = cause;
  const values = {
    from: cause.by === 'message' ? cause.from : '',
    type: step.message?.type ?? '',
    timer: 'timer' in cause ? names.timer(cause.timer) : '',
  };
  const time = origin === null ? '' : times.instant(origin.us);
  return (
    <p className="note why__cause">
      {t(`why.by.${cause.by}`, values)}
      {origin === null && '.'}
      {origin !== null && (
        <>
          {cause.by === 'hand' || cause.by === 'script' ? ' ' : ', '}
          <Button
            variant="link"
            className="jump"
            onPress={() => controls.seekEvent(origin.event + 1)}
          >
            {t(`why.began.${cause.by}`, { time })}
          </Button>
        </>
      )}
      {step.byHand && ` ${t('why.byHand')}`}
    </p>
  );
}
