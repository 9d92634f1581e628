/** An algorithm's rules on one card, and the disclosure that reopens it in later scenes. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { findRulesScene } from '../control/sceneDisplayRules';
import { LessonText } from './LessonText';
import './rulesCard.css';

interface Props {
  readonly rules: readonly string[];
  /** The number of the first rule, if earlier ones are on another page. */
  readonly start?: number;
}

export function RulesCard({ rules, start = 1 }: Props): ReactNode {
  const { t } = useTranslation();
  return (
    <ol className="rules-card" start={start} aria-label={t('lesson.rules')}>
      {rules.map((rule, index) => (
        <li dir="auto" key={start + index} data-number={start + index}>
          <p>
            <LessonText noGlossary text={rule} />
          </p>
        </li>
      ))}
    </ol>
  );
}

function scrollToRules(details: HTMLDetailsElement): void {
  const body = details.closest('.lesson__body');
  if (details.open && body !== null)
    body.scrollTop += details.getBoundingClientRect().top - body.getBoundingClientRect().top;
}

export function EarlierRules({ activeLesson }: { readonly activeLesson: ActiveLesson }): ReactNode {
  const { t } = useTranslation();
  const { loaded, instance, at } = activeLesson;
  const { rules } =
    instance?.review?.sources[at] ?? loaded.lesson.scenes[findRulesScene(activeLesson)] ?? {};
  if (rules === undefined) return null;
  return (
    <details
      className="disclosure earlier-rules"
      onToggle={(event) => scrollToRules(event.currentTarget)}
    >
      <summary>{t('lesson.rules')}</summary>
      <RulesCard rules={rules} />
    </details>
  );
}
