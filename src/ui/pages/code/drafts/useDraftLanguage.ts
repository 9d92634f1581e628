/** The language of the draft in the editor. */
import { useStore } from 'zustand';
import type { ProgramLanguage } from '../../../../lib/programs/programLanguage';
import { draftStore, getDraftLanguage } from './draftStore';

export const useDraftLanguage = (): ProgramLanguage =>
  useStore(draftStore, ({ draft }) => getDraftLanguage(draft));
