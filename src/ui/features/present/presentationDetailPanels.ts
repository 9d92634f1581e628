/**
 * The panels (Steps and the timeline) that can be shown beside the cluster while presenting. Only one
 * is open at a time, so that the cluster stays large.
 */
import type { LucideIcon } from 'lucide-react';
import { ChartGantt, PanelRight } from 'lucide-react';
import type { RunStores } from '../../state/stores/createRunStores';

export type PresentationPanelId = 'steps' | 'timeline';

export const PRESENTATION_PANELS: readonly {
  readonly id: PresentationPanelId;
  readonly icon: LucideIcon;
  readonly label: string;
}[] = [
  { id: 'steps', icon: PanelRight, label: 'panel.steps' },
  { id: 'timeline', icon: ChartGantt, label: 'timeline.tab' },
];

export function getOpenPresentationPanel({
  view,
}: Pick<RunStores, 'view'>): PresentationPanelId | null {
  const { panel, timeline } = view.getState();
  return panel !== null && panel !== 'violation' ? 'steps' : timeline ? 'timeline' : null;
}

export function togglePresentationPanel(
  stores: Pick<RunStores, 'view'>,
  detailView: PresentationPanelId,
): void {
  const next = getOpenPresentationPanel(stores) === detailView ? null : detailView;
  stores.view.setState({
    panel: next === 'steps' ? 'steps' : null,
    timeline: next === 'timeline',
    timelineByKey: false,
  });
}
