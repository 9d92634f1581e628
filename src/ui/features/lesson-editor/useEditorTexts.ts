/** Translates the editor's texts. In homework, a key's `_homework` form says "question" for "scene". */
import type { i18n as I18n } from 'i18next';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { draftStore } from './draftStoreInstance';

type Translate = (key: string, values?: { readonly [name: string]: unknown }) => string;

export function useEditorTexts(): { readonly t: Translate; readonly i18n: I18n } {
  const { t, i18n } = useTranslation();
  const context = useStore(draftStore.store, ({ draft }) => draft.mode ?? '');
  // Post-processing would convert times to the unit of the open run, which may be another scene's.
  return { i18n, t: (key, values) => t(key, { ...values, context, postProcess: [] }) };
}
