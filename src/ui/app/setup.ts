/** Initializes i18next with the texts of the main page. */
import { pageActTexts } from '../state/actions/pageActs';
import { noticeTexts } from '../../i18n/en/notices';
import { page } from '../../i18n/en/page';
import { shortWords } from '../../i18n/en/shortWords';
import { stage } from '../../i18n/en/stage';
import type { Texts } from '../../i18n/words';
import { startWords } from '../../i18n/words';

/** The texts needed before any panel or dialog is opened. */
const catalogue: Texts = {
  ...page,
  ...shortWords,
  ...stage,
  ...pageActTexts,
  ...noticeTexts,
};

export function startI18n(narration: Texts): void {
  startWords(catalogue, narration);
}
