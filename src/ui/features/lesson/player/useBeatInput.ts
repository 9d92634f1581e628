/** In a beat, the right arrow, Space and a tap on the picture go on. The picture takes other gestures only for a partition. */
import { useEffect } from 'react';
import { useApp } from '../../../state/context/appContext';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { isAwaitingAnswer } from '../../../state/stores/lessonStore';

const EVENTS = ['click', 'keydown', 'pointerdown', 'pointermove', 'mousedown', 'contextmenu'];

export function useBeatInput(active: ActiveLesson, isBeat: boolean): void {
  const app = useApp();
  useEffect(() => {
    const task = active.phase === 'seen' ? undefined : active.run?.scene.scene.task;
    const handle = (event: Event): void => {
      const isAt = (selector: string): boolean => (event.target as Element).matches(selector);
      const isOnPicture = isAt('.stage-frame svg, .stage-frame svg *, .worlds *:not(button)');
      // A stray tap must not skip what the reader is asked to do.
      const isTap = event.type === 'click' && isOnPicture && !task && !isAwaitingAnswer(active);
      const { key, altKey, metaKey, ctrlKey } = event as KeyboardEvent;
      const isArrow =
        /^Arrow(Left|Right)$/.test(key) && isAt('body, .lesson, .lesson :is(button, a)');
      const isKey =
        (isArrow || (key === ' ' && isAt('body, .lesson'))) && !(altKey || metaKey || ctrlKey);
      const isGesture = event instanceof MouseEvent && isOnPicture;
      if (isTap || isKey) app.guide.getState()[key === 'ArrowLeft' ? 'back' : 'next'](app);
      if (!isKey && (!isGesture || task?.actions?.includes('partition'))) return;
      event.stopPropagation();
      // A tapped node would take the focus, and with it the arrow keys.
      event.preventDefault();
    };
    const stop = new AbortController();
    for (const type of isBeat ? EVENTS : [])
      window.addEventListener(type, handle, { signal: stop.signal, capture: true });
    return () => stop.abort();
  }, [app, active, isBeat]);
}
