/**
 * The draft in the editor. Every change is saved at once, and nothing overwrites a draft: an example, a file or a link
 * opens as another draft, and so does a version that conflicts with another tab's.
 */
import { createStore } from 'zustand/vanilla';
import {
  LANGUAGE_EXTENSIONS,
  PROGRAM_EXTENSION,
  findLanguage,
} from '../../../../lib/programs/programLanguage';
import type { ProgramLanguage } from '../../../../lib/programs/programLanguage';
import { EXAMPLES_BY_LANGUAGE, PROGRAM_EXAMPLES } from '../../../../programs/examples';
import type { ExampleId } from '../../../../programs/examples';
import { generateRandomId } from '../../../lib/randomId';
import { createStoredStore, PLAIN_TEXT } from '../../../lib/storedStore';
import type { Draft } from '../../../state/programs/storedPrograms';
import { storedPrograms } from '../../../state/programs/storedPrograms';
import { showNotice } from '../../../state/stores/noticeStore';
import {
  findOtherTabsVersion,
  listDrafts,
  migrateUnsavedDrafts,
  readDraft,
  removeDraft,
  writeDraft,
} from './draftStorage';
import type { DraftChange } from './draftStorage';

export { listDrafts };

export const DEFAULT_NAME = 'my-algorithm.js';

export const languageStore = createStoredStore({
  ...PLAIN_TEXT,
  key: 'programLanguage',
  lifetime: 'browser',
});

/** The IDs of the drafts that this tab has had open, the latest first. */
export const openedDraftsStore = createStoredStore<readonly string[]>({
  key: 'draft',
  lifetime: 'tab',
  initial: [],
  format: { parse: String, stringify: (ids) => ids.join(' ') },
  parse: (text) => String(text).split(' '),
});

/** This tab's drafts come first, in the order in which they were last open. */
export function listDraftsByUse(): readonly Draft[] {
  const drafts = listDrafts();
  const opened = openedDraftsStore.read().flatMap((id) => drafts.filter((one) => one.id === id));
  return [...new Set([...opened, ...drafts])];
}

export const getDraftLanguage = ({ source, name }: Draft): ProgramLanguage =>
  findLanguage(source, name);

/** Gives a file name the language's extension, unless it has one already, as TypeScript's. */
export function nameForLanguage(name: string, language: ProgramLanguage): string {
  if (PROGRAM_EXTENSION.test(name) && findLanguage('', name) === language) return name;
  return name.replace(PROGRAM_EXTENSION, '').replace(/\.txt$/i, '') + LANGUAGE_EXTENSIONS[language];
}

export function createDraft(givenName: string, source: string): Draft {
  const wantedName = nameForLanguage(givenName, findLanguage(source, givenName));
  const taken = new Set(listDrafts().map(({ name }) => name));
  let name = wantedName;
  for (let number = 2; taken.has(name); number++)
    name = wantedName.replace(/(-\d+)?(\.\w+)?$/, `-${number}$2`);
  return { id: generateRandomId(), name, source, editedAt: Date.now() };
}

/** `language` is that of the template, which opens if there is no draft. */
const findInitialDraft = (language: ProgramLanguage): Draft =>
  listDraftsByUse()[0] ?? createDraft(DEFAULT_NAME, EXAMPLES_BY_LANGUAGE[language].template);

migrateUnsavedDrafts();
const initial = findInitialDraft(languageStore.read() === 'javascript' ? 'javascript' : 'python');

export const draftStore = createStore<{ readonly draft: Draft; readonly isSaved: boolean }>(() => ({
  draft: initial,
  isSaved: !storedPrograms.at(initial.id).isHeld(),
}));

export function selectDraft(draft: Draft): void {
  openedDraftsStore.save([...new Set([draft.id, ...openedDraftsStore.read()])]);
  draftStore.setState({ draft, isSaved: !storedPrograms.at(draft.id).isHeld() });
}

