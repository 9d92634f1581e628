/** What can be done with an entry of My scenarios. */
import { formatCopyName } from '../../state/drafts/browserDrafts';
import { parseJson } from '../../../scenario/parsing/parseJsonText';
import { generateRandomId } from '../../lib/randomId';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import type { App } from '../../state/context/appContext';
import { readEntry, writeEntry } from '../../state/drafts/draftEntries';
import { retrySaving } from '../../state/drafts/scenarioAutosave';
import { deleteScenario, scenarioStorage } from '../../state/drafts/scenarioStorage';
import { loadRunLink } from '../../state/persistence/openRuns';
import { pageStore } from '../../state/stores/globalUiStore';
import { showNotice } from '../../state/stores/noticeStore';

const reportGone = (): void =>
  showNotice({ key: 'mine.gone', values: {}, tone: 'alert', way: null });

/** Resolves to the `App` that shows the scenario, or to null if it did not open. */
export async function openSavedScenario(app: App, id: string): Promise<App | null> {
  const text = readEntry(scenarioStorage, id)?.body;
  if (text === undefined) {
    reportGone();
    return null;
  }
  closeDialogAndFocusCaption();
  const opened = await app.router.open(() => loadRunLink(app, { kind: 'file', text }, 'push', id));
  if (opened !== null) retrySaving(opened);
  return opened;
}

function duplicate(_app: App, id: string): void {
  const entry = readEntry(scenarioStorage, id);
  const file = entry && parseJson(entry.body);
  if (!entry || !file?.ok) return reportGone();
  const name = formatCopyName('mine.copyName', entry.header.title);
  const header = { ...entry.header, id: generateRandomId(), title: name, atMs: Date.now() };
  writeEntry(scenarioStorage, header, JSON.stringify({ ...(file.value as object), name }), true);
}

function remove({ router }: App, id: string): void {
  const { simulate } = router.apps;
  const { session, controls } = simulate;
  const { savedAs, scenario } = session;
  const name = readEntry(scenarioStorage, id)?.header.title ?? '';
  const isOpen = savedAs?.id === id;
  // The run stays open, and its next change must not bring the entry back.
  if (isOpen) session.savedAs = null;
  const restore = deleteScenario(id);
  retrySaving(simulate);
  const undo = (): void => {
    const isStillOpen = isOpen && session.savedAs === null && session.scenario === scenario;
    if (isStillOpen) session.savedAs = savedAs;
    restore();
    controls.changed('moved');
  };
  controls.changed('moved');
  const way = { key: 'notice.undo', go: undo };
  showNotice({ key: 'mine.deleted', values: { name }, tone: 'info', way, isPageWide: true });
}

const afterOpening =
  (use: (opened: App) => void) =>
  async (app: App, id: string): Promise<void> => {
    const opened = await openSavedScenario(app, id);
    if (opened === null) return;
    opened.controls.toStart();
    use(opened);
  };

/** In the order of the menu. */
export const SCENARIO_ACTIONS = {
  present: afterOpening((app) => {
    if (!app.guide.getState().isProjected) app.modes.togglePresentation(app);
  }),
  slides: afterOpening(() => pageStore.setState({ dialog: 'slides' })),
  share: afterOpening(() => pageStore.setState({ dialog: 'share' })),
  duplicate,
  lesson: afterOpening((app) => app.modes.openLessonEditor(app, 'fromRun')),
  delete: remove,
} satisfies Record<string, (app: App, id: string) => void | Promise<void>>;
