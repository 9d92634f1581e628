/** The size at which a chart is drawn: that of its place on the page, or the one that an export asks for. */
import type { RefObject } from 'react';
import { createContext, use } from 'react';
import type { ChartSize } from '../../../export/chartImage';
import { useElementWidth } from '../leader-bar/leaderBarHooks';

/** Null on the page. */
export const ExportSizeContext = createContext<ChartSize | null>(null);

export function useChartSize(
  container: RefObject<HTMLElement | null>,
  heightOnPage: number,
): ChartSize {
  const width = useElementWidth(container);
  return use(ExportSizeContext) ?? { width, height: heightOnPage };
}
