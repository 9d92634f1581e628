/**
 * The toolbar above the timeline: range presets, zoom, the message filter, the list view and Close.
 */
import { List, ListFilter, X, ZoomIn, ZoomOut } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Preset } from '../../../scene/timeline/window';
import { LEAST_SPAN_US, MOST_SPAN_US } from '../../../scene/timeline/window';
import { useApp } from '../../state/context/app';
import { Press } from '../../components/Press';
import { instant } from '../../../i18n/format';
import type { TimelineDriver } from './driver';
import { KindsSheet } from './KindsSheet';
import { spanWords } from './words';

const PRESETS: readonly Preset[] = ['flight', 'election', 'run'];
const ZOOM = 1.6;

export interface HeadProps {
  readonly driver: TimelineDriver;
  /** The status bar for the hovered or selected item. */
  readonly children: ReactNode;
}

export function TimelineHead({ driver, children }: HeadProps): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const [kinds, showKinds] = useState(false);
  const preset = useStore(stores.timeline, (state) => state.preset);
  const list = useStore(stores.timeline, (state) => state.list);
  const hidden = useStore(stores.timeline, (state) => state.hidden.size);
  return (
    <div className="timeline__head">
      <span className="segments" role="group" aria-label={t('timeline.window')}>
        {PRESETS.map((one) => (
          <Press
            key={one}
            label={t(`timeline.${one}`)}
            tip={t(`timeline.${one}Tip`)}
            pressed={preset === one}
            onPress={() => driver.show(one)}
          >
            {t(`timeline.${one}`)}
          </Press>
        ))}
      </span>
      <Zoom driver={driver} />
      {children}
      <Press
        label={t('timeline.kinds')}
        tip={hidden === 0 ? t('timeline.kinds') : t('timeline.hiddenCount', { count: hidden })}
        icon={ListFilter}
        expanded={kinds}
        onPress={() => showKinds(!kinds)}
      />
      <Press
        label={t('timeline.list')}
        icon={List}
        pressed={list}
        onPress={() => stores.timeline.setState({ list: !list })}
      />
      <Press
        label={t('timeline.close')}
        icon={X}
        iconSize={18}
        onPress={() => stores.view.setState({ timeline: false })}
      />
      {kinds && <KindsSheet onClose={() => showKinds(false)} />}
    </div>
  );
}

/** Zoom buttons and the length of the visible time range. */
function Zoom({ driver }: { readonly driver: TimelineDriver }): ReactNode {
  const { stores } = useApp();
  const { t, i18n } = useTranslation();
  const fromUs = useStore(stores.timeline, (state) => state.fromUs);
  const spanUs = useStore(stores.timeline, (state) => state.spanUs);
  const { language } = i18n;
  const span = spanWords(spanUs, language);
  const [from, to] = [fromUs, fromUs + spanUs].map((us) => instant(Math.round(us), language));
  return (
    <span
      className="timeline__zoom"
      role="group"
      aria-label={t('timeline.shows', { from, to, span })}
    >
      <Press
        label={t('timeline.zoomOut')}
        icon={ZoomOut}
        reason={spanUs >= MOST_SPAN_US ? t('timeline.widest') : null}
        onPress={() => driver.zoom(ZOOM, null)}
      />
      <span className="timeline__span" aria-hidden="true">
        {span}
      </span>
      <Press
        label={t('timeline.zoomIn')}
        icon={ZoomIn}
        reason={spanUs <= LEAST_SPAN_US ? t('timeline.nearest') : null}
        onPress={() => driver.zoom(1 / ZOOM, null)}
      />
    </span>
  );
}
