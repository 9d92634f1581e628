/** Initializes i18next with the texts of the main page. */
import { pageActionTexts } from '../state/actions/pageActions';
import { noticeTexts } from '../../i18n/en/notices';
import { pageTexts } from '../../i18n/en/page';
import { iconLabelTexts } from '../../i18n/en/iconLabels';
import { stageTexts } from '../../i18n/en/stage';
import type { Texts } from '../../i18n/translations';
import { initTranslations } from '../../i18n/translations';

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
