/** The heading of Learn or Teach. */
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { learnTexts } from '../../../i18n/en/learn';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import './indexPage.css';

registerUiTranslations(learnTexts);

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
  return (
    <div className="index-heading">
      <h1 ref={heading} tabIndex={-1}>
        {title}
      </h1>
      <p>{intro}</p>
    </div>
  );
}
