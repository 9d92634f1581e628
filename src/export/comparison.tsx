/**
 * Draws clusters side by side in one image, each with its name and caption. Their leader bars
 * follow below on a shared time scale.
 */
import { Patterns } from '../render/leader-bar/Patterns';
import { TALL } from '../render/leader-bar/StripBody';
import { textWidth } from '../scene/fontMetrics';
import type { RunView } from '../session/types';
import { captionOf, linesOf } from './caption';
import { drawInto } from './fromReact';
import type { Drawing } from './sheet';
import { speechOf } from './speech';
import type { StageLook } from './stage';
import { paintedStage, viewOf } from './stage';
import { strip, stripKey } from './strip';
import { Shape, add } from './tree';

export interface ComparedRun {
  readonly name: string;
  readonly run: RunView;
  readonly stage: StageLook;
}

const MARGIN = 24;
const HEAD_PX = 40;
const SAID_PX = 17;
const SAID_LINE = 22;
const SAID_LINES = 3;
const STRIP_GAP = 4;

function addSide(
  parent: Shape,
  { name, run, stage }: ComparedRun,
  { x, width, height }: { readonly x: number; readonly width: number; readonly height: number },
): void {
  const speech = speechOf(run.algorithm);
  const side = add(parent, 'g', { class: 'stage-svg', transform: `translate(${x} 0)` });
  const head = { x: MARGIN, y: 30, 'font-size': 22, 'font-weight': 700, fill: 'var(--ink)' };
  add(side, 'text', head, name);
  const stageHeight = height - HEAD_PX - SAID_LINES * SAID_LINE - 12;
  const { shape } = paintedStage(run, viewOf(speech, { width, height: stageHeight }, stage));
  delete shape.attribs['viewBox'];
  shape.setAttribute('transform', `translate(0 ${HEAD_PX})`);
  side.appendChild(shape);
  const { when, text } = captionOf(run, speech, null);
  const said = linesOf(`${when} ${text}`.trim(), SAID_PX, width - 2 * MARGIN).slice(0, SAID_LINES);
  said.forEach((line, index) => {
    const y = HEAD_PX + stageHeight + (index + 1) * SAID_LINE;
    add(side, 'text', { x: MARGIN, y, 'font-size': SAID_PX, fill: 'var(--ink)' }, line);
  });
}

export function comparisonDrawing(
  runs: readonly ComparedRun[],
  { width, height }: { readonly width: number; readonly height: number },
): Drawing {
  const [first] = runs;
  if (first === undefined) throw new Error('there is nothing to compare');
  const speech = speechOf(first.run.algorithm);
  const shape = new Shape('g');
  const namesPx = 16 + Math.max(...runs.map(({ name }) => textWidth(name, 15, true)));
  const stripPx = width - 2 * MARGIN - namesPx;
  const spanUs = Math.max(1, ...runs.map(({ run }) => run.frontier.us));
  const strips = runs.map(({ run }, index) =>
    strip(run, speechOf(run.algorithm), stripPx, spanUs, `strip${index}`),
  );
  const key = stripKey(strips, speech, width - 2 * MARGIN);
  const rowPx = TALL.height + STRIP_GAP;
  const feetPx = runs.length * rowPx + key.height + MARGIN;
  const sidePx = width / runs.length;
  runs.forEach((one, index) => {
    addSide(shape, one, { x: index * sidePx, width: sidePx, height: height - feetPx });
  });
  drawInto(
    shape,
    <g transform={`translate(${MARGIN} ${height - feetPx})`}>
      <Patterns />
      {runs.map(({ name }, index) => (
        <g key={name} transform={`translate(0 ${index * rowPx})`}>
          <text y={TALL.band + 16} fontSize={15} fontWeight={700} fill="var(--ink)">
            {name}
          </text>
          <g transform={`translate(${namesPx} 0)`}>{strips[index]?.drawn}</g>
        </g>
      ))}
      <g transform={`translate(0 ${runs.length * rowPx})`}>{key.drawn}</g>
    </g>,
  );
  const names = runs.map(({ name }) => name).join(', ');
  return { shape, width, height, title: names, text: speech.t('strip.label') };
}
