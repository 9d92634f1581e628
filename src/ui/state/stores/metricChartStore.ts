/** The metric that "Run many times" charts. Other features can ask for a chart without loading its code. */
import { createStore } from 'zustand/vanilla';
import { pageStore } from './globalUiStore';

interface MetricChartState {
  /** Null selects the first metric. */
  readonly metric: string | null;
  /** True from a request until the dialog has started the runs. */
  readonly isRequested: boolean;
}

export const metricChartStore = createStore<MetricChartState>(() => ({
  metric: null,
  isRequested: false,
}));

export function openMetricChart(metric: string): void {
  metricChartStore.setState({ metric, isRequested: true });
  pageStore.setState({ dialog: 'batch' });
}
