/** Enables printing and offline use once the page is idle and all lazy modules have loaded. */
import type { App } from '../../state/context/appContext';
import { enableOfflineCaching } from '../offline/registerServiceWorker';
import { addPrintEventListeners } from '../../features/export/preparePageForPrinting';
import './printGrid.css';

export async function setUpPrintingAndOffline(app: App): Promise<void> {
  addPrintEventListeners(app);
  await enableOfflineCaching();
}
