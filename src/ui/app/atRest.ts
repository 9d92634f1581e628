/** Enables printing and offline use once the page is idle and all lazy modules have loaded. */
import type { App } from '../state/context/app';
import { keepOnDevice } from '../features/offline/keep';
import { bindPrinting } from '../features/print/printing';

export async function restWith(app: App): Promise<void> {
  bindPrinting(app);
  await keepOnDevice();
}
