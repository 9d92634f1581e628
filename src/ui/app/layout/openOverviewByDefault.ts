/**
 * Opens the Overview panel by default on wide pages. The panel closes during lessons, presentations
 * and comparisons, and reopens afterward unless the user has closed it.
 */
import { getPageWidthAdjustedForTextSize, isSmallPage } from '../../lib/pageWidth';
import { createStoredText } from '../../lib/storedStore';
import type { App } from '../../state/context/appContext';

/** On narrower pages the inspector would leave too little room for the cluster view. */
const MIN_PAGE_WIDTH_PX = 1000;

function hasRoomForInspector({ guide, mode }: App): boolean {
  const { isProjected, hasPanel } = guide.getState();
  const { kind } = mode.getState();
  return (
    getPageWidthAdjustedForTextSize() >= MIN_PAGE_WIDTH_PX &&
    !isSmallPage() &&
    !isProjected &&
    kind !== 'program' &&
    kind !== 'comparison' &&
    !hasPanel
  );
}

const choiceStore = createStoredText('inspector', 'browser');

/** Opens or closes the default panel, unless the user has chosen a panel. */
function updateDefaultPanel(app: App): void {
  const { stores } = app;
  const isWanted = hasRoomForInspector(app) && choiceStore.read() !== 'closed';
  const next = isWanted ? 'overview' : null;
  const { panel, defaultPanel } = stores.view.getState();
  if (next === defaultPanel) return;
  stores.view.setState({ defaultPanel: next, ...(panel === defaultPanel && { panel: next }) });
}

/** Call before the first render, so that the inspector's column never shifts the layout. */
export function initDefaultPanel(app: App): void {
  const update = (): void => updateDefaultPanel(app);
  update();
  app.mode.subscribe(update);
  app.guide.subscribe(update);
  window.addEventListener('resize', update);
}

/**
 * Opens or closes the inspector. On pages wide enough to open it by default, the choice is saved
 * for later visits.
 */
export function setInspectorOpen(app: App, isOpen: boolean): void {
  if (hasRoomForInspector(app)) choiceStore.save(isOpen ? 'open' : 'closed');
  updateDefaultPanel(app);
  app.stores.view.setState({ panel: isOpen ? 'overview' : null });
}
