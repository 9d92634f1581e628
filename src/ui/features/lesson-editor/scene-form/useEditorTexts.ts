/** Translates the editor's texts. In homework, a key's `_homework` form says "question" for "scene". */
import type { TFunction, TOptions } from 'i18next';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { draftStore } from '../drafts/draftStoreInstance';

export function useEditorTexts(): { readonly t: TFunction } {
  const { t } = useTranslation();
  const context = useStore(draftStore.store, ({ draft }) => draft.mode ?? '');
  const translate = (key: string, values?: TOptions): string => t(key, { ...values, context });
  return { t: translate as TFunction };
}
