/**
 * The panels (Why and the timeline) that can be shown beside the cluster while presenting. Only one
 * is open at a time, so that the cluster stays large.
 */
import type { LucideIcon } from 'lucide-react';
import { ChartGantt, PanelRight } from 'lucide-react';
import type { RunStores } from '../../state/stores/createRunStores';

export type PresentationPanelId = 'why' | 'timeline';

export const PRESENTATION_PANELS: readonly {
  readonly id: PresentationPanelId;
  readonly icon: LucideIcon;
  readonly label: string;
}[] = [
  { id: 'why', icon: PanelRight, label: 'panel.why' },
  { id: 'timeline', icon: ChartGantt, label: 'timeline.tab' },
];

export function getOpenPresentationPanel({
  view,
}: Pick<RunStores, 'view'>): PresentationPanelId | null {
  const { panel, timeline } = view.getState();
  return panel !== null && panel !== 'violation' ? 'why' : timeline ? 'timeline' : null;
}

export function togglePresentationPanel(
  stores: Pick<RunStores, 'view'>,
  detailView: PresentationPanelId,
): void {
  const next = getOpenPresentationPanel(stores) === detailView ? null : detailView;
  stores.view.setState({
    panel: next === 'why' ? 'why' : null,
    timeline: next === 'timeline',
    timelineByKey: false,
  });
}
