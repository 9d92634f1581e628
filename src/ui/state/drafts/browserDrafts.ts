/** Declares a kind of draft in the browser's storage. */
import i18next from 'i18next';
import { useEffect, useReducer } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { MAX_LABEL_CODE_POINTS } from '../../../scenario/limits';
import type { Combined, WorkKind } from '../../lib/backupRule';
import type { StoredFamily } from '../../lib/storedStore';
import { createStoredFamily, PLAIN_TEXT } from '../../lib/storedStore';
import type { DraftStorage } from './draftEntries';
import { compareWithStoredVersion, formatEntry, parseEntry } from './draftEntries';

export type BrowserDraftStorage = DraftStorage & { readonly family: StoredFamily<string | null> };

/** Returns the body of a draft with another title. Throws if the body is damaged. */
type Rename = (body: string, title: string) => string;

/** Counts this tab's changes to the stored drafts. */
const draftChangeStore = createStore(() => 0);

function countChange<T>(result: T): T {
  draftChangeStore.setState((count) => count + 1);
  return result;
}

/** Shortens `name` as far as the text around it requires. */
export function formatCopyName(key: string, name: string, values: object = {}): string {
  const room = MAX_LABEL_CODE_POINTS - i18next.t(key, { ...values, name: '' }).length;
  return i18next.t(key, { ...values, name: [...name].slice(0, room).join('') }).trim();
}

/** Only a version that includes all of this browser's changes replaces a draft, as between tabs. */
function combineDrafts(own: string, offered: string, rename: Rename): Combined<string> {
  const entry = parseEntry('', offered);
  if (entry === null) return { value: own, copy: offered };
  const { header, body } = entry;
  if (body === parseEntry('', own)?.body) return { value: own };
  const date = new Date(header.atMs).toLocaleString(i18next.language, {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  const title = formatCopyName('restore.copyName', header.title, { date });
  // This throws for a damaged body, which must not replace anything.
  const copy = formatEntry({ ...header, title }, rename(body, title));
  const isLater = compareWithStoredVersion({ get: () => own }, header) === 'older';
  return isLater ? { value: offered } : { value: own, copy };
}

/** The entries are declared as texts, so that an unreadable one stays in storage and in a backup. */
export function createBrowserDraftStorage(
  key: 'lesson.' | 'scenario.',
  kind: WorkKind,
  rename: Rename,
): BrowserDraftStorage {
  const family = createStoredFamily({
    ...PLAIN_TEXT,
    key,
    lifetime: 'browser',
    backup: {
      kind,
      name: (text, id) => parseEntry(id, text!)!.header.title,
      combine: (own, offered) => combineDrafts(own!, offered!, rename),
    },
  });
  const { at, ids } = family;
  return {
    family,
    ids,
    get: (id) => at(id).readShared(),
    set: (id, text, isOnlyCopy) => countChange(at(id).save(text, isOnlyCopy)),
    remove: (id) => countChange(at(id).clear()),
    getUnsaved: (id) => (at(id).isHeld() ? at(id).read() : null),
    discardUnsaved: (id) => countChange(at(id).discardHeld()),
  };
}

/** Renders again whenever this tab or another one changes the stored drafts. */
export function useDraftChanges({ family }: BrowserDraftStorage): void {
  const [, render] = useReducer((count: number) => count + 1, 0);
  useStore(draftChangeStore);
  useEffect(() => family.watch(render), [family]);
}
