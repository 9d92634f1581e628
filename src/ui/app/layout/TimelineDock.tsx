/**
 * The button that opens the timeline (a space-time diagram), and the timeline's container between
 * the caption and the leader bar. The content loads on first use.
 */
import { ChartGantt } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import { SectionBoundary } from '../../components/ErrorBoundary';
import { LazyBoundary } from '../../components/LazyBoundary';
import { LazyTimeline } from './lazyComponents';
import './timelineDock.css';

export function TimelineTab(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const open = useStore(stores.view, ({ timeline }) => timeline);
  const tab = useRef<HTMLButtonElement>(null);
  const wasOpen = useRef(open);
  // If closing the timeline removed the focused element, move focus back to the tab.
  useEffect(() => {
    const isLost = document.activeElement === null || document.activeElement === document.body;
    if (wasOpen.current && !open && isLost) tab.current?.focus();
    wasOpen.current = open;
  }, [open]);
  if (open) return null;
  return (
    <Button
      ref={tab}
      label={t('timeline.tab')}
      className="edge-tab edge-tab--timeline"
      icon={ChartGantt}
      expanded={false}
      onPress={() =>
        stores.view.setState({
          timeline: true,
          timelineByKey: tab.current?.matches(':focus-visible') === true,
        })
      }
    >
      <span>{t('timeline.tab')}</span>
    </Button>
  );
}

export function TimelineDock(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const open = useStore(stores.view, ({ timeline }) => timeline);
  if (!open) return null;
  return (
    <SectionBoundary name="timeline" onClose={() => stores.view.setState({ timeline: false })}>
      <LazyBoundary fallback={<p className="panel__loading">{t('panel.loading')}</p>}>
        <LazyTimeline />
      </LazyBoundary>
    </SectionBoundary>
  );
}
