/** The editor's Tutorial tab, which shows the manual's page. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import tutorial from '../../../../../docs/tutorials/writing-an-algorithm.md?raw';
import { Button } from '../../../components/Button';
import { Markdown } from '../../../components/Markdown';
import { localizeKeyNames } from '../../../lib/keyboardShortcuts';
import { assignmentStore } from '../drafts/assignmentStore';
import { openExample } from '../drafts/draftStore';
import { selectTutorialLanguage } from './selectTutorialLanguage';
import { useDraftLanguage } from '../drafts/useDraftLanguage';

/** How the heading of each lab's part begins. */
const PARTS: Readonly<Record<string, string>> = {
  ring: 'Part 1',
  bully: 'Part 2',
  'raft-election': 'Part 3',
};

const getLab = (): string => assignmentStore.getState().choice?.key ?? '';

/** The tutorial sends its reader to other tabs, which unmounts this one. */
let place = { lab: '', scrollTop: 0 };

/** Returns to the reader's place, or goes to the lab's part if the lab has changed. */
function keepScrollPosition(content: HTMLDivElement): () => void {
  const panel = content.parentElement as HTMLElement;
  const save = (): void => {
    if (panel.clientHeight > 0) place = { lab: getLab(), scrollTop: panel.scrollTop };
  };
  const part = [...content.querySelectorAll('h3')].find(
    ({ textContent }) => textContent.split(':')[0] === PARTS[getLab()],
  );
  const partTop = part ? part.offsetTop - part.offsetHeight / 2 : 0;
  panel.scrollTop = place.lab === getLab() ? place.scrollTop : partTop;
  panel.addEventListener('scroll', save);
  return () => panel.removeEventListener('scroll', save);
}

export function TutorialTab(): ReactNode {
  const { t } = useTranslation();
  const language = useDraftLanguage();
  // The debugging exercise is almost a solution, so only its own section offers it.
  const [before = '', bugHunt = ''] = selectTutorialLanguage(tutorial, language).split(
    /(?<=^### Find the bug$)/m,
  );
  const openBugHunt = (): void => {
    openExample('raft-with-bug', language);
    place.lab = getLab();
  };
  return (
    <div className="assignment" ref={keepScrollPosition}>
      <Markdown text={localizeKeyNames(before)} />
      <Button variant="outlined" onPress={openBugHunt}>
        {t('assignment.openBugHunt')}
      </Button>
      <Markdown text={localizeKeyNames(bugHunt)} />
    </div>
  );
}
