/**
 * Writes each change of Simulate's run to the saved scenario that `session.savedAs` names. A change
 * to an outdated version, as after Back or beside another tab, is saved as a copy.
 */
import { getPlacedComments } from '../../../comments/placeComments';
import { parseJson } from '../../../scenario/parsing/parseJsonText';
import { stringifySorted } from '../../../scenario/schema/canonicalKeyOrder';
import type { Scenario } from '../../../scenario/types';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import type { SavedAs, Session } from '../../../session/types';
import { generateRandomId } from '../../lib/randomId';
import type { Run } from '../actions/replaceRun';
import type { App } from '../context/appContext';
import { showNotice } from '../stores/noticeStore';
import { formatCopyName } from './browserDrafts';
import type { VersionVector } from './draftEntries';
import { compareWithStoredVersion, readEntry } from './draftEntries';
import {
  isBehindHeldVersion,
  isHeldInTab,
  isOutdated,
  scenarioStorage,
  writeScenario,
} from './scenarioStorage';

/** The version that this tab last read or wrote. */
const bases = new WeakMap<SavedAs, { readonly seen: VersionVector; readonly run: string }>();
const watched = new WeakSet<App>();

/** The most events that are simulated ahead for the leader bar. */
const MAX_EVENTS_AHEAD = 100_000;

/** Of the view, only the nodes' positions count as a change. */
const identify = ({ view, commands = [], ...run }: Scenario): string =>
  stringifySorted({ ...run, commands, seats: view?.seats ?? {} });

const getVersion = (savedAs: SavedAs) => ({ id: savedAs.id, seen: bases.get(savedAs)?.seen ?? {} });

/** With the file, closing the tab loses nothing, so the browser no longer asks first. */
export function saveAsFile({ session: { savedAs }, runAccess }: App): void {
  runAccess.saveFile();
  if (savedAs !== null) scenarioStorage.family.at(savedAs.id).markExported();
}

/** With `isForced`, also writes a run that has not changed. */
function save(app: App, isForced: boolean): void {
  const { savedAs } = app.session;
  if (savedAs === null) return;
  const { scenario, made } = app.runAccess.content(false);
  const run = identify(scenario);
  if (!isForced && bases.get(savedAs)?.run === run) return;
  const version = getVersion(savedAs);
  if (!isOutdated(version)) {
    const wasHeld = isHeldInTab(savedAs.id);
    const { select: _select, ...view } = scenario.view ?? {};
    bases.set(savedAs, { seen: writeScenario(version, { ...scenario, view, made }), run });
    const way = { key: 'mine.saveFile', go: () => saveAsFile(app) };
    if (!wasHeld && isHeldInTab(savedAs.id))
      showNotice({ key: 'mine.refused', values: {}, tone: 'watch', way });
    return;
  }
  if (!isBehindHeldVersion(version)) scenarioStorage.discardUnsaved(savedAs.id);
  savedAs.id = generateRandomId();
  bases.delete(savedAs);
  const name = formatCopyName('mine.copyName', scenario.name ?? '');
  app.controls.annotate({ name });
  showNotice({ key: 'mine.savedAsCopy', values: { name }, tone: 'watch', way: null });
}

/** Repeats a write that storage refused, or that another tab overwrote in the same moment. */
export function retrySaving(app: App): void {
  const { savedAs } = app.session;
  if (savedAs === null) return;
  const version = getVersion(savedAs);
  if (isBehindHeldVersion(version)) return;
  const comparison = compareWithStoredVersion(scenarioStorage, version);
  const isOverwritten = ['older', 'apart'].includes(comparison);
  if (isHeldInTab(savedAs.id) || isOverwritten) save(app, true);
}

/** Removes the entry, unless it has another tab's changes. Redo writes it again. */
function undoSaving(savedAs: SavedAs): void {
  const version = getVersion(savedAs);
  if (isOutdated(version)) return;
  scenarioStorage.remove(savedAs.id);
  bases.set(savedAs, { seen: version.seen, run: '' });
}

/** The leader bar has only what is simulated, so a demo would look as if its later faults were gone. */
function simulateWholeDemo(session: Session): void {
  const times = [...session.commands, ...getPlacedComments(session)].map(({ us }) => us);
  session.computeTo(Math.max(0, ...times.filter(Number.isFinite)), MAX_EVENTS_AHEAD);
}

/** Saves the run now, and from now on. */
export function startAutosave(app: App): void {
  if (!watched.has(app)) {
    watched.add(app);
    const { session, stores } = app;
    let last: readonly unknown[] = [];
    let { runId, savedAs } = session;
    stores.player.subscribe(({ tick }, before) => {
      // Between ticks, a run may be only partly opened.
      if (tick === before.tick) return;
      const wasSavedAs = runId === session.runId ? savedAs : null;
      ({ runId, savedAs } = session);
      if (wasSavedAs !== null && savedAs === null) undoSaving(wasSavedAs);
      const now = [session.revision, session.scenario, stores.view.getState().positions];
      if (now.every((one, at) => one === last[at])) return;
      last = now;
      if (savedAs !== null) simulateWholeDemo(session);
      save(app, false);
    });
    scenarioStorage.family.watch(() => retrySaving(app));
  }
  save(app, false);
}

/** Returns the `SavedAs` for a run that is about to open as the scenario `id`, or null if that is deleted. */
export function resumeSaving(app: App, id: string, loaded: Run): SavedAs | null {
  const entry = readEntry(scenarioStorage, id);
  if (entry === null) return null;
  startAutosave(app);
  const json = parseJson(entry.body);
  const { made: _made, ...document } = (json.ok && json.value) as Record<string, unknown>;
  const stored = validateScenario(document, loaded.algorithm, 'link');
  const run = identify(loaded.scenario);
  const isLatest = stored.ok && identify(stored.value) === run;
  const savedAs = { id };
  bases.set(savedAs, { seen: isLatest ? entry.header.seen : {}, run });
  return savedAs;
}

export function getSaveStatus(savedAs: SavedAs): 'saved' | 'outdated' | 'failed' {
  const version = getVersion(savedAs);
  if (isHeldInTab(savedAs.id)) return isBehindHeldVersion(version) ? 'outdated' : 'failed';
  if (scenarioStorage.get(savedAs.id) === null) return 'failed';
  return isOutdated(version) ? 'outdated' : 'saved';
}
