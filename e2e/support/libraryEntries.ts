/** The whole library, loaded on import: Vite's `runnerImport` allows no dynamic import afterwards. */
import { library } from '../../src/scenario/library';

export const entries = await library();
