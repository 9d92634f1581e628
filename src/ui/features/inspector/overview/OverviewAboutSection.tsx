/** The scenario's description at the top of the Overview: five lines, and the rest on request. */
import type { ReactNode } from 'react';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../../components/Button';
import { useApp } from '../../../state/context/appContext';
import { ScenarioDescription } from './ScenarioDescription';

/** `isOnRequest` hides the section until the title is clicked, because an exercise shows its own question. */
export function OverviewAbout({ isOnRequest }: { readonly isOnRequest: boolean }): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const { about = '', watch = [], notes } = session.scenario;
  const [first = '', ...rest] = about.trim().split('\n');
  const hasRest = rest.length > 0 || watch.length > 0 || notes !== undefined;
  const isRequested = useStore(stores.view, (state) => state.isDescriptionRequested);
  /** Null until the user has asked for more or less. */
  const [isFull, setFull] = useState<boolean | null>(null);
  const [isCut, setCut] = useState(false);
  const section = useRef<HTMLDetailsElement>(null);
  const excerpt = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (!isRequested) return;
    setFull(true);
    section.current?.setAttribute('open', '');
    section.current?.querySelector('summary')?.focus();
    stores.view.setState({ isDescriptionRequested: false });
  }, [isRequested, stores]);
  useLayoutEffect(() => {
    const element = excerpt.current;
    if (element === null) return undefined;
    const measure = (): void => setCut(element.scrollHeight > element.clientHeight + 1);
    const observer = new ResizeObserver(measure);
    measure();
    observer.observe(element);
    return () => observer.disconnect();
  }, [isFull]);
  if ((first === '' && !hasRest) || (isOnRequest && !isRequested && isFull === null)) return null;
  return (
    <details ref={section} className="disclosure about" open>
      <summary>{t('about.title')}</summary>
      {isFull ? (
        <ScenarioDescription />
      ) : (
        <p ref={excerpt} dir="auto" className="about__prose about__prose--short">
          {first}
        </p>
      )}
      {(hasRest || isCut) && (
        <Button variant="link" onPress={() => setFull(!isFull)}>
          {t(isFull ? 'about.less' : 'about.more')}
        </Button>
      )}
    </details>
  );
}
