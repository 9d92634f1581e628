/**
 * All library scenarios. They are loaded at import time, because Vite's `runnerImport` does not
 * allow later dynamic imports.
 */
import { loadScenarioLibrary } from '../../src/scenario/scenarioLibrary';

export const entries = await loadScenarioLibrary();
