/**
 * The detail views that can be shown beside the cluster while presenting. Only one is open at a
 * time, so that the cluster stays large.
 */
import type { LucideIcon } from 'lucide-react';
import { ChartGantt, PanelRight } from 'lucide-react';
import type { Stores } from '../../state/stores/stores';

export type Look = 'why' | 'timeline';

export const LOOKS: readonly {
  readonly id: Look;
  readonly icon: LucideIcon;
  readonly label: string;
}[] = [
  { id: 'why', icon: PanelRight, label: 'panel.why' },
  { id: 'timeline', icon: ChartGantt, label: 'timeline.tab' },
];

export function lookNow({ view }: Pick<Stores, 'view'>): Look | null {
  const { panel, timeline } = view.getState();
  return panel !== null ? 'why' : timeline ? 'timeline' : null;
}

export function turnLook(stores: Pick<Stores, 'view'>, look: Look): void {
  const next = lookNow(stores) === look ? null : look;
  stores.view.setState({
    panel: next === 'why' ? 'why' : null,
    timeline: next === 'timeline',
    timelineByKey: false,
  });
}
