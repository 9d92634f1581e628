/** Buttons that set the loop's start and end at the playhead, or clear the loop. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { ActionButton } from '../actions/ActionButton';
import { Button } from '../../components/Button';
import { clearPlaybackLoop } from '../../state/stores/timeNavigationStore';
import { useTimeFormatter } from '../../../i18n/initTranslations';

export function PlaybackLoopSection(): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { frames, stores } = useApp();
  const loop = useStore(stores.time, (state) => state.loop);
  const { fromUs, toUs } = loop;
  const firstMarkerUs = fromUs ?? toUs;
  const status =
    fromUs !== null && toUs !== null
      ? t('loop.whole', { from: times.instant(fromUs), to: times.instant(toUs) })
      : t('loop.half', { time: times.instant(firstMarkerUs ?? 0) });
  return (
    <section className="stack time-sheet__part" aria-labelledby="loop-title">
      <h3 id="loop-title">{t('loop.title')}</h3>
      {firstMarkerUs !== null && <p role="status">{status}</p>}
      <div className="row">
        <ActionButton action="loopFrom" showLabel variant="outlined" />
        <ActionButton action="loopTo" showLabel variant="outlined" />
        {firstMarkerUs !== null && (
          <Button
            onPress={() => {
              clearPlaybackLoop(stores.time);
              frames.invalidate();
            }}
          >
            {t('loop.clear')}
          </Button>
        )}
      </div>
      <p className="note time-sheet__help">{t('loop.help')}</p>
    </section>
  );
}
