/**
 * The toolbar above the timeline: range presets, zoom, the message filter, the list view and Close.
 */
import { List, ListFilter, X, ZoomIn, ZoomOut } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { TimeWindowPreset } from '../../../drawing/timeline/timeWindow';
import {
  MIN_TIME_WINDOW_SPAN_US,
  MAX_TIME_WINDOW_SPAN_US,
} from '../../../drawing/timeline/timeWindow';
import { useApp } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import { Segmented } from '../../components/forms/Segmented';
import type { TimelineController } from './timelineController';
import { MessageFilterDialog } from './MessageFilterDialog';
import { roundDecimal } from '../../../lib/roundDecimal';
import { useTimeFormatter } from '../../../i18n/initTranslations';

const PRESETS: readonly TimeWindowPreset[] = ['flight', 'election', 'run'];
const ZOOM_FACTOR = 1.6;

export interface TimelineToolbarProps {
  readonly driver: TimelineController;
  /** The status bar for the hovered or selected item. */
  readonly children: ReactNode;
}

export function TimelineToolbar({ driver, children }: TimelineToolbarProps): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const [isFilterOpen, setFilterOpen] = useState(false);
  const preset = useStore(stores.timeline, (state) => state.preset);
  const list = useStore(stores.timeline, (state) => state.list);
  const hidden = useStore(stores.timeline, (state) => state.hidden.size);
  return (
    <div className="timeline__head">
      <Segmented
        label={t('timeline.window')}
        segments={PRESETS.map((id) => ({
          id,
          label: t(`timeline.${id}`),
          tip: t(`timeline.${id}Tip`),
        }))}
        selected={preset}
        onSelect={(id) => driver.show(id)}
      />
      <ZoomControls driver={driver} />
      {children}
      <Button
        label={t('timeline.kinds')}
        tip={hidden === 0 ? t('timeline.kinds') : t('timeline.hiddenCount', { count: hidden })}
        icon={ListFilter}
        expanded={isFilterOpen}
        onPress={() => setFilterOpen(!isFilterOpen)}
      />
      <Button
        label={t('timeline.list')}
        icon={List}
        pressed={list}
        onPress={() => stores.timeline.setState({ list: !list })}
      />
      <Button
        label={t('timeline.close')}
        icon={X}
        iconSize={18}
        onPress={() => stores.view.setState({ timeline: false })}
      />
      {isFilterOpen && <MessageFilterDialog onClose={() => setFilterOpen(false)} />}
    </div>
  );
}

/** Zoom buttons and the length of the visible time range. */
function ZoomControls({ driver }: { readonly driver: TimelineController }): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const fromUs = useStore(stores.timeline, (state) => state.fromUs);
  const spanUs = useStore(stores.timeline, (state) => state.spanUs);
  const span = times.duration(1000 * roundDecimal(spanUs / 1000, spanUs < 100_000 ? 1 : 0));
  const [from, to] = [fromUs, fromUs + spanUs].map((us) => times.instant(Math.round(us)));
  return (
    <span
      className="timeline__zoom"
      role="group"
      aria-label={t('timeline.shows', { from, to, span })}
    >
      <Button
        label={t('timeline.zoomOut')}
        icon={ZoomOut}
        disabledReason={spanUs >= MAX_TIME_WINDOW_SPAN_US ? t('timeline.widest') : null}
        onPress={() => driver.zoom(ZOOM_FACTOR, null)}
      />
      <span className="timeline__span" aria-hidden="true">
        {span}
      </span>
      <Button
        label={t('timeline.zoomIn')}
        icon={ZoomIn}
        disabledReason={spanUs <= MIN_TIME_WINDOW_SPAN_US ? t('timeline.nearest') : null}
        onPress={() => driver.zoom(1 / ZOOM_FACTOR, null)}
      />
    </span>
  );
}
