/** The editor's Tutorial tab, which shows the manual's page. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import tutorial from '../../../../../docs/tutorials/writing-an-algorithm.md?raw';
import { Button } from '../../../components/Button';
import { Markdown } from '../../../components/Markdown';
import { localizeKeyNames } from '../../../lib/keyboardShortcuts';
import { openExample } from '../drafts/draftStore';
import { selectTutorialLanguage } from './selectTutorialLanguage';
import { useDraftLanguage } from '../drafts/useDraftLanguage';

/** The tutorial sends its reader to other tabs, which unmounts this one. */
let scrollTop = 0;

function keepScrollPosition(content: HTMLDivElement): () => void {
  const panel = content.parentElement as HTMLElement;
  const save = (): void => {
    if (panel.clientHeight > 0) ({ scrollTop } = panel);
  };
  panel.scrollTop = scrollTop;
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
  return (
    <div className="assignment" ref={keepScrollPosition}>
      <Markdown text={localizeKeyNames(before)} />
      <Button variant="outlined" onPress={() => openExample('raft-with-bug', language)}>
        {t('assignment.openBugHunt')}
      </Button>
      <Markdown text={localizeKeyNames(bugHunt)} />
    </div>
  );
}
