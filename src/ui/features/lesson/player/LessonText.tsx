/** Renders lesson text with `**bold**` and glossary terms. No other markup is supported. */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../../state/context/appContext';
import { GlossaryText } from '../../glossary/GlossaryText';
import { TextWithNames } from '../../glossary/TextWithNames';
import { splitBoldText } from '../../../../lessons/splitBoldText';
import { isHomework } from '../control/sceneDisplayRules';
import { getLessonStore } from '../../../state/stores/lessonStore';

interface Props {
  readonly text: string;
  /**
   * Disables glossary terms, for example inside a button, where they cannot be clicked separately.
   */
  readonly noGlossary?: boolean;
}

export function LessonText({ text, noGlossary = false }: Props): ReactNode {
  // A definition can be the answer to a homework question.
  const isGraded = useStore(
    getLessonStore(useApp()),
    ({ active }) => !!active && isHomework(active),
  );
  return splitBoldText(text).map(({ text: part, strong }, index) => {
    const content =
      noGlossary || isGraded ? <TextWithNames text={part} /> : <GlossaryText text={part} />;
    return strong ? (
      <strong key={index}>{content}</strong>
    ) : (
      <Fragment key={index}>{content}</Fragment>
    );
  });
}
