/** What the page does once it has come to rest and has all its parts: it can be printed, and is kept on the device. */
import type { App } from '../state/context/app';
import { keepOnDevice } from '../features/offline/keep';
import { bindPrinting } from '../features/print/printing';

export async function restWith(app: App): Promise<void> {
  bindPrinting(app);
  await keepOnDevice();
}
