/** The words of the page: what it says before a panel or a dialog is opened. */
import { pageActTexts } from '../acts/pageActs';
import { noticeTexts } from './en/notices';
import { page } from './en/page';
import { shortWords } from './en/shortWords';
import { stage } from './en/stage';
import type { Texts } from './words';
import { startWords } from './words';

export { addPageTexts, spaceOf } from './words';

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
