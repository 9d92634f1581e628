/** The words of the page: what it says before a panel or a dialog is opened. */
import { pageActTexts } from '../state/actions/pageActs';
import { noticeTexts } from '../../i18n/en/notices';
import { page } from '../../i18n/en/page';
import { shortWords } from '../../i18n/en/shortWords';
import { stage } from '../../i18n/en/stage';
import type { Texts } from '../../i18n/words';
import { startWords } from '../../i18n/words';

/** What the page says before a panel or a dialog is opened. */
const catalogue: Texts = {
  ...page,
  ...shortWords,
  ...stage,
  ...pageActTexts,
  ...noticeTexts,
};

/** Makes `t` work for the page. */
export function startI18n(narration: Texts): void {
  startWords(catalogue, narration);
}
