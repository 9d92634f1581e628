/** The button that plays, pauses or resumes a scene. */
import { Pause, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../../state/context/appContext';
import { Button } from '../../../components/Button';

const SCROLL_MARGIN_PX = 8;

/** Unlike `scrollIntoView`, this never scrolls a page that embeds the lesson. */
export function scrollLessonTo(element: HTMLElement): void {
  const body = element.closest('.lesson__body');
  if (body === null) return;
  const hiddenPx = element.getBoundingClientRect().bottom - body.getBoundingClientRect().bottom;
  if (hiddenPx > 0) body.scrollTop += hiddenPx + SCROLL_MARGIN_PX;
}

interface Props {
  readonly label: string;
  /** False if the text above the button matters more, as a verdict does. */
  readonly staysInView?: boolean;
}

export function PlaySceneButton({ label, staysInView = true }: Props): ReactNode {
  const { stores, controls } = useApp();
  const { t } = useTranslation();
  const playing = useStore(stores.player, (state) => state.playing);
  const text = playing ? t('lesson.pause') : label;
  const wrapper = useRef<HTMLDivElement>(null);
  // On phones the caption takes space from the lesson during playback, which can hide this button.
  useEffect(() => {
    if (playing && staysInView && wrapper.current !== null) scrollLessonTo(wrapper.current);
  }, [playing, staysInView]);
  return (
    <div ref={wrapper}>
      <Button
        variant={playing ? 'outlined' : 'primary'}
        icon={playing ? Pause : Play}
        onPress={() => controls.toggle()}
      >
        {text}
      </Button>
    </div>
  );
}
