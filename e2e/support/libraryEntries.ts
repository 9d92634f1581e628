/** The whole library, loaded on import: Vite's `runnerImport` allows no dynamic import afterwards. */
import { loadScenarioLibrary } from '../../src/scenario/scenarioLibrary';

export const entries = await loadScenarioLibrary();
