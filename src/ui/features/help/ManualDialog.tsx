/** Shows the manual. A reader closes it to follow a step, so it reopens at the same place. */
import { ArrowLeft, TableOfContents } from 'lucide-react';
import type { ReactNode } from 'react';
import { useLayoutEffect, useRef } from 'react';
import { Link } from 'react-aria-components';
import { useTranslation } from 'react-i18next';
import { createStore, useStore } from 'zustand';
import { Button } from '../../components/Button';
import { Markdown } from '../../components/Markdown';
import type { MarkdownPaths } from '../../components/Markdown';
import { localizeKeyNames } from '../../lib/keyboardShortcuts';
import { MANUAL_INDEX, findManualImage, findManualPlace, readManualPage } from './manualPages';
import type { ManualPlace } from './manualPages';
import './manual.css';

interface Visit extends ManualPlace {
  readonly previous: Visit | null;
}

const visitStore = createStore<Visit>(() => ({ ...MANUAL_INDEX, previous: null }));
const scrollTops = new WeakMap<Visit, number>();

const goTo = (place: ManualPlace): void =>
  visitStore.setState((previous) => ({ ...place, previous }));

const createPaths = (page: string): MarkdownPaths => ({
  findImage: (path) => findManualImage(page, path),
  renderLink(path, label) {
    const place = findManualPlace(page, path);
    return place && <Link onPress={() => goTo(place)}>{label}</Link>;
  },
});

export function ManualDialog(): ReactNode {
  const { t } = useTranslation();
  const visit = useStore(visitStore);
  const { page, previous } = visit;
  const article = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = article.current!;
    const heading = element.querySelector<HTMLElement>(
      visit.anchor ? `[data-anchor="${visit.anchor}"]` : 'h3',
    );
    heading?.focus({ preventScroll: true });
    element.scrollTop = scrollTops.get(visit) ?? heading?.offsetTop ?? 0;
  }, [visit]);
  return (
    <>
      {previous && (
        <div className="row">
          <Button
            variant="outlined"
            icon={ArrowLeft}
            onPress={() => visitStore.setState(previous, true)}
          >
            {t('manual.back')}
          </Button>
          <Button variant="outlined" icon={TableOfContents} onPress={() => goTo(MANUAL_INDEX)}>
            {t('manual.contents')}
          </Button>
        </div>
      )}
      <article
        key={page}
        ref={article}
        className="manual"
        tabIndex={0}
        onScroll={({ currentTarget }) => scrollTops.set(visit, currentTarget.scrollTop)}
      >
        <Markdown text={localizeKeyNames(readManualPage(page))} paths={createPaths(page)} />
      </article>
    </>
  );
}
