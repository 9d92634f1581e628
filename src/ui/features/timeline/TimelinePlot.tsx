/**
 * The timeline's canvas, inside an ARIA grid that describes the keyboard cursor. Forwards pointer,
 * wheel and key input to the timeline controller.
 */
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { getCaptionTermLabelKey } from '../../../narration/rounds/electionRoundLabels';
import { pageStore } from '../../state/stores/globalUiStore';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { TimelineRangeBracket } from './TimelineRangeBracket';
import { readThemeColors } from './readThemeColors';
import type { TimelineController } from './timelineController';
import { handleTimelineKeyDown } from './timelineKeyboardInput';
import { TimelinePointerInput } from './timelinePointerInput';
import { describeEventWithTime, useTimelineTextContext } from './timelineDescriptions';
import { getAlgorithmI18nNamespace, useTimeFormatter } from '../../../i18n/initTranslations';

interface PlotProps {
  readonly driver: TimelineController;
}

/** Starts the controller on the canvas, with the page's texts and theme colors. */
function useDriver(driver: TimelineController, bracket: HTMLElement | null) {
  const { session } = useApp();
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = useStore(pageStore, (state) => state.theme);
  useEffect(() => {
    if (canvas.current === null || bracket === null) return;
    let colors = readThemeColors();
    const cache = new Map<string, string>();
    const translate = (key: string): string => {
      const ns = getAlgorithmI18nNamespace(session.algorithm);
      const id = `${ns} ${key}`;
      let words = cache.get(id);
      if (words === undefined) cache.set(id, (words = t(key, { ns })));
      return words;
    };
    const stop = driver.start({
      canvas: canvas.current,
      bracket,
      colors: () => colors,
      words: {
        axis: times.fineAxis,
        attempt: (attempt) => {
          const badge = getCaptionTermLabelKey(session);
          return badge === null ? '' : t('timeline.attempt', { word: translate(badge), attempt });
        },
      },
    });
    const refreshColors = (): void => {
      colors = readThemeColors();
      driver.repaint();
    };
    const themeObserver = new MutationObserver(refreshColors);
    themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    const forced = window.matchMedia('(forced-colors: active)');
    forced.addEventListener('change', refreshColors);
    void document.fonts.ready.then(refreshColors);
    return () => {
      stop();
      themeObserver.disconnect();
      forced.removeEventListener('change', refreshColors);
    };
  }, [driver, bracket, session, t, times, theme]);
  return canvas;
}

export function TimelinePlot({ driver }: PlotProps): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const plot = useRef<HTMLDivElement>(null);
  const [leaderBar] = useState(() => document.querySelector<HTMLElement>('.strip'));
  const [bracket, setBracket] = useState<HTMLElement | null>(null);
  const canvas = useDriver(driver, bracket);
  const [pointer] = useState(() => new TimelinePointerInput(app, driver));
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
          app.stores.timeline.setState({
            hasKeyboardFocus: event.currentTarget.matches(':focus-visible'),
          })
        }
        onBlur={() => app.stores.timeline.setState({ hasKeyboardFocus: false })}
        onKeyDown={(event) => handleTimelineKeyDown(event, app, driver)}
      >
        <canvas ref={canvas} aria-hidden="true" />
        <AccessibleRows driver={driver} />
      </div>
      {leaderBar !== null &&
        createPortal(<TimelineRangeBracket driver={driver} place={setBracket} />, leaderBar)}
    </>
  );
}

/** The grid rows for screen readers: one per node, with the event under the keyboard cursor. */
function AccessibleRows({ driver }: PlotProps): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const cursor = useStore(stores.timeline, (state) => state.cursor);
  useSessionTick();
  const context = useTimelineTextContext(driver.kinds);
  return (
    <div className="visually-hidden" role="rowgroup">
      {session.world.ids.map((id, lane) => {
        const isHere = cursor?.lane === lane && cursor.event < session.trace.length;
        return (
          <div key={id} role="row">
            <span role="rowheader">{id}</span>
            <span role="gridcell" id={`lane-${lane}`}>
              {isHere
                ? `${id}. ${describeEventWithTime(context, cursor.event)}`
                : t('timeline.noEvent')}
            </span>
          </div>
        );
      })}
    </div>
  );
}
