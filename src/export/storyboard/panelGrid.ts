/** Lays out a storyboard's panels in rows, and fits their captions. It paints nothing. */
import type { TextLine } from '../../narration/steps/textLine';
import { viewAfter } from '../../session/replay/viewAfter';
import type { RunView } from '../../session/types';
import type { Frame } from '../slides/slideTypes';
import { wrapStyledText } from '../steps/wrapStyledText';
import { countLogColumns, hasCards } from './drawPanelFigure';
import { isLettered } from './stepPanels';
import type { Panel, Size, Storyboard } from './storyboardTypes';

const LINE_HEIGHT = 1.2;
const CAPTION_MARGIN = 8;
const MIN_CAPTION_PX = 13;
/** The largest share of a panel's height that a caption takes before its font shrinks. */
const CAPTION_SHARE = { oneRow: 0.45, twoRows: 0.17 };
/** A taller figure would only have empty space above and below its nodes. */
const MAX_FIGURE_RATIO = 0.95;
/** Logs this short stand in one row, as in Figure 8 of the Raft paper. */
const MAX_NARROW_LOG_COLUMNS = 4;
/** Widths are estimated for the app's font, and a viewer's fallback can be wider. */
const USABLE_WIDTH = 0.96;

export type Board = Pick<Storyboard, 'panels' | 'panelsBefore'>;

/** False for a panel that is left over from earlier slides, which keeps their size and lettering. */
const isOneFigure = ({ panels, panelsBefore }: Board): boolean =>
  panels.length === 1 && (panelsBefore === 0 || panels[0]!.subject.of === 'trail');

function listCaptions(board: Board): readonly TextLine[] {
  const { panels, panelsBefore } = board;
  const hasLetters = panels.some(isLettered);
  return panels.map(({ label, caption }, at) => {
    if (label === undefined && (hasLetters || isOneFigure(board))) return caption;
    const letter = String.fromCodePoint(97 + ((panelsBefore + at) % 26));
    return [{ text: `${label ?? `(${letter})`} `, isBold: false }, ...caption];
  });
}

/** Avoids a last line with a lone word. */
function wrapEvenly(caption: TextLine, fontPx: number, width: number): readonly TextLine[] {
  const { length } = wrapStyledText(caption, fontPx, width);
  const choices = [0.6, 0.7, 0.8, 0.9].map((share) =>
    wrapStyledText(caption, fontPx, share * width),
  );
  return choices.find((lines) => lines.length === length) ?? wrapStyledText(caption, fontPx, width);
}

function fitCaptions(
  captions: readonly TextLine[],
  width: number,
  maxHeight: number,
  largestPx: number,
) {
  for (let fontPx = largestPx; ; fontPx--) {
    const wrapped = captions.map((caption) =>
      caption.length === 0 ? [] : wrapEvenly(caption, fontPx, USABLE_WIDTH * width),
    );
    const height = Math.max(...wrapped.map(({ length }) => length)) * fontPx * LINE_HEIGHT;
    if (height <= maxHeight || fontPx === MIN_CAPTION_PX) return { wrapped, fontPx, height };
  }
}

function countColumns(run: RunView, panels: readonly Panel[], logColumns: number): number {
  const { length } = panels;
  const areNarrow =
    logColumns <= MAX_NARROW_LOG_COLUMNS && panels.every(({ subject }) => subject.of === 'logs');
  if (hasCards(run)) return Math.min(2, length);
  return length <= 3 || areNarrow ? length : Math.ceil(length / 2);
}

interface PanelGrid {
  /** The room for each figure, above its caption. */
  readonly figure: Size;
  /** Neighboring log grids get the same number of columns. */
  readonly logColumns: number;
  readonly fontPx: number;
  readonly cells: readonly {
    readonly frame: Frame;
    readonly caption: TextLine;
    /** `y` is the baseline, within the frame. */
    readonly lines: readonly { readonly line: TextLine; readonly y: number }[];
  }[];
}

export function layOutPanels(run: RunView, board: Board, area: Frame): PanelGrid {
  const { panels } = board;
  const logColumns = Math.max(
    ...panels.map(({ subject, position, source }) =>
      subject.of === 'logs' ? countLogColumns(viewAfter(source?.run ?? run, position.event)) : 0,
    ),
  );
  const columns = isOneFigure(board) ? 1 : Math.max(2, countColumns(run, panels, logColumns));
  const rows = Math.ceil(panels.length / columns);
  const [width, most] = [Math.floor(area.width / columns), Math.floor(area.height / rows)];
  const captions = listCaptions(board);
  const share = CAPTION_SHARE[rows === 1 ? 'oneRow' : 'twoRows'];
  const largestPx = columns === 1 ? 20 : rows === 1 && columns <= 3 ? 18 : rows === 1 ? 16 : 15;
  const text = fitCaptions(captions, width - 2 * CAPTION_MARGIN, share * most, largestPx);
  const { fontPx } = text;
  const captionHeight = Math.ceil(text.height) + (text.height > 0 ? CAPTION_MARGIN : 0);
  const ratio = columns > 3 ? 1.25 : MAX_FIGURE_RATIO;
  const figure = { width, height: Math.min(most - captionHeight, Math.round(width * ratio)) };
  const height = figure.height + captionHeight;
  const cells = captions.map((caption, at) => {
    const inRow = Math.min(columns, panels.length - (at - (at % columns)));
    const x = area.x + ((at % columns) + (columns - inRow) / 2) * width;
    const y = area.y + Math.floor(at / columns) * most + Math.floor((most - height) / 2);
    const lines = text.wrapped[at]!.map((line, index) => ({
      line,
      y: Math.round(figure.height + fontPx + index * (fontPx * LINE_HEIGHT)),
    }));
    return { frame: { x, y, width, height }, caption, lines };
  });
  return { figure, logColumns, fontPx, cells };
}
