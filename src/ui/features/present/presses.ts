/**
 * What one press of a clicker does to a lesson: the only place where that is decided. `presenter.ts` does it, and the
 * lecturer is told of it beforehand.
 */
import type { Standing } from '../../state/stores/lessonStore';
import { isAsked } from '../../state/stores/lessonStore';

/**
 * `wait`: the scene is still being opened; `play`: the run goes on to the next thing worth a sentence; `hurry`: it is
 * there at once; `reveal`: the right answer is said; `scene`: the next scene opens; `end`: what to take along is said;
 * `stay`: the lesson is over.
 */
export type NextPress = 'wait' | 'play' | 'hurry' | 'reveal' | 'scene' | 'end' | 'stay';

/** How far the run on the stage has come. */
export interface Moving {
  readonly playing: boolean;
  /** The playhead stands where the scene ends. */
  readonly over: boolean;
}

/** What the next press does. */
export function nextPress(standing: Standing, { playing, over }: Moving): NextPress {
  const { phase, loaded, at, run, revealed } = standing;
  const scene = loaded.lesson.scenes[at];
  if (scene === undefined) return 'stay';
  if (phase === 'opens') return 'wait';
  const on = at === loaded.scenes.length - 1 ? 'end' : 'scene';
  // What never ends cannot be waited for.
  if (phase === 'failed' || run === null || run.until === null) return on;
  if (playing) return 'hurry';
  if (scene.task !== undefined) return on;
  if (!over || isAsked(standing)) return 'play';
  return scene.ask !== undefined && !revealed ? 'reveal' : on;
}
