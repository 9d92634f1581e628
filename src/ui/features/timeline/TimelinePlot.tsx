/**
 * The timeline's canvas, inside an ARIA grid that describes the keyboard cursor. Forwards pointer,
 * wheel and key input to the timeline controller.
 */
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { spokenWord } from '../../../narration/attempts';
import { pageStore } from '../../state/stores/pageStore';
import { useApp, useTick } from '../../state/context/app';
import { Bracket } from './Bracket';
import { readColours } from './colours';
import type { TimelineDriver } from './driver';
import { onTimelineKey } from './keys';
import { TimelinePointer } from './pointer';
import { fineAxis } from '../../../i18n/axis';
import { placeWords, useSpeech } from './words';
import { spaceOf } from '../../../i18n/words';

interface PlotProps {
  readonly driver: TimelineDriver;
}

/** Starts the controller on the canvas, with the page's texts and theme colors. */
function useDriver(driver: TimelineDriver, bracket: HTMLElement | null) {
  const { session } = useApp();
  const { t, i18n } = useTranslation();
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = useStore(pageStore, (state) => state.theme);
  useEffect(() => {
    if (canvas.current === null || bracket === null) return;
    let colours = readColours();
    const known = new Map<string, string>();
    const face = (key: string): string => {
      const ns = spaceOf(session.algorithm);
      const id = `${ns} ${key}`;
      let words = known.get(id);
      if (words === undefined) known.set(id, (words = t(key, { ns })));
      return words;
    };
    const stop = driver.start({
      canvas: canvas.current,
      bracket,
      colours: () => colours,
      words: {
        axis: (us, stepUs) => fineAxis(us, stepUs, i18n.language),
        attempt: (attempt) => {
          const badge = spokenWord(session);
          return badge === null ? '' : t('timeline.attempt', { word: face(badge), attempt });
        },
      },
    });
    const renew = (): void => {
      colours = readColours();
      driver.repaint();
    };
    const watch = new MutationObserver(renew);
    watch.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    const forced = window.matchMedia('(forced-colors: active)');
    forced.addEventListener('change', renew);
    void document.fonts.ready.then(renew);
    return () => {
      stop();
      watch.disconnect();
      forced.removeEventListener('change', renew);
    };
  }, [driver, bracket, session, t, i18n, theme]);
  return canvas;
}

export function TimelinePlot({ driver }: PlotProps): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const plot = useRef<HTMLDivElement>(null);
  const [strip] = useState(() => document.querySelector<HTMLElement>('.strip'));
  const [bracket, setBracket] = useState<HTMLElement | null>(null);
  const canvas = useDriver(driver, bracket);
  const [pointer] = useState(() => new TimelinePointer(app, driver));
  const cursor = useStore(app.stores.timeline, (state) => state.cursor);
  useEffect(() => pointer.listen(plot.current), [pointer]);
  useEffect(() => {
    if (app.stores.view.getState().timelineByKey) plot.current?.focus();
  }, [app]);
  return (
    <>
      <div
        ref={plot}
        className="timeline__plot"
        role="grid"
        tabIndex={0}
        aria-label={t('timeline.grid')}
        aria-description={t('timeline.keys')}
        {...(cursor !== null && { 'aria-activedescendant': `lane-${cursor.lane}` })}
        onFocus={(event) =>
          app.stores.timeline.setState({ keyed: event.currentTarget.matches(':focus-visible') })
        }
        onBlur={() => app.stores.timeline.setState({ keyed: false })}
        onKeyDown={(event) => onTimelineKey(event, app, driver)}
      >
        <canvas ref={canvas} aria-hidden="true" />
        <Rows driver={driver} />
      </div>
      {strip !== null && createPortal(<Bracket driver={driver} place={setBracket} />, strip)}
    </>
  );
}

/** The grid rows for screen readers: one per node, with the event under the keyboard cursor. */
function Rows({ driver }: PlotProps): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const cursor = useStore(stores.timeline, (state) => state.cursor);
  useTick();
  const speech = useSpeech(driver.kinds);
  return (
    <div className="visually-hidden" role="rowgroup">
      {session.world.ids.map((id, lane) => {
        const isHere = cursor?.lane === lane && cursor.event < session.trace.length;
        return (
          <div key={id} role="row">
            <span role="rowheader">{id}</span>
            <span role="gridcell" id={`lane-${lane}`}>
              {isHere ? `${id}. ${placeWords(speech, cursor.event)}` : t('timeline.noEvent')}
            </span>
          </div>
        );
      })}
    </div>
  );
}
