/** The editor's Tutorial tab, which shows the manual's page. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import tutorial from '../../../../docs/writing-an-algorithm.md?raw';
import { PROGRAM_EXAMPLES } from '../../../programs/examples';
import { Button } from '../../components/Button';
import { Markdown } from '../../components/Markdown';
import { openSource } from './draftStore';

/** The debugging exercise is almost a solution, so only its own section offers it. */
const [BEFORE_BUG_HUNT = '', BUG_HUNT = ''] = tutorial.split(/(?<=^### Find the bug$)/m);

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
  return (
    <div className="assignment" ref={keepScrollPosition}>
      <Markdown text={BEFORE_BUG_HUNT} />
      <Button
        className="button--outlined"
        label={t('assignment.openBugHunt')}
        onPress={() => openSource('raft-with-bug.js', PROGRAM_EXAMPLES['raft-with-bug'])}
      >
        {t('assignment.openBugHunt')}
      </Button>
      <Markdown text={BUG_HUNT} />
    </div>
  );
}
