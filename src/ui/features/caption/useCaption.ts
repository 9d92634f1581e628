/** Keeps the caption, which `Caption` renders, up to date. */
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { pageStore } from '../../state/stores/globalUiStore';
import { isSilencedByLesson, shouldHideStuckRunWarning } from '../../state/stores/lessonStore';
import { presentedRunStore } from '../../state/stores/presentedRunStore';
import { quizStore } from '../../state/stores/quizStore';
import { setCaptionNodes } from '../../state/stores/runViewSettingsStore';
import type { CaptionContent } from './readCaption';
import { readCaption } from './readCaption';

export function useCaption(maxChars?: number): CaptionContent {
  const app = useApp();
  const { stores } = app;
  useTranslation();
  useSessionTick();
  useStore(stores.player, ({ playing }) => playing);
  useStore(stores.player, ({ pace }) => pace);
  useStore(stores.view, ({ panel }) => panel);
  useStore(stores.steps, ({ everyEvent }) => everyEvent);
  useStore(stores.time, ({ stopped }) => stopped);
  useStore(stores.lesson, shouldHideStuckRunWarning);
  useStore(stores.lesson, isSilencedByLesson);
  useStore(pageStore, ({ present }) => present);
  useStore(presentedRunStore);
  useStore(quizStore, (quiz) => quiz?.caption);
  return readCaption(app, maxChars);
}

/** Shows the label of every node that the caption or a lesson's step mentions. The first is its subject. */
export function useHighlightCaptionNodes(content: CaptionContent): void {
  const { session, stores } = useApp();
  const step = useStore(stores.lesson, ({ active }) =>
    active?.isNarrated ? active.loaded.lesson.scenes[active.at]?.say : undefined,
  );
  const text = step ?? content.text;
  useEffect(() => {
    const tokens = new Set(text.split(/[^\p{L}\p{N}_-]+/u));
    setCaptionNodes(
      stores.view,
      [...tokens].filter((token) => session.world.ids.includes(token)),
    );
  }, [session, stores, text]);
}
