/** Initializes i18next with the texts of the main page. */
import { pageActionTexts } from '../state/actions/pageActs';
import { noticeTexts } from '../../i18n/en/notices';
import { pageTexts } from '../../i18n/en/page';
import { iconLabelTexts } from '../../i18n/en/shortWords';
import { stageTexts } from '../../i18n/en/stage';
import type { Texts } from '../../i18n/words';
import { initTranslations } from '../../i18n/words';

/** The texts needed before any panel or dialog is opened. */
const initialTexts: Texts = {
  ...pageTexts,
  ...iconLabelTexts,
  ...stageTexts,
  ...pageActionTexts,
  ...noticeTexts,
};

export function initPageTranslations(narration: Texts): void {
  initTranslations(initialTexts, narration);
}
