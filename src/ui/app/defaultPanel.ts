/**
 * Opens the Overview by default on wide pages. It gives way to lessons, presentation mode and
 * comparisons and returns afterward, unless the user has closed it.
 */
import { getPageWidth, isSmallPage } from '../lib/pageWidth';
import { readLocalStorage, writeLocalStorage } from '../lib/browserStorage';
import { comparisonStore } from '../state/context/comparisonStore';
import { isLessonPanelOpen } from '../state/stores/lessonStore';
import { pageStore } from '../state/stores/pageStore';
import type { RunStores } from '../state/stores/createRunStores';

/** On narrower pages the inspector would leave too little room for the cluster view. */
const MIN_PAGE_WIDTH_PX = 1000;

function hasRoomForInspector({ lesson }: RunStores): boolean {
  return (
    getPageWidth() >= MIN_PAGE_WIDTH_PX &&
    !isSmallPage() &&
    !pageStore.getState().present &&
    comparisonStore.getState().now === null &&
    !isLessonPanelOpen(lesson.getState())
  );
}

/** Leaves a panel that the user has chosen as it is. */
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

/** Opens or closes the inspector. Where it is open by default, the choice lasts across visits. */
export function setInspectorOpen(stores: RunStores, isOpen: boolean): void {
  if (hasRoomForInspector(stores)) writeLocalStorage('inspector', isOpen ? 'open' : 'closed');
  updateDefaultPanel(stores);
  stores.view.setState({ panel: isOpen ? 'overview' : null });
}
