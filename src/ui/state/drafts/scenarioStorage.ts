/** The entries of My scenarios. The body of each is a scenario file. */
import { myScenariosTexts } from '../../../i18n/en/simulate/myScenarios';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { Scenario, SimulatorVersions } from '../../../scenario/types';
import { generateRandomId } from '../../lib/randomId';
import { getAlgorithmName } from '../context/algorithmName';
import { createBrowserDraftStorage } from './browserDrafts';
import type { DraftHeader, ParsedHeader, VersionVector } from './draftEntries';
import {
  compareWithStoredVersion,
  incrementVersionVector,
  listEntries,
  readEntry,
  writeEntry,
} from './draftEntries';

registerUiTranslations(myScenariosTexts);

export const scenarioStorage = createBrowserDraftStorage('scenario.', 'scenarios', (body, name) =>
  JSON.stringify({ ...JSON.parse(body), name }),
);
const TAB = generateRandomId();

export type ScenarioFile = Scenario & { readonly made: SimulatorVersions };
type Version = Pick<DraftHeader, 'id' | 'seen'>;

export interface ScenarioSummary extends DraftHeader {
  /** The algorithm's display name. */
  readonly algorithm: string;
  readonly comments: number;
}

function summarize(header: ParsedHeader): ScenarioSummary | null {
  const { algorithm, comments } = header;
  const isValid = typeof algorithm === 'string' && typeof comments === 'number';
  return isValid ? { ...header, algorithm, comments } : null;
}

export const listScenarios = () => listEntries(scenarioStorage, summarize);

/** True if the browser refused the latest version, so that only this tab has it. */
export const isHeldInTab = (id: string): boolean => scenarioStorage.getUnsaved(id) !== null;

const lacksChanges = (comparison: string): boolean => ['newer', 'apart'].includes(comparison);

/** True if the version that only this tab holds has changes that `version` lacks. */
export const isBehindHeldVersion = (version: Version): boolean =>
  lacksChanges(compareWithStoredVersion({ get: scenarioStorage.getUnsaved }, version));

/** True if writing `version` would overwrite other changes. */
export const isOutdated = (version: Version): boolean =>
  lacksChanges(compareWithStoredVersion(scenarioStorage, version)) || isBehindHeldVersion(version);

/** Writes the version that follows `seen`, and returns its version vector. */
export function writeScenario({ id, seen }: Version, file: ScenarioFile): VersionVector {
  const header = {
    id,
    title: file.name ?? '',
    algorithm: getAlgorithmName(file),
    comments: file.comments?.length ?? 0,
    atMs: Date.now(),
    seen: incrementVersionVector(TAB, seen),
  };
  writeEntry(scenarioStorage, header, JSON.stringify(file), true);
  return header.seen;
}

/** Returns a function that restores the entry. Another tab's conflicting version is not deleted. */
export function deleteScenario(id: string): () => void {
  const entry = readEntry(scenarioStorage, id);
  if (entry !== null && isOutdated(entry.header)) scenarioStorage.discardUnsaved(id);
  else scenarioStorage.remove(id);
  return () => {
    if (entry === null) return;
    // Another tab may have saved the scenario again.
    const freeId = scenarioStorage.get(id) === null ? id : generateRandomId();
    writeEntry(scenarioStorage, { ...entry.header, id: freeId }, entry.body, true);
  };
}
