/** Buttons that set the loop's start and end at the playhead, or clear the loop. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { ActButton } from '../actions/ActButton';
import { Press } from '../../components/Press';
import { instant } from '../../../i18n/format';
import { clearLoop } from '../../state/stores/timeStore';

export function LoopPart(): ReactNode {
  const { t, i18n } = useTranslation();
  const { frames, stores } = useApp();
  const loop = useStore(stores.time, (state) => state.loop);
  const words = (us: number): string => instant(us, i18n.language);
  const { fromUs, toUs } = loop;
  const one = fromUs ?? toUs;
  const said =
    fromUs !== null && toUs !== null
      ? t('loop.whole', { from: words(fromUs), to: words(toUs) })
      : t('loop.half', { time: words(one ?? 0) });
  return (
    <section className="time-sheet__part" aria-labelledby="loop-title">
      <h3 id="loop-title">{t('loop.title')}</h3>
      {one !== null && <p role="status">{said}</p>}
      <div className="time-sheet__row">
        <ActButton act="loopFrom" named className="button--outlined" />
        <ActButton act="loopTo" named className="button--outlined" />
        {one !== null && (
          <Press
            label={t('loop.clear')}
            onPress={() => {
              clearLoop(stores.time);
              frames.invalidate();
            }}
          >
            {t('loop.clear')}
          </Press>
        )}
      </div>
      <p className="time-sheet__help">{t('loop.help')}</p>
    </section>
  );
}
