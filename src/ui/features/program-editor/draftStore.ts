/**
 * The draft in the editor. Every change is saved at once, and nothing overwrites a draft: an example, a file or a link
 * opens as another draft, and so does a version that conflicts with another tab's.
 */
import { createStore } from 'zustand/vanilla';
import { PROGRAM_EXAMPLES } from '../../../programs/examples';
import { readSessionStorage, writeSessionStorage } from '../../lib/programStorage';
import { generateRandomId } from '../../lib/randomId';
import { showNotice } from '../../state/stores/noticeStore';
import { readAllDrafts, readDraft, removeDraft, writeDraft } from './draftStorage';
import type { Draft } from './draftStorage';

export const DEFAULT_NAME = 'my-algorithm.js';

/** Drafts that local storage refused. Session storage has its own quota, and keeps them across a reload. */
const unsaved = new Map<string, Draft>(readUnsavedDrafts().map((draft) => [draft.id, draft]));

function readUnsavedDrafts(): readonly Draft[] {
  try {
    return JSON.parse(readSessionStorage('unsavedDrafts') ?? '[]') as Draft[];
  } catch {
    return [];
  }
}

/** Most recently edited first. */
export function listDrafts(): readonly Draft[] {
  const stored = readAllDrafts().filter(({ id }) => !unsaved.has(id));
  return [...unsaved.values(), ...stored].toSorted((a, b) => b.editedAt - a.editedAt);
}

export function createDraft(wantedName: string, source: string): Draft {
  const taken = new Set(listDrafts().map(({ name }) => name));
  let name = wantedName;
  for (let number = 2; taken.has(name); number++)
    name = wantedName.replace(/(-\d+)?(\.\w+)?$/, `-${number}$2`);
  return { id: generateRandomId(), name, source, editedAt: Date.now() };
}

function findInitialDraft(): Draft {
  const drafts = listDrafts();
  const id = readSessionStorage('draft');
  const found = drafts.find((draft) => draft.id === id) ?? drafts[0];
  return found ?? createDraft(DEFAULT_NAME, PROGRAM_EXAMPLES.template);
}

const initial = findInitialDraft();

export const draftStore = createStore<{ readonly draft: Draft; readonly isSaved: boolean }>(() => ({
  draft: initial,
  isSaved: !unsaved.has(initial.id),
}));

/** The stored source of the open draft, when this tab last read or wrote it. */
let knownSource = readDraft(initial.id)?.source;

export function selectDraft(draft: Draft): void {
  knownSource = readDraft(draft.id)?.source;
  writeSessionStorage('draft', draft.id);
  draftStore.setState({ draft, isSaved: !unsaved.has(draft.id) });
}

function warnBeforeUnload(event: BeforeUnloadEvent): void {
  event.preventDefault();
}

function setUnsaved(id: string, draft: Draft | null): void {
  if (draft !== null) unsaved.set(id, draft);
  else if (!unsaved.delete(id)) return;
  writeSessionStorage('unsavedDrafts', JSON.stringify([...unsaved.values()]));
  if (unsaved.size > 0) window.addEventListener('beforeunload', warnBeforeUnload);
  else window.removeEventListener('beforeunload', warnBeforeUnload);
}

function saveAndSelect(draft: Draft): void {
  setUnsaved(draft.id, writeDraft(draft) ? null : draft);
  selectDraft(draft);
}

export function updateDraft(
  change: Partial<Pick<Draft, 'name' | 'source' | 'ranSource' | 'assignment'>>,
): void {
  const draft = { ...draftStore.getState().draft, ...change, editedAt: Date.now() };
  const stored = readDraft(draft.id);
  if (stored === null || stored.source === knownSource) return saveAndSelect(draft);
  const copy = { ...draft, ...createDraft(draft.name, draft.source) };
  saveAndSelect(copy);
  showNotice({ key: 'editor.forked', values: { name: copy.name }, tone: 'info', way: null });
}

/** Opens the draft that has this source, or else a new one, which is saved once the user changes or runs it. */
export function openSource(name: string, text: string): void {
  const source = text.replaceAll(/\r\n?/g, '\n');
  const drafts = [draftStore.getState().draft, ...listDrafts()];
  selectDraft(drafts.find((draft) => draft.source === source) ?? createDraft(name, source));
}

export function deleteDraft(): void {
  const { draft } = draftStore.getState();
  removeDraft(draft.id);
  setUnsaved(draft.id, null);
  selectDraft(findInitialDraft());
  const way = { key: 'notice.undo', go: () => saveAndSelect(draft) };
  showNotice({ key: 'editor.deleted', values: { name: draft.name }, tone: 'watch', way });
}
