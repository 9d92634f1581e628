/** Reads the user's view settings for a stage, for use in exported images. */
import type { StageExportOptions } from '../../../export/stageImage';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/appContext';

/**
 * The zoom only makes sense at the stage's on-screen size, so it is omitted unless `includeZoom` is
 * set.
 */
export function getStageViewSettings({ stores }: App, includeZoom = false): StageExportOptions {
  const { messages, positions, zoom, named } = stores.view.getState();
  const { plainLabels } = pageStore.getState();
  return { messages, plainLabels, positions, zoom: includeZoom ? zoom : null, named };
}
