/**
 * Opens the Overview panel by default on wide pages. The panel closes during lessons, presentations
 * and comparisons, and reopens afterward unless the user has closed it.
 */
import { getPageWidthAdjustedForTextSize, isSmallPage } from '../lib/pageWidth';
import { readLocalStorage, writeLocalStorage } from '../lib/browserStorage';
import { comparisonStore } from '../state/context/comparisonStore';
import { isLessonPanelOpen } from '../state/stores/lessonStore';
import { pageStore } from '../state/stores/globalUiStore';
import type { RunStores } from '../state/stores/createRunStores';

/** On narrower pages the inspector would leave too little room for the cluster view. */
const MIN_PAGE_WIDTH_PX = 1000;

function hasRoomForInspector({ lesson }: RunStores): boolean {
  return (
    getPageWidthAdjustedForTextSize() >= MIN_PAGE_WIDTH_PX &&
    !isSmallPage() &&
    !pageStore.getState().present &&
    !pageStore.getState().isEditorOpen &&
    comparisonStore.getState().now === null &&
    !isLessonPanelOpen(lesson.getState())
  );
}

/** Opens or closes the default panel, unless the user has chosen a panel. */
function updateDefaultPanel(stores: RunStores): void {
  const isWanted = hasRoomForInspector(stores) && readLocalStorage('inspector') !== 'closed';
  const next = isWanted ? 'overview' : null;
  const { panel, defaultPanel } = stores.view.getState();
  if (next === defaultPanel) return;
  stores.view.setState({ defaultPanel: next, ...(panel === defaultPanel && { panel: next }) });
}

/** Call before the first render, so that the inspector's column never shifts the layout. */
export function initDefaultPanel(stores: RunStores): void {
  const update = (): void => updateDefaultPanel(stores);
  update();
  pageStore.subscribe(update);
  comparisonStore.subscribe(update);
  stores.lesson.subscribe(update);
  window.addEventListener('resize', update);
}

/**
 * Opens or closes the inspector. On pages wide enough to open it by default, the choice is saved
 * for later visits.
 */
export function setInspectorOpen(stores: RunStores, isOpen: boolean): void {
  if (hasRoomForInspector(stores)) writeLocalStorage('inspector', isOpen ? 'open' : 'closed');
  updateDefaultPanel(stores);
  stores.view.setState({ panel: isOpen ? 'overview' : null });
}