/** Shows what is stored now, unless this tab has code that storage refused. */
function rereadDraft(): void {
  const { draft } = draftStore.getState();
  const store = storedPrograms.at(draft.id);
  if (draft.baseSource === draft.source && findOtherTabsVersion(draft) !== null)
    store.discardHeld();
  // A new object also refreshes the views of the other drafts.
  const latest = readDraft(draft.id, 'read') ?? { ...draft };
  draftStore.setState({ draft: latest, isSaved: !store.isHeld() });
}

/** Keeps the draft up to date with other tabs and with a restored backup. */
export function followStoredDrafts(): void {
  storedPrograms.watch(rereadDraft);
  // A suspended page misses the changes.
  window.addEventListener('visibilitychange', rereadDraft);
}

/** Saves this tab's version with a change. If another tab has changed the source, saves a copy instead. */
function saveAndSelect(draft: Draft, change: DraftChange, isOnlyCopy: boolean): void {
  if (findOtherTabsVersion(draft) === null)
    return selectDraft(writeDraft(draft, change, isOnlyCopy));
  removeDraft(draft);
  const { name, source } = { ...draft, ...change };
  const copy = writeDraft({ ...draft, ...change, ...createDraft(name, source) }, {}, isOnlyCopy);
  selectDraft(copy);
  showNotice({ key: 'editor.forked', values: { name: copy.name }, tone: 'info', way: null });
}

export function updateDraft(change: DraftChange): void {
  const { draft } = draftStore.getState();
  const theirs = findOtherTabsVersion(draft);
  if (theirs === null || change.source !== undefined || draft.baseSource !== undefined)
    return saveAndSelect(
      draft,
      change,
      change.source !== undefined || storedPrograms.at(draft.id).isAtRisk(),
    );
  // A copy of the outdated source would become the latest draft, and hide the other tab's work.
  writeDraft(theirs, change, false);
  selectDraft({ ...draft, ...change });
}

/** Opens the draft that has this source, or else a new one, which is saved once the user changes or runs it. */
export function openSource(name: string, text: string): void {
  const source = text.replaceAll(/\r\n?/g, '\n');
  const drafts = [draftStore.getState().draft, ...listDrafts()];
  selectDraft(drafts.find((draft) => draft.source === source) ?? createDraft(name, source));
}

export function openExample(id: ExampleId, language: ProgramLanguage): void {
  openSource(
    id === 'template' ? DEFAULT_NAME : `example-${id}`,
    EXAMPLES_BY_LANGUAGE[language][id],
  );
}

/** Returns the ID of the example that has exactly this source, in either language. */
export const findExampleId = (source: string): ExampleId | undefined =>
  (Object.keys(PROGRAM_EXAMPLES) as ExampleId[]).find((id) =>
    Object.values(EXAMPLES_BY_LANGUAGE).some((examples) => examples[id] === source),
  );

/** True for an example, also after an edit, until the user renames it. */
export const hasExampleName = ({ name }: Draft): boolean =>
  Object.keys(PROGRAM_EXAMPLES).some((id) => name.startsWith(`example-${id}`));

/** Saves what the user typed. Code in the other language, which is usually pasted, changes the draft's language. */
export function editSource(source: string): void {
  const { draft } = draftStore.getState();
  const language = findLanguage(source, nameForLanguage(draft.name, getDraftLanguage(draft)));
  if (language === getDraftLanguage(draft)) return updateDraft({ source });
  const { name } = createDraft(nameForLanguage(draft.name, language), source);
  updateDraft({ source, name });
  showNotice({ key: `editor.recognized.${language}`, values: { name }, tone: 'info', way: null });
}

export function deleteDraft(): void {
  const { draft } = draftStore.getState();
  const theirs = findOtherTabsVersion(draft);
  removeDraft(draft);
  selectDraft(theirs ?? findInitialDraft(getDraftLanguage(draft)));
  const way = { key: 'notice.undo', go: () => saveAndSelect(draft, {}, true) };
  const key = theirs === null ? 'editor.deleted' : 'editor.deletedOwnVersion';
  showNotice({ key, values: { name: draft.name }, tone: 'watch', way });
}
