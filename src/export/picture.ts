/**
 * Exports the cluster view, leader bar or timeline of a run at its playhead as SVG. The same run
 * always gives identical bytes.
 */
import { presetWindow } from '../scene/timeline/window';
import type { Window } from '../scene/timeline/window';
import type { RunView } from '../session/types';
import { captionOf } from './caption';
import type { ComparedRun } from './comparison';
import { comparisonDrawing } from './comparison';
import type { Drawing, Style } from './sheet';
import { inMiddle, svgOf } from './sheet';
import { speechOf } from './speech';
import type { StageLook } from './stage';
import { paintedStage, stageHeightIn, stageSheet, viewOf } from './stage';
import { stripDrawing } from './strip';
import { timelineDrawing } from './timeline';

export const SUBJECTS = ['stage', 'strip', 'timeline'] as const;
export type Subject = (typeof SUBJECTS)[number];

export interface Wish extends Style {
  readonly subject: Subject;
  /** Use a 16:9 layout for slides. */
  readonly wide: boolean;
  /**
   * The size of the cluster view or timeline in the app, in SVG units. Defaults to the size on a
   * small screen.
   */
  readonly size?: { readonly width: number; readonly height: number };
  readonly stage?: StageLook;
  /** The time range of the timeline. Defaults to the election at the playhead. */
  readonly window?: Window;
}

/**
 * Slides are drawn at a smaller size and scaled up to this one, so that their text is readable from
 * the back of a lecture hall.
 */
export const SLIDE = { width: 1280, height: 720 } as const;
export const SLIDE_UNITS = { width: 1024, height: 576 } as const;
const STRIP_UNITS = { width: 720, height: 405 } as const;

const USUAL = { width: 800, height: 480 } as const;
const PLAIN: StageLook = { messages: 'focus', positions: {} };

function drawingOf(run: RunView, wish: Wish): Drawing {
  const { subject, wide, look, size = USUAL } = wish;
  const speech = speechOf(run.algorithm);
  switch (subject) {
    case 'stage': {
      const { width, height } = SLIDE_UNITS;
      const room = wide ? { width, height: stageHeightIn(height) } : size;
      const stage = paintedStage(run, viewOf(speech, room, wish.stage ?? PLAIN));
      return stageSheet(run, speech, captionOf(run, speech, null), stage, wide ? height : null);
    }
    case 'strip': {
      const drawing = stripDrawing(run, speech, wide ? STRIP_UNITS.width : size.width);
      return wide ? inMiddle(drawing, drawing.width, STRIP_UNITS.height) : drawing;
    }
    case 'timeline': {
      const window = wish.window ?? presetWindow('election', run, run.frontier.us);
      return timelineDrawing(run, speech, look, wide ? SLIDE_UNITS : size, window);
    }
  }
}

/** Returns a standalone SVG document. */
export function pictureOf(run: RunView, wish: Wish): string {
  const drawing = drawingOf(run, wish);
  return svgOf(drawing, wish, wish.wide ? SLIDE.width / drawing.width : 1);
}

/** Draws the clusters side by side, always in the 16:9 slide layout. */
export function comparisonOf(runs: readonly ComparedRun[], style: Style): string {
  return svgOf(comparisonDrawing(runs, SLIDE), style);
}
