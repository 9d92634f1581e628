/** The heading of Learn or Teach. */
import type { ReactNode } from 'react';
import { useEffect, useLayoutEffect, useRef } from 'react';
import { learnTexts } from '../../../i18n/en/learn/learn';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import './indexPage.css';

registerUiTranslations(learnTexts);

/** How far each list was scrolled, by its title. It is the same on returning from a lesson. */
const scrollTops = new Map<string, number>();

export function IndexHeading({
  title,
  intro,
}: {
  readonly title: string;
  readonly intro: string;
}): ReactNode {
  const heading = useRef<HTMLHeadingElement>(null);
  // The control that led here may be gone, and the keys scroll the page only while it has the focus.
  useEffect(() => {
    if (document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  }, []);
  useLayoutEffect(() => {
    const list = heading.current!.closest('main')!;
    list.scrollTop = scrollTops.get(title) ?? 0;
    return () => void scrollTops.set(title, list.scrollTop);
  }, [title]);
  return (
    <div className="index-heading">
      <h1 ref={heading} tabIndex={-1}>
        {title}
      </h1>
      <p>{intro}</p>
    </div>
  );
}
