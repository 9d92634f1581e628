/** The editor's Tutorial tab, which shows the manual's page. */
import type { ReactNode } from 'react';
import tutorial from '../../../../docs/writing-an-algorithm.md?raw';
import { Markdown } from '../../components/Markdown';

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
  return (
    <div className="assignment" ref={keepScrollPosition}>
      <Markdown text={tutorial} />
    </div>
  );
}
