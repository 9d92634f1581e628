/** Keeps the caption, which `Caption` renders, up to date. */
import { useEffect, useReducer } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp, useSessionTick, useGuide } from '../../state/context/appContext';
import { useSeenBy } from '../../state/context/seenBy';
import { setCaptionNodes } from '../../state/stores/runViewSettingsStore';
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import { captionSourceStore } from './captionSources';
import { getLateCaptions, loadLateCaptions, needsLateCaption } from './lateCaptionLoader';
import type { CaptionContent } from './readCaption';
import { readCaption } from './readCaption';

export function useCaption(maxChars?: number): CaptionContent {
  const app = useApp();
  const { stores } = app;
  useTranslation();
  useSessionTick();
  useStore(stores.player, ({ playing }) => playing);
  useStore(stores.player, ({ opened }) => opened);
  useStore(stores.player, ({ pace }) => pace);
  useStore(stores.view, ({ panel }) => panel);
  useStore(stores.steps, ({ everyEvent }) => everyEvent);
  useStore(stores.time, ({ stopped }) => stopped);
  useStore(app.guide);
  useSeenBy();
  const [, update] = useReducer((count: number) => count + 1, 0);
  const isWaiting = getLateCaptions() === null && needsLateCaption(app);
  useEffect(() => {
    if (isWaiting) loadLateCaptions().then(update, notifyLoadFailed);
  }, [isWaiting]);
  return readCaption(app, maxChars);
}

/** The caption below a page's only cluster, which other features may replace. */
export function useMainCaption(): CaptionContent {
  const app = useApp();
  const caption = useCaption();
  const { why, whatIf } = useStore(captionSourceStore);
  const other = why?.(app) ?? whatIf?.(app);
  return other ? { ...other, when: '', end: caption.end, aloud: true } : caption;
}

/** Shows the label of every node that the caption or a lesson's step mentions. The first is its subject. */
export function useHighlightCaptionNodes(content: CaptionContent): void {
  const { session, stores } = useApp();
  const text = useGuide(({ narration }) => narration) ?? content.text;
  useEffect(() => {
    const tokens = new Set(text.split(/[^\p{L}\p{N}_-]+/u));
    setCaptionNodes(
      stores.view,
      [...tokens].filter((token) => session.world.ids.includes(token)),
    );
  }, [session, stores, text]);
}
