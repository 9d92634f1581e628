/** Translates the editor's texts. In homework, a key's `_homework` form says "question" for "scene". */
import type { i18n as I18n, TFunction, TOptions } from 'i18next';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { draftStore } from '../drafts/draftStoreInstance';

export function useEditorTexts(): { readonly t: TFunction; readonly i18n: I18n } {
  const { t, i18n } = useTranslation();
  const context = useStore(draftStore.store, ({ draft }) => draft.mode ?? '');
  const translate = (key: string, values?: TOptions): string => t(key, { ...values, context });
  return { i18n, t: translate as TFunction };
}
