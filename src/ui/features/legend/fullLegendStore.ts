/**
 * Holds the rows that the Full legend dialog shows. They come from the cluster view whose legend
 * button was pressed.
 */
import { createStore } from 'zustand/vanilla';
import type { LegendIconProps } from '../../../render/LegendIcon';
import { pageStore } from '../../state/stores/globalUiStore';

export interface LegendRow {
  readonly icon: LegendIconProps;
  readonly text: string;
}

export const fullLegendStore = createStore<{ readonly rows: readonly LegendRow[] }>(() => ({
  rows: [],
}));

export function openFullLegend(rows: readonly LegendRow[]): void {
  fullLegendStore.setState({ rows });
  pageStore.setState({ dialog: 'legend' });
}
